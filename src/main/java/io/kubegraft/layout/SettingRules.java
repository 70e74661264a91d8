package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import io.kubegraft.release.Companion;
import io.kubegraft.release.ImageReference;
import io.kubegraft.release.Minor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds settings that contradict each other or can't work, without looking at a host.
public final class SettingRules {
  /// @param why the rest of a sentence that begins with the variable
  public record Violation(Setting setting, String why) {}

  private final Blueprint blueprint;
  private final Settings settings;
  private final List<Violation> found = new ArrayList<>();

  private SettingRules(Blueprint blueprint) {
    this.blueprint = blueprint;
    this.settings = blueprint.settings();
  }

  public static List<Violation> check(Blueprint blueprint) {
    SettingRules rules = new SettingRules(blueprint);
    rules.versions();
    rules.subnets();
    rules.network();
    rules.endpoint();
    rules.oidc();
    rules.auditLog();
    return rules.found;
  }

  private void require(boolean holds, Setting setting, String why) {
    if (!holds) {
      found.add(new Violation(setting, why));
    }
  }

  private void versions() {
    Minor minor = blueprint.kubernetes().minor();
    require(
        minor.compareTo(Blueprint.NEWEST) <= 0
            && (blueprint.backup().isPresent() || minor.compareTo(Blueprint.OLDEST) >= 0),
        Setting.KUBE_VERSION,
        "is %s; kubegraft creates clusters of %s to %s"
            .formatted(blueprint.kubernetes(), Blueprint.OLDEST, Blueprint.NEWEST));
    require(
        blueprint.version(Companion.CONTAINERD).minor().major() >= 2,
        Setting.CONTAINERD_VERSION,
        "must be 2.0 or newer");
    require(
        blueprint.version(Companion.ETCD).minor().compareTo(new Minor(3, 5)) >= 0,
        Setting.ETCD_VERSION,
        "must be 3.5 or newer");
    blueprint
        .backup()
        .ifPresent(backup ->
            backup
                .fixedSettings()
                .forEach((setting, value) ->
                    require(
                        settings
                            .text(setting)
                            .replaceFirst("^v", "")
                            .equals(value.replaceFirst("^v", "")),
                        setting,
                        "is %s, but the backup has %s".formatted(settings.text(setting), value))));
    settings
        .varying()
        .forEach(setting ->
            require(
                setting.mutability() != Setting.Mutability.FIXED,
                setting,
                "differs between hosts, but the cluster can have only one value"));
  }

  private void subnets() {
    Cidr services = blueprint.subnet(Setting.KUBE_SERVICE_ADDRESSES);
    Cidr pods = blueprint.subnet(Setting.KUBE_PODS_SUBNET);
    require(
        !services.overlaps(pods),
        Setting.KUBE_PODS_SUBNET,
        "(%s) overlaps kube_service_addresses (%s)".formatted(pods.text(), services.text()));
    require(
        services.prefix() >= 12 && services.prefix() <= 28,
        Setting.KUBE_SERVICE_ADDRESSES,
        "must have a prefix from /12 to /28");
    if (blueprint.backup().isPresent()) {
      return;
    }
    long nodePrefix = settings.value(Setting.KUBE_NETWORK_NODE_PREFIX).asLong();
    boolean valid = nodePrefix >= pods.prefix() && nodePrefix <= Math.min(30, pods.prefix() + 16);
    require(
        valid,
        Setting.KUBE_NETWORK_NODE_PREFIX,
        "(%d) must be from %d to %d for the pod subnet %s"
            .formatted(nodePrefix, pods.prefix(), Math.min(30, pods.prefix() + 16), pods.text()));
    if (valid) {
      // Calico hands out /26 blocks of its own, but Kubernetes and Kubespray still count node
      // ranges.
      long prefix = settings.network().equals("calico") ? Math.min(26, nodePrefix) : nodePrefix;
      long ranges = prefix < pods.prefix() ? 0 : 1L << (prefix - pods.prefix());
      require(
          ranges >= blueprint.nodes().size(),
          Setting.KUBE_PODS_SUBNET,
          "(%s) has room for %d of the %d nodes"
              .formatted(pods.text(), ranges, blueprint.nodes().size()));
      long addresses = podAddresses(nodePrefix);
      require(
          addresses >= settings.value(Setting.KUBELET_MAX_PODS).asLong(),
          Setting.KUBELET_MAX_PODS,
          "is more than the %d addresses of a node (kube_network_node_prefix)"
              .formatted(addresses));
    }
  }

  /// How many pods get an address from a node's IPv4 range.
  public static long podAddresses(long nodePrefix) {
    return (1L << (32 - nodePrefix)) - 2;
  }

  private void auditLog() {
    AuditLog log = new AuditLog(settings);
    Optional<String> path = log.path();
    if (path.isEmpty() || blueprint.backup().isPresent()) {
      return;
    }
    List<JsonNode> volumes = new ArrayList<>(settings.volumes(SettingPlace.API_SERVER));
    if (settings.isOn(Setting.KUBERNETES_AUDIT)) {
      volumes.addAll(log.volumes());
    }
    Setting extraArgs = Setting.KUBE_KUBEADM_APISERVER_EXTRA_ARGS;
    require(
        AuditLog.isWritable(path.get(), volumes),
        settings.value(extraArgs).has("audit-log-path") ? extraArgs : Setting.AUDIT_LOG_PATH,
        "names %s, which %s".formatted(path.get(), AuditLog.NOT_MOUNTED));
  }

  private void network() {
    Optional<Addons.HelmRelease> chart = new Addons(blueprint).networkChart();
    if (settings.network().equals("custom_cni")) {
      require(
          chart.isPresent() || !settings.list(Setting.CUSTOM_CNI_MANIFESTS).isEmpty(),
          Setting.KUBE_NETWORK_PLUGIN,
          "is custom_cni, but neither custom_cni_manifests nor custom_cni_chart_ref is set");
      chart
          .map(Addons.HelmRelease::chart)
          .ifPresent(it -> {
            require(
                it.site().matches("https?://.+"),
                Setting.CUSTOM_CNI_CHART_REPOSITORY_URL,
                "must be an http or https URL");
            require(
                it.name().matches("[\\w.-]+"),
                Setting.CUSTOM_CNI_CHART_REF,
                "must be REPOSITORY/CHART");
            require(
                it.version().matches("[\\w.+-]+"),
                Setting.CUSTOM_CNI_CHART_VERSION,
                "must be one exact version");
          });
    }
    require(
        blueprint.hasKubeProxy() || !settings.network().matches("calico|flannel"),
        Setting.KUBE_PROXY_REMOVE,
        "is set, but this pod network needs kube-proxy");
    require(
        settings.list(Setting.KUBEGRAFT_EXTRA_IMAGES).stream()
            .allMatch(image -> ImageReference.parse(image).isPresent()),
        Setting.KUBEGRAFT_EXTRA_IMAGES,
        "must list image names");
  }

  private void endpoint() {
    require(
        settings.origin(Setting.LOADBALANCER_APISERVER).isEmpty()
            || (blueprint.balancerAddress().filter(it -> it.matches("[\\w.-]+")).isPresent()
                && blueprint.endpoint().matches("[\\w.-]+:\\d{1,5}")),
        Setting.LOADBALANCER_APISERVER,
        "must have an address and a port");
    if (settings.isOn(Setting.KUBE_VIP_ENABLED)) {
      require(
          settings.isOn(Setting.KUBE_VIP_ARP_ENABLED),
          Setting.KUBE_VIP_ARP_ENABLED,
          "must be true: kube-vip is set up in ARP mode only");
      require(
          settings.isOn(Setting.KUBE_VIP_CONTROLPLANE_ENABLED),
          Setting.KUBE_VIP_CONTROLPLANE_ENABLED,
          "must be true: kube-vip is set up only as the control plane endpoint");
      require(
          blueprint
                  .balancerAddress()
                  .filter(settings.text(Setting.KUBE_VIP_ADDRESS)::equals)
                  .isPresent()
              && blueprint.endpoint().endsWith(":" + Blueprint.API_PORT),
          Setting.LOADBALANCER_APISERVER,
          "must have the address of kube_vip_address, and port 6443");
      require(
          !settings.text(Setting.KUBE_PROXY_MODE).equals("ipvs")
              || settings.isOn(Setting.KUBE_PROXY_STRICT_ARP),
          Setting.KUBE_PROXY_STRICT_ARP,
          "must be true with kube-vip and IPVS");
    }
  }

  private void oidc() {
    if (settings.isOn(Setting.KUBE_OIDC_AUTH)) {
      require(
          settings.text(Setting.KUBE_OIDC_URL).startsWith("https://"),
          Setting.KUBE_OIDC_URL,
          "must be an https URL");
      require(
          settings.find(Setting.KUBE_OIDC_CLIENT_ID).isPresent(),
          Setting.KUBE_OIDC_CLIENT_ID,
          "must be set");
      String file = settings.text(Setting.KUBE_OIDC_CA_FILE);
      Optional<String> certificate = settings.find(Setting.KUBE_OIDC_CA_CERT);
      require(
          certificate.isEmpty()
              ? file.matches("|/etc/ssl/certs/[^/]+|/etc/kubernetes/ssl/ca\\.crt")
              : file.matches("/etc/kubernetes/ssl/(?!(ca|sa)\\.|apiserver|front-proxy)\\w[^/]*"),
          Setting.KUBE_OIDC_CA_FILE,
          "must be a file in /etc/ssl/certs, or a new file in /etc/kubernetes/ssl with its content in kube_oidc_ca_cert");
    }
  }
}
