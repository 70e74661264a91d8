package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.controlplane.UnclearFiles;
import io.kubegraft.problem.Code;
import io.kubegraft.remote.Host;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// A change of the files of a haproxy or a keepalived that runs.
final class FrontChange {
  private FrontChange() {}

  /// The plan has looked at the same; the files may have changed since.
  static void demandUnderstood(Host host, List<Unclear> unclear) {
    UnclearFiles.refusal(host.name(), unclear)
        .ifPresent(refusal -> {
          throw new StepException(refusal.code(), refusal.what(), refusal.next());
        });
  }

  /// Each file that differs, or that an earlier run has changed, is loaded. Without any the main
  /// file is: nobody knows whether it was read.
  ///
  /// @param from texts by path, the main file first
  /// @param load is given the path
  static void apply(
      Host host, Map<String, String> from, Map<String, String> to, Consumer<String> load) {
    List<String> due =
        to.keySet().stream()
            .filter(path -> differs(path, from, to) || file(host, path).isLoadDue())
            .toList();
    for (String path : due.isEmpty() ? to.keySet().stream().limit(1).toList() : due) {
      ManagedFile file = file(host, path);
      if (differs(path, from, to)) {
        file.backUp();
      }
      file.change(to.getOrDefault(path, ""), () -> load.accept(path));
    }
  }

  static ManagedFile file(Host host, String path) {
    return new ManagedFile(host, path, Code.PROXY).mounted();
  }

  private static boolean differs(String path, Map<String, String> from, Map<String, String> to) {
    return !to.getOrDefault(path, "").equals(from.get(path));
  }
}
