package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.WantedSetting;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Inventory variables that say otherwise than the live cluster. The cluster is the truth: a
/// difference is refused, never taken for a wish to change it.
final class Contradictions {
  private Contradictions() {}

  static List<Refusal> find(ClusterSpec spec, ClusterState state) {
    ClusterSettings settings = state.settings();
    List<Refusal> refusals = new ArrayList<>();
    compare(
        spec,
        "kube_version",
        // As the inventory writes it: Kubespray wants a `v` up to v2.27, and none since.
        Optional.ofNullable(spec.wishes().get("kube_version"))
            .map(wish ->
                (wish.value().startsWith("v") ? "v" : "") + withoutV(settings.kubernetesVersion())),
        refusals);
    compare(spec, "kube_pods_subnet", settings.podSubnet(), refusals);
    compare(spec, "kube_service_addresses", settings.serviceSubnet(), refusals);
    compare(spec, "kube_cert_dir", Optional.of(settings.certificatesDir()), refusals);
    containerManager(spec, state, refusals);
    return refusals;
  }

  private static void compare(
      ClusterSpec spec, String variable, Optional<String> live, List<Refusal> refusals) {
    WantedSetting wanted = spec.wishes().get(variable);
    if (wanted != null && live.isPresent() && !says(live.get(), wanted.value())) {
      refusals.add(refusal(variable, wanted, live.get()));
    }
  }

  /// A dual-stack cluster keeps both networks in one field; a variable names one of them.
  private static boolean says(String live, String wanted) {
    return live.equals(wanted) || List.of(live.split(",")).contains(wanted);
  }

  private static void containerManager(
      ClusterSpec spec, ClusterState state, List<Refusal> refusals) {
    WantedSetting wanted = spec.wishes().get("container_manager");
    if (wanted == null) {
      return;
    }
    Set<String> live =
        state.nodes().stream()
            .map(Node::containerRuntime)
            .filter(runtime -> runtime.contains("://"))
            .map(runtime -> runtime.substring(0, runtime.indexOf("://")))
            .map(runtime -> runtime.equals("cri-o") ? "crio" : runtime)
            .collect(Collectors.toSet());
    if (!live.isEmpty() && !live.contains(wanted.value())) {
      refusals.add(refusal("container_manager", wanted, String.join(", ", live)));
    }
  }

  private static Refusal refusal(String variable, WantedSetting wanted, String live) {
    return new Refusal(
        Code.INVENTORY_CONTRADICTS,
        wanted.origin()
            + ": "
            + variable
            + " is "
            + wanted.value()
            + ", but the cluster has "
            + live
            + "; kubegraft sets up new nodes like the existing ones",
        Next.edit(wanted.origin().fileName(), variable + ": " + live));
  }

  private static String withoutV(String version) {
    return version.startsWith("v") ? version.substring(1) : version;
  }
}
