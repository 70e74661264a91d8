package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Mirrors;
import io.kubegraft.release.Version;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Everything that decides what a new cluster looks like.
///
/// @param first the inventory name of the control plane that is set up first
/// @param backup the cluster that is rebuilt, if any
public record Blueprint(
    ClusterSpec spec,
    String first,
    Settings settings,
    Version kubernetes,
    Optional<BackedUpCluster> backup) {
  public static final Version DEFAULT_VERSION = new Version(new Minor(1, 35), 4);

  /// The first version that reads kubeadm's v1beta4 configuration.
  public static final Minor OLDEST = new Minor(1, 31);

  public static final Minor NEWEST = new Minor(1, 37);

  public static final int API_PORT = 6443;

  /// @param fallback the Kubernetes version if neither the inventory nor the backup names one
  /// @throws InventoryException if a value is malformed or can't be resolved
  public static Blueprint of(
      Inventory inventory, Version fallback, Optional<BackedUpCluster> backup) {
    ClusterSpec spec = ClusterSpec.of(inventory);
    Settings given = Settings.of(inventory, spec);
    Settings settings = backup.map(it -> it.complete(given)).orElse(given);
    return new Blueprint(
        spec,
        inventory.firstControlPlane(),
        settings,
        settings.find(Setting.KUBE_VERSION).flatMap(Version::parse).orElse(fallback),
        backup);
  }

  public Blueprint with(ClusterSpec other) {
    return new Blueprint(other, first, settings, kubernetes, backup);
  }

  /// With the versions of a live node, whatever the inventory says.
  public Blueprint running(Version kubelet, Version containerd) {
    return new Blueprint(
        spec,
        first,
        settings.with(Setting.CONTAINERD_VERSION, TextNode.valueOf(containerd.numbers())),
        kubelet,
        backup);
  }

  /// Adapts the defaults to what the first control plane's kernel allows.
  public Blueprint adaptedTo(int cgroupVersion, boolean container, boolean mayLowerOomScore) {
    Settings adapted = settings;
    if (cgroupVersion == 1 && kubernetes.minor().compareTo(new Minor(1, 35)) >= 0) {
      adapted = adapted.orElse(Setting.KUBELET_FAIL_CGROUP_V1, BooleanNode.FALSE);
    }
    if (container) {
      adapted = adapted.orElse(Setting.KUBE_PROXY_CONNTRACK_MAX_PER_CORE, IntNode.valueOf(0));
    }
    if (!mayLowerOomScore) {
      adapted =
          adapted.orElse(
              Setting.CONTAINERD_EXTRA_RUNTIME_ARGS,
              YamlTree.object().put("restrict_oom_score_adj", true));
    }
    return new Blueprint(spec, first, adapted, kubernetes, backup);
  }

  public HostSpec firstHost() {
    return spec.host(first).orElseThrow();
  }

  /// The etcd hosts, in the order of their group.
  public List<HostSpec> members() {
    return spec.with(Role.ETCD).stream()
        .sorted(Comparator.comparing(host -> host.etcdPlace().orElse(0)))
        .toList();
  }

  public List<HostSpec> nodes() {
    return spec.hosts().stream().filter(HostSpec::isNode).toList();
  }

  /// The first control plane and the etcd hosts: all that are set up before the cluster can grow.
  public List<HostSpec> founders() {
    return Stream.concat(Stream.of(firstHost()), members().stream()).distinct().toList();
  }

  /// All hosts with a role, starting with the founders.
  public List<HostSpec> hosts() {
    return Stream.concat(founders().stream(), nodes().stream()).distinct().toList();
  }

  public Mirrors mirrors() {
    return new Mirrors(settings::find);
  }

  public Version version(Companion companion) {
    Setting setting =
        switch (companion) {
          case ETCD -> Setting.ETCD_VERSION;
          case CONTAINERD -> Setting.CONTAINERD_VERSION;
          case RUNC -> Setting.RUNC_VERSION;
          case COREDNS -> Setting.COREDNS_VERSION;
        };
    return settings
        .find(setting)
        .flatMap(Version::parse)
        .or(() -> backup.filter(_ -> companion == Companion.ETCD).flatMap(BackedUpCluster::etcd))
        .orElseGet(() -> Companions.forNewCluster(companion, kubernetes.minor()));
  }

  public Cidr subnet(Setting setting) {
    return Cidr.parse(settings.text(setting)).orElseThrow();
  }

  /// The API's Service has address 1 of the range, and cluster DNS address 3.
  public String serviceAddress(int number) {
    long address = subnet(Setting.KUBE_SERVICE_ADDRESSES).first().longValue() + number;
    return "%d.%d.%d.%d"
        .formatted(address >> 24, address >> 16 & 255, address >> 8 & 255, address & 255);
  }

  /// The address by which other hosts reach a host.
  public static String address(HostSpec host) {
    return host.address().orElse(host.connectAddress());
  }

  public static String memberAddress(HostSpec host) {
    return host.etcdAddress().orElse(address(host));
  }

  public static String memberName(HostSpec host) {
    return host.etcdMemberName().orElse("etcd" + host.etcdPlace().orElse(1));
  }

  /// host:port of the first API server.
  public String firstServer() {
    return address(firstHost()) + ":" + API_PORT;
  }

  /// The address in `loadbalancer_apiserver`.
  public Optional<String> balancerAddress() {
    return Optional.ofNullable(settings.value(Setting.LOADBALANCER_APISERVER).get("address"))
        .map(JsonNode::asText);
  }

  /// host:port of the load balancer.
  public Optional<String> balancer() {
    String port = settings.value(Setting.LOADBALANCER_APISERVER).path("port").asText("" + API_PORT);
    return balancerAddress()
        .map(address ->
            settings.find(Setting.APISERVER_LOADBALANCER_DOMAIN_NAME).orElse(address) + ":" + port)
        .or(() -> backup.flatMap(BackedUpCluster::balancer));
  }

  public String endpoint() {
    return balancer().orElse(firstServer());
  }

  /// Whether each worker reaches the API servers through its own nginx.
  public boolean hasLocalProxies() {
    // The first worker follows kube-proxy's choice, so without kube-proxy there is none to make.
    return hasKubeProxy()
        ? settings.value(Setting.LOADBALANCER_APISERVER_LOCALHOST).asBoolean(balancer().isEmpty())
        : balancer().isEmpty();
  }

  /// host:port at which kube-proxy and Cilium reach the API on every node.
  public String nodesEndpoint() {
    return hasLocalProxies() ? "127.0.0.1:" + API_PORT : endpoint();
  }

  public boolean hasKubeProxy() {
    return !settings.isOn(Setting.KUBE_PROXY_REMOVE)
        && !(settings.network().equals("cilium")
            && settings.isOn(Setting.CILIUM_KUBE_PROXY_REPLACEMENT));
  }

  /// A digest of what must stay the same until the first control plane is up.
  public String identity() {
    String facts =
        Stream.of(
                Stream.of(
                    kubernetes.toString(),
                    first,
                    firstServer(),
                    settings.network(),
                    settings.text(Setting.KUBE_PROXY_MODE),
                    settings.text(Setting.KUBE_NETWORK_NODE_PREFIX)),
                backup.map(it -> it.manifest().id()).stream(),
                members().stream()
                    .map(host -> host.name() + " " + memberName(host) + " " + memberAddress(host)),
                settings.keysOf(SettingPlace.CLUSTER).values().stream().map(JsonNode::asText))
            .flatMap(lines -> lines)
            .collect(Collectors.joining("\n"));
    return UUID.nameUUIDFromBytes(facts.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
