package io.kubegraft.observe;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.UnshownApiServers;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.observe.call.ClientTls;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.etcd.EtcdApi;
import io.kubegraft.observe.etcd.EtcdGateways;
import io.kubegraft.observe.host.VirtualIpHolderProbe;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Relay;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import io.kubegraft.time.TimeLimits;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;

/// A live cluster, read through its *coordinator*: the first control plane, by name, on which an
/// API server answers. Inventory order plays no part.
///
/// One SSH connection to the coordinator carries everything: the API server on its 127.0.0.1, and
/// every etcd member as reached from there.
public final class LiveCluster implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

  /// admin.conf and how this API server reaches its etcd, in one go. Nothing where kubeadm has made
  /// no control plane yet.
  public static final String CREDENTIALS =
      Script.of("read the API server's configuration", "observe/host/credentials.sh").text();

  /// The same of etcd, on a host that has no API server: as Kubespray's etcdctl finds it there.
  public static final String ETCD_CREDENTIALS =
      Script.of("read /etc/etcd.env", "observe/host/etcd-credentials.sh").text();

  public static final String ETCD_SERVERS =
      Script.of("read the API server's configuration", "observe/host/apiserver-flag.sh")
          .then("flag etcd-servers")
          .text();

  private final Relay coordinator;
  private final String kubeconfig;
  private final Host.Tunnel tunnel;
  private final KubeApi api;
  private final EtcdApi etcd;
  private final SSLContext etcdTls;
  private final EtcdGateways gateways;
  private final Opened opened;
  private final Map<String, String> silent;

  private LiveCluster(
      Relay coordinator,
      String kubeconfig,
      Host.Tunnel tunnel,
      KubeApi api,
      EtcdApi etcd,
      SSLContext etcdTls,
      EtcdGateways gateways,
      Opened opened,
      Map<String, String> silent) {
    this.coordinator = coordinator;
    this.kubeconfig = kubeconfig;
    this.tunnel = tunnel;
    this.api = api;
    this.etcd = etcd;
    this.etcdTls = etcdTls;
    this.gateways = gateways;
    this.opened = opened;
    this.silent = silent;
  }

  /// Finds a control plane that answers.
  ///
  /// @param controlPlanes inventory names, any order
  /// @param etcdHosts the same of those that run etcd; opened only where no API server answers
  /// @param last of the control planes those that are to leave: taken only if no other one answers
  /// @throws OutageException if none does, with what is left to be seen
  public static LiveCluster connect(
      Fleet fleet,
      Timeouts timeouts,
      List<String> controlPlanes,
      List<String> etcdHosts,
      Set<String> last) {
    try (CoordinatorSearch search =
        new CoordinatorSearch(fleet, timeouts, controlPlanes, etcdHosts, last)) {
      return search.find();
    }
  }

  /// The cluster as one control plane has it, for whoever waits until its API server answers.
  public static LiveCluster on(Host host) {
    Map<String, String> parts = credentials(host);
    if (parts.isEmpty()) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          host.name() + " is not a kubeadm control plane: there is no /etc/kubernetes/admin.conf",
          Next.words("name a control plane"));
    }
    return open(host, parts, Timeouts.LONG);
  }

  /// What a control plane needs to be opened; empty where none was made yet.
  static Map<String, String> credentials(Host host) {
    return parts(host.must(CREDENTIALS, LIMIT));
  }

  /// Opens what there is on a control plane; whether anybody answers is not known yet.
  ///
  /// @param parts its {@link #credentials}
  static LiveCluster open(Host first, Map<String, String> parts, Timeouts timeouts) {
    Relay host = new Relay(first);
    int port =
        Integer.parseInt(
            Optional.ofNullable(parts.get("secure-port"))
                .filter(text -> !text.isBlank())
                .orElse("6443")
                .strip());
    String kubeconfig = part(parts, "admin.conf", host);
    SSLContext etcdTls = etcdTls(host, parts);
    String etcdHttp = parts.getOrDefault("etcd-http", "").strip();
    EtcdGateways gateways = EtcdGateways.of(List.of(), etcdHttp);
    List<String> endpoints = List.of(part(parts, "etcd-servers", host).strip().split(","));
    Host.Tunnel tunnel = host.tunnel("127.0.0.1", port);
    try {
      return new LiveCluster(
          host,
          kubeconfig,
          tunnel,
          KubeApi.through(kubeconfig, tunnel.localPort()),
          EtcdApi.through(host, etcdTls, endpoints, gateways, timeouts.asking()),
          etcdTls,
          gateways,
          new Opened(port, endpoints, etcdHttp, timeouts),
          Map.of());
    } catch (RuntimeException e) {
      tunnel.close();
      throw e;
    }
  }

  /// What it was opened with.
  private record Opened(int port, List<String> endpoints, String etcdHttp, Timeouts timeouts) {}

  /// The same, now that its API server has answered.
  ///
  /// @param silent the control planes that did not, and why
  LiveCluster asCoordinator(Map<String, String> silent) {
    EtcdGateways known = EtcdGateways.of(api.configMaps().etcdHttpEndpoints(), opened.etcdHttp());
    etcd.close();
    return new LiveCluster(
        coordinator,
        kubeconfig,
        tunnel,
        api,
        EtcdApi.through(
            coordinator, etcdTls, opened.endpoints(), known, opened.timeouts().asking()),
        etcdTls,
        known,
        opened,
        Map.copyOf(silent));
  }

  /// The same, without a word of hosts that were tried in vain and are no control planes.
  public LiveCluster among(List<String> controlPlanes) {
    Map<String, String> kept = new LinkedHashMap<>(silent);
    kept.keySet().retainAll(controlPlanes);
    return new LiveCluster(
        coordinator, kubeconfig, tunnel, api, etcd, etcdTls, gateways, opened, Map.copyOf(kept));
  }

  /// etcd as asked from a host that runs it and is no control plane, with what lies there.
  static EtcdApi etcdOf(Host host, Timeouts timeouts) {
    Map<String, String> parts = parts(host.must(ETCD_CREDENTIALS, LIMIT));
    return EtcdApi.through(
        host,
        etcdTls(host, parts),
        List.of(part(parts, "etcd-servers", host).strip().split(",")),
        EtcdGateways.of(List.of(), parts.getOrDefault("etcd-http", "").strip()),
        timeouts.asking());
  }

  private static SSLContext etcdTls(Host host, Map<String, String> parts) {
    return ClientTls.of(
        part(parts, "etcd-cafile", host),
        part(parts, "etcd-certfile", host),
        part(parts, "etcd-keyfile", host));
  }

  private static String part(Map<String, String> parts, String name, Host host) {
    String text = parts.get(name);
    if (text == null || text.isBlank()) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          host.name() + ": no value found for " + name,
          Next.on(
              host.name(),
              "grep etcd- /etc/kubernetes/manifests/kube-apiserver.yaml; grep ETCD /etc/etcd.env"));
    }
    return text;
  }

  public static Map<String, String> parts(String output) {
    Map<String, String> parts = new LinkedHashMap<>();
    List<String> lines = output.lines().toList();
    for (int i = 0; i + 1 < lines.size(); i += 2) {
      parts.put(
          lines.get(i).substring("--- ".length()),
          new String(
              java.util.Base64.getDecoder().decode(lines.get(i + 1)),
              java.nio.charset.StandardCharsets.UTF_8));
    }
    return parts;
  }

  public Relay coordinator() {
    return coordinator;
  }

  /// The API as a host reaches it: through what answers at `server` there, such as its local proxy.
  public ApiFrom apiFrom(Host host, String server) {
    URI url = URI.create(server);
    Host.Tunnel there = host.tunnel(UrlHost.of(url), url.getPort() < 0 ? 443 : url.getPort());
    return new ApiFrom(there, KubeApi.through(kubeconfig, there.localPort()));
  }

  /// @param tunnel through the host
  /// @param api what answers at its end
  public record ApiFrom(Host.Tunnel tunnel, KubeApi api) implements AutoCloseable {
    @Override
    public void close() {
      api.close();
      tunnel.close();
    }
  }

  /// The control planes that did not answer, and why.
  Map<String, String> silent() {
    return silent;
  }

  public KubeApi api() {
    return api;
  }

  public EtcdApi etcd() {
    return etcd;
  }

  /// Every API server and etcd member by itself, through the coordinator.
  public ServerProbes probes() {
    return new ServerProbes(coordinator, KubeApi.tls(kubeconfig), etcdTls, gateways);
  }

  /// The EndpointSlices, through the coordinator's own API server.
  public EndpointFeed ownEndpoints(ServerProbes probes) {
    return probes.endpoints("127.0.0.1", opened.port());
  }

  /// Everything that the API and etcd tell; no host is looked at.
  ///
  /// @throws ObserveException if it can't be read, or not in time
  public ClusterState read() {
    long reading = TimeLimits.stretched(opened.timeouts().reading()).toNanos();
    long end = System.nanoTime() + reading;
    // A large cluster's list takes its time; only a page that doesn't come is a silence.
    AtomicLong pageEnd = new AtomicLong(end);
    String what = "the API server on " + coordinator.name();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        var etcdState = threads.submit(this::etcdState);
        var ready = threads.submit(api::ready);
        var version = threads.submit(api::version);
        var nodes =
            threads.submit(() -> api.nodes().all(() -> pageEnd.set(System.nanoTime() + reading)));
        var daemonSets = threads.submit(api::daemonSets);
        var settings = threads.submit(api::settings);
        var servers = threads.submit(this::apiServers);
        var holder = threads.submit(() -> virtualIpHolder(Calls.get(settings), Calls.get(servers)));
        return new ClusterState(
            new ClusterState.Api(
                coordinator.name(),
                Calls.get(version, what, end),
                Calls.get(ready, what, end),
                silent,
                Calls.get(servers, what, end),
                Calls.get(holder, what, end)),
            Calls.get(settings, what, end),
            Calls.get(etcdState),
            Calls.get(nodes, what, pageEnd::get),
            Calls.get(daemonSets, what, end),
            new LinkedHashMap<>());
      } finally {
        threads.shutdownNow();
      }
    } catch (KubernetesClientException e) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          "the cluster can't be read through " + coordinator.name() + ": " + ApiWords.of(e),
          Next.kubegraft("status"),
          e);
    }
  }

  /// Only plans need it, and `status` does not wait for a resolver.
  private Optional<String> virtualIpHolder(ClusterSettings settings, List<ApiServer> servers) {
    return settings
        .controlPlaneEndpoint()
        .filter(_ -> opened.timeouts().whole().isEmpty())
        .flatMap(endpoint -> VirtualIpHolderProbe.read(coordinator, endpoint, servers));
  }

  /// Where there is time for it etcd is looked at once more before it is called ill: while a leader
  /// is being chosen, a member starts or a disk is slow, it is so for a moment only.
  private EtcdState etcdState() throws InterruptedException {
    EtcdState state = etcd.state();
    for (int look = 1; look < opened.timeouts().looks() && !state.health().isHealthy(); look++) {
      Thread.sleep(BETWEEN_LOOKS);
      state = etcd.state();
    }
    return state;
  }

  /// Every API server, and how it is. Each is asked by itself, on its own address: what the API
  /// tells of its pod lags behind. All side by side, once.
  public List<ApiServer> apiServers() {
    try (ServerProbes probes = probes()) {
      return apiServersBy(probes);
    }
  }

  /// The same over connections that are open.
  public List<ApiServer> apiServersBy(ServerProbes probes) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<ApiServer>> answers =
          allApiServers().stream()
              .map(server -> threads.submit(() -> asked(probes, server)))
              .toList();
      return answers.stream().map(Calls::get).toList();
    }
  }

  /// Every API server, as the API tells of it; nothing is asked of itself. Asked again and again
  /// while one restarts, so no node but the control planes is read.
  public List<ApiServer> allApiServers() {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var shown = threads.submit(api::apiServers);
      List<Future<List<Node>>> marked =
          Node.CONTROL_PLANE_LABELS.stream()
              .map(label -> threads.submit(() -> api.nodes().with(label)))
              .toList();
      SequencedMap<String, Node> controlPlanes = new TreeMap<>();
      for (Future<List<Node>> nodes : marked) {
        Calls.get(nodes).forEach(node -> controlPlanes.put(node.name(), node));
      }
      return UnshownApiServers.corrected(
          Calls.get(shown),
          List.copyOf(controlPlanes.values()),
          name -> api.nodes().named(name).isPresent(),
          this::etcdServersOnDisk);
    }
  }

  /// `--etcd-servers` as the coordinator's manifest has it; of other hosts nothing is known here.
  private List<String> etcdServersOnDisk(String node) {
    if (!node.equals(coordinator.name())) {
      return List.of();
    }
    String servers = coordinator.must(ETCD_SERVERS, LIMIT);
    return servers.isBlank() ? List.of() : List.of(servers.strip().split(","));
  }

  private ApiServer asked(ServerProbes probes, ApiServer server) {
    return server
        .address()
        .map(address ->
            server.with(probes.api(address, server.port()).ready(opened.timeouts().asking())))
        .orElse(server);
  }

  /// `/readyz` of the API server at an address, as a host reaches it.
  public Health readyAt(Host from, String address, int port) {
    String host = address.contains(":") ? "[" + address + "]" : address;
    try (ApiFrom there = apiFrom(from, "https://" + host + ":" + port)) {
      return there.api().ready();
    } catch (RemoteException | KubernetesClientException e) {
      return new Health.Unknown(
          e instanceof RemoteException ? String.valueOf(e.getMessage()) : ApiWords.of(e));
    }
  }

  @Override
  public void close() {
    etcd.close();
    api.close();
    tunnel.close();
  }
}
