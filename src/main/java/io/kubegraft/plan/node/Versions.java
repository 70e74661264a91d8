package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.Optional;
import java.util.Set;

/// What versions may stand beside each other: Kubernetes' own policy for skew, and kubeadm's files.
///
/// A kubelet is never newer than an API server, and up to three minor versions older (two before
/// 1.28). Control planes are within one minor release of each other.
public final class Versions {

  private static final int WIDER_SKEW = 28;
  private static final Set<Integer> OLD_RUN = Set.of(20, 26);
  private static final int OLDEST_RUN = 30;
  private static final int NEWEST_RUN = 37;

  /// With what it was run for real.
  private static final String RUN = "1.20, 1.26 and 1.30 to 1.37";

  private Versions() {}

  /// A cluster in whose kubeadm's words no join can be written.
  public static Optional<LeftOut> trouble(HostSpec host, ClusterState state) {
    String version = state.settings().configApiVersion();
    return KubeadmApi.of(version).isPresent()
        ? Optional.empty()
        : Optional.of(
            new LeftOut(
                host.name(),
                Code.NOT_SUPPORTED,
                "the cluster's kubeadm-config uses `"
                    + version
                    + "`, but this version of kubegraft supports only kubeadm.k8s.io/v1beta2 to"
                    + " v1beta4",
                Next.kubectl("-n kube-system get configmap kubeadm-config -o yaml")));
  }

  /// What the newcomer would run, against what runs.
  public static Optional<LeftOut> skew(
      HostSpec host, HostSpec donor, NodeModel model, boolean controlPlane, ClusterState state) {
    String server = state.api().version();
    String kubelet =
        Optional.of(model.kubelet().version())
            .filter(version -> !version.isEmpty())
            .or(() -> state.node(donor.nodeName()).map(Node::kubeletVersion))
            .orElse("");
    String wanted = state.settings().kubernetesVersion();
    return kubeletAgainst(server, kubelet)
        .map(why ->
            new LeftOut(
                host.name(),
                Code.VERSION_SKEW,
                "it would get the kubelet of its donor %s, %s, but the API servers run %s: %s"
                    .formatted(donor.name(), kubelet, server, why),
                otherDonor(donor)))
        .or(() -> kubeadmTooOld(host, donor, model, state))
        .or(() ->
            controlPlane && !areNeighbours(server, wanted)
                ? Optional.of(
                    new LeftOut(
                        host.name(),
                        Code.VERSION_SKEW,
                        "it would run Kubernetes "
                            + wanted
                            + " (from kubeadm-config), but the API server on "
                            + state.api().coordinator()
                            + " is "
                            + server
                            + ": control planes must be within one minor version of each other",
                        Next.on(state.api().coordinator(), "kubeadm upgrade plan")
                            .as("finish the upgrade first")))
                : Optional.empty());
  }

  private static Next otherDonor(HostSpec donor) {
    return Next.kubegraft("plan --donor HOST")
        .as("HOST: a node with the cluster's version; or upgrade " + donor.name());
  }

  /// kubeadm comes with the kubelet, and refuses a file of a version that came after it.
  private static Optional<LeftOut> kubeadmTooOld(
      HostSpec host, HostSpec donor, NodeModel model, ClusterState state) {
    String kubeadm = model.kubelet().kubeadm();
    String config = state.settings().configApiVersion();
    return Minor.in(kubeadm)
        .filter(its -> its.major() == 1)
        .filter(its -> KubeadmApi.of(config).map(api -> its.minor() < since(api)).orElse(false))
        .map(_ ->
            new LeftOut(
                host.name(),
                Code.VERSION_SKEW,
                "it would get the kubeadm of its donor "
                    + donor.name()
                    + ", "
                    + kubeadm
                    + ", which can't read this cluster's kubeadm-config ("
                    + config
                    + ")",
                otherDonor(donor)));
  }

  /// The minor version of Kubernetes whose kubeadm was the first to read it.
  private static int since(KubeadmApi api) {
    return switch (api.beta()) {
      case 4 -> 31;
      case 3 -> 22;
      default -> 15;
    };
  }

  private static Optional<String> kubeletAgainst(String server, String kubelet) {
    Optional<Minor> serving = Minor.in(server);
    Optional<Minor> joining = Minor.in(kubelet);
    if (serving.isEmpty() || joining.isEmpty()) {
      return Optional.empty();
    }
    int older = serving.get().minor() - joining.get().minor();
    int allowed = serving.get().minor() >= WIDER_SKEW ? 3 : 2;
    if (serving.get().major() != joining.get().major()) {
      return Optional.of("the major versions differ");
    }
    if (older < 0) {
      return Optional.of("a kubelet must not be newer than an API server");
    }
    return older > allowed
        ? Optional.of("a kubelet may be at most " + allowed + " minor versions older")
        : Optional.empty();
  }

  private static boolean areNeighbours(String one, String other) {
    Optional<Minor> left = Minor.in(one);
    Optional<Minor> right = Minor.in(other);
    return left.isEmpty()
        || right.isEmpty()
        || (left.get().major() == right.get().major()
            && Math.abs(left.get().minor() - right.get().minor()) <= 1);
  }

  /// A note for a version that kubegraft was not tested with.
  public static Optional<String> note(ClusterState state) {
    return Minor.in(state.api().version())
        .filter(it ->
            it.major() != 1
                || (it.minor() < OLDEST_RUN && !OLD_RUN.contains(it.minor()))
                || it.minor() > NEWEST_RUN)
        .map(_ ->
            "the cluster runs Kubernetes "
                + state.api().version()
                + "; kubegraft was tested with "
                + RUN
                + "; no problem with this version is known");
  }
}
