package io.kubegraft.graft.rolling;

import io.kubegraft.cluster.host.ComponentProcess;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.graft.rolling.WorkloadGate.Hold;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.DelegatingWork;
import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.rolling.LastReplica;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Wraps every step that drains a node or restarts a component, whichever operation it is part of.
///
/// 1. A node is not disturbed during an outage that the run has caused and not announced.
/// 2. A kubelet restarts only when the {@link WorkloadGate} allows it.
/// 3. The step ends when what was up before has been up again for a while.
/// 4. {@link #recheck} looks at the same things at the end of the run.
public final class RollingEngine {
  private static final Duration PAUSE = Duration.ofMillis(500);

  /// An old kubelet reports its pods as not ready only some time after it has started.
  private static final Duration STALE_STATUS = Duration.ofSeconds(3);

  /// For a kubelet that has restarted by itself since its step.
  private static final long SUSPECT_SECONDS = 30;

  private final KubeApi api;
  private final WorkloadGate gate;
  private final Function<String, String> nodeNames;
  private final Function<String, List<String>> outages;

  /// By host, after its latest step.
  private final Map<String, Map<String, ComponentProcess>> processes = new ConcurrentHashMap<>();

  /// By host, the DaemonSets whose pod was ready before its first step.
  private final Map<String, Set<String>> daemonSets = new ConcurrentHashMap<>();

  private volatile boolean dnsWasUp;

  /// @param nodeNames by inventory name
  /// @param outages for a node, the Services that are down unannounced because of other nodes
  public RollingEngine(
      KubeApi api,
      WorkloadTerms terms,
      Function<String, String> nodeNames,
      Function<String, List<String>> outages) {
    this.api = api;
    this.gate = new WorkloadGate(api, terms);
    this.nodeNames = nodeNames;
    this.outages = outages;
  }

  public WorkloadGate gate() {
    return gate;
  }

  public Work around(Step step, Host host, Work work) {
    Action action = step.action();
    if (action.has(Effect.StopsComponents.class)) {
      processes.remove(step.host());
    }
    boolean joins = action.has(Effect.AdmitsNode.class);
    if (action.has(Effect.Repairs.class)
        || !(joins
            || step.drains()
            || action.has(Effect.BeginsTurn.class)
            || step.restartsComponents())) {
      return work;
    }
    return new DelegatingWork(work) {
      @Override
      public boolean awaitTurn(Progress progress) {
        return !joins && admit(step, false, progress);
      }

      @Override
      public String act(Progress progress) {
        if (step.restartsComponents()) {
          return restart(step, new Components(host), work, progress);
        }
        String done = work.act(progress);
        if (joins) {
          new Components(host).awaitStable(List.of(Components.KUBELET), progress);
        }
        return done;
      }
    };
  }

  private boolean admit(Step step, boolean now, Progress progress) {
    String node = nodeNames.apply(step.host());
    return await(
        () -> {
          daemonSets.computeIfAbsent(step.host(), _ -> api.daemonPodsOn(node).ready());
          dnsWasUp = dnsWasUp || isDnsUp();
          Optional<Node> found = api.nodes().named(node).filter(it -> it.ready().isHealthy());
          boolean restarts =
              step.restartsKubelet() && found.filter(it -> !isInTurn(it)).isPresent();
          // A node's turn begins with its cordon: a hold after that would leave it cordoned.
          boolean begins =
              (step.drains() || step.action().has(Effect.BeginsTurn.class))
                  && found.filter(RollingEngine::isInTurn).isEmpty();
          Optional<Hold> outage = begins || restarts ? outage(node) : Optional.empty();
          return outage.or(() ->
              restarts && found.filter(LastReplica::resetsReadiness).isPresent()
                  ? gate.admitRestart(node, now)
                  : Optional.empty());
        },
        step.host() + " is on hold",
        progress);
  }

  /// Such a node is drained, and its own steps wait for its DaemonSets and workloads.
  private static boolean isInTurn(Node node) {
    return node.labels().containsKey(TurnAction.LABEL);
  }

  /// A Service without any pod was scaled to zero or deleted by its owner.
  private Optional<Hold> outage(String node) {
    return outages.apply(node).stream()
        .filter(api.workloads()::hasPods)
        .findFirst()
        .map(service -> protecting(service, "Service " + service + " has no ready endpoint"));
  }

  private String restart(Step step, Components components, Work work, Progress progress) {
    String node = nodeNames.apply(step.host());
    try {
      Optional<Node> kubelet = step.restartsKubelet() ? api.nodes().named(node) : Optional.empty();
      Optional<Node> watched = kubelet.filter(it -> !isInTurn(it));
      Set<String> expected = new HashSet<>(components.stable());
      if (step.action().has(Effect.Demotes.class)) {
        expected.removeAll(Processes.CONTROL_PLANE);
      }
      kubelet.ifPresent(_ -> expected.add(Components.KUBELET));
      watched.ifPresent(_ -> admit(step, true, progress));
      Set<String> ready = watched.isEmpty() ? Set.of() : readyPods(node);
      String done = work.act(progress);
      processes
          .computeIfAbsent(step.host(), _ -> new ConcurrentHashMap<>())
          .putAll(components.awaitStable(expected, progress));
      if (!ready.isEmpty()) {
        awaitPods(node, ready, watched.filter(LastReplica::resetsReadiness).isPresent(), progress);
      }
      return done;
    } finally {
      gate.restarted(node);
    }
  }

  private Set<String> readyPods(String node) {
    return api.pods().statesOn(node).stream()
        .filter(it -> it.ready() && !it.pod().mirror())
        .filter(it -> !gate.terms().accepted().contains(it.pod().workload()))
        .map(it -> it.pod().id())
        .collect(Collectors.toSet());
  }

  private void awaitPods(String node, Set<String> ids, boolean reset, Progress progress) {
    Supplier<Optional<Hold>> unready =
        () ->
            api.pods().statesOn(node).stream()
                .filter(it -> ids.contains(it.pod().id()))
                .filter(it -> !it.ready() && !it.terminating() && !it.pod().ended())
                .findFirst()
                .map(it ->
                    protecting(
                        it.pod().workload(), "pod " + it.pod().fullName() + " is not ready again"));
    if (reset) {
      Waiting.pause(
          TimeLimits.stretched(STALE_STATUS),
          "interrupted after the kubelet's restart",
          Next.apply());
    }
    await(unready, "the kubelet of " + node + " has restarted", progress);
  }

  /// The last step of a host.
  public Work recheck(Host host) {
    return new Work() {
      @Override
      public String act(Progress progress) {
        Map<String, ComponentProcess> before = processes.getOrDefault(host.name(), Map.of());
        new Components(host)
            .awaitStable(
                before.keySet(),
                (name, now) ->
                    name.equals(Components.KUBELET)
                            && now.pid() != before.getOrDefault(name, now).pid()
                        ? SUSPECT_SECONDS
                        : Components.STABLE_SECONDS,
                progress);
        await(() -> stillDown(host.name()), "after the run", progress);
        return "up";
      }

      @Override
      public void verify(Progress progress) {}

      @Override
      public boolean onlyWaits() {
        return true;
      }
    };
  }

  private Optional<Hold> stillDown(String host) {
    if (dnsWasUp && !isDnsUp()) {
      return Optional.of(
          Hold.of(
              "cluster DNS has no ready pod",
              Next.kubectl("-n kube-system get pods -o wide -l k8s-app=kube-dns")));
    }
    String name = nodeNames.apply(host);
    Set<String> missing = new TreeSet<>(daemonSets.getOrDefault(host, Set.of()));
    missing.removeAll(api.daemonPodsOn(name).ready());
    missing.removeAll(gate.terms().accepted());
    Optional<Node> node = missing.isEmpty() ? Optional.empty() : api.nodes().named(name);
    return node.flatMap(it ->
            api.daemonSets().stream()
                .filter(
                    set -> missing.contains(set.fullName()) && set.wants(it.labels(), it.taints()))
                .findFirst())
        .map(set ->
            protecting(
                set.fullName(),
                "DaemonSet %s has no ready pod on %s".formatted(set.fullName(), name)));
  }

  private boolean isDnsUp() {
    return api.workloads().dnsPods().stream().anyMatch(PodState::ready);
  }

  private static Hold protecting(String name, String why) {
    return new Hold(
        why,
        Next.kubectl("-n " + name.substring(0, name.indexOf('/')) + " get pods -o wide"),
        Optional.of(name));
  }

  /// @return whether it had to wait
  private boolean await(Supplier<Optional<Hold>> hold, String situation, Progress progress) {
    List<Hold> last = new ArrayList<>();
    try {
      return Waiting.exactly(Duration.ofSeconds(gate.terms().seconds()), PAUSE, progress)
          .until(
              () -> {
                last.clear();
                hold.get().ifPresent(last::add);
                return last.stream().map(it -> situation + ": " + it.why()).findFirst();
              },
              Code.LAST_REPLICA,
              Next.apply());
    } catch (StepException e) {
      throw WorkloadGate.explain(e, last);
    }
  }
}
