package io.kubegraft.plan;

import io.kubegraft.cluster.ApiUse;
import io.kubegraft.cluster.ControlPlaneModel;
import io.kubegraft.cluster.KubeletSetup;
import io.kubegraft.cluster.Node;
import io.kubegraft.cluster.Occupancy;
import io.kubegraft.cluster.PodInfo;
import io.kubegraft.cluster.Resources;
import io.kubegraft.cluster.RunningVersions;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.Version;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// A cluster of three control planes and three workers that is upgraded, and what the steps do to
/// it. What must never be is checked at each.
final class UpgradeWorld {
  static final List<String> CONTROL_PLANES = List.of("cp-1", "cp-2", "cp-3");
  static final List<String> WORKERS = List.of("w-1", "w-2", "w-3");

  final Clusters cluster = new Clusters();
  final Map<String, String> servers = new TreeMap<>();
  final Map<String, String> kubelets = new TreeMap<>();
  final Set<String> cordoned = new TreeSet<>();
  final Set<String> marked = new TreeSet<>();
  final Map<String, KubeletSetup> setups = new HashMap<>();
  final Map<String, Problem> silent = new HashMap<>();
  final Map<Version, Map<String, List<String>>> refused = new HashMap<>();
  final Map<String, ControlPlaneModel> models = new HashMap<>();
  final List<String> damaged = new ArrayList<>();
  final List<Verdicts.OfComponent> components = new ArrayList<>();
  final List<String> unasked = new ArrayList<>();
  final List<ApiUse.DeprecatedApi> deprecated = new ArrayList<>();
  final Map<String, String> unread = new HashMap<>();
  final List<ApiUse.Webhook> webhooks = new ArrayList<>();
  final Set<String> acceptedApis = new TreeSet<>();
  final List<PodInfo> pods = new ArrayList<>();
  final List<Occupancy.Budget> budgets = new ArrayList<>();
  final List<Release> releases = new ArrayList<>();
  String config;
  Optional<String> kubeProxy;
  Eviction eviction = new Eviction(false, false, 300);
  boolean pending;
  Optional<Set<String>> limit = Optional.empty();
  int atOnce = 1;

  /// Control planes whose upgrade was broken off in the middle.
  final Map<String, Set<String>> mixed = new TreeMap<>();

  Optional<String> check = Optional.empty();
  String architecture = "amd64";
  private final ClusterSpec spec;

  UpgradeWorld(String version) {
    this(version, WORKERS.size());
  }

  UpgradeWorld(String version, int howMany) {
    StringBuilder planes = new StringBuilder("[kube_control_plane]\n");
    StringBuilder workers = new StringBuilder("[kube_node]\n");
    cluster.nodes.clear();
    cluster.servers.clear();
    cluster.members.clear();
    cluster.coordinator = "cp-1";
    cluster.etcdVersion = "3.5.35";
    int last = 21;
    for (String name : CONTROL_PLANES) {
      planes.append(name).append(" ip=10.200.70.").append(last).append('\n');
      cluster.member("etcd-" + name, last);
      cluster.server(name, last++, cluster.endpoints);
      servers.put(name, version);
      kubelets.put(name, version);
    }
    for (int i = 1; i <= howMany; i++) {
      String name = "w-" + i;
      workers.append(name).append('\n');
      kubelets.put(name, version);
    }
    kubelets.keySet().forEach(this::usual);
    config = version;
    kubeProxy = Optional.of(version);
    spec = Specs.of(planes + "[etcd:children]\nkube_control_plane\n" + workers);
  }

  private void usual(String host) {
    setups.put(
        host,
        new KubeletSetup(
            "/usr/local/bin/kubelet",
            Optional.empty(),
            List.of("--config=/etc/kubernetes/kubelet-config.yaml"),
            Map.of(),
            2,
            false,
            10_000_000));
  }

  UpgradeWorld has(String... versions) {
    for (String version : versions) {
      Version known = Version.parse(version).orElseThrow();
      releases.add(
          new Release(
              known,
              Architecture.AMD64,
              Arrays.stream(ReleaseFile.values())
                  .map(file ->
                      new Release.Stored(
                          file,
                          Path.of("releases", version, "linux-amd64", file.fileName()),
                          Sha256.parse("ab".repeat(32)).orElseThrow(),
                          1_000_000))
                  .toList()));
    }
    return this;
  }

  Plan plan(String to) {
    int last = 21;
    for (String name : kubelets.keySet()) {
      Map<String, String> labels = new HashMap<>();
      if (servers.containsKey(name)) {
        labels.put(Clusters.CONTROL_PLANE_LABEL, "");
      }
      if (marked.contains(name)) {
        labels.put(UpgradeAction.LABEL, "");
      }
      String ip = "10.200.70." + last++;
      Optional<Node> before = Optional.ofNullable(cluster.nodes.get(name));
      cluster.nodes.put(
          name,
          new Node(
              name,
              Set.of(ip, name),
              Optional.of(ip),
              before.map(Node::ready).orElse(io.kubegraft.cluster.Health.healthy()),
              cordoned.contains(name),
              labels,
              List.of(),
              Objects.requireNonNull(kubelets.get(name)),
              "containerd://2.2.9",
              architecture,
              "debian 12",
              "6.1.0-28-amd64",
              "machine-" + name,
              "uuid-" + name,
              Instant.EPOCH));
    }
    cluster.version = config;
    Map<String, Set<String>> running = new TreeMap<>();
    servers.forEach((name, version) -> running.put(name, Set.of(version)));
    running.putAll(mixed);
    Map<String, Resources> room = new HashMap<>();
    kubelets.keySet().forEach(name -> room.put(name, new Resources(4_000, 8L << 30, 110)));
    return Upgrade.plan(
        spec,
        new UpgradeFindings(
            cluster.state(),
            new RunningVersions(running, kubeProxy, "registry.k8s.io"),
            new Occupancy(pods, room, budgets),
            setups,
            models,
            silent,
            new Verdicts(damaged, refused, components, unasked),
            new ApiUse(deprecated, unread, webhooks),
            releases),
        new UpgradeRequest(
            WantedVersion.parse(to).orElseThrow(),
            "releases",
            limit,
            atOnce,
            check,
            eviction,
            pending,
            Set.of(),
            acceptedApis));
  }

  /// Does a step, and says what it must never do.
  Optional<String> carryOut(Step step) {
    if (!(step.action() instanceof UpgradeAction action)) {
      return Optional.empty();
    }
    String host = step.host();
    switch (action) {
      case UpgradeAction.SendRelease _,
          UpgradeAction.CopyRelease _,
          UpgradeAction.Drain _,
          UpgradeAction.Check _ -> {}
      case UpgradeAction.ControlPlane plane -> {
        servers.put(host, plane.version());
        if (plane.first()) {
          config = plane.version();
        }
        if (Set.copyOf(servers.values()).equals(Set.of(plane.version()))) {
          kubeProxy = Optional.of(plane.version());
        }
        if (!config.equals(plane.version())) {
          return Optional.of(host + " goes ahead of kubeadm-config");
        }
      }
      case UpgradeAction.Cordon _ -> {
        marked.add(host);
        cordoned.add(host);
      }
      case UpgradeAction.Kubelet kubelet -> kubelets.put(host, kubelet.version());
      case UpgradeAction.Uncordon _ -> {
        cordoned.remove(host);
        marked.remove(host);
      }
    }
    return wrong();
  }

  private Optional<String> wrong() {
    int oldest = servers.values().stream().mapToInt(UpgradeWorld::minor).min().orElseThrow();
    int newest = servers.values().stream().mapToInt(UpgradeWorld::minor).max().orElseThrow();
    if (newest - oldest > 1) {
      return Optional.of("API servers are too far apart: " + servers);
    }
    for (var kubelet : kubelets.entrySet()) {
      if (minor(kubelet.getValue()) > oldest || newest - minor(kubelet.getValue()) > 3) {
        return Optional.of("kubelet " + kubelet + " beside " + servers);
      }
    }
    return cordoned.size() > atOnce
        ? Optional.of("more than one node is away: " + cordoned)
        : Optional.empty();
  }

  static int minor(String version) {
    return Version.parse(version).orElseThrow().minor().minor();
  }

  static PodInfo pod(String name, String node, Optional<PodInfo.Owner> owner, long gibibytes) {
    return new PodInfo(
        "default",
        name,
        name,
        node,
        owner,
        false,
        false,
        List.of(),
        List.of(),
        new Resources(10, gibibytes << 30, 1),
        Set.of(),
        Map.of(),
        Set.of());
  }
}
