package io.kubegraft.model;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.model.ModelCluster.Member;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.UpgradeWorld;
import io.kubegraft.plan.endpoint.EndpointChange;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.grow.HostsToRead;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.remove.RemovalFindings;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.upgrade.Losses;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the surveys find in a {@link ModelCluster}. Only hosts that a planner names are looked at.
final class Looks {
  private static final Health OFF = new Health.Unhealthy("no answer");
  static final Occupancy NO_PODS = new Occupancy(List.of(), Map.of(), List.of());
  private static final Map<String, Reach> ALL_OPEN =
      Stream.concat(
              IntStream.range(20, 40).mapToObj(n -> "10.200.70." + n + ":6443"),
              Stream.of("api.example.org:6443"))
          .collect(Collectors.toMap(it -> it, _ -> Reach.OPEN));

  private final ModelCluster cluster;
  private final ClusterSpec spec;
  private final Clusters seen = new Clusters();

  /// @param coordinator through which the cluster is read
  Looks(ModelCluster cluster, ClusterSpec spec, String coordinator) {
    this.cluster = cluster;
    this.spec = spec;
    Stream.of(seen.nodes, seen.hosts, seen.models).forEach(Map::clear);
    Stream.of(seen.members, seen.servers, seen.certSans).forEach(List::clear);
    seen.coordinator = coordinator;
    seen.version = cluster.version;
    seen.configApiVersion = "kubeadm.k8s.io/v1beta4";
    seen.endpoint = cluster.endpoint;
    seen.endpoints = cluster.etcdEndpoints;
    seen.certSans.addAll(cluster.certSans);
    seen.proxy =
        cluster.stacked
            ? "/etc/containerd/config.toml"
            : cluster.haproxy ? "/etc/haproxy/haproxy.cfg" : seen.proxy;
    if (cluster.stacked) {
      seen.etcdCertFile = Optional.empty();
    }
    seen.members.addAll(etcd(cluster).members());
    for (Machine host : cluster.machines(it -> it.registered)) {
      seen.nodes.put(host.name, node(host));
      if (host.manifests || host.isControlPlane()) {
        seen.server(
            host.name, host.number, host.asks, cluster.serves(host) ? Health.healthy() : OFF);
      }
    }
  }

  ClusterState state() {
    return state(Set.of());
  }

  private ClusterState state(Collection<String> looked) {
    SequencedMap<String, HostState> hosts = new LinkedHashMap<>();
    for (String name : looked) {
      Machine host = cluster.machine(name);
      hosts.put(
          name,
          host.on ? new HostState.Seen(facts(host)) : new HostState.Unreachable(unreachable(name)));
    }
    return seen.state().with(hosts);
  }

  static Problem unreachable(String host) {
    return new Problem(Code.SSH_UNREACHABLE, "no route to host", Next.on(host, "true"));
  }

  static EtcdState etcd(ModelCluster cluster) {
    Optional<Member> leader = cluster.leader();
    Health up =
        cluster.full
            ? new Health.Unhealthy(
                EtcdAlarm.NOSPACE.inWords(), Set.of(Health.Condition.NOSPACE_ALARM))
            : Health.healthy();
    List<EtcdMember> members =
        cluster.members.stream()
            .map(member ->
                new EtcdMember(
                    member.id,
                    member.name,
                    List.of(member.peerUrl),
                    member.name.isEmpty() ? List.of() : List.of(member.host.clientUrl()),
                    member.learner,
                    leader.equals(Optional.of(member)),
                    member.isUp() && leader.isPresent() ? up : OFF,
                    1,
                    member.isUp() ? 1 : 0,
                    member.isUp() ? member.host.etcd : ""))
            .toList();
    boolean well = members.stream().allMatch(member -> member.health().isHealthy());
    return new EtcdState(Set.of("abc"), members, well ? Health.healthy() : OFF);
  }

  private static Node node(Machine host) {
    return new Node(
        host.name,
        Set.of(host.address(), host.name),
        Optional.of(host.address()),
        host.isReady() ? Health.healthy() : new Health.Unhealthy("NotReady"),
        host.cordoned,
        host.labels,
        List.copyOf(host.taints),
        host.kubelet,
        "containerd://" + host.containerd,
        "amd64",
        "debian 12",
        "6.1.0-28-amd64",
        Clusters.machineId(host.number),
        "uuid-" + host.number,
        Instant.ofEpochSecond(host.registeredAs));
  }

  private HostFacts facts(Machine host) {
    boolean service = host.etcdFiles && !cluster.stacked;
    return Sample.facts(facts -> {
      facts.hostname = host.name;
      facts.machineId = Clusters.machineId(host.number);
      facts.productUuid = "uuid-" + host.number;
      facts.addresses = Set.of(host.address());
      facts.reaches = ALL_OPEN;
      facts.listening =
          new HashSet<>(
              those(
                  Map.of(
                      22,
                      true,
                      10250,
                      host.kubeletRuns,
                      6443,
                      host.serverRuns,
                      2379,
                      host.etcdRuns,
                      2380,
                      host.etcdRuns)));
      facts.units = new HashMap<>(facts.units);
      facts.units.put("etcd", !service ? "not-found" : host.etcdRuns ? "active" : "inactive");
      facts.files =
          those(
              Map.of(
                  Machine.KUBELET_CONF,
                  host.joined,
                  Machine.ADMIN_CONF,
                  host.manifests,
                  "/etc/kubernetes/ssl/ca.crt",
                  host.ca,
                  "/etc/kubernetes/kubelet.env",
                  host.nodeFiles,
                  "/var/lib/etcd/member",
                  host.etcdData,
                  "/var/lib/etcd/.kubegraft-removing",
                  host.dataMarked,
                  "/etc/etcd.env",
                  service,
                  "/etc/ssl/etcd/ssl",
                  host.etcdCertificates && !cluster.stacked));
      facts.manifests =
          those(
              Map.of(
                  "kube-apiserver.yaml",
                  host.manifests,
                  "etcd.yaml",
                  host.etcdFiles && cluster.stacked));
      facts.etcdData = host.etcdData;
      facts.kubeletCa = Optional.of(Sample.CA).filter(_ -> host.joined);
      facts.otherCa = Optional.of(Sample.CA).filter(_ -> host.ca);
    });
  }

  private static <T extends Comparable<T>> List<T> those(Map<T, Boolean> there) {
    return there.entrySet().stream()
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private Map<String, Derived.OnHost> files(Collection<String> hosts) {
    Map<String, Derived.OnHost> files = new TreeMap<>();
    for (String name : hosts) {
      Machine host = cluster.machine(name);
      Map<String, String> peers =
          host.peers.stream()
              .filter(_ -> !cluster.stacked)
              .map(peer -> peer.split("=", 2))
              .collect(Collectors.toMap(peer -> peer[0], peer -> peer[1]));
      files.put(
          name,
          host.on
              ? new Derived.OnHost.Files(
                  host.upstreams,
                  host.kubeconfigs,
                  peers,
                  Map.of(),
                  cluster.haproxy && !host.upstreams.isEmpty())
              : new Derived.OnHost.NotSeen("no route to host"));
    }
    return files;
  }

  GrowthFindings growth(Scope scope) {
    GrowthFindings found = growth(spec, state(), scope);
    Set<String> inService = HostsToRead.inService(spec, state(), scope);
    return inService.isEmpty()
        ? found
        : new GrowthFindings(
            found.state(),
            found.models(),
            new HostReferences(
                Optional.of(cluster.clusterInfo), Optional.empty(), files(inService), List.of()));
  }

  /// @param state as it is, or as it will be
  GrowthFindings growth(ClusterSpec wanted, ClusterState state, Scope scope) {
    Set<String> looked = new TreeSet<>(HostsToRead.first(wanted, state, scope));
    HostsToRead toRead = HostsToRead.then(wanted, state.with(state(looked).hosts()), scope);
    looked.addAll(toRead.facts());
    Map<String, String> troubles = new TreeMap<>();
    for (String name : toRead.hosts()) {
      Machine host = cluster.machine(name);
      if (!host.on) {
        troubles.put(name, "no route to host");
        continue;
      }
      if (toRead.nodes().contains(name)) {
        seen.seen(name, host.number).model(name, host.number);
      }
      if (toRead.controlPlanes().contains(name)) {
        seen.controlPlane(name, List.copyOf(host.sans));
      }
      if (toRead.etcd().contains(name)) {
        seen.etcdModel(name, String.join(",", host.peers));
      }
    }
    return new GrowthFindings(
        state.with(state(looked).hosts()),
        new Models(seen.models, seen.controlPlanes, seen.etcdModels, troubles));
  }

  RemovalFindings removal(RemovalRequest request) {
    List<RemovalRequest.RemovedHost> known = request.known(spec, state());
    List<String> hosts =
        known.stream()
            .map(RemovalRequest.RemovedHost::host)
            .filter(_ -> !request.offline())
            .toList();
    return new RemovalFindings(
        state(hosts),
        NO_PODS,
        known.stream().anyMatch(RemovalRequest.RemovedHost::isKnownElsewhere)
            ? new HostReferences(
                Optional.of(cluster.clusterInfo),
                Optional.of(cluster.kubeProxyServer),
                files(Removal.pointing(spec, state(), known)),
                List.of())
            : HostReferences.NONE);
  }

  EndpointChange.Found endpoint() {
    List<Machine> nodes = cluster.machines(host -> host.registered);
    Map<String, Derived.Answer> answers =
        nodes.stream()
            .filter(cluster::serves)
            .collect(
                Collectors.toMap(
                    host -> host.name,
                    host ->
                        new Derived.Answer(
                            Health.healthy(),
                            host.server,
                            Optional.of(new Derived.Certificate(host.sans, Instant.MAX)))));
    return new EndpointChange.Found(
        state(),
        new Derived(
            answers,
            Map.of(),
            Optional.of(cluster.clusterInfo),
            files(nodes.stream().map(host -> host.name).toList()),
            spec.nodeNames()),
        Optional.of(cluster.kubeProxyServer),
        Map.of(),
        nodes.stream()
            .filter(host -> host.ownName)
            .map(host -> host.name)
            .collect(Collectors.toSet()),
        Map.of(),
        Map.of());
  }

  /// @param folder has the releases
  UpgradeFindings upgrade(UpgradeWorld folder) {
    Map<String, KubeletSetup> kubelets = new TreeMap<>();
    Map<String, MemberSetup> members = new TreeMap<>();
    Map<String, Problem> silent = new TreeMap<>();
    Map<String, Set<String>> servers = new TreeMap<>();
    for (Machine host : cluster.machines.values()) {
      if (host.isControlPlane()) {
        servers.put(host.name, Set.of(host.server));
      }
      if (!host.on) {
        silent.put(host.name, unreachable(host.name));
        continue;
      }
      if (host.registered) {
        kubelets.put(
            host.name,
            new KubeletSetup(
                "/usr/local/bin/kubelet",
                Optional.empty(),
                List.of(),
                Map.of(),
                2,
                false,
                10_000_000,
                "2.36",
                List.of(),
                List.of(),
                Optional.of(new Installed(host.containerd, Optional.empty())),
                Optional.of(new Installed("1.4.3", Optional.empty()))));
      }
      if (host.etcdFiles && !cluster.stacked) {
        members.put(
            host.name, new MemberSetup("amd64", Optional.empty(), 10_000_000, host.servesV2));
      }
    }
    return new UpgradeFindings(
        state(),
        new RunningVersions(
            servers, Optional.of(cluster.kubeProxy), "registry.k8s.io", "registry.k8s.io"),
        NO_PODS,
        kubelets,
        Map.of(),
        members,
        silent,
        new Verdicts(List.of(), Map.of(), List.of(), List.of(), Map.of()),
        Losses.NONE,
        new ApiUse(List.of(), Map.of(), List.of()),
        new Surroundings(
            Optional.of(new Surroundings.Dns(List.of(cluster.dns), Optional.empty())),
            List.of(),
            List.of(),
            false,
            Optional.empty(),
            List.of(),
            false),
        folder.releases,
        folder.companions);
  }

  /// Needs no API.
  static EtcdSurvey remains(ModelCluster cluster) {
    SequencedMap<String, EtcdSurvey.Found> hosts = new TreeMap<>();
    for (Machine host : cluster.machines(it -> it.manifests || it.etcdFiles)) {
      boolean leads = host.etcdRuns && cluster.hasQuorum() && cluster.memberOn(host).isPresent();
      hosts.put(
          host.name,
          host.on
              ? new EtcdSurvey.Found.Read(
                  new EtcdRemains(
                      Optional.empty(),
                      host.manifests ? host.asks : List.of(),
                      Optional.of(
                              new EtcdRemains.Member(
                                  host.memberName,
                                  host.peerUrl(),
                                  host.clientUrl(),
                                  host.peers,
                                  "/var/lib/etcd",
                                  Optional.empty(),
                                  host.etcdRuns,
                                  true,
                                  true))
                          .filter(_ -> host.etcdFiles),
                      Optional.of(
                              new EtcdRemains.Data(
                                  1_000_000,
                                  1L << 40,
                                  Optional.of(100L + host.number),
                                  100 + host.number,
                                  host.etcdRuns,
                                  leads,
                                  false,
                                  false,
                                  Optional.empty()))
                          .filter(_ -> host.etcdData),
                      Optional.empty(),
                      List.of()))
              : new EtcdSurvey.Found.Silent("no route to host"));
    }
    boolean answers = cluster.members.stream().anyMatch(Member::isUp);
    return new EtcdSurvey(answers ? etcd(cluster) : new EtcdState(Set.of(), List.of(), OFF), hosts);
  }
}
