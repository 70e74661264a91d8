package io.kubegraft.plan.endpoint;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.host.WayToApi;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.controlplane.Detours;
import io.kubegraft.plan.controlplane.EtcdEndpoints;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.ServerAddresses;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// From an address at which everybody shall ask for the API, and who asks where now, to what shall
/// happen. Pure, like {@link Planner}.
///
/// 1. Every API server gets a certificate that names the new address; none is restarted for it.
/// 2. Whoever asks one control plane by its own address, or the old endpoint, is led to the new
///    one: joining nodes, kubeconfigs, kube-proxy. Who asks its own host goes on doing so.
/// 3. Last, kubeadm's configuration: control planes can only join once it has an endpoint, so they
///    can't before all the rest is done.
///
/// Nothing begins before the API answers at that address from every host.
public final class EndpointChange {
  /// Those ask the API server of their own host.
  private static final Set<String> LOCAL =
      Set.of("/etc/kubernetes/controller-manager.conf", "/etc/kubernetes/scheduler.conf");

  private static final Set<String> THIS_HOST = Set.of("localhost", "127.0.0.1", "::1");

  private final ClusterSpec spec;
  private final Found found;
  private final ClusterState state;
  private final String endpoint;
  private final String url;
  private final boolean local;
  private final StepList steps = new StepList();

  private EndpointChange(ClusterSpec spec, Found found, String endpoint, boolean local) {
    this.local = local;
    this.spec = spec;
    this.found = found;
    this.state = found.state();
    this.endpoint = endpoint;
    this.url = "https://" + endpoint;
  }

  /// @param derived certificates of API servers, cluster-info, and files of the inventory's nodes
  /// @param kubeProxy URL by which kube-proxy asks for the API on every node, where it runs
  /// @param silent why the API does not answer at the new address, by the host that asked
  /// @param own hosts that already mean themselves by the name of the new address
  /// @param images that each worker has, by inventory name, where a local proxy needs one
  /// @param ways of the hosts that could be read
  public record Found(
      ClusterState state,
      Derived derived,
      Optional<String> kubeProxy,
      Map<String, String> silent,
      Set<String> own,
      Map<String, List<String>> images,
      Map<String, WayToApi> ways) {
    public Found {
      ways = Map.copyOf(ways);
      silent = Map.copyOf(silent);
      own = Set.copyOf(own);
      images = Map.copyOf(images);
    }
  }

  /// @param endpoint host:port
  /// @param local whether its name is to mean each host itself, where a local proxy leads to all
  ///   API servers; else it leads to them by itself
  public static Plan plan(ClusterSpec spec, Found found, String endpoint, boolean local) {
    return new EndpointChange(spec, found, endpoint, local).plan();
  }

  private Plan plan() {
    List<Refusal> refusals = refusals();
    if (!refusals.isEmpty()) {
      return new Plan(List.of(), refusals, List.of(), List.of(), new TreeSet<>());
    }
    List<Step> certified = certificates();
    if (local) {
      certified = Stream.concat(certified.stream(), ownNames(certified).stream()).toList();
    }
    List<Step> led = new ArrayList<>(certified);
    clusterInfo(certified).ifPresent(led::add);
    led.addAll(kubeconfigs(certified));
    kubeProxy(led).ifPresent(led::add);
    configuration(led);
    return new Plan(steps.all(), List.of(), leftOut(), notes(), opens());
  }

  private List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    ApiSoundness api = new ApiSoundness(spec, state, List.of());
    api.always().ifPresent(refusals::add);
    refusals.addAll(api.beforeGrowing());
    new EtcdSoundness(spec, state, List.of()).always().ifPresent(refusals::add);
    ofOneNode().or(local ? this::notLocal : this::unanswered).ifPresent(refusals::add);
    refusals.addAll(new Detours(found.ways(), endpoint).refusals(local));
    return refusals;
  }

  /// Every other host would stand still with it, which is what an endpoint is there to prevent.
  private Optional<Refusal> ofOneNode() {
    String host = HostPort.host(endpoint);
    return state.nodes().stream()
        .filter(node -> node.name().equals(host) || node.addresses().contains(host))
        .findFirst()
        .map(node ->
            new Refusal(
                Code.ENDPOINT,
                host
                    + " is node "
                    + node.name()
                    + " itself: the API would be unreachable without this node",
                Next.words(
                    "use a DNS name or a virtual IP that can point to any control plane, such as"
                        + " api.example.org:6443")));
  }

  /// On a control plane its own API server answers.
  private Optional<Refusal> notLocal() {
    String host = HostPort.host(endpoint);
    Set<String> ports =
        state.api().servers().stream()
            .map(server -> String.valueOf(server.port()))
            .collect(Collectors.toCollection(TreeSet::new));
    if (ports.equals(Set.of(HostPort.port(endpoint)))
        && !Addresses.isAddress(host)
        && !THIS_HOST.contains(host)) {
      return unprepared();
    }
    return Optional.of(
        new Refusal(
            Code.ENDPOINT,
            endpoint
                + " can't be the address of local proxies: it must be a dedicated name, with the API"
                + " servers' port",
            Next.kubegraft(
                "endpoint k8s-api.local:" + String.join(",", ports) + " --local-proxy")));
  }

  /// kube-proxy asks by the name on every node, also on one that can't be given it.
  private Optional<Refusal> unprepared() {
    Set<String> seen =
        found.derived().hosts().entrySet().stream()
            .filter(host -> host.getValue() instanceof OnHost.Files)
            .map(host -> found.derived().nodeName(host.getKey()))
            .collect(Collectors.toSet());
    List<String> others =
        state.nodes().stream()
            .map(Node::name)
            .filter(node -> !seen.contains(node))
            .sorted()
            .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.ENDPOINT,
                Many.names(others)
                    + (others.size() == 1 ? " is" : " are")
                    + " not in the inventory, or can't be read: kube-proxy there could not resolve a name"
                    + " that is only in /etc/hosts",
                Next.edit("the inventory", "list every node of the cluster")
                    .then(Next.kubegraft("status").as("lists the nodes"))));
  }

  /// Workers get their proxy first.
  private List<Step> ownNames(List<Step> after) {
    List<String> servers = ServerAddresses.live(spec, state);
    String port = HostPort.port(endpoint);
    List<Step> all = new ArrayList<>();
    new TreeMap<>(found.derived().hosts())
        .forEach((host, seen) -> {
          if (seen instanceof OnHost.Files files && !isOwnForGood(host)) {
            boolean proxied =
                !files.upstreams().isEmpty()
                    || spec.host(host)
                        .flatMap(it -> state.node(it.nodeName()))
                        .filter(Node::controlPlane)
                        .isPresent();
            List<Step> before = proxied ? after : List.of(proxy(host, servers, port, after));
            all.add(
                steps
                    .in(Phase.ENDPOINT)
                    .add(
                        host,
                        new Action.OwnName(List.of(HostPort.host(endpoint)), port),
                        "the same name then works on every host",
                        before));
          }
        });
    return all;
  }

  private boolean isOwnForGood(String host) {
    return found.own().contains(host)
        && Optional.ofNullable(found.ways().get(host)).flatMap(WayToApi::forgets).isEmpty();
  }

  /// With the image of another worker, where it has none.
  private Step proxy(String host, List<String> servers, String port, List<Step> after) {
    Optional<String> own = LocalProxy.found(found.images().getOrDefault(host, List.of()));
    Optional<String> lender =
        own.isPresent()
            ? Optional.empty()
            : new TreeMap<>(found.images())
                .entrySet().stream()
                    .filter(other -> LocalProxy.found(other.getValue()).isPresent())
                    .map(Map.Entry::getKey)
                    .findFirst();
    String image =
        own.orElseGet(() ->
            LocalProxy.image(
                lender
                    .map(other -> found.images().getOrDefault(other, List.of()))
                    .orElse(List.of())));
    List<Step> before =
        lender
            .map(other ->
                List.of(
                    steps
                        .in(Phase.ENDPOINT)
                        .add(
                            host,
                            new Action.LoadImages(
                                other,
                                "linux/" + architecture(host),
                                List.of(image),
                                List.of(),
                                List.of()),
                            "its local proxy runs it; no registry is needed",
                            after)))
            .orElse(after);
    return steps
        .in(Phase.ENDPOINT)
        .add(
            host,
            new Action.AddLocalProxy(servers, port, image),
            "it reaches the API through whichever control plane is up",
            before);
  }

  private String architecture(String host) {
    return spec.host(host)
        .flatMap(it -> state.node(it.nodeName()))
        .map(Node::architecture)
        .orElse("amd64");
  }

  private Optional<Refusal> unanswered() {
    if (found.silent().isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> silent = new TreeMap<>(found.silent());
    String first = silent.keySet().iterator().next();
    List<String> others = silent.keySet().stream().skip(1).toList();
    return Optional.of(
        new Refusal(
            Code.ENDPOINT,
            "the API does not respond at "
                + endpoint
                + " from "
                + first
                + (others.isEmpty() ? "" : " (also not from " + Many.names(others) + ")")
                + ": "
                + silent.get(first)
                + (isHairpin()
                    ? "\nIt responds to the workers. Many load balancers don't route a host back to itself"
                        + " (hairpinning): enable that, or use --local-proxy"
                    : ""),
            Next.words(
                    "point "
                        + HostPort.host(endpoint)
                        + " to the API servers: "
                        + state.api().servers().stream()
                            .flatMap(server -> server.address().stream())
                            .sorted()
                            .collect(Collectors.joining(", ")))
                .then(
                    Next.on(first, "getent hosts " + HostPort.host(endpoint))
                        .as("shows what it resolves to"))));
  }

  private boolean isHairpin() {
    Set<String> planes =
        Newcomers.liveControlPlanes(spec, state).stream()
            .map(HostSpec::name)
            .collect(Collectors.toSet());
    return planes.containsAll(found.silent().keySet())
        && found.derived().hosts().entrySet().stream()
            .anyMatch(
                host -> !planes.contains(host.getKey()) && host.getValue() instanceof OnHost.Files);
  }

  /// One after the other, and the coordinator's last: the cluster is seen through it.
  private List<Step> certificates() {
    String name = HostPort.host(endpoint);
    String coordinator = state.api().coordinator();
    List<HostSpec> hosts =
        Newcomers.liveControlPlanes(spec, state).stream()
            .filter(host -> !isNamed(host, name))
            .sorted(
                Comparator.comparing((HostSpec host) -> host.name().equals(coordinator))
                    .thenComparing(HostSpec::name))
            .toList();
    List<Step> last = List.of();
    for (HostSpec host : hosts) {
      last =
          List.of(
              steps
                  .in(Phase.API_SERVERS)
                  .add(
                      host.name(),
                      new ControlPlaneAction.NameApiServer(host.nodeName(), name),
                      "clients that connect there reject any other certificate; the server is not restarted",
                      last));
    }
    return last;
  }

  private boolean isNamed(HostSpec host, String name) {
    return Optional.ofNullable(found.derived().apiServers().get(host.nodeName()))
        .flatMap(Derived.Answer::certificate)
        .filter(shown -> EtcdEndpoints.lacking(List.of(name), shown.sans()).isEmpty())
        .isPresent();
  }

  private Optional<Step> clusterInfo(List<Step> after) {
    return found.derived().clusterInfoServer().equals(Optional.of(url))
        ? Optional.empty()
        : Optional.of(
            steps
                .in(Phase.ENDPOINT)
                .add(
                    state.api().coordinator(),
                    new ControlPlaneAction.ClusterInfo(url),
                    "joining nodes discover the cluster there",
                    after));
  }

  private List<Step> kubeconfigs(List<Step> after) {
    List<Step> all = new ArrayList<>();
    new TreeMap<>(found.derived().hosts())
        .forEach((host, seen) -> {
          if (seen instanceof OnHost.Files files) {
            Map<String, String> servers =
                files.kubeconfigs().entrySet().stream()
                    .filter(each -> follows(host, each.getKey(), each.getValue()))
                    .collect(Collectors.toMap(Map.Entry::getKey, _ -> url));
            if (!servers.isEmpty()) {
              all.add(
                  steps
                      .in(Phase.ENDPOINT)
                      .add(
                          host,
                          new ControlPlaneAction.FollowEndpoint(endpoint, servers),
                          "the servers listed there now depend on a single host",
                          after));
            }
          }
        });
    return all;
  }

  /// Whether a kubeconfig leads to one control plane, or to the endpoint that there was.
  private boolean follows(String host, String path, String server) {
    String asked = HostPort.hostOfUrl(server);
    if (server.equals(url) || LOCAL.contains(path) || THIS_HOST.contains(asked)) {
      return false;
    }
    boolean own =
        spec.host(host)
            .flatMap(it -> state.node(it.nodeName()))
            .filter(node -> node.controlPlane() && node.addresses().contains(asked))
            .isPresent();
    return !(own && path.equals("/etc/kubernetes/kubelet.conf")) && isOurs(asked);
  }

  private boolean isOurs(String asked) {
    return state.nodes().stream().anyMatch(node -> node.addresses().contains(asked))
        || state.settings().controlPlaneEndpoint().map(HostPort::host).equals(Optional.of(asked));
  }

  /// Until all is done its pods may be those that were there before its configuration was changed;
  /// the step finds out.
  private Optional<Step> kubeProxy(List<Step> after) {
    return found
        .kubeProxy()
        // Whose pod network does its work may have left the ConfigMap behind.
        .filter(_ ->
            state.daemonSets().stream()
                .anyMatch(set -> set.fullName().equals("kube-system/kube-proxy")))
        .filter(server -> server.equals(url) ? !isDone() : isOurs(HostPort.hostOfUrl(server)))
        .map(_ ->
            steps
                .in(Phase.ENDPOINT)
                .add(
                    state.api().coordinator(),
                    new ControlPlaneAction.KubeProxy(url),
                    "Services follow their pods only while it reaches the API",
                    after));
  }

  private boolean isDone() {
    return state.settings().controlPlaneEndpoint().equals(Optional.of(endpoint));
  }

  private void configuration(List<Step> after) {
    List<String> names =
        EtcdEndpoints.lacking(List.of(HostPort.host(endpoint)), state.settings().certSans());
    if (!names.isEmpty() || !isDone()) {
      steps
          .in(Phase.ENDPOINT)
          .add(
              state.api().coordinator(),
              new ControlPlaneAction.KubeadmConfig(
                  state.settings().etcdEndpoints().stream().sorted().toList(),
                  names,
                  List.of(),
                  Optional.of(endpoint)),
              "control planes can join from now on; this is the last step, so everything else is in place",
              after);
    }
  }

  private List<LeftOut> leftOut() {
    return new TreeMap<>(found.derived().hosts())
        .entrySet().stream()
            .flatMap(host ->
                host.getValue() instanceof OnHost.NotSeen(String why, _)
                    ? Stream.of(
                        new LeftOut(
                            host.getKey(),
                            Code.SSH_UNREACHABLE,
                            "it can't be read, so its kubelet is not pointed to the new address: "
                                + why,
                            Next.on(host.getKey(), "true")
                                .as("must succeed")
                                .then(
                                    Next.kubegraft("endpoint " + endpoint)
                                        .as("does what is missing"))))
                    : Stream.empty())
            .toList();
  }

  private List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    Set<String> known = new HashSet<>(spec.nodeNames().values());
    List<String> strangers =
        state.nodes().stream()
            .map(Node::name)
            .filter(name -> !known.contains(name) && spec.host(name).isEmpty())
            .sorted()
            .toList();
    if (!steps.all().isEmpty()) {
      if (!strangers.isEmpty()) {
        notes.add(
            new Note(
                Many.names(strangers)
                    + (strangers.size() == 1 ? " is" : " are")
                    + " not in the inventory: kubeconfigs there are unchanged"));
      }
      notes.add(
          new Note(
              "kubeconfigs on other machines, and applications that are configured with one control"
                  + " plane's address (some pod networks), are unchanged"));
    }
    return notes;
  }

  private SortedSet<String> opens() {
    TreeSet<String> opens =
        steps.all().stream()
            .flatMap(step -> Stream.concat(Stream.of(step.host()), step.action().others().stream()))
            .collect(Collectors.toCollection(TreeSet::new));
    if (!opens.isEmpty()) {
      opens.add(state.api().coordinator());
    }
    return spec.withJumps(opens);
  }
}
