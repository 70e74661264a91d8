package io.kubegraft.graft.checks;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.checks.Check;
import io.kubegraft.cluster.checks.Check.Kind;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.checks.HostChange;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.graft.trial.PodChecks;
import io.kubegraft.observe.ApiServerChecks;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.Reply;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.observe.api.AccountTokens;
import io.kubegraft.observe.api.CheckReads;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.Calls;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.ProblemException;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.time.Clock;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs the cluster checks on a live cluster, all groups at the same time.
public final class LiveChecks implements CheckProbes, AutoCloseable {
  /// The Service in the URL of a webhook, as an API server's error names it.
  private static final Pattern WEBHOOK_SERVICE =
      Pattern.compile("failed calling webhook.*https://([a-z0-9-]+)\\.([a-z0-9-]+)\\.svc");

  private final LiveCluster cluster;
  private final Fleet fleet;
  private final Function<String, String> nodeNames;
  private final ClusterState state;
  private final Optional<String> endpointNode;
  private final Predicate<String> announced;
  private final CheckReads reads;
  private final PodChecks pods;
  private Optional<ServerProbes> servers = Optional.empty();
  private Optional<AccountTokens.Issued> token = Optional.empty();
  private List<String> audiences = List.of();

  /// Opens nothing yet.
  ///
  /// @param endpointNode the control plane whose own address the endpoint is, if any
  /// @param announced whether the plan announces a workload's outage
  public LiveChecks(
      LiveCluster cluster,
      Fleet fleet,
      Function<String, String> nodeNames,
      ClusterState state,
      Optional<String> endpointNode,
      Predicate<String> announced) {
    this.cluster = cluster;
    this.fleet = fleet;
    this.nodeNames = nodeNames;
    this.state = state;
    this.endpointNode = endpointNode;
    this.announced = announced;
    this.reads = cluster.api().checkReads();
    this.pods = new PodChecks(cluster.api(), state.settings().dnsDomain());
  }

  /// Checks that share their requests.
  ///
  /// @param run gets the kinds that are wanted
  private record Group(Set<Kind> kinds, Function<Set<Kind>, List<CheckResult>> run) {}

  @Override
  public List<CheckResult> run(Scope scope) {
    List<Group> groups =
        List.of(
            new Group(kinds(Kind::isPerServer), kinds -> throughServers(scope, kinds)),
            new Group(Set.of(Kind.ENDPOINT), _ -> List.of(endpoint(scope))),
            new Group(Set.of(Kind.SCHEDULER, Kind.CONTROLLER_MANAGER), this::controllers),
            new Group(kinds(Kind::needsPod), kinds -> network(scope, kinds)),
            new Group(Set.of(Kind.NODE_LEASE), _ -> leases(scope)),
            new Group(Set.of(Kind.WORKLOAD), _ -> workloads(scope)),
            new Group(Set.of(Kind.EVICTION), _ -> evictions(scope)));
    return inParallel(groups, group -> run(group, scope)).stream()
        .filter(result -> scope.wanted().test(result.check()))
        .toList();
  }

  /// For `verify`.
  public List<CheckResult> onDemand(Set<String> excludedNodes) {
    return new RegressionWait(this, Clock.SYSTEM, Duration.ZERO).firstResults(excludedNodes);
  }

  private static Set<Kind> kinds(Predicate<Kind> selected) {
    return Stream.of(Kind.values()).filter(selected).collect(Collectors.toSet());
  }

  private List<CheckResult> run(Group group, Scope scope) {
    Set<Kind> wanted = new TreeSet<>(group.kinds());
    wanted.removeIf(kind -> !scope.wants(kind));
    try {
      return wanted.isEmpty()
          ? List.of()
          : group.run().apply(wanted).stream().map(this::withWebhook).toList();
    } catch (KubernetesClientException
        | ProblemException
        | RemoteException
        | UncheckedIOException e) {
      String why = e instanceof KubernetesClientException ? ApiWords.of(e) : e.getMessage();
      List<CheckResult> unknown = unknown(wanted, ApiWords.firstLine(String.valueOf(why)));
      try {
        return unknown.stream().map(this::withWebhook).toList();
      } catch (KubernetesClientException _) {
        return unknown;
      }
    }
  }

  private static List<CheckResult> unknown(Set<Kind> kinds, String why) {
    return kinds.stream().map(kind -> CheckResult.unknown(Check.of(kind), why)).toList();
  }

  private List<CheckResult> throughServers(Scope scope, Set<Kind> kinds) {
    Map<Check, Function<ApiServerChecks, Reply>> requests = new LinkedHashMap<>();
    Map<String, String> services = new HashMap<>();
    List<CheckResult> results = new ArrayList<>();
    if (kinds.contains(Kind.TOKEN)) {
      try {
        String issued = token();
        requests.put(Check.of(Kind.TOKEN), server -> server.acceptsToken(issued));
      } catch (KubernetesClientException e) {
        results.addAll(unknown(Set.of(Kind.TOKEN), "no token is issued: " + ApiWords.of(e)));
      }
    }
    if (kinds.contains(Kind.KUBELET_LOGS)) {
      String coordinator = nodeNames.apply(cluster.coordinator().name());
      if (!scope.excludedNodes().contains(coordinator)) {
        requests.put(Check.of(Kind.KUBELET_LOGS), server -> server.readsLogs(coordinator));
      }
      changedNode(scope)
          .filter(node -> !node.equals(coordinator))
          .ifPresent(node ->
              requests.put(new Check(Kind.KUBELET_LOGS, "", node), it -> it.readsLogs(node)));
    }
    if (kinds.contains(Kind.AGGREGATED_API)) {
      for (CheckReads.AggregatedApi api : reads.aggregatedApis()) {
        if (scope.times().filter(it -> api.created().isAfter(it.run())).isEmpty()) {
          services.put(api.name(), api.service());
          requests.put(new Check(Kind.AGGREGATED_API, "", api.name()), it -> it.serves(api.path()));
        }
      }
    }
    if (kinds.contains(Kind.WRITE)) {
      requests.put(Check.of(Kind.WRITE), ApiServerChecks::admitsWrites);
    }
    List<ApiServer> expected =
        cluster.allApiServers().stream()
            .filter(server -> !scope.excludedNodes().contains(server.node()))
            .toList();
    for (CheckResult result : inParallel(expected, server -> through(server, requests, scope))) {
      String service = services.get(result.check().target());
      results.add(
          service != null && result.status() == CheckResult.Status.FAILED
              ? withBackend(result, service)
              : result);
    }
    return results;
  }

  private List<CheckResult> through(
      ApiServer server, Map<Check, Function<ApiServerChecks, Reply>> requests, Scope scope) {
    Optional<ApiServerChecks> client =
        DerivedReader.address(server, state).map(it -> servers().checks(it, server.port()));
    List<CheckResult> results = new ArrayList<>();
    requests.forEach((template, request) -> {
      Check check = new Check(template.kind(), server.node(), template.target());
      if (scope.wanted().test(check)) {
        results.add(
            result(check, client.map(request).orElse(new Reply.Unknown("it has no address"))));
      }
    });
    return results;
  }

  /// A webhook that is down also rejects the test pods.
  private CheckResult withWebhook(CheckResult result) {
    Matcher webhook = WEBHOOK_SERVICE.matcher(result.detail());
    return webhook.find() ? withBackend(result, webhook.group(2) + "/" + webhook.group(1)) : result;
  }

  /// An API or webhook without a pod fails because of its workload, which has its own check.
  private CheckResult withBackend(CheckResult result, String service) {
    return reads.hasReadyEndpoint(service)
        ? result
        : result.forOtherCause("Service " + service + " has no ready endpoint");
  }

  /// A run that changes the endpoint verifies the new one itself, and may retire the old one.
  private CheckResult endpoint(Scope scope) {
    Check check = Check.of(Kind.ENDPOINT);
    Optional<String> endpoint = state.settings().controlPlaneEndpoint();
    if (endpoint.isEmpty()
        || endpointNode.filter(scope.excludedNodes()::contains).isPresent()
        || !endpoint.equals(cluster.api().settings().controlPlaneEndpoint())) {
      return CheckResult.notApplicable(check);
    }
    return result(
        check, servers().controlPlaneEndpoint(endpoint.get()).read(Duration.ofSeconds(5)));
  }

  private List<CheckResult> controllers(Set<Kind> kinds) {
    return withoutWrites()
        .map(why -> unknown(kinds, why))
        .orElseGet(() -> pods.controllers(cluster.coordinator(), kinds));
  }

  private List<CheckResult> network(Scope scope, Set<Kind> kinds) {
    Optional<String> blocked = withoutWrites();
    if (blocked.isPresent()) {
      return unknown(kinds, blocked.get());
    }
    Optional<HostChange> change = scope.change().filter(_ -> scope.podOnChangedNode());
    Host host = change.map(it -> fleet.host(it.host())).orElse(cluster.coordinator());
    String node = nodeNames.apply(host.name());
    if (change.isEmpty() && scope.excludedNodes().contains(node)) {
      return List.of();
    }
    return pods.network(node, host, change.isPresent() ? node : "", kinds).stream()
        .map(result ->
            result.status() == CheckResult.Status.FAILED
                    && result.check().kind() != Kind.API_SERVICE
                    && isDnsDownAsAnnounced()
                ? result.forOtherCause("cluster DNS has no ready pod, as announced")
                : result)
        .toList();
  }

  private boolean isDnsDownAsAnnounced() {
    List<PodState> dns = cluster.api().workloads().dnsPods();
    return dns.stream().noneMatch(PodState::ready)
        && dns.stream().anyMatch(it -> announced.test(it.pod().workload()));
  }

  /// A write would be retried for a minute.
  private Optional<String> withoutWrites() {
    return state.etcd().isFull() ? Optional.of("etcd was full") : Optional.empty();
  }

  private List<CheckResult> leases(Scope scope) {
    Optional<String> node = changedNode(scope);
    if (!scope.wholeCluster() && node.isEmpty()) {
      return List.of();
    }
    return reads
        .nodeLeases(node.filter(_ -> !scope.wholeCluster()), scope.times().isPresent())
        .stream()
        .filter(it -> !scope.excludedNodes().contains(it.check().target()))
        .toList();
  }

  private List<CheckResult> evictions(Scope scope) {
    Optional<String> node = changedNode(scope);
    if (!scope.wholeCluster() && node.isEmpty()) {
      return List.of();
    }
    return reads.evictions(node.filter(_ -> !scope.wholeCluster()), scope.changesSince()).stream()
        .filter(it -> scope.times().isEmpty() || !scope.excludedNodes().contains(it.check().via()))
        .map(result ->
            wasUnderPressure(result.check().via())
                ? result.forOtherCause("the node was under pressure before the run")
                : result)
        .toList();
  }

  private boolean wasUnderPressure(String node) {
    return state.node(node).stream()
        .flatMap(it -> it.taints().stream())
        .anyMatch(taint -> Node.isOfCondition(taint) && taint.contains("-pressure:"));
  }

  private List<CheckResult> workloads(Scope scope) {
    if (scope.wholeCluster()) {
      return reads.workloads(scope.changesSince());
    }
    HostChange change = scope.change().orElseThrow();
    Map<String, String> gone = new HashMap<>(change.workloads());
    if (!gone.isEmpty()) {
      gone.keySet().removeAll(reads.readyWorkloadsOn(change.node()).keySet());
    }
    return inParallel(
        gone.entrySet(),
        it -> List.of(reads.workload(it.getKey(), it.getValue(), scope.changesSince())));
  }

  private Optional<String> changedNode(Scope scope) {
    return scope
        .change()
        .map(HostChange::node)
        .filter(node -> state.node(node).isPresent() && !scope.excludedNodes().contains(node));
  }

  @Override
  public Map<String, String> readyWorkloadsOn(String node) {
    return reads.readyWorkloadsOn(node);
  }

  /// A token that expires during a long run is replaced by one with the same audiences.
  private synchronized String token() {
    Instant soon = cluster.api().time().instant().plusSeconds(60);
    if (token.filter(it -> it.expires().isAfter(soon)).isEmpty()) {
      token = Optional.of(cluster.api().accountTokens().issue(audiences));
      audiences = token.get().audiences();
    }
    return token.orElseThrow().value();
  }

  @Override
  public synchronized List<String> tokenAudiences() {
    return audiences;
  }

  @Override
  public synchronized void reissueToken(List<String> wanted) {
    audiences = wanted;
    token = Optional.empty();
  }

  private synchronized ServerProbes servers() {
    if (servers.isEmpty()) {
      servers = Optional.of(cluster.probes());
    }
    return servers.orElseThrow();
  }

  private static CheckResult result(Check check, Reply reply) {
    return switch (reply) {
      case Reply.Answered _ -> CheckResult.passed(check);
      case Reply.Failed(String why) -> CheckResult.failed(check, why);
      case Reply.Unknown(String why) -> CheckResult.unknown(check, why);
    };
  }

  private static <T> List<CheckResult> inParallel(
      Collection<T> items, Function<T, List<CheckResult>> check) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<List<CheckResult>>> calls =
          items.stream().map(item -> threads.submit(() -> check.apply(item))).toList();
      return calls.stream().flatMap(call -> Calls.get(call).stream()).toList();
    }
  }

  @Override
  public synchronized void close() {
    servers.ifPresent(ServerProbes::close);
  }
}
