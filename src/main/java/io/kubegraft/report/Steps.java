package io.kubegraft.report;

import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Times;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The steps of a run as its page shows them: host by host, and not more hosts than anybody reads.
final class Steps {
  /// Of more hosts than this those come first that something went wrong on.
  private static final int MOST_HOSTS = 40;

  private static final Set<String> ETCD =
      Set.of(
          "snapshot",
          "learner",
          "promote",
          "take-back",
          "new-etcd",
          "stand-aside",
          "copy-data",
          "alone",
          "restore");
  private static final Set<String> CONTROL_PLANE =
      Set.of(
          "kubeadm-config",
          "shared",
          "apiserver",
          "control-plane",
          "proxy",
          "cluster-info",
          "kubeconfigs",
          "certificate",
          "balancer-in",
          "balancer-out",
          "endpoint",
          "kube-proxy",
          "follow");

  private final KeptRun run;
  private final Map<String, Integer> numbers = new HashMap<>();
  private final List<String> shown;
  private final List<String> folded;

  Steps(KeptRun run) {
    this.run = run;
    run.steps().forEach(step -> numbers.put(step.id(), numbers.size() + 1));
    Set<String> hosts = new TreeSet<>(Names.COUNTED);
    run.steps().forEach(step -> hosts.add(step.host()));
    List<String> first = new ArrayList<>(hosts.stream().filter(host -> !isGood(host)).toList());
    hosts.stream().filter(this::isGood).forEach(first::add);
    shown = Names.sorted(first.stream().limit(MOST_HOSTS).toList());
    folded = Names.sorted(first.stream().skip(MOST_HOSTS).toList());
  }

  private boolean isGood(String host) {
    return of(host).stream().allMatch(KeptStep::ended);
  }

  List<String> shown() {
    return shown;
  }

  /// Hosts that there is no room for, in words; empty if there are none.
  String folded() {
    if (folded.isEmpty()) {
      return "";
    }
    long good = folded.stream().filter(this::isGood).count();
    return Names.count(folded.size(), "more host")
        + " ("
        + folded.getFirst()
        + " … "
        + folded.getLast()
        + "): "
        + (good == folded.size()
            ? "all of their steps are done"
            : "all steps are done on " + good + " of them")
        + ". events.jsonl has each of them.";
  }

  List<KeptStep> of(String host) {
    return run.steps().stream().filter(step -> step.host().equals(host)).toList();
  }

  /// Where the page tells of a step.
  String anchor(KeptStep step) {
    return "step-" + numbers.get(step.id());
  }

  /// What the step belongs to, for its colour.
  static String group(KeptStep step) {
    if (ETCD.contains(step.kind()) || step.kind().startsWith("etcd-")) {
      return "etcd";
    }
    return CONTROL_PLANE.contains(step.kind()) ? "control" : "node";
  }

  /// How it ended, in one line.
  static String ending(KeptStep step) {
    String text = step.text().lines().findFirst().orElse("");
    return switch (step.state()) {
      case PLANNED -> "not started";
      case AT_WORK -> text.isEmpty() ? "not finished" : "not finished; last: " + text;
      case DONE -> text.isEmpty() ? "done" : text;
      case UNCHANGED -> text.isEmpty() ? "no change needed" : text;
      case FAILED -> "failed: " + text;
      case SKIPPED -> "not done, because " + text;
    };
  }

  static String took(KeptStep step) {
    return step.ran() ? Times.took(step.took()) : "–";
  }

  /// Steps of one host that went on at the same time go into rows of their own.
  static List<List<KeptStep>> rows(List<KeptStep> steps) {
    List<List<KeptStep>> rows = new ArrayList<>();
    for (KeptStep step :
        steps.stream()
            .filter(KeptStep::ran)
            .sorted(java.util.Comparator.comparing(KeptStep::from))
            .toList()) {
      rows.stream()
          .filter(row -> !endOf(row).isAfter(step.from()))
          .findFirst()
          .orElseGet(() -> {
            List<KeptStep> row = new ArrayList<>();
            rows.add(row);
            return row;
          })
          .add(step);
    }
    return rows;
  }

  private static Instant endOf(List<KeptStep> row) {
    return row.isEmpty() ? Instant.MIN : row.getLast().until();
  }
}
