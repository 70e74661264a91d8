package io.kubegraft.plan;

import io.kubegraft.cluster.ApiServer;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Derived.OnHost;
import io.kubegraft.cluster.EtcdMember;
import io.kubegraft.cluster.Health;
import io.kubegraft.cluster.Node;
import io.kubegraft.cluster.Occupancy;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A cluster of some control planes, members and workers, some of which are to leave, and what the
/// steps of their removal do to it. The rules that `graft` asks right before a call are asked here,
/// too: what is in the way is the answer, and then nothing was done.
final class RemovalWorld {
  private static final Health OFF = new Health.Unhealthy("no answer");
  private static final String KUBELET = "/etc/kubernetes/kubelet.conf";
  private static final String ETCD = "/etc/etcd.env";
  private static final String REMOVING = "/var/lib/etcd/.kubegraft-removing";

  final Clusters cluster = new Clusters();
  final RemovalRequest leavers;
  private final ClusterSpec spec;
  private final Map<String, Integer> hosts = new TreeMap<>();
  private final Map<String, Set<String>> files = new TreeMap<>();
  private final Set<String> data = new HashSet<>();
  private final Map<String, OnHost.Files> pointing = new TreeMap<>();
  private String clusterInfo;

  /// Nodes whose API servers must answer before one is restarted.
  private Set<String> relied = Set.of();

  RemovalWorld(long seed) {
    Random random = new Random(seed);
    cluster.nodes.clear();
    cluster.members.clear();
    cluster.servers.clear();
    cluster.hosts.clear();
    cluster.certSans.clear();
    StringBuilder all = new StringBuilder("[all]\n");
    StringBuilder planes = new StringBuilder("[kube_control_plane]\n");
    StringBuilder etcd = new StringBuilder("[etcd]\n");
    StringBuilder workers = new StringBuilder("[kube_node]\n");
    int controlPlanes = 1 + random.nextInt(4);
    int members = 1 + random.nextInt(5);
    int last = 21;
    for (int i = 0; i < controlPlanes; i++, last++) {
      String name = "cp-" + i;
      host(all, name, last);
      planes.append(name).append('\n');
      cluster.node(name, last, Map.of(Clusters.CONTROL_PLANE_LABEL, ""), List.of());
      cluster.certSans.addAll(List.of(name, address(last)));
      files(name).add(KUBELET);
    }
    for (int i = 0; i < members; i++) {
      String name = i < controlPlanes ? "cp-" + i : "db-" + i;
      if (i >= controlPlanes) {
        host(all, name, last++);
      }
      etcd.append(name).append('\n');
      cluster.member("etcd" + (i + 1), hosts.getOrDefault(name, 0));
      files(name).add(ETCD);
      data.add(name);
    }
    cluster.endpoints =
        cluster.members.stream().flatMap(it -> it.clientUrls().stream()).sorted().toList();
    for (int i = 0; i < controlPlanes; i++) {
      // One that was not told of members that came later asks its own alone.
      boolean behind = i < members && random.nextInt(4) == 0;
      cluster.server(
          "cp-" + i, 21 + i, behind ? cluster.members.get(i).clientUrls() : cluster.endpoints);
    }
    for (int i = random.nextInt(3); i >= 0; i--, last++) {
      String name = "w-" + i;
      host(all, name, last);
      workers.append(name).append('\n');
      cluster.node(name, last, Map.of(), List.of());
      files(name).add(KUBELET);
    }
    cluster.endpoint = Optional.of(address(21) + ":6443");
    clusterInfo = "https://" + address(21) + ":6443";
    hosts.keySet().forEach(name -> pointing.put(name, pointing(name)));
    spec = Specs.of(all.toString() + planes + etcd + workers);
    leavers = leavers(random);
    if (leavers.offline()) {
      leavers.names().forEach(this::off);
    }
  }

  private RemovalRequest leavers(Random random) {
    List<String> names = new ArrayList<>(hosts.keySet());
    Collections.shuffle(names, random);
    return new RemovalRequest(
        names.subList(0, 1 + random.nextInt(Math.min(3, names.size()))),
        random.nextInt(6) == 0 ? RemovalRequest.Part.ETCD : RemovalRequest.Part.ALL,
        new Eviction(false, false, 300),
        RemovalRequest.Accepted.NOTHING.with(true, random.nextBoolean()),
        random.nextInt(3) == 0);
  }

  private void host(StringBuilder all, String name, int last) {
    hosts.put(name, last);
    all.append(name).append(" ip=").append(address(last)).append('\n');
  }

  private static String address(int last) {
    return "10.200.70." + last;
  }

  private Set<String> files(String name) {
    return files.computeIfAbsent(name, _ -> new HashSet<>());
  }

  private OnHost.Files pointing(String name) {
    Map<String, String> peers =
        cluster.members.stream()
            .collect(Collectors.toMap(EtcdMember::name, it -> it.peerUrls().getFirst()));
    return new OnHost.Files(
        name.startsWith("w-")
            ? cluster.servers.stream().map(it -> it.address().orElseThrow() + ":6443").toList()
            : List.of(),
        name.startsWith("cp-")
            ? Map.of("/etc/kubernetes/admin.conf", "https://" + address(21) + ":6443")
            : Map.of(),
        data.contains(name) ? peers : Map.of(),
        Map.of());
  }

  private void off(String name) {
    cluster.nodes.computeIfPresent(name, (_, node) -> with(node, OFF));
    cluster.servers.replaceAll(it -> it.node().equals(name) ? it.with(OFF) : it);
    memberOf(name).ifPresent(it -> cluster.members.set(cluster.members.indexOf(it), it.with(OFF)));
  }

  private static Node with(Node node, Health ready) {
    return new Node(
        node.name(),
        node.addresses(),
        node.internalIp(),
        ready,
        node.unschedulable(),
        node.labels(),
        node.taints(),
        node.kubeletVersion(),
        node.containerRuntime(),
        node.architecture(),
        node.osImage(),
        node.kernel(),
        node.machineId(),
        node.systemUuid(),
        node.created());
  }

  private Optional<EtcdMember> memberOf(String name) {
    String peer = "https://" + address(hosts.getOrDefault(name, 0)) + ":2380";
    return cluster.members.stream().filter(it -> it.peerUrls().contains(peer)).findFirst();
  }

  /// Whether a control plane answers: it is up, and so is a member that it asks.
  private boolean answers(ApiServer server) {
    return server.ready().isHealthy()
        && cluster.members.stream()
            .filter(member -> member.health().isHealthy())
            .flatMap(member -> member.clientUrls().stream())
            .anyMatch(server.etcdServers()::contains);
  }

  boolean apiAnswers() {
    return cluster.servers.stream().anyMatch(this::answers);
  }

  Plan plan() {
    cluster.servers.replaceAll(server -> answers(server) ? server : server.with(OFF));
    cluster.coordinator =
        cluster.servers.stream()
            .filter(it -> it.ready().isHealthy())
            .map(ApiServer::node)
            .min(
                java.util.Comparator.comparing((String name) -> leavers.names().contains(name))
                    .thenComparing(java.util.Comparator.naturalOrder()))
            .orElse("cp-0");
    if (!leavers.offline()) {
      leavers.names().forEach(name -> cluster.seen(name, last(name), facts -> put(name, facts)));
    }
    Map<String, OnHost> staying = new HashMap<>(pointing);
    staying.keySet().removeAll(leavers.names());
    staying.keySet().removeIf(name -> !cluster.nodes.containsKey(name) && memberOf(name).isEmpty());
    ClusterState state = cluster.state();
    Plan plan =
        Removal.plan(
            spec,
            state,
            new Occupancy(List.of(), Map.of(), List.of()),
            new HostReferences(Optional.of(clusterInfo), Optional.empty(), staying, List.of()),
            leavers);
    relied =
        RequiredServers.apiServers(plan, state).stream()
            .map(ApiServer::node)
            .collect(Collectors.toSet());
    return plan;
  }

  private int last(String name) {
    return hosts.getOrDefault(name, 0);
  }

  private void put(String name, Sample facts) {
    facts.etcdData = data.contains(name);
    facts.files.addAll(files(name));
    facts.kubeletCa = files(name).contains(KUBELET) ? Optional.of(Sample.CA) : Optional.empty();
  }

  /// @return what is in the way; then nothing was done
  Optional<String> carryOut(Step step) {
    String host = step.host();
    switch (step.action()) {
      case RemovalAction.Cordon _, RemovalAction.Drain _, EtcdAction.Snapshot _ -> {}
      case RemovalAction.ForgetNode forget -> gone(forget.nodeName());
      case RemovalAction.DeleteNode delete -> gone(delete.nodeName());
      case RemovalAction.CleanHost _ -> files(host).clear();
      case RemovalAction.RemoveMember member -> {
        Optional<String> refusal =
            QuorumRule.mayRemove(
                cluster.state().etcd(), member.id(), member.name(), member.peerUrl());
        if (refusal.isPresent()) {
          return refusal;
        }
        begin(step);
        remove(member.id());
      }
      case RemovalAction.CleanMember _ -> {
        if (memberOf(host).isPresent()) {
          return Optional.of(host + " is still a member");
        }
        data.remove(host);
        files(host).removeAll(Set.of(ETCD, REMOVING));
      }
      case EtcdAction.PeerList list ->
          change(
              host,
              it ->
                  new OnHost.Files(
                      it.upstreams(),
                      it.kubeconfigs(),
                      list.peers().stream()
                          .map(peer -> peer.split("=", 2))
                          .collect(Collectors.toMap(peer -> peer[0], peer -> peer[1])),
                      Map.of()));
      case ControlPlaneAction.UpdateApiServer update -> {
        Optional<ApiServer> down =
            cluster.servers.stream()
                .filter(it -> relied.contains(it.node()) && !answers(it))
                .findFirst();
        if (down.isPresent()) {
          return down.map(it -> "the API server of " + it.node() + " is down");
        }
        cluster.server(update.nodeName(), last(host), update.etcdServers());
      }
      case ControlPlaneAction.KubeadmConfig config -> {
        cluster.endpoints = config.etcdEndpoints();
        cluster.certSans.removeAll(config.dropSans());
        cluster.endpoint = config.endpoint().or(() -> cluster.endpoint);
      }
      case ControlPlaneAction.ClusterInfo info -> clusterInfo = info.server();
      case ControlPlaneAction.Kubeconfigs kubeconfigs ->
          change(
              host,
              it ->
                  new OnHost.Files(
                      it.upstreams(), kubeconfigs.servers(), it.etcdPeers(), Map.of()));
      case ControlPlaneAction.UpdateProxy proxy ->
          change(
              host,
              it -> new OnHost.Files(proxy.servers(), it.kubeconfigs(), it.etcdPeers(), Map.of()));
      case Action _ -> throw new IllegalStateException("a removal adds nothing: " + step);
    }
    return Optional.empty();
  }

  /// What is there of a step that was killed in its middle.
  void begin(Step step) {
    if (step.action() instanceof RemovalAction.RemoveMember member && !member.dead()) {
      files(step.host()).add(REMOVING);
    }
    if (step.action() instanceof RemovalAction.DeleteNode delete) {
      cluster.nodes.computeIfPresent(delete.nodeName(), (_, node) -> with(node, OFF));
      cluster.servers.replaceAll(it -> it.node().equals(delete.nodeName()) ? it.with(OFF) : it);
    }
  }

  private void change(String host, java.util.function.UnaryOperator<OnHost.Files> change) {
    pointing.computeIfPresent(host, (_, it) -> change.apply(it));
  }

  private void gone(String node) {
    cluster.nodes.remove(node);
    cluster.servers.removeIf(it -> it.node().equals(node));
  }

  /// Another one leads, if it did.
  private void remove(String id) {
    boolean led = cluster.members.removeIf(it -> it.id().equals(id) && it.leader());
    cluster.members.removeIf(it -> it.id().equals(id));
    if (led) {
      EtcdMember next = cluster.members.getFirst();
      cluster.members.set(
          0,
          new EtcdMember(
              next.id(),
              next.name(),
              next.peerUrls(),
              next.clientUrls(),
              next.learner(),
              true,
              next.health(),
              next.dbSize(),
              next.raftIndex(),
              next.version()));
    }
  }

  /// Everything that is left, to be compared.
  String outcome() {
    return String.join(
        "\n",
        "nodes " + new java.util.TreeSet<>(cluster.nodes.keySet()),
        "members " + cluster.members.stream().map(EtcdMember::name).sorted().toList(),
        "servers "
            + cluster.servers.stream()
                .map(it -> it.node() + " asks " + it.etcdServers())
                .sorted()
                .toList(),
        "config " + cluster.endpoints + cluster.certSans + cluster.endpoint + clusterInfo,
        "files " + files + new java.util.TreeSet<>(data),
        "pointing "
            + pointing.entrySet().stream()
                .filter(it -> !leavers.names().contains(it.getKey()))
                .map(it -> it.getKey() + ": " + it.getValue())
                .toList());
  }
}
