package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.plan.step.Effect.FinishesRestore;
import io.kubegraft.plan.step.Effect.StartsApi;
import io.kubegraft.plan.step.Effect.StopsApi;
import io.kubegraft.plan.step.Effect.WritesBackup;
import io.kubegraft.problem.Code;
import java.util.List;
import java.util.Optional;

/// Steps that make a backup, or take the cluster back to one. None needs an API to begin with.
public sealed interface BackupAction extends Action {
  /// Where the snapshot of a backup lies on a host until it is restored.
  String SNAPSHOT = "/var/backups/kubegraft/restore.db";

  /// Takes a snapshot on its host, tries it there, and writes the file on this machine.
  ///
  /// @param comparedWith client URL of the live member whose data it must have
  /// @param hosts whose files go into it; the first is a control plane
  /// @param series what the file's name begins with
  /// @param stamp the time in its name; empty for the time of the step
  /// @param keep how many of the series stay; empty for all
  record Take(
      String cluster,
      String comparedWith,
      List<String> hosts,
      String folder,
      String series,
      Optional<String> stamp,
      Optional<Integer> keep)
      implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "backup", OPEN, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of(new WritesBackup()));
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of("back up the cluster");
    }

    @Override
    public String inWords() {
      return "take a snapshot, test-restore it there, and write it encrypted to %s, with the keys and configuration of %s%s"
          .formatted(
              folder,
              Many.names(hosts),
              keep.map(count -> "; then keep the newest " + count).orElse(""));
    }

    @Override
    public List<String> others() {
      return hosts;
    }
  }

  /// @param backup the ID in its manifest
  record Send(String file, String backup, long bytes) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "send-snapshot", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "upload the snapshot of %s (%s)".formatted(file, Sizes.inWords(bytes));
    }
  }

  /// Makes a member's new data beside those that it runs with.
  ///
  /// @param bump by how much the revision is raised
  /// @param kept keys that stay as they are now: one that is absent now stays absent
  record Stage(MemberData.RestoreMark mark, long bump, List<String> kept) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "restore-stage", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "restore it next to the member's data, with its revision bumped by " + bump;
    }
  }

  /// The manifests stay where they are.
  record Stop(String file) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "control-plane-off",
          OPEN,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new StopsApi()));
    }

    @Override
    public String inWords() {
      return "stop the kubelet, the scheduler, the controller manager and the API server";
    }
  }

  /// A kubelet that finds a pod gone from the API gives it one second, and starts the pod of the
  /// backup beside it.
  ///
  /// @param kept the UIDs of the node's pods that the backup has
  record StopPods(List<String> kept) implements BackupAction {
    /// The API is down meanwhile, and some operators set grace periods of days.
    public static final int LONGEST_SECONDS = 300;

    @Override
    public Handling handling() {
      return new Handling(
          "stop-pods", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "if it has pods that are newer than the backup, stop the kubelet, then these pods with their grace period (up to %d s)"
          .formatted(LONGEST_SECONDS);
    }

    /// The API is away by then, and one node must not keep it away.
    @Override
    public boolean setsAside(Code failure) {
      return true;
    }
  }

  record Swap(String token) implements BackupAction {
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return true;
    }

    @Override
    public Handling handling() {
      return new Handling(
          "etcd-swap", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "stop etcd, move its data aside, and put the restored data in its place";
    }
  }

  /// Does not wait: no member serves before a quorum has started.
  record Start() implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-start", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "start etcd";
    }
  }

  /// @param locks keys that are deleted: a backup has the lock of the run that made it
  record Settle(int members, long revision, List<String> locks) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-settle",
          OPEN,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new StopsApi()));
    }

    @Override
    public String inWords() {
      return "wait until all members serve revision "
          + revision
          + " or later, and clear their alarms";
    }
  }

  /// @param anew whether a kubelet that runs is restarted: then it starts failed pods at once
  record Serve(boolean anew) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "control-plane-on",
          OPEN,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new StartsApi()));
    }

    @Override
    public String inWords() {
      return (anew ? "restart" : "start")
          + " the kubelet, then read and write through the API server";
    }
  }

  /// @param through the control plane that is asked
  /// @param kubelet false where that has just been started
  record RestartNode(String nodeName, String through, boolean kubelet) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "node-restart", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "restart "
          + (kubelet ? "the kubelet and " : "")
          + "kube-proxy, and wait until the node reports";
    }

    @Override
    public List<String> others() {
      return List.of(through);
    }

    /// Else the restore would never end, and a later one from this backup would only continue it.
    @Override
    public boolean setsAside(Code failure) {
      return failure == Code.NODE_NOT_READY;
    }
  }

  /// The last step of a node.
  ///
  /// @param through the control plane that is asked
  /// @param replaced the workloads whose pods the restore replaces
  record AwaitPods(String nodeName, String through, List<String> replaced) implements BackupAction {
    @Override
    public Handling handling() {
      return new Handling(
          "node-pods", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "wait until its kubelet stays up, and its cluster DNS and replaced DaemonSet pods are ready";
    }

    @Override
    public List<String> others() {
      return List.of(through);
    }

    @Override
    public boolean setsAside(Code failure) {
      return failure == Code.NODE_NOT_READY;
    }

    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }
  }

  record End() implements BackupAction {
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return true;
    }

    @Override
    public Handling handling() {
      return new Handling(
          "restored",
          OPEN,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new FinishesRestore()));
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of("restore the whole cluster from a backup");
    }

    @Override
    public String inWords() {
      return "delete the marker that is used to resume this restore";
    }
  }
}
