package io.kubegraft.view.run;

import io.kubegraft.run.Event;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Times;
import java.util.ArrayList;
import java.util.List;

/// How things ended, in words that every view shares.
final class Outcomes {
  private Outcomes() {}

  static String done(Event.StepDone done) {
    return done.changed() ? "done: " + brief(done) : brief(done);
  }

  /// The same where a mark says already that it is done.
  static String brief(Event.StepDone done) {
    String clean = Columns.clean(done.detail());
    if (!clean.isEmpty()) {
      return clean;
    }
    return done.changed() ? done.step().action().headline() : "no change needed";
  }

  static String inWords(Event.RunResult result) {
    String took = Times.took(result.took());
    List<String> parts = new ArrayList<>();
    part(parts, result.grafted(), "in service");
    part(parts, result.removed(), "removed");
    part(parts, result.failed(), "failed");
    part(parts, result.unfinished(), "not finished");
    part(parts, result.behind(), "not up to date");
    String tail = (parts.isEmpty() ? "" : ": " + String.join("; ", parts)) + " (" + took + ")";
    return switch (result.outcome()) {
      case DONE -> "done" + tail;
      case PARTIAL -> "partly done" + tail;
      case FAILED -> "failed" + tail;
      case INTERRUPTED -> "interrupted" + tail;
      case STOPPED -> "stopped" + tail;
    };
  }

  private static void part(List<String> parts, List<String> hosts, String how) {
    if (!hosts.isEmpty()) {
      parts.add(Names.ranges(hosts) + " " + how);
    }
  }
}
