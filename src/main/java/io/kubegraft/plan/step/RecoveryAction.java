package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;

import io.kubegraft.plan.step.Effect.RedirectsApiServer;
import io.kubegraft.plan.step.Effect.StartsApi;
import io.kubegraft.plan.step.Effect.StopsApi;
import java.util.List;
import java.util.Optional;

/// What a step does to a cluster whose etcd has lost its quorum for good. Each needs its host
/// alone: there is no API to ask.
public sealed interface RecoveryAction extends Action {
  /// What a member has is kept aside, so that it can never vote again.
  ///
  /// @param folder of its data
  record StandAside(String folder) implements RecoveryAction {
    @Override
    public Handling handling() {
      return new Handling(
          "stand-aside",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new Effect.RecoversQuorum()));
    }

    @Override
    public String inWords() {
      return "stop etcd permanently, and move its data, if any, out of " + folder;
    }
  }

  /// A copy of the surviving member's data, before anything is done to it.
  record CopyData(String folder) implements RecoveryAction {
    @Override
    public Handling handling() {
      return new Handling(
          "copy-data",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new Effect.RecoversQuorum()));
    }

    @Override
    public String inWords() {
      return "stop etcd, and copy " + folder + " to a sibling directory";
    }
  }

  /// The surviving member drops all others from its list, and goes on alone with its data.
  ///
  /// @param revision that it must have at least; 0 if nobody could tell
  record BecomeAlone(String name, String peerUrl, String clientUrl, String folder, long revision)
      implements RecoveryAction {
    @Override
    public Handling handling() {
      return new Handling(
          "alone",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new Effect.RecoversQuorum()));
    }

    @Override
    public String inWords() {
      return "make " + name + " a single-member cluster, with all its data";
    }
  }

  /// A new cluster of one from a snapshot. What lies in the data folder is moved aside.
  ///
  /// @param revision of the snapshot
  record RestoreSnapshot(
      String name, String peerUrl, String clientUrl, String folder, String snapshot, long revision)
      implements RecoveryAction {
    @Override
    public Handling handling() {
      return new Handling(
          "restore",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new Effect.RecoversQuorum(), new StopsApi()));
    }

    @Override
    public String inWords() {
      return "restore %s (revision %s) as a new single-member cluster, %s"
          .formatted(snapshot, revision, name);
    }
  }

  /// An API server asks the one member that there is.
  ///
  /// @param nodeName of its host
  /// @param anew whether etcd's data are older than what the server remembers, so that it must
  ///   forget
  record Follow(String nodeName, List<String> etcdServers, boolean anew) implements RecoveryAction {
    public Follow {
      etcdServers = List.copyOf(etcdServers);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "follow",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(
              new Effect.RecoversQuorum(),
              new StartsApi(),
              new RedirectsApiServer(Optional.empty())));
    }

    @Override
    public String inWords() {
      return "start the API server with --etcd-servers="
          + String.join(",", etcdServers)
          + ", then read and write through it"
          + (anew ? "; restart the controller manager and the scheduler, too" : "");
    }
  }
}
