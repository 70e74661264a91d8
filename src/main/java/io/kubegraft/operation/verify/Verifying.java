package io.kubegraft.operation.verify;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.checks.CheckResult;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.checks.LiveChecks;
import io.kubegraft.graft.trial.LiveProbes;
import io.kubegraft.graft.trial.ManyTrials;
import io.kubegraft.graft.trial.Probes.Party;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.TrialGroups;
import io.kubegraft.plan.trial.Verdict;
import io.kubegraft.plan.trial.Verification;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.ProblemException;
import io.kubegraft.run.RunLock;
import io.kubegraft.session.Change;
import io.kubegraft.session.Interruption;
import io.kubegraft.session.Locking;
import io.kubegraft.session.RefusedException;
import io.kubegraft.session.Session;
import io.kubegraft.view.text.Names;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// `kubegraft verify`: the smoke test for nodes in service, and the cluster checks. It holds the
/// cluster's lock: a run would change the nodes under it, and whoever has the lock may delete the
/// pods of killed trials.
public final class Verifying {
  /// Progress is told for every so many nodes.
  private static final int TOLD = 100;

  private final Session session;
  private final KubeApi api;
  private final Map<String, String> hostOfNode = new HashMap<>();

  public Verifying(Session session) {
    this.session = session;
    this.api = session.cluster().api();
    session.spec().hosts().stream()
        .filter(host -> !host.roles().isEmpty())
        .forEach(host -> hostOfNode.putIfAbsent(host.nodeName(), host.name()));
  }

  /// @param hosts inventory names; empty for all
  /// @return empty if it was interrupted
  public Optional<Verification> of(Set<String> hosts) {
    List<Node> all =
        api.nodes().all().stream().sorted(Comparator.comparing(Node::name, Names.COUNTED)).toList();
    List<Node> known = all.stream().filter(node -> hostOfNode.containsKey(node.name())).toList();
    List<Node> asked =
        known.stream()
            .filter(node -> hosts.isEmpty() || hosts.contains(hostOfNode.get(node.name())))
            .toList();
    demandNodes(hosts, asked);
    Set<String> names = asked.stream().map(Node::name).collect(Collectors.toSet());
    Optional<Party> sibling =
        known.stream()
            .filter(node -> !names.contains(node.name()))
            .filter(node -> node.ready().isHealthy() && !Grafting.isUnfinished(node))
            .min(Comparator.comparing(Node::controlPlane))
            .map(this::party);
    List<String> untried =
        all.stream().map(Node::name).filter(it -> hosts.isEmpty() && !names.contains(it)).toList();
    return locked(asked, sibling, untried);
  }

  /// A group may have hosts that are no nodes, such as etcd's.
  private void demandNodes(Set<String> hosts, List<Node> asked) {
    if (asked.isEmpty()) {
      throw new RefusedException(
          Code.TRIAL,
          (hosts.isEmpty() ? "the inventory has" : Many.names(Names.sorted(hosts)) + ":")
              + " no node of this cluster; there is nothing to test",
          Next.kubegraft("status").as("shows the nodes"));
    }
    Set<String> nodes = asked.stream().map(Node::name).collect(Collectors.toSet());
    List<String> others =
        session.spec().hosts().stream()
            .filter(host -> hosts.contains(host.name()) && !nodes.contains(host.nodeName()))
            .map(HostSpec::name)
            .toList();
    if (!others.isEmpty()) {
      System.err.println("Note: not tested, because they are not nodes: " + Many.names(others));
    }
  }

  private Optional<Verification> locked(
      List<Node> asked, Optional<Party> sibling, List<String> untried) {

    try (Interruption interruption = new Interruption();
        RunLock _ = Locking.acquire(api, Change.holder("verify"));
        LiveProbes probes = new LiveProbes(session.cluster(), session.forks())) {
      api.trialPods().deleteAll();
      interruption.stops(Thread.currentThread());
      try {
        Verdict verdict = tried(probes, asked, sibling);
        return Optional.of(
            new Verification(
                asked.stream().map(Node::name).toList(), verdict, untried, clusterChecks()));
      } catch (ProblemException e) {
        if (Thread.interrupted()) {
          return Optional.empty();
        }
        throw new RefusedException(e.code(), String.valueOf(e.getMessage()), e.next());
      }
    }
  }

  private List<CheckResult> clusterChecks() {
    ClusterState state = session.cluster().read();
    Map<String, String> nodeNames = session.spec().nodeNames();
    // The smoke test already reports an API server that is down.
    Set<String> down =
        state.api().servers().stream()
            .filter(server -> !server.ready().isHealthy())
            .map(ApiServer::node)
            .collect(Collectors.toSet());
    try (LiveChecks checks =
        new LiveChecks(
            session.cluster(),
            session.fleet(),
            host -> nodeNames.getOrDefault(host, host),
            state,
            Optional.empty(),
            _ -> false)) {
      return checks.onDemand(down);
    }
  }

  private Verdict tried(LiveProbes probes, List<Node> asked, Optional<Party> sibling) {
    Map<Boolean, List<Node>> ready =
        asked.stream().collect(Collectors.partitioningBy(node -> node.ready().isHealthy()));
    List<Party> parties = ready.getOrDefault(true, List.of()).stream().map(this::party).toList();
    List<Attempt> notReady =
        ready.getOrDefault(false, List.of()).stream()
            .map(node ->
                Attempt.failed(Attempt.Kind.ASK, node.name(), "", "it is " + node.readiness()))
            .toList();
    return Verdict.all(
        List.of(
            Verdict.of(
                notReady, notReady.stream().map(Attempt::from).collect(Collectors.toSet()), true),
            ManyTrials.of(
                probes,
                parties,
                sibling,
                done -> {
                  if (parties.size() > TOLD && done % TOLD < TrialGroups.LARGEST) {
                    System.err.println(done + " of " + parties.size() + " nodes are tested");
                  }
                })));
  }

  private Party party(Node node) {
    return Party.of(node.name(), session.fleet().host(hostOfNode.getOrDefault(node.name(), "")));
  }
}
