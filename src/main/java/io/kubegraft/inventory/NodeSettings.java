package io.kubegraft.inventory;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Settings of Kubespray's that a node may have for itself, and that the inventory gives to some
/// nodes otherwise than to others: a large machine's reservations, another runtime, a data disk.
/// What is the same for all nodes is none.
final class NodeSettings {
  /// Variables from which Kubespray writes the files of one node.
  static final Pattern OF_A_NODE =
      Pattern.compile(
          "(?:kubelet|containerd|crio|docker|runc|crun|youki|gvisor|kata_containers|nvidia"
              + "|eviction|kube_reserved|system_reserved"
              + "|(?:kube|system)_(?:cpu|memory|pid|ephemeral_storage))(?:_.*)?"
              + "|container_manager|bin_dir"
              + "|(?:http|https|no|additional_no)_proxy"
              + "|upstream_dns_servers|nameservers|searchdomains|resolvconf_mode");

  /// And those of one member of etcd.
  static final Pattern OF_A_MEMBER =
      Pattern.compile("etcd_(?:data_dir|memory_limit|cpu_limit|quota_backend_bytes|extra_vars)");

  /// Those that need not have one value for the whole cluster.
  static final Set<String> MAY_DIFFER = Set.of("container_manager", "bin_dir", "etcd_data_dir");

  private final Inventory inventory;
  private final Pattern names;
  private final Map<String, Boolean> known = new HashMap<>();

  NodeSettings(Inventory inventory, Pattern names) {
    this.inventory = inventory;
    this.names = names;
  }

  /// By host, then by variable; a variable that a host hasn't got is left out there.
  Map<String, Map<String, String>> of(Collection<String> nodes) {
    Map<String, Object> first = new HashMap<>();
    Map<String, Integer> seen = new HashMap<>();
    Set<String> varying = new HashSet<>();
    for (String node : nodes) {
      inventory
          .merged(node)
          .forEach((name, located) -> {
            if (known.computeIfAbsent(name, this::counts)) {
              seen.merge(name, 1, Integer::sum);
              Object other = first.putIfAbsent(name, located.value());
              if (other != null && !Objects.equals(other, located.value())) {
                varying.add(name);
              }
            }
          });
    }
    seen.forEach((name, times) -> {
      if (times < nodes.size()) {
        varying.add(name);
      }
    });
    Map<String, Map<String, String>> settings = new HashMap<>();
    for (String node : nodes) {
      settings.put(node, varying.isEmpty() ? Map.of() : ofNode(node, varying));
    }
    return settings;
  }

  private boolean counts(String name) {
    return names.matcher(name).matches() && !SecretText.isName(name);
  }

  private Map<String, String> ofNode(String node, Set<String> names) {
    Map<String, Located> vars = inventory.merged(node);
    Map<String, String> settings = new TreeMap<>();
    for (String name : names) {
      Located located = vars.get(name);
      if (located != null && located.value() != Null.NULL) {
        String text = text(node, name, located);
        settings.put(name, name.endsWith("_proxy") ? SecretText.maskLogin(text) : text);
      }
    }
    return new LinkedHashMap<>(settings);
  }

  /// An expression that can't be resolved here is its own text: it is compared, and decides
  /// nothing.
  private String text(String node, String name, Located located) {
    try {
      return inventory.value(node, name).map(PyText::str).orElse("");
    } catch (InventoryException e) {
      return located.value() instanceof String || located.value() instanceof List<?>
          ? PyText.str(located.value())
          : "?";
    }
  }
}
