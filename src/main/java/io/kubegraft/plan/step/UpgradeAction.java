package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.COPIES;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.plan.step.Effect.AffectsAllNodes;
import io.kubegraft.plan.step.Effect.ChangesManifests;
import io.kubegraft.plan.step.Effect.ChangesNothing;
import io.kubegraft.plan.step.Effect.Pauses;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a step does to bring a host in service to another version of Kubernetes.
public sealed interface UpgradeAction extends Action
    permits CompanionAction,
        UpgradeAction.Pull,
        UpgradeAction.SendRelease,
        UpgradeAction.CopyRelease,
        UpgradeAction.EndV2,
        UpgradeAction.ControlPlane,
        UpgradeAction.Rollout,
        UpgradeAction.Kubelet,
        UpgradeAction.Pause {
  /// The first version that `kubeadm upgrade` installs. Older ones would also replace the addons.
  Minor FIRST_BY_KUBEADM = new Minor(1, 31);

  /// To which version, such as `v1.36.3`.
  String version();

  @Override
  default Optional<String> targetVersion() {
    return Optional.of(version());
  }

  /// Where a release lies on a host until it is in use, and the programs that it replaced.
  static String folder(String version) {
    return "/var/lib/kubegraft/" + version;
  }

  /// The name of the kubeadm that upgrades control planes, in the {@link #folder} of a version.
  ///
  /// @param own the version of that kubeadm
  static String kubeadm(String version, String own) {
    return version.equals(own) ? "kubeadm" : "kubeadm-" + own;
  }

  /// A program or an image of a release.
  ///
  /// @param name of the file on hosts
  /// @param source its path on this machine, from the folder of releases
  /// @param image by which name the cluster runs it; empty if it is a program
  record ReleasedFile(
      String name, String source, String sha256, long bytes, Optional<String> image) {}

  /// A node's kubelet pulls images, to see whether the registry gives them.
  record Pull(String nodeName, String version, List<String> images) implements UpgradeAction {
    public Pull {
      images = List.copyOf(images);
    }

    @Override
    public Handling handling() {
      return new Handling(
              "pull",
              OPEN,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new ChangesNothing()))
          .usually(10 * images.size());
    }

    @Override
    public String inWords() {
      return "have a pod pull " + String.join(", ", images);
    }
  }

  /// Sends a release from this machine to a host: programs beside those that run, and images to its
  /// containerd.
  ///
  /// @param folder on this machine
  /// @param platform as the runtime calls the host's, such as `linux/amd64`
  record SendRelease(String version, String folder, String platform, List<ReleasedFile> files)
      implements UpgradeAction {
    public SendRelease {
      files = List.copyOf(files);
    }

    @Override
    public Handling handling() {
      return new Handling(
              "release",
              COPIES,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITHOUT_WATCH,
              CHANGES_HOST,
              List.of())
          .usually(15);
    }

    @Override
    public String inWords() {
      return "copy the binaries and images of "
          + version
          + " from "
          + folder
          + " ("
          + Sizes.inWords(files.stream().mapToLong(ReleasedFile::bytes).sum())
          + ")";
    }

    @Override
    public List<PlannedFile> writes() {
      return planned(version, files.stream().filter(file -> file.image().isEmpty()), folder);
    }
  }

  /// Copies the programs of a release from a host that has them, beside those that run.
  ///
  /// @param donor inventory name
  /// @param address by which other hosts reach this one; empty if that is not known
  record CopyRelease(String version, String donor, String address, List<ReleasedFile> files)
      implements UpgradeAction {
    public CopyRelease {
      files = List.copyOf(files);
    }

    @Override
    public Handling handling() {
      return new Handling(
              "programs",
              COPIES,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITHOUT_WATCH,
              CHANGES_HOST,
              List.of())
          .usually(10);
    }

    @Override
    public String inWords() {
      return "copy "
          + String.join(", ", files.stream().map(ReleasedFile::name).toList())
          + " for "
          + version
          + " from "
          + donor;
    }

    @Override
    public List<PlannedFile> writes() {
      return planned(version, files.stream(), donor);
    }

    @Override
    public List<String> others() {
      return List.of(donor);
    }
  }

  private static List<PlannedFile> planned(
      String version, Stream<ReleasedFile> files, String from) {
    return files
        .map(file ->
            new PlannedFile(folder(version) + "/" + file.name(), from, "unchanged", file.bytes()))
        .toList();
  }

  /// Restarts a member of etcd without version 2 of its API.
  record EndV2(String version, String id, String name) implements UpgradeAction {
    @Override
    public Handling handling() {
      return new Handling(
              "etcd-v2-off",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of())
          .usually(18);
    }

    @Override
    public String inWords() {
      return "remove ETCD_ENABLE_V2 from /etc/etcd.env, and restart etcd, unless the v2 store has keys";
    }
  }

  /// `kubeadm upgrade` on a control plane.
  ///
  /// @param kubeadm the name of its program
  /// @param first whether it is the one that changes what the cluster has in common
  /// @param stacked whether kubeadm runs etcd there
  record ControlPlane(
      String nodeName, String version, String kubeadm, boolean first, boolean stacked)
      implements UpgradeAction {
    /// Whether its kubeadm is that of a newer release.
    public boolean borrowsKubeadm() {
      return !kubeadm.equals("kubeadm");
    }

    @Override
    public Handling handling() {
      return new Handling(
              "control-plane",
              ALONE_IF_IT_DISRUPTS,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(
                  new ChangesManifests(
                      Stream.of(Component.Name.values()).map(Component.Name::program).toList())))
          .usually(50);
    }

    @Override
    public String inWords() {
      return "upgrade the API server, controller manager and scheduler to "
          + version
          + " ("
          + kubeadm
          + (Version.parse(version)
                  .filter(it -> it.minor().compareTo(FIRST_BY_KUBEADM) < 0)
                  .isPresent()
              ? " renders the manifests"
              : first ? " upgrade apply" : " upgrade node")
          + ")";
    }
  }

  /// Waits until kube-proxy's DaemonSet has replaced its pods.
  ///
  /// @param nodes how many the inventory has: their pods are replaced one after the other
  record Rollout(String version, int nodes) implements UpgradeAction {
    @Override
    public Handling handling() {
      return new Handling(
              "rollout",
              OPEN,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new AffectsAllNodes()))
          .usually(2 * nodes);
    }

    @Override
    public String inWords() {
      return "wait until kube-proxy " + version + " runs on every node";
    }
  }

  /// Puts the new kubelet in the place of the old one, with the programs beside it.
  ///
  /// @param programs of the release that are replaced where the host has them
  /// @param obsoleteFlagsIn files from which an {@link ObsoleteFlag} is removed
  record Kubelet(
      String nodeName, String version, List<String> programs, List<String> obsoleteFlagsIn)
      implements UpgradeAction {
    public Kubelet {
      obsoleteFlagsIn = List.copyOf(obsoleteFlagsIn);
      programs = List.copyOf(programs);
    }

    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return new Handling(
              "new-kubelet",
              OPEN,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of())
          .usually(15);
    }

    @Override
    public String inWords() {
      return (obsoleteFlagsIn.isEmpty()
              ? ""
              : "remove "
                  + ObsoleteFlag.lastRejectedBy(version).orElseThrow().text()
                  + " from "
                  + String.join(", ", obsoleteFlagsIn)
                  + ", and ")
          + "restart the kubelet as "
          + version
          + "; roll back if it does not start";
    }
  }

  /// It is begun, and done, when the operator has agreed to go on to that version.
  record Pause(String version) implements UpgradeAction {
    @Override
    public Handling handling() {
      return new Handling(
              "pause",
              OPEN,
              IF_IT_DISRUPTS_WITH_PATIENCE,
              WITH_WATCH,
              CHANGES_HOST,
              List.of(new Pauses(version)))
          .usually(0);
    }

    @Override
    public String inWords() {
      return "ask whether to continue to " + version;
    }
  }
}
