package io.kubegraft.model;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.UpgradeWorld;
import io.kubegraft.plan.certificates.Keyring;
import io.kubegraft.plan.certificates.Surveys;
import io.kubegraft.plan.reconfigure.SimulatedSettings;
import io.kubegraft.plan.role.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A cluster as a few values, for seeded tests of every operation. Who is healthy follows from what
/// is on and what runs. {@link Looks} reads it as the surveys do, and {@link Effects} changes it as
/// the steps do.
final class ModelCluster {
  final SimulatedSettings settings = new SimulatedSettings();
  static final String LOCAL = "https://127.0.0.1:6443";

  /// Whether kubeadm runs etcd beside each API server; else it is a service, as with Kubespray.
  final boolean stacked;

  /// Whether the workers' local proxy is a haproxy; else it is an nginx.
  final boolean haproxy;

  final Map<String, Machine> machines = new TreeMap<>();
  final List<Member> members = new ArrayList<>();
  private Optional<Member> leader = Optional.empty();
  private int ids;
  int registrations;

  // kubeadm's configuration, and the other objects that name hosts or versions.
  String version = "v1.35.4";
  List<String> etcdEndpoints = List.of();
  final Set<String> certSans = new TreeSet<>(Set.of("localhost"));
  Optional<String> endpoint = Optional.empty();
  String clusterInfo = "";
  String kubeProxyServer = LOCAL;
  String kubeProxy = version;
  String dns = UpgradeWorld.OLD_DNS;

  int snapshots;
  boolean full;
  long storeBytes = 1_000_000;

  /// The history in each backup that was made.
  final List<String> backups = new ArrayList<>();

  final Map<String, RebootMark> reboots = new TreeMap<>();

  /// Whether the operator has a check, and with which version of the API servers it passed last.
  boolean checks;

  Optional<String> checked = Optional.empty();

  /// Whether pods of kube-proxy are being replaced.
  boolean rolling;

  /// Of the hosts that a wish about them has named. Null unless something is rotated.
  Keyring keyring;

  long clusterInfoCaEnds;
  final Surveys certificates = new Surveys();

  /// One of etcd's list.
  static final class Member {
    final String id;
    final String peerUrl;
    final Machine host;

    /// Empty until it has started.
    String name = "";

    boolean learner = true;

    private Member(String id, Machine host) {
      this.id = id;
      this.host = host;
      this.peerUrl = host.peerUrl();
    }

    boolean isUp() {
      return !name.isEmpty() && host.on && host.etcdRuns;
    }
  }

  ModelCluster(boolean stacked, boolean haproxy) {
    this.stacked = stacked;
    this.haproxy = haproxy;
  }

  /// A blank one.
  Machine add(String name, Role... roles) {
    Machine machine = new Machine(name, 20 + machines.size());
    machine.roles.addAll(List.of(roles));
    machines.put(name, machine);
    return machine;
  }

  Machine machine(String name) {
    return Objects.requireNonNull(machines.get(name), name);
  }

  List<Machine> machines(Predicate<Machine> which) {
    return machines.values().stream().filter(which).toList();
  }

  Member addLearner(Machine host) {
    Member member = new Member("id" + ++ids, host);
    members.add(member);
    return member;
  }

  Optional<Member> memberOn(Machine host) {
    return members.stream().filter(member -> member.host.equals(host)).findFirst();
  }

  List<Member> voters() {
    return members.stream().filter(member -> !member.learner).toList();
  }

  boolean hasQuorum() {
    return voters().stream().filter(Member::isUp).count() > voters().size() / 2;
  }

  void lead(Member member) {
    leader = Optional.of(member);
  }

  /// It stays the same for as long as it can.
  Optional<Member> leader() {
    leader =
        leader
            .filter(it -> voters().contains(it) && it.isUp())
            .or(() -> voters().stream().filter(Member::isUp).findFirst());
    return leader.filter(_ -> hasQuorum());
  }

  boolean hasExpired(Machine host, CertificateUse use) {
    return Stream.ofNullable(certificates.hosts.get(host.name))
        .flatMap(has -> Stream.ofNullable(has.all.get(use)))
        .anyMatch(it -> it.ends <= Surveys.NOW);
  }

  boolean serves(Machine host) {
    return host.on
        && host.serverRuns
        && !hasExpired(host, CertificateUse.APISERVER)
        && hasQuorum()
        && voters().stream()
            .anyMatch(member ->
                member.isUp()
                    && (stacked
                        ? member.host.equals(host)
                        : host.asks.contains(member.host.clientUrl())));
  }

  List<String> clientUrls() {
    return voters().stream().map(member -> member.host.clientUrl()).sorted().toList();
  }

  List<String> peers() {
    return members.stream().map(member -> member.name + "=" + member.peerUrl).sorted().toList();
  }

  List<String> apiAddresses() {
    return machines(Machine::isControlPlane).stream()
        .map(host -> host.address() + ":6443")
        .sorted()
        .toList();
  }

  /// As `kubeadm join` leaves it, without the trial's taint.
  void register(Machine host, boolean controlPlane) {
    host.ca = host.joined = host.kubeletRuns = true;
    host.kubelet = version;
    if (!host.registered) {
      host.registeredAs = ++registrations;
    }
    host.registered = true;
    if (controlPlane) {
      host.labels.put(Clusters.CONTROL_PLANE_LABEL, "");
    }
  }

  /// kubeadm takes from the cluster's configuration where etcd is, and what to name.
  void startServer(Machine host) {
    host.manifests = host.serverRuns = true;
    host.server = version;
    host.asks = stacked ? List.of("https://127.0.0.1:2379") : etcdEndpoints;
    host.sans.addAll(certSans);
    host.sans.addAll(List.of(host.name, host.address()));
    endpoint.map(HostPort::host).ifPresent(host.sans::add);
  }

  void startMember(Member member, String name) {
    member.name = member.host.memberName = name;
    member.host.etcd = members.getFirst().host.etcd;
    member.host.etcdCertificates =
        member.host.etcdFiles = member.host.etcdData = member.host.etcdRuns = true;
    member.host.peers = peers();
  }

  /// A healthy one of some size, whose files all agree.
  static ModelCluster of(Random random, boolean stacked) {
    ModelCluster cluster = new ModelCluster(stacked, !stacked && random.nextInt(4) == 0);
    int controlPlanes = 1 + random.nextInt(3);
    int voters = stacked ? controlPlanes : List.of(1, 3, 3, 5).get(random.nextInt(4));
    for (int i = 0; i < controlPlanes; i++) {
      cluster.add("cp-" + i, Role.CONTROL_PLANE);
    }
    for (int i = 0; i < voters; i++) {
      Machine host = i < controlPlanes ? cluster.machine("cp-" + i) : cluster.add("db-" + i);
      if (!stacked) {
        host.roles.add(Role.ETCD);
      }
      Member member = cluster.addLearner(host);
      member.learner = false;
      host.etcd = "3.6.16";
      cluster.startMember(member, stacked ? host.name : "etcd" + (i + 1));
    }
    cluster.lead(cluster.members.get(random.nextInt(voters)));
    for (int i = random.nextInt(3); i >= 0; i--) {
      cluster.add("w-" + i, Role.WORKER);
    }
    cluster.connect();
    return cluster;
  }

  private void connect() {
    String first = machine("cp-0").address() + ":6443";
    etcdEndpoints = stacked ? List.of() : clientUrls();
    endpoint = Optional.of(stacked ? "api.example.org:6443" : first);
    clusterInfo = "https://" + endpoint.orElseThrow();
    kubeProxyServer = stacked ? clusterInfo : LOCAL;
    members.forEach(member -> member.host.peers = peers());
    List<Machine> controlPlanes = machines(host -> host.roles.contains(Role.CONTROL_PLANE));
    controlPlanes.forEach(
        host -> certSans.addAll(stacked ? List.of() : List.of(host.name, host.address())));
    for (Machine host :
        machines(host -> host.roles.contains(Role.WORKER) || controlPlanes.contains(host))) {
      host.nodeFiles = true;
      host.containerd = "2.2.9";
      register(host, controlPlanes.contains(host));
      host.kubeconfigs.put(Machine.KUBELET_CONF, stacked ? clusterInfo : LOCAL);
    }
    for (Machine host : controlPlanes) {
      startServer(host);
      host.kubeconfigs.put(Machine.ADMIN_CONF, clusterInfo);
    }
    machines(host -> !stacked && host.registered && !host.isControlPlane())
        .forEach(host -> host.upstreams = apiAddresses());
  }

  @Override
  public String toString() {
    return (stacked ? "stacked: " : "")
        + machines.values().stream()
            .map(host -> host.name + host.roles + (host.on ? "" : " off"))
            .toList()
        + leader().map(it -> ", led by " + it.host.name).orElse("");
  }

  /// The inventory, with the roles that the machines have now.
  ClusterSpec spec() {
    StringBuilder ini = new StringBuilder("[all]\n");
    machines.values().forEach(host -> ini.append(host.name + " ip=" + host.address() + "\n"));
    Map.of(Role.CONTROL_PLANE, "kube_control_plane", Role.ETCD, "etcd", Role.WORKER, "kube_node")
        .forEach((role, group) -> {
          ini.append("[" + group + "]\n");
          machines(host -> host.roles.contains(role)).forEach(host -> ini.append(host.name + "\n"));
        });
    return Specs.of(ini.toString());
  }
}
