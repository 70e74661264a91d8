package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.plan.step.Effect.AffectsAllNodes;
import io.kubegraft.plan.step.Effect.ChangesManifests;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import java.util.List;

/// What a step does to bring etcd, containerd, runc or CoreDNS to another version. Its {@link
/// #version} is that of the Kubernetes with which it goes.
public sealed interface CompanionAction extends UpgradeAction {
  Companion companion();

  /// Its own version, such as `v3.6.16`.
  String to();

  /// Where the host has the new one: the path of a file, or the name of an image.
  String source();

  /// The way on where one can't go along.
  static Next keep(Companion companion) {
    return Next.applyWith("--keep " + companion)
        .as("keeps " + companion.title() + " at its current version");
  }

  /// One member of etcd.
  ///
  /// @param inPod whether kubeadm runs it
  record Member(String version, String id, String name, String to, String source, boolean inPod)
      implements CompanionAction {
    @Override
    public Companion companion() {
      return Companion.ETCD;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "new-etcd",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              inPod ? List.of(new ChangesManifests(List.of("etcd"))) : List.of())
          .usually(20);
    }

    @Override
    public String inWords() {
      return "restart etcd as " + to + "; roll back if it does not start";
    }
  }

  record Containerd(String version, String to, String source) implements CompanionAction {
    @Override
    public Companion companion() {
      return Companion.CONTAINERD;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "new-containerd",
              OPEN,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of())
          .usually(5);
    }

    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public String inWords() {
      return "restart containerd as " + to + "; roll back if it does not start";
    }
  }

  record Runc(String version, String to, String source) implements CompanionAction {
    @Override
    public Companion companion() {
      return Companion.RUNC;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "new-runc",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of())
          .usually(1);
    }

    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public String inWords() {
      return "replace runc with " + to;
    }
  }

  /// @param before the image that comes back if the new one does not get ready
  record Dns(String version, String to, String source, String before) implements CompanionAction {
    @Override
    public Companion companion() {
      return Companion.COREDNS;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "new-coredns",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new AffectsAllNodes()))
          .usually(10);
    }

    @Override
    public String inWords() {
      return "update Deployment coredns to the image "
          + source
          + "; roll back if its pods do not become ready";
    }
  }
}
