package io.kubegraft.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The value of each [Setting] in one inventory. Values may hold passwords, so it never prints
/// them.
public final class Settings {
  private final Map<Setting, JsonNode> values = new EnumMap<>(Setting.class);
  private final Map<Setting, Origin> origins = new EnumMap<>(Setting.class);
  private final Set<Setting> varying = EnumSet.noneOf(Setting.class);

  private Settings() {}

  /// Reads etcd's settings from its first host, and all others from the first control plane.
  ///
  /// @throws InventoryException if a value is malformed or can't be resolved
  public static Settings of(Inventory given, ClusterSpec spec) {
    Inventory inventory = given.withKubesprayGroups();
    List<String> members = inventory.hostsOf(KubesprayGroups.ETCD);
    List<String> nodes =
        Stream.concat(
                inventory.hostsOf(KubesprayGroups.CONTROL_PLANE).stream(),
                spec.with(Role.WORKER).stream().map(HostSpec::name))
            .toList();
    Settings settings = new Settings();
    for (Setting setting : Setting.values()) {
      if (setting.place() != SettingPlace.NODE) {
        settings.read(
            inventory,
            setting,
            setting.name().startsWith("ETCD_") && !members.isEmpty() ? members : nodes);
      }
    }
    return settings;
  }

  private void read(Inventory inventory, Setting setting, List<String> hosts) {
    String variable = setting.variable();
    setting
        .format()
        .read(inventory, hosts.getFirst(), variable)
        .ifPresent(value -> {
          values.put(setting, value);
          inventory
              .origin(hosts.getFirst(), variable)
              .ifPresent(origin -> origins.put(setting, origin));
        });
    long distinct =
        hosts.stream()
            .map(host ->
                Optional.ofNullable(inventory.merged(host).get(variable)).map(Located::value))
            .distinct()
            .count();
    if (distinct > 1) {
      varying.add(setting);
    }
  }

  /// A copy in which a setting has this value, unless the inventory sets it.
  public Settings orElse(Setting setting, JsonNode value) {
    return values.containsKey(setting) ? this : with(setting, value);
  }

  public Settings with(Setting setting, JsonNode value) {
    Settings copy = new Settings();
    copy.values.putAll(values);
    copy.origins.putAll(origins);
    copy.varying.addAll(varying);
    copy.values.put(setting, value);
    return copy;
  }

  /// A missing node if it has neither a value nor a default.
  public JsonNode value(Setting setting) {
    JsonNode value = values.get(setting);
    if (value != null) {
      return value.deepCopy();
    }
    return setting == Setting.DNS_DOMAIN
        ? value(Setting.CLUSTER_NAME)
        : setting.format().parse(setting.byDefault());
  }

  public String text(Setting setting) {
    return value(setting).asText();
  }

  public Optional<String> find(Setting setting) {
    return Optional.of(text(setting)).filter(text -> !text.isEmpty());
  }

  /// By its variable; empty for a variable that is not in the table.
  public Optional<String> find(String variable) {
    return Stream.of(Setting.values())
        .filter(it -> it.variable().equals(variable))
        .findFirst()
        .flatMap(this::find);
  }

  public boolean isOn(Setting setting) {
    return value(setting).asBoolean();
  }

  public List<String> list(Setting setting) {
    return value(setting).valueStream().map(JsonNode::asText).toList();
  }

  /// Empty unless the inventory sets it.
  public Optional<Origin> origin(Setting setting) {
    return Optional.ofNullable(origins.get(setting));
  }

  /// Settings that the inventory gives different values for different hosts.
  public List<Setting> varying() {
    return List.copyOf(varying);
  }

  /// Settings that got a value from [#orElse].
  public List<Setting> implied() {
    return values.keySet().stream().filter(setting -> !origins.containsKey(setting)).toList();
  }

  /// The values of a place by key, in the table's order.
  public Map<String, JsonNode> keysOf(SettingPlace place) {
    Map<String, JsonNode> keys = new LinkedHashMap<>();
    for (Setting setting : Setting.values()) {
      JsonNode value = value(setting);
      if (setting.place() != place
          || setting.key().isEmpty()
          || value.isMissingNode()
          || (value.isContainerNode() && value.isEmpty())
          || !setting.enabledBy().map(this::isOn).orElse(true)) {
        continue;
      }
      if (setting.key().equals("*")) {
        value.forEachEntry(keys::put);
      } else {
        keys.put(setting.key(), value);
      }
    }
    return keys;
  }

  /// calico, flannel, cilium, custom_cni or none.
  public String network() {
    String plugin =
        find(Setting.KUBEGRAFT_NETWORK_PLUGIN).orElse(text(Setting.KUBE_NETWORK_PLUGIN));
    return plugin.equals("cni") ? "none" : plugin;
  }
}
