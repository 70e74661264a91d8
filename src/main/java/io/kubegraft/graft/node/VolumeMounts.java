package io.kubegraft.graft.node;

import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.RemovalAction.Unmount;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;

/// The mounts of a kubelet's volumes. None is unmounted by force, which would discard unwritten
/// data: that is the operator's decision.
final class VolumeMounts {
  static final Duration UNMOUNT_LIMIT = Duration.ofSeconds(60);
  private static final Duration LONGEST_GRACE = Duration.ofSeconds(60);

  /// Beyond the limits that the script sets.
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private final Host host;

  /// The function of mounts.sh that lists them.
  private final String list;

  private final Duration unmountLimit;

  private VolumeMounts(Host host, String list, Duration unmountLimit) {
    this.host = host;
    this.list = list;
    this.unmountLimit = unmountLimit;
  }

  static VolumeMounts all(Host host) {
    return new VolumeMounts(host, "all_mounts", UNMOUNT_LIMIT);
  }

  static VolumeMounts of(Host host, Unmount.Volumes volumes, Duration unmountLimit) {
    return new VolumeMounts(
        host,
        switch (volumes) {
          case NFS -> "nfs_mounts";
          case CSI -> "network_mounts";
        },
        unmountLimit);
  }

  List<String> paths() {
    return host.must(
            Script.of("list the mounted volumes", "graft/node/mounts.sh").then(list), LIMIT)
        .lines()
        .map(path -> Reported.line(path).replace("\\040", " "))
        .toList();
  }

  /// For a host whose pods are gone.
  void unmount() {
    run("bounded unmount_each " + list);
  }

  /// For a host whose kubelet is stopped.
  void stopPodsAndUnmount() {
    run("release " + list);
  }

  private void run(String call) {
    Output output =
        host.run(
            Script.of("unmount volumes", "graft/node/unmount.sh")
                .with("seconds", unmountLimit)
                .with("longest", LONGEST_GRACE)
                .then(call),
            LIMIT);
    List<String> left = paths();
    String cause = output.tail().isEmpty() ? "" : "\n" + output.tail();
    if (!left.isEmpty()) {
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": volumes are still mounted: " + Many.names(left) + cause,
          Next.on(host.name(), "umount --force --lazy " + Shell.words(left))
              .as("only if their storage is gone for good: unwritten data is lost")
              .thenApply());
    }
    if (!output.ok()) {
      // The kernel removes a mount from its list before it writes the file system's data.
      throw new StepException(
          Code.REMOVAL,
          host.name() + ": volumes are detached, but their data may not be written yet" + cause,
          Next.on(host.name(), "sync")
              .as("returns once it is written; skip this if their storage is gone for good")
              .thenApply());
    }
  }
}
