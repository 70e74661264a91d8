package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingFormat;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import io.kubegraft.layout.AuditLog;
import io.kubegraft.layout.ContainerdTemplates;
import io.kubegraft.layout.KubeadmTemplate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Translates the variables that the inventory sets for one host into keys and values. Defaults
/// don't count: an unset variable leaves its key alone.
public final class DesiredValues {
  private static final Map<SettingPlace, Subject> SUBJECTS =
      Map.of(
          SettingPlace.API_SERVER,
          Subject.API_SERVER,
          SettingPlace.CONTROLLER_MANAGER,
          Subject.CONTROLLER_MANAGER,
          SettingPlace.SCHEDULER,
          Subject.SCHEDULER,
          SettingPlace.ETCD,
          Subject.ETCD,
          SettingPlace.KUBELET,
          Subject.KUBELET,
          SettingPlace.KUBE_PROXY,
          Subject.KUBE_PROXY);
  private static final String POLICY_FLAG = "--audit-policy-file";

  private final Settings settings;
  private final Map<String, DesiredValue> values = new LinkedHashMap<>();

  private DesiredValues(Settings settings) {
    this.settings = settings;
  }

  /// For every subject, whatever the host's roles.
  public static List<DesiredValue> of(Settings settings, HostSpec host) {
    DesiredValues all = new DesiredValues(settings);
    if (settings.isOn(Setting.KUBERNETES_AUDIT)) {
      all.audit();
    }
    for (SettingPlace place : SettingPlace.values()) {
      Optional.ofNullable(SUBJECTS.get(place)).ifPresent(subject -> all.component(place, subject));
    }
    all.cluster();
    all.node(host);
    return List.copyOf(all.values.values());
  }

  /// Where auditing was enabled by others, its paths, limits and default policy stay as they are.
  public static List<DesiredValue> adapted(
      List<DesiredValue> values, ConfigFiles files, Ledger ledger) {
    Optional<String> policy =
        values.stream().filter(it -> it.key().equals(POLICY_FLAG)).findFirst().flatMap(files::get);
    if (policy.isEmpty()
        || ledger.entries().stream()
            .anyMatch(it -> it.edit().to().key().equals(POLICY_FLAG) && it.owns(policy))) {
      return values;
    }
    return values.stream()
        .filter(it -> !it.variable().equals(Setting.KUBERNETES_AUDIT.variable()))
        .map(it ->
            it.key().equals(KubeadmTemplate.AUDIT_POLICY)
                ? new DesiredValue(
                    it.subject(),
                    it.variable(),
                    policy.flatMap(files.manifest(it.subject())::hostPath).orElse(it.key()),
                    it.value(),
                    false)
                : it)
        .toList();
  }

  private void audit() {
    Setting audit = Setting.KUBERNETES_AUDIT;
    put(Subject.API_SERVER, audit, POLICY_FLAG, KubeadmTemplate.AUDIT_POLICY);
    Stream.of(Setting.values())
        .filter(it -> it.key().startsWith("audit-"))
        .forEach(it -> put(Subject.API_SERVER, audit, "--" + it.key(), it.byDefault()));
    volumes(Subject.API_SERVER, audit, new AuditLog(settings).volumes());
    put(
        Subject.API_SERVER,
        settings.isSet(Setting.AUDIT_POLICY_CUSTOM_RULES)
            ? Setting.AUDIT_POLICY_CUSTOM_RULES
            : audit,
        KubeadmTemplate.AUDIT_POLICY,
        KubeadmTemplate.auditPolicy(settings).orElseThrow().text());
  }

  private void component(SettingPlace place, Subject subject) {
    settings
        .gatesOf(place)
        .ifPresent(gates ->
            settings
                .gates(place)
                .forEach((name, on) ->
                    put(
                        subject,
                        gates,
                        (subject.isServer() ? "--" + Flags.GATES + " " : "featureGates/") + name,
                        on.toString())));
    for (Setting setting : Setting.values()) {
      if (setting.place() != place || !settings.isSet(setting)) {
        continue;
      }
      JsonNode value = settings.value(setting);
      if (setting.key().equals("*")) {
        value.forEachEntry((key, item) -> keyed(subject, setting, key, item));
      } else if (!setting.key().isEmpty()) {
        keyed(subject, setting, setting.key().replace('.', '/'), value);
      } else if (setting.format() == SettingFormat.VOLUMES) {
        volumes(subject, setting, settings.volumes(place));
      }
    }
  }

  private void keyed(Subject subject, Setting setting, String key, JsonNode value) {
    if (subject == Subject.ETCD) {
      // Kubespray takes flag names where kubeadm runs etcd.
      put(
          subject,
          setting,
          key.matches("[a-z0-9-]+")
              ? "ETCD_" + key.toUpperCase(Locale.ROOT).replace('-', '_')
              : key,
          value.asText());
    } else if (subject.isServer()) {
      flag(
          subject,
          setting,
          key,
          value.isArray()
              ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
              : value.asText());
    } else if (value.isObject()
        && value.propertyStream().noneMatch(it -> it.getKey().contains("/"))) {
      value.forEachEntry((name, item) -> keyed(subject, setting, key + "/" + name, item));
    } else if (!value.isNull()) {
      put(subject, setting, key, value.toString());
    }
  }

  private void flag(Subject subject, Setting setting, String name, String value) {
    if (!Set.of(Flags.GATES, Flags.ENABLED_PLUGINS, Flags.DISABLED_PLUGINS).contains(name)) {
      put(subject, setting, "--" + name, value);
      return;
    }
    Stream.of(value.split(","))
        .map(String::strip)
        .filter(item -> !item.isEmpty())
        .forEach(item -> {
          put(
              subject,
              setting,
              "--" + name + " " + item.replaceFirst("=.*", ""),
              Flags.valueOf(item, Flags.LISTED));
          if (!name.equals(Flags.GATES)) {
            // The API server does not start with a plugin in both lists.
            String opposite =
                name.equals(Flags.ENABLED_PLUGINS) ? Flags.DISABLED_PLUGINS : Flags.ENABLED_PLUGINS;
            DesiredValue absent =
                new DesiredValue(
                    subject,
                    setting.variable(),
                    "--" + opposite + " " + item,
                    Optional.empty(),
                    false);
            values.putIfAbsent(absent.id(), absent);
          }
        });
  }

  private void volumes(Subject subject, Setting setting, List<JsonNode> volumes) {
    volumes.forEach(it ->
        put(
            subject,
            setting,
            Volume.KEY + it.path("mountPath").asText(),
            Volume.of(it).toString()));
  }

  private void cluster() {
    KubeadmTemplate.oidcCa(settings)
        .ifPresent(
            file -> put(Subject.API_SERVER, Setting.KUBE_OIDC_CA_CERT, file.path(), file.text()));
    settings
        .list(Setting.SUPPLEMENTARY_ADDRESSES_IN_SSL_KEYS)
        .forEach(name ->
            put(Subject.SANS, Setting.SUPPLEMENTARY_ADDRESSES_IN_SSL_KEYS, name, Flags.LISTED));
    List<String> upstream = settings.list(Setting.UPSTREAM_DNS_SERVERS);
    if (!upstream.isEmpty()) {
      put(Subject.DNS, Setting.UPSTREAM_DNS_SERVERS, "forward", String.join(" ", upstream));
    }
  }

  private void node(HostSpec host) {
    Setting mirrors = Setting.CONTAINERD_REGISTRIES_MIRRORS;
    for (JsonNode registry : settings.value(mirrors)) {
      put(Subject.MIRRORS, mirrors, ContainerdConfig.KEY, ContainerdConfig.DIRECTORY);
      put(
          Subject.MIRRORS,
          mirrors,
          registry.path("prefix").asText(),
          ContainerdTemplates.hosts(registry).text());
    }
    new TreeMap<>(host.labels())
        .forEach(
            (key, value) -> put(Subject.NODE, Setting.NODE_LABELS, ConfigFiles.LABEL + key, value));
    host.taints()
        .forEach(taint ->
            put(
                Subject.NODE,
                Setting.NODE_TAINTS,
                ConfigFiles.TAINT + taint.key() + ":" + taint.effect(),
                taint.value().orElse("")));
    new TreeMap<>(host.setup().sysctls())
        .forEach((key, value) ->
            value.ifPresent(it -> {
              put(Subject.SYSCTLS, Setting.ADDITIONAL_SYSCTL, key, it);
              put(Subject.SYSCTLS, Setting.ADDITIONAL_SYSCTL, key + ConfigFiles.AT_BOOT, it);
            }));
  }

  private void put(Subject subject, Setting setting, String key, String value) {
    DesiredValue desired =
        new DesiredValue(
            subject,
            setting.variable(),
            key,
            Optional.of(value),
            subject != Subject.NODE && settings.isSecret(setting, key, value));
    values.put(desired.id(), desired);
  }
}
