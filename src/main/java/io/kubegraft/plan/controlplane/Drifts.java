package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.controlplane.Drift.Place;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Outdated;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Compares everything that is derived from who is control plane and who votes in etcd with who
/// really is. Pure. What could not be read is not judged here; whoever read it says so.
public final class Drifts {
  private static final Set<String> THIS_HOST = Set.of("localhost", "127.0.0.1", "::1");

  /// Kubeconfigs of the node itself; where others lead is their owners' business.
  private static final Set<String> OWN =
      Set.of(
          "/etc/kubernetes/kubelet.conf",
          "/etc/kubernetes/controller-manager.conf",
          "/etc/kubernetes/scheduler.conf");

  private final ClusterState state;
  private final Derived derived;
  private final List<Drift> drifts = new ArrayList<>();

  private Drifts(ClusterState state, Derived derived) {
    this.state = state;
    this.derived = derived;
  }

  public static List<Drift> find(ClusterState state, Derived derived) {
    Drifts found = new Drifts(state, derived);
    for (ApiServer server : sorted(state.api().servers())) {
      found.drifts.addAll(etcdServers(server, state.etcd()));
    }
    found.certificates();
    found.kubeadmConfig();
    found.clusterInfo();
    found.outdated();
    new TreeMap<>(derived.hosts()).forEach(found::host);
    return List.copyOf(found.drifts);
  }

  /// What `--etcd-servers` of an API server lacks of the voters, and names beside them. Nothing
  /// where kubeadm runs etcd: there each API server asks the member on its own host.
  public static List<Drift> etcdServers(ApiServer server, EtcdState etcd) {
    if (server.etcdServers().stream().allMatch(url -> THIS_HOST.contains(hostOf(url)))) {
      return List.of();
    }
    return compare(
        new Place.ApiServer(server.node()), "--etcd-servers", server.etcdServers(), etcd);
  }

  /// The same of the list in kubeadm's configuration; it has none where kubeadm runs etcd.
  public static List<Drift> etcdEndpoints(ClusterState state) {
    List<String> endpoints = state.settings().etcdEndpoints();
    return endpoints.isEmpty()
        ? List.of()
        : compare(new Place.KubeadmConfig(), "its list of etcd endpoints", endpoints, state.etcd());
  }

  private static List<Drift> compare(Place where, String list, List<String> has, EtcdState etcd) {
    if (etcd.members().isEmpty()) {
      return List.of();
    }
    List<Drift> drifts = new ArrayList<>();
    Set<String> named = has.stream().map(Drifts::plain).collect(Collectors.toSet());
    Set<String> known = new TreeSet<>();
    for (EtcdMember member : etcd.voters()) {
      member.clientUrls().forEach(url -> known.add(plain(url)));
      if (member.clientUrls().stream().map(Drifts::plain).noneMatch(named::contains)) {
        drifts.add(
            new Drift(
                where,
                list
                    + " lacks "
                    + member.clientUrls().stream()
                        .findFirst()
                        .orElse("a member that has not started yet")
                    + (member.name().isEmpty() ? "" : " (" + member.name() + ")")));
      }
    }
    has.stream()
        .filter(url -> !known.contains(plain(url)))
        .forEach(url ->
            drifts.add(
                new Drift(where, list + " names " + url + ", which is not a voting member")));
    return drifts;
  }

  private void certificates() {
    Set<String> all = new TreeSet<>();
    if (sansNameControlPlanes()) {
      controlPlanes().forEach(node -> all.addAll(identity(node)));
    }
    new TreeMap<>(derived.apiServers())
        .forEach((node, answer) -> {
          Set<String> wanted = new TreeSet<>(all);
          state.node(node).ifPresent(own -> wanted.addAll(identity(own)));
          answer
              .certificate()
              .ifPresent(certificate ->
                  lacks(
                      new Place.ApiServer(node),
                      "its certificate doesn't name ",
                      certificate.sans(),
                      wanted));
        });
  }

  private void kubeadmConfig() {
    drifts.addAll(etcdEndpoints(state));
    if (sansNameControlPlanes()) {
      lacks(
          new Place.KubeadmConfig(),
          "certSANs lack ",
          state.settings().certSans(),
          wantedSans(state, false));
    }
  }

  /// Kubespray lists the control planes there and so puts all into each certificate; kubeadm alone
  /// gives a server its own names only.
  private boolean sansNameControlPlanes() {
    return controlPlanes()
        .anyMatch(node -> identity(node).stream().anyMatch(state.settings().certSans()::contains));
  }

  /// Names and addresses of live control planes that kubeadm's configuration must have.
  ///
  /// @param named whether it is about to name others: then it has to name all
  static Set<String> wantedSans(ClusterState state, boolean named) {
    Drifts found = new Drifts(state, Derived.nothing());
    return named || found.sansNameControlPlanes()
        ? found
            .controlPlanes()
            .flatMap(node -> identity(node).stream())
            .collect(Collectors.toCollection(TreeSet::new))
        : Set.of();
  }

  private void lacks(Place where, String how, Collection<String> has, Collection<String> wanted) {
    Set<String> there = has.stream().map(Drifts::canonical).collect(Collectors.toSet());
    List<String> missing =
        wanted.stream().filter(san -> !there.contains(canonical(san))).sorted().toList();
    if (!missing.isEmpty()) {
      drifts.add(new Drift(where, how + String.join(", ", missing)));
    }
  }

  private void clusterInfo() {
    derived
        .clusterInfoServer()
        .filter(server -> !leadsToApi(server))
        .ifPresent(server ->
            drifts.add(
                new Drift(
                    new Place.ClusterInfo(),
                    "it points new nodes to " + server + ", which is not a live control plane")));
  }

  private void outdated() {
    Set<String> seen =
        derived.hosts().entrySet().stream()
            .filter(host -> host.getValue() instanceof Derived.OnHost.Files)
            .map(host -> derived.nodeName(host.getKey()))
            .collect(Collectors.toSet());
    state.nodes().stream()
        .filter(Outdated::is)
        .filter(node -> !seen.contains(node.name()))
        .forEach(node ->
            drifts.add(
                new Drift(
                    new Place.Outdated(node.name()),
                    "it was not updated for new or removed control planes")));
  }

  private void host(String host, Derived.OnHost found) {
    switch (found) {
      case Derived.OnHost.NotSeen _ -> {}
      case Derived.OnHost.Files files -> {
        upstreams(host, files.haproxy() ? ofTheApi(files.upstreams()) : files.upstreams());
        files.kubeconfigs().keySet().stream()
            .sorted()
            .forEach(path -> kubeconfig(host, files, path));
        peers(host, files.etcdPeers());
        files.services().forEach(service -> service(host, service));
      }
    }
  }

  private void kubeconfig(String host, Derived.OnHost.Files files, String path) {
    String server = files.kubeconfigs().getOrDefault(path, "");
    if (!THIS_HOST.contains(hostOf(server))
        && !leadsToApi(server)
        && (isNode(hostOf(server)) || (OWN.contains(path) && !works(host, files, server)))) {
      drifts.add(
          new Drift(
              new Place.Kubeconfig(host, path),
              "it points to " + server + ", which is not a live control plane"));
    }
  }

  /// An address that no node has may be a balancer's of which kubeadm was never told: it leads to
  /// the API if a kubelet that asks there is Ready.
  private boolean works(String host, Derived.OnHost.Files files, String server) {
    return files.kubeletServer().map(Drifts::hostOf).equals(Optional.of(hostOf(server)))
        && state.node(derived.nodeName(host)).filter(node -> node.ready().isHealthy()).isPresent();
  }

  /// A host may have a haproxy for something else.
  private List<String> ofTheApi(List<String> servers) {
    Set<String> ports =
        state.api().servers().stream()
            .map(server -> String.valueOf(server.port()))
            .collect(Collectors.toSet());
    boolean known =
        servers.stream()
            .anyMatch(server ->
                ports.contains(HostPort.port(server))
                    && controlPlanes()
                        .anyMatch(node -> node.addresses().contains(HostPort.host(server))));
    return known
        ? servers.stream().filter(server -> ports.contains(HostPort.port(server))).toList()
        : List.of();
  }

  private void upstreams(String host, List<String> upstreams) {
    if (upstreams.isEmpty()) {
      return;
    }
    Set<String> addresses =
        upstreams.stream().map(HostPort::host).collect(Collectors.toCollection(TreeSet::new));
    controlPlanes()
        .filter(node -> node.addresses().stream().noneMatch(addresses::contains))
        .forEach(node ->
            drifts.add(
                new Drift(
                    new Place.LocalProxy(host),
                    "it does not list " + node.internalIp().orElse(node.name()))));
    upstreams.stream()
        .filter(upstream ->
            controlPlanes().noneMatch(node -> node.addresses().contains(HostPort.host(upstream))))
        .forEach(upstream ->
            drifts.add(
                new Drift(
                    new Place.LocalProxy(host),
                    "it points to " + upstream + ", which is not a live control plane")));
  }

  private void peers(String host, Map<String, String> peers) {
    if (peers.isEmpty()) {
      return;
    }
    Set<String> has = peers.values().stream().map(Drifts::plain).collect(Collectors.toSet());
    Set<String> members =
        state.etcd().members().stream()
            .flatMap(member -> member.peerUrls().stream())
            .map(Drifts::plain)
            .collect(Collectors.toSet());
    lacks(new Place.EtcdEnv(host), "its member list lacks ", has, members);
    has.stream()
        .filter(url -> !members.contains(url))
        .sorted()
        .forEach(url ->
            drifts.add(
                new Drift(new Place.EtcdEnv(host), "it names " + url + ", which is not a member")));
  }

  /// An etcd that is down is no drift: it is told with the members.
  private void service(String host, Derived.Service service) {
    boolean runs = service.running() || service.name().equals("etcd.service");
    if (!runs || !service.enabled()) {
      drifts.add(
          new Drift(
              new Place.Service(host, service.name(), runs),
              runs ? "it does not start at the next boot" : "it is stopped"));
    }
  }

  private boolean leadsToApi(String server) {
    String host = hostOf(server);
    Optional<String> balancer = state.settings().controlPlaneEndpoint().map(HostPort::host);
    // The endpoint may be a load balancer; if it is a node, it must be one with an API server.
    return isNode(host)
        ? controlPlanes().anyMatch(node -> node.addresses().contains(host))
        : balancer.map(host::equals).orElse(false);
  }

  private boolean isNode(String address) {
    return state.nodes().stream().anyMatch(node -> node.addresses().contains(address));
  }

  private Stream<Node> controlPlanes() {
    Set<String> serving =
        state.api().servers().stream().map(ApiServer::node).collect(Collectors.toSet());
    return state.nodes().stream().filter(node -> serving.contains(node.name()));
  }

  private static List<String> identity(Node node) {
    return Stream.concat(Stream.of(node.name()), node.internalIp().stream()).toList();
  }

  private static List<ApiServer> sorted(List<ApiServer> servers) {
    return servers.stream().sorted(java.util.Comparator.comparing(ApiServer::node)).toList();
  }

  /// An IPv6 address can be written in many ways.
  private static String canonical(String san) {
    if (!san.contains(":") || san.contains("/")) {
      return san;
    }
    try {
      return InetAddress.ofLiteral(san).getHostAddress();
    } catch (IllegalArgumentException e) {
      return san;
    }
  }

  private static String plain(String url) {
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  private static String hostOf(String url) {
    return HostPort.host(url.replaceFirst("^[a-z]+://", "").replaceFirst("/.*$", ""));
  }
}
