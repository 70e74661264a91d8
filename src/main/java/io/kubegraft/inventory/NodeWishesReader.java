package io.kubegraft.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads one node's {@link NodeWishes}. A value that only Ansible could resolve stops nothing: most
/// hosts are nodes already.
final class NodeWishesReader {
  /// What can stand in a flag in the kubelet's environment as it is.
  private static final Pattern PROVIDER_ID = Pattern.compile("[A-Za-z0-9_.:/@+=()~,-]*");

  private final Inventory inventory;
  private final String host;

  NodeWishesReader(Inventory inventory, String host) {
    this.inventory = inventory;
    this.host = host;
  }

  NodeWishes read() {
    Map<String, WantedSetting> peering = new HashMap<>();
    for (String variable : peering()) {
      inventory
          .origin(host, variable)
          .ifPresent(origin ->
              peering.put(
                  variable,
                  new WantedSetting(value(variable).map(PyText::str).orElse(""), origin)));
    }
    return new NodeWishes(providerId(), peering);
  }

  /// Those of `--node-labels` among its kubelet's flags.
  Map<String, String> labels() {
    Map<String, String> labels = new LinkedHashMap<>();
    flag("node-labels")
        .flatMap(list -> Stream.of(list.split(",")))
        .map(label -> label.split("=", 2))
        .filter(label -> label.length == 2)
        .forEach(label -> {
          try {
            KubernetesNames.requireKey(label[0]);
            KubernetesNames.requireLabelValue(label[1]);
            labels.put(label[0], label[1]);
          } catch (IllegalArgumentException e) {
            // Such as a variable that systemd fills in on the host.
          }
        });
    return labels;
  }

  private Optional<String> providerId() {
    Stream<String> configured =
        values("kubelet_config_extra_args", "kubelet_node_config_extra_args")
            .flatMap(value ->
                value instanceof Map<?, ?> config
                    ? Stream.ofNullable(config.get("providerID")).map(PyText::str)
                    : Stream.empty());
    return Stream.concat(configured, flag("provider-id"))
        .reduce((_, last) -> last)
        .filter(PROVIDER_ID.asMatchPredicate());
  }

  private Stream<String> flag(String name) {
    String flags =
        values("kubelet_custom_flags", "kubelet_node_custom_flags")
            .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
            .map(PyText::str)
            .collect(Collectors.joining(" "));
    return flags.isEmpty()
        ? Stream.empty()
        : Pattern.compile("--" + name + "[= ]['\"]?([^\\s'\"]*)")
            .matcher(flags)
            .results()
            .map(flag -> flag.group(1));
  }

  /// The second variable is for workers only; older releases of Kubespray have it.
  private Stream<Object> values(String ofAll, String ofWorkers) {
    return Stream.concat(
        value(ofAll).stream(), value(ofWorkers).filter(_ -> is(Role.WORKER)).stream());
  }

  /// As the roles `network_plugin/calico` and `network_plugin/kube-router` decide it.
  private List<String> peering() {
    List<String> variables = new ArrayList<>();
    Object plugin = value("kube_network_plugin").orElse("");
    if (plugin.equals("") || plugin.equals("calico")) {
      if (isOn("peer_with_router", false)) {
        if (!(value("peers").orElse("") instanceof List<?> peers)
            || !peers.stream().allMatch(NodeWishesReader::isGlobal)) {
          variables.add("peers");
        }
        if (!inventory.groups().contains(KubesprayGroups.ROUTE_REFLECTOR)
            || inventory.hostsOf(KubesprayGroups.ROUTE_REFLECTOR).isEmpty()) {
          variables.add("local_as");
        }
      }
      if (isOn("peer_with_calico_rr", true)) {
        variables.add("calico_group_id");
      }
    }
    if (plugin.equals("") || plugin.equals("kube-router")) {
      Stream.of("all", is(Role.CONTROL_PLANE) ? "master" : "all", is(Role.WORKER) ? "node" : "all")
          .map(which -> "kube_router_annotations_" + which)
          .filter(variable -> !value(variable).equals(Optional.of(List.of())))
          .forEach(variables::add);
    }
    return variables;
  }

  private static boolean isGlobal(Object peer) {
    return peer instanceof Map<?, ?> fields && "global".equals(fields.get("scope"));
  }

  private boolean is(Role role) {
    return inventory.roles(host).contains(role);
  }

  /// What can't be resolved may be on.
  private boolean isOn(String variable, boolean unset) {
    try {
      return inventory.bool(host, variable).orElse(unset);
    } catch (InventoryException e) {
      return true;
    }
  }

  private Optional<Object> value(String variable) {
    try {
      return inventory.value(host, variable);
    } catch (InventoryException e) {
      return Optional.empty();
    }
  }
}
