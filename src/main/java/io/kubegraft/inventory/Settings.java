package io.kubegraft.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The value of each [Setting] in one inventory. Values may hold passwords, so it never prints
/// them.
public final class Settings {
  private static final Pattern REFERENCE = Pattern.compile("\\{\\{.*?}}");
  private static final Pattern HARMLESS =
      Pattern.compile(
          "(?i)true|false|listed|\\d{1,4}|(\\d+[hms])+|(\\S+ r[ow] )?/(etc|var|usr|opt)/.*");
  private final Map<Setting, JsonNode> values = new EnumMap<>(Setting.class);
  private final Map<Setting, Origin> origins = new EnumMap<>(Setting.class);
  private final Set<Setting> varying = EnumSet.noneOf(Setting.class);

  private final Set<Setting> fromSecrets = EnumSet.noneOf(Setting.class);

  private Settings() {}

  /// What one host sets of the variables that `reconfigure` compares.
  ///
  /// @param unreadable is told of each that is malformed or can't be resolved; it then counts as
  ///   unset
  public static Settings ofHost(
      Inventory given, String host, BiConsumer<Setting, InventoryException> unreadable) {
    Inventory inventory = given.withKubesprayGroups();
    Map<String, Located> written = inventory.merged(host);
    Settings settings = new Settings();
    for (Setting setting : Setting.values()) {
      Located located = written.get(setting.variable());
      if (located != null && setting.isCompared() && setting.place() != SettingPlace.NODE) {
        try {
          settings.read(inventory, setting, List.of(host));
        } catch (InventoryException e) {
          unreadable.accept(setting, e);
        }
        if (REFERENCE
            .matcher(located.value().toString())
            .results()
            .anyMatch(it -> SecretText.isName(it.group()))) {
          settings.fromSecrets.add(setting);
        }
      }
    }
    return settings;
  }

  /// The names of the variables that are set for a host.
  public static Set<String> variablesOf(Inventory inventory, String host) {
    return inventory.withKubesprayGroups().merged(host).keySet();
  }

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
      if (setting.place() != SettingPlace.NODE && setting.place() != SettingPlace.SYSCTL) {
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
    return Setting.named(variable).flatMap(this::find);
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

  /// Whether the inventory sets it, and enables its feature.
  public boolean isSet(Setting setting) {
    return origins.containsKey(setting) && setting.enabledBy().map(this::isOn).orElse(true);
  }

  /// Whether the key, or a variable that the setting refers to, has the name of a secret.
  public boolean isSecret(Setting setting, String key, String value) {
    return (fromSecrets.contains(setting)
            || SecretText.isName(key.replace('-', '_'))
            || key.matches("(?i).*(header/.*|[-_]key( .*)?)"))
        && !HARMLESS.matcher(value).matches();
  }

  /// The variable with a component's feature gates: its own list replaces `kube_feature_gates`.
  public Optional<Setting> gatesOf(SettingPlace place) {
    return withFormat(place, SettingFormat.GATES)
        .map(own -> list(own).isEmpty() ? Setting.KUBE_FEATURE_GATES : own);
  }

  public Map<String, Boolean> gates(SettingPlace place) {
    Map<String, Boolean> gates = new LinkedHashMap<>();
    gatesOf(place)
        .map(this::list)
        .orElse(List.of())
        .forEach(gate -> gates.put(gate.replaceFirst("=.*", ""), gate.matches("(?i).*=true")));
    return gates;
  }

  /// A component's extra volumes, as kubeadm takes them. They are read-only by default.
  public List<JsonNode> volumes(SettingPlace place) {
    return withFormat(place, SettingFormat.VOLUMES).stream()
        .flatMap(it -> value(it).valueStream())
        .<JsonNode>map(it ->
            ((ObjectNode) it)
                .put("readOnly", it.path("readOnly").asBoolean(!it.path("writable").asBoolean()))
                .retain("name", "hostPath", "mountPath", "readOnly"))
        .toList();
  }

  private static Optional<Setting> withFormat(SettingPlace place, SettingFormat format) {
    return Stream.of(Setting.values())
        .filter(it -> it.place() == place && it.format() == format)
        .findFirst();
  }
}
