package io.kubegraft.plan;

import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.upgrade.Losses;
import io.kubegraft.plan.upgrade.Upgrade;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFolder;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster of three control planes and three workers that is to be upgraded, for a test to
/// change.
public final class UpgradeWorld {
  static final List<String> CONTROL_PLANES = List.of("cp-1", "cp-2", "cp-3");
  public static final String OLD_DNS = "registry.k8s.io/coredns/coredns:v1.11.3";
  static final List<String> WORKERS = List.of("w-1", "w-2", "w-3");

  final Clusters cluster = new Clusters();
  final Map<String, String> servers = new TreeMap<>();
  final Map<String, String> kubelets = new TreeMap<>();
  final Set<String> cordoned = new TreeSet<>();
  final Set<String> marked = new TreeSet<>();
  final Map<String, MemberSetup> members = new HashMap<>();

  /// By host, the version of its member.
  final Map<String, String> etcd = new TreeMap<>();

  public final List<StoredCompanion> companions = new ArrayList<>();
  final Map<String, Minor> glibc = new HashMap<>();
  final List<String> falseMembers = new ArrayList<>();
  final List<Surroundings.StoredAlpha> alpha = new ArrayList<>();
  final List<String> drivers = new ArrayList<>();
  Companions wanted = Companions.USUAL;
  Optional<Surroundings.Dns> dns = Optional.empty();
  Optional<LocalDate> caEnds = Optional.empty();

  /// The end of the address of one more member, on a host that is no node.
  Optional<Integer> alone = Optional.empty();

  Losses losses = Losses.NONE;
  boolean sharedAcceptsCgroup1;
  String kernel = "6.1.0-28-amd64";
  private final Map<String, Setup> setups = new HashMap<>();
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
  public final List<Release> releases = new ArrayList<>();
  String config;
  Optional<String> kubeProxy;
  Eviction eviction = new Eviction(false, false, 300);
  boolean pending;
  Optional<Set<String>> limit = Optional.empty();
  int atOnce = 1;

  /// Control planes whose upgrade was broken off in the middle.
  final Map<String, Set<String>> mixed = new TreeMap<>();

  Optional<String> check = Optional.empty();
  boolean pause;
  boolean skipTrial;
  boolean kubeProxyAlwaysPulled;
  String architecture = "amd64";
  String etcdRepository = "registry.k8s.io";
  String etcdTag = "";
  ClusterSpec spec;

  public UpgradeWorld(String version) {
    this(version, WORKERS.size());
  }

  UpgradeWorld(String version, int howMany) {
    StringBuilder planes = new StringBuilder("[kube_control_plane]\n");
    StringBuilder workers = new StringBuilder("[kube_node]\n");
    cluster.nodes.clear();
    cluster.servers.clear();
    cluster.members.clear();
    cluster.coordinator = "cp-1";
    cluster.endpoints = Stream.of(21, 22, 23).map(UpgradeWorld::url).toList();
    int last = 21;
    for (String name : CONTROL_PLANES) {
      planes.append(name).append(" ip=10.200.70.").append(last).append('\n');
      cluster.member("etcd-" + name, last);
      etcd.put(name, "3.6.16");
      members.put(name, new MemberSetup("amd64", Optional.empty(), 10_000_000, false));
      cluster.server(name, last++, cluster.endpoints);
      servers.put(name, version);
      kubelets.put(name, version);
    }
    for (int i = 1; i <= howMany; i++) {
      String name = "w-" + i;
      workers.append(name).append('\n');
      kubelets.put(name, version);
    }
    kubelets.keySet().forEach(host -> setups.put(host, new Setup()));
    config = version;
    kubeProxy = Optional.of(version);
    spec = Specs.of(planes + "[etcd:children]\nkube_control_plane\n" + workers);
  }

  private static String url(int address) {
    return "https://10.200.70." + address + ":2379";
  }

  /// What a host says of its kubelet.
  static final class Setup {
    Optional<String> owner = Optional.empty();
    String config = "/etc/kubernetes/kubelet-config.yaml";
    int cgroup = 2;
    boolean acceptsCgroup1;
    long freeKib = 10_000_000;
    List<String> taints = List.of();
    String glibc = "2.36";
    List<String> arguments = List.of();
    List<String> obsoleteFlagsIn = List.of();
    List<String> otherKubeadms = List.of();
    Installed containerd = new Installed("2.3.8", Optional.empty());
    Installed runc = new Installed("1.4.3", Optional.empty());

    private KubeletSetup read() {
      return new KubeletSetup(
          "/usr/local/bin/kubelet",
          owner,
          Stream.concat(Stream.of("--config=" + config), arguments.stream()).toList(),
          Map.of(),
          cgroup,
          acceptsCgroup1,
          freeKib,
          glibc,
          obsoleteFlagsIn,
          otherKubeadms,
          Optional.of(containerd),
          Optional.of(runc));
    }
  }

  Setup setup(String host) {
    return Objects.requireNonNull(setups.get(host));
  }

  /// As Kubespray v2.26 has them; the new ones are in the folder.
  public UpgradeWorld withOldCompanions() {
    etcd.replaceAll((_, _) -> "3.5.16");
    members.replaceAll((_, _) -> new MemberSetup("amd64", Optional.empty(), 10_000_000, true));
    for (Setup setup : setups.values()) {
      setup.containerd = new Installed("1.7.23", Optional.empty());
      setup.runc = new Installed("1.1.14", Optional.empty());
    }
    dns = Optional.of(new Surroundings.Dns(List.of(OLD_DNS), Optional.empty()));
    IntStream.rangeClosed(31, 37)
        .mapToObj(minor -> new Minor(1, minor))
        .flatMap(kubernetes -> Companions.USUAL.files(kubernetes).stream())
        .distinct()
        .forEach(file ->
            companions.add(
                new StoredCompanion(
                    file,
                    Architecture.AMD64,
                    Path.of("releases", CompanionFolder.place(file, Architecture.AMD64)),
                    Sha256.parse("cd".repeat(32)).orElseThrow(),
                    1_000_000,
                    Optional.empty(),
                    false)));
    return this;
  }

  public UpgradeWorld has(String... versions) {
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
    return plan(WantedVersion.parse(to).orElseThrow());
  }

  Plan plan(WantedVersion to) {
    return Upgrade.plan(spec, findings(), request(to)).plan();
  }

  public ClusterSpec spec() {
    return spec;
  }

  /// Too old for the usual archive of containerd.
  public UpgradeWorld withOldGlibc(String host) {
    setup(host).glibc = "2.31";
    glibc.put("releases/containerd/linux-amd64/containerd-v2.3.8.tar.gz", new Minor(2, 34));
    return this;
  }

  public UpgradeFindings findings() {
    int last = 21;
    cluster.members.clear();
    for (Map.Entry<String, String> member : etcd.entrySet()) {
      cluster.etcdVersion = member.getValue();
      cluster.member("etcd-" + member.getKey(), last++);
    }
    alone.ifPresent(address -> {
      cluster.member("etcd-store", address);
      cluster.endpoints = Stream.of(21, 22, 23, address).map(UpgradeWorld::url).toList();
    });
    last = 21;
    for (String name : kubelets.keySet()) {
      Map<String, String> labels = new HashMap<>();
      if (servers.containsKey(name)) {
        labels.put(Clusters.CONTROL_PLANE_LABEL, "");
      }
      if (marked.contains(name)) {
        labels.put(TurnAction.LABEL, "");
      }
      String ip = "10.200.70." + last++;
      Optional<Node> before = Optional.ofNullable(cluster.nodes.get(name));
      cluster.nodes.put(
          name,
          new Node(
              name,
              Set.of(ip, name),
              Optional.of(ip),
              before.map(Node::ready).orElse(io.kubegraft.cluster.value.Health.healthy()),
              cordoned.contains(name),
              labels,
              setup(name).taints,
              Objects.requireNonNull(kubelets.get(name)),
              "containerd://" + setup(name).containerd.version(),
              architecture,
              "debian 12",
              kernel,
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
    return new UpgradeFindings(
        cluster.state(),
        new RunningVersions(running, kubeProxy, "registry.k8s.io", etcdRepository, etcdTag),
        new Occupancy(pods, room, budgets),
        setups.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, it -> it.getValue().read())),
        models,
        members,
        silent,
        new Verdicts(damaged, refused, components, unasked, glibc),
        losses,
        new ApiUse(deprecated, unread, webhooks),
        new Surroundings(
            dns, alpha, drivers, sharedAcceptsCgroup1, caEnds, falseMembers, kubeProxyAlwaysPulled),
        releases,
        companions);
  }

  public UpgradeRequest request(WantedVersion to) {
    return new UpgradeRequest(
        to,
        "releases",
        wanted,
        limit,
        atOnce,
        check,
        pause,
        eviction,
        pending,
        Set.of(),
        acceptedApis,
        skipTrial);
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
        Set.of(),
        List.of());
  }
}
