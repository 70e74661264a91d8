package io.kubegraft.plan.reconfigure;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.Origin;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.YamlEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Refuses an inventory that contradicts the cluster in something that can't change.
final class FixedSettings {
  private static final String ADDRESSES =
      "existing pods and Services would keep addresses of the old range";
  private final Inventory inventory;
  private final List<Refusal> refusals = new ArrayList<>();

  private FixedSettings(Inventory inventory) {
    this.inventory = inventory.withKubesprayGroups();
  }

  static List<Refusal> refusals(Inventory inventory, ReconfigureFindings found) {
    FixedSettings fixed = new FixedSettings(inventory);
    ClusterSettings live = found.state().settings();
    String host = found.state().api().coordinator();
    fixed.compare(host, "kube_pods_subnet", _ -> live.podSubnet(), ADDRESSES);
    fixed.compare(host, "kube_service_addresses", _ -> live.serviceSubnet(), ADDRESSES);
    fixed.compare(
        host,
        "dns_domain",
        _ -> Optional.of(live.dnsDomain()),
        "pods and certificates have the old domain");
    fixed.compare(
        host,
        "kube_network_plugin",
        wanted -> networks(found.state()).filter(_ -> !wanted.matches("cni|custom_cni|none")),
        "every pod would lose its network");
    fixed.compare(
        host,
        "kube_proxy_mode",
        _ ->
            field(found.configMaps(), Store.KUBE_PROXY_MAP.configMap(), "mode")
                .map(it -> it.isEmpty() ? "iptables" : it),
        "the old mode's rules would stay on every node until it reboots");
    found
        .diff()
        .hosts()
        .forEach(it ->
            fixed.compare(
                it.name(),
                "kubelet_cgroup_driver",
                _ -> field(it.config(), it.config().kubelet(), "cgroupDriver"),
                "the kubelet would lose track of its running pods"));
    return fixed.refusals.stream().distinct().toList();
  }

  private static Optional<String> networks(ClusterState state) {
    return Stream.of("calico", "cilium", "flannel", "weave", "kube-ovn", "kube-router")
        .filter(name -> state.daemonSets().stream().anyMatch(it -> it.name().contains(name)))
        .reduce((all, name) -> all + "," + name);
  }

  private static Optional<String> field(HostConfig config, String file, String key) {
    return Optional.ofNullable(config.files().get(file))
        .flatMap(text -> new YamlEditor(text).get(key).asOptional())
        .map(JsonNode::asText);
  }

  private void compare(
      String host, String variable, Function<String, Optional<String>> live, String why) {
    try {
      inventory
          .string(host, variable)
          .filter(wanted -> !wanted.isEmpty())
          .ifPresent(wanted ->
              live.apply(wanted)
                  .filter(it -> !it.equals(wanted) && !List.of(it.split(",")).contains(wanted))
                  .ifPresent(value -> {
                    Origin origin = inventory.origin(host, variable).orElseThrow();
                    refusals.add(
                        new Refusal(
                            Code.INVENTORY_CONTRADICTS,
                            "%s: %s is %s, but the cluster has %s. It can't be changed: %s"
                                .formatted(origin, variable, wanted, value, why),
                            Next.edit(origin.fileName(), variable + ": " + value)));
                  }));
    } catch (InventoryException | IllegalArgumentException _) {
      // This variable is never applied, so a value that can't be compared does no harm.
    }
  }
}
