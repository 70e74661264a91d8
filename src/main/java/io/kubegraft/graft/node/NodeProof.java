package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.join.BootstrapToken;
import io.kubegraft.graft.join.JoinFile;
import io.kubegraft.graft.join.KubeadmOutput;
import io.kubegraft.graft.join.Registration;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.trial.TrialGate;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.NodePods;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.Action.VerifyNode;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Proves a newcomer: Ready, its labels and taints as wished, every DaemonSet's pod on it running
/// and ready, and its trial passed. Only then does the taint go that kept everything else away.
///
/// DaemonSets that don't tolerate our taint get their pods when it goes; they are waited for after
/// that, so a node is called proven only with all of them.
public final class NodeProof implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final Duration SETTLED = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofMillis(150);

  private static final long CAUSES_EVERY = Duration.ofSeconds(3).toNanos();
  private static final Lack NO_NODE = new Lack.OfNode("it was not read yet");

  private final KubeApi api;
  private final Host newcomer;
  private final VerifyNode action;
  private final Registration registration;
  private final PodTrouble troubles;
  private final TrialGate trial;
  private final Duration limit;
  private List<PodTrouble.Cause> causes = List.of();
  private long causesSeen = Clock.SYSTEM.nanos() - CAUSES_EVERY - 1;

  public NodeProof(KubeApi api, Host newcomer, VerifyNode action, TrialGate trial) {
    this(api, newcomer, action, trial, LIMIT);
  }

  /// @param limit how long it is waited for, each time
  NodeProof(KubeApi api, Host newcomer, VerifyNode action, TrialGate trial, Duration limit) {
    this.trial = trial;
    this.limit = limit;
    this.troubles = new PodTrouble(api);
    this.api = api;
    this.newcomer = newcomer;
    this.action = action;
    this.registration = new Registration(action.labels(), action.taints());
  }

  @Override
  public boolean check() {
    return lack(action.taints()).isEmpty() && !isTainted() && !isChangingRole();
  }

  @Override
  public String act(Progress progress) {
    // One that was killed between its join and its end left its token, and the file with it.
    api.tokens().deleteThoseOf(BootstrapToken.description(action.nodeName()));
    JoinFile.deleteFrom(newcomer);
    api.nodes().label(action.nodeName(), registration.apiLabels());
    List<String> whileGrafting = new ArrayList<>(action.taints());
    whileGrafting.add(Grafting.TAINT);
    await(limit, progress, whileGrafting);
    String tried =
        trial.pass(
            isChangingRole()
                ? "keeps the label " + RoleChange.LABEL
                : "keeps the taint " + Grafting.KEY,
            progress);
    api.nodes().untaint(action.nodeName(), Grafting.KEY);
    await(limit, progress, action.taints());
    if (isChangingRole()) {
      api.nodes().unlabel(action.nodeName(), RoleChange.LABEL);
    }
    return "Ready" + action.sparing() + tried;
  }

  @Override
  public boolean onlyWaits() {
    return true;
  }

  /// A kubelet that was started a moment ago says NotReady once, when it has looked around, before
  /// it says Ready; what was seen until then may be the word of the one before it.
  @Override
  public void verify(Progress progress) {
    await(SETTLED, progress, action.taints());
  }

  private void await(Duration limit, Progress progress, List<String> taints) {
    AtomicReference<Lack> last = new AtomicReference<>(NO_NODE);
    Diagnosis diagnosis = Diagnosis.of(newcomer, Scope.NODE);
    try {
      new Waiting(limit, PAUSE, progress)
          .diagnosing(diagnosis)
          .until(
              () -> {
                Optional<Lack> lack = lack(taints);
                lack.ifPresent(last::set);
                diagnosis.require(required(last.get()));
                return lack.map(what -> newcomer.name() + ": " + what.inWords());
              },
              Code.NODE_NOT_READY,
              Next.none());
    } catch (StepException e) {
      if (e.code() != Code.NODE_NOT_READY) {
        throw e;
      }
      throw new StepException(
          Code.NODE_NOT_READY, e.getMessage() + log(last.get()), next(last.get()), e);
    }
  }

  /// The kubelet, and the DaemonSets that are being waited for. Accepted ones are not among them.
  private static List<String> required(Lack lack) {
    List<String> required = new ArrayList<>(Diagnosis.KUBELET);
    switch (lack) {
      case Lack.NotReady(_, List<PodTrouble.Cause> causes) ->
          causes.forEach(cause -> required.add(cause.daemonSet()));
      case Lack.OfPod(PodTrouble.Cause cause) -> required.add(cause.daemonSet());
      case Lack.OfNode _, Lack.OfTaint _ -> {}
    }
    return required;
  }

  /// What keeps the node from being proven.
  private sealed interface Lack {
    String inWords();

    /// Of the Node object.
    record OfNode(String inWords) implements Lack {}

    /// It isn't Ready.
    ///
    /// @param causes pods on it of which the cluster says why they don't run
    record NotReady(String said, List<PodTrouble.Cause> causes) implements Lack {
      @Override
      public String inWords() {
        return Stream.concat(
                Stream.of("node is " + said), causes.stream().map(PodTrouble.Cause::inWords))
            .collect(Collectors.joining("; "));
      }
    }

    record OfTaint(String taint) implements Lack {
      @Override
      public String inWords() {
        return "taint " + taint + " repels workloads; neither the inventory nor the donor has it";
      }
    }

    record OfPod(PodTrouble.Cause cause) implements Lack {
      @Override
      public String inWords() {
        return cause.inWords();
      }
    }
  }

  private Next next(Lack lack) {
    Next node = Next.kubectl("describe node " + action.nodeName());
    return switch (lack) {
      case Lack.OfNode _ -> node.thenApply();
      case Lack.OfTaint(String taint) ->
          Next.words(
                  "find out why the controller that removes this taint (a cloud controller manager, a"
                      + " storage driver) has not; to keep the taint, add it to the host's node_taints")
              .then(node)
              .thenApply();
      case Lack.NotReady(_, List<PodTrouble.Cause> causes) ->
          Next.all(causes.stream().map(troubles::next))
              .then(node)
              .then(Next.on(newcomer.name(), "journalctl -u kubelet -n 50"))
              .thenApply();
      case Lack.OfPod(PodTrouble.Cause cause) ->
          troubles
              .next(cause)
              .thenApply()
              .then(
                  Next.kubegraft("apply --accept-daemonset " + cause.daemonSet())
                      .as("if the node does not need that pod"));
    };
  }

  /// The kubelet's own words, where it is the one that says no.
  private String log(Lack lack) {
    if (!(lack instanceof Lack.NotReady)) {
      return "";
    }
    try {
      return "\n" + KubeadmOutput.LOGS + "\n" + UnitLog.of(newcomer, "kubelet", 8);
    } catch (RemoteException e) {
      return "\nIts kubelet's log can't be read: " + e.getMessage();
    }
  }

  private Optional<Lack> lack(List<String> taints) {
    Optional<Node> found = api.nodes().named(action.nodeName());
    if (found.isEmpty()) {
      return Optional.of(new Lack.OfNode("there is no Node " + action.nodeName()));
    }
    Node node = found.get();
    if (!node.ready().isHealthy()) {
      return Optional.of(new Lack.NotReady(node.readiness(), causes(node, taints)));
    }
    for (var label : action.labels().entrySet()) {
      if (!label.getValue().equals(node.labels().get(label.getKey()))) {
        return Optional.of(
            new Lack.OfNode("label " + label.getKey() + "=" + label.getValue() + " is missing"));
      }
    }
    for (String taint : action.taints()) {
      if (!node.taints().contains(taint)) {
        return Optional.of(new Lack.OfNode("taint " + taint + " is missing"));
      }
    }
    Optional<String> unusable = node.taints().stream().filter(NodeProof::keepsPodsAway).findFirst();
    if (unusable.isPresent()) {
      return unusable.map(taint -> new Lack.OfNode("taint " + taint + " is still set"));
    }
    return notReady(node, taints)
        .findFirst()
        .<Lack>map(Lack.OfPod::new)
        .or(() ->
            node.taints().stream()
                .filter(this::isStrange)
                .filter(taint -> !waitsForOurs(taint, node))
                .findFirst()
                .map(Lack.OfTaint::new));
  }

  /// Whether a DaemonSet that could remove a taint is kept away by ours. Then ours goes first.
  private boolean waitsForOurs(String taint, Node node) {
    return Grafting.isUnfinished(node)
        && api.daemonSets().stream()
            .anyMatch(set ->
                set.wants(node.labels(), List.of(taint))
                    && !set.wants(node.labels(), List.of(Grafting.TAINT)));
  }

  /// Neither the inventory nor the donor has it: a cloud provider or a storage driver has not
  /// finished with the node, and no workload would come.
  private boolean isStrange(String taint) {
    return taint.matches(".*:(NoSchedule|NoExecute)")
        && !Node.isOfCondition(taint)
        && !taint.startsWith("node-role.kubernetes.io/")
        && Stream.of(List.of(Grafting.TAINT), action.taints(), action.donorTaints())
            .flatMap(List::stream)
            .noneMatch(known -> key(known).equals(key(taint)));
  }

  private static String key(String taint) {
    return taint.split("[=:]", 2)[0];
  }

  /// Why pods don't run on a node that isn't Ready. Looked at now and then: it takes lists of all
  /// DaemonSets and of the node's pods, which many newcomers would ask for at once.
  private List<PodTrouble.Cause> causes(Node node, List<String> taints) {
    if (Clock.SYSTEM.nanos() - causesSeen > CAUSES_EVERY) {
      causes = notReady(node, taints).filter(PodTrouble.Cause::isKnown).toList();
      causesSeen = Clock.SYSTEM.nanos();
    }
    return causes;
  }

  /// The DaemonSets' pods that must run there and don't.
  private Stream<PodTrouble.Cause> notReady(Node node, List<String> taints) {
    NodePods pods = api.daemonPodsOn(action.nodeName());
    return api.daemonSets().stream()
        .filter(set -> set.wants(node.labels(), taints))
        .map(DaemonSet::fullName)
        .filter(name -> !action.spares(name))
        .filter(name -> !pods.ready().contains(name))
        .map(name -> troubles.of(name, pods, node.created()));
  }

  /// The node controller takes these away moments after Ready; until then no pod is scheduled here.
  /// Their NoExecute twins go with its next round, seconds later, and keep nobody away: every pod
  /// tolerates those for its first 300 s (admission plugin DefaultTolerationSeconds).
  private static boolean keepsPodsAway(String taint) {
    return taint.endsWith(":NoSchedule")
        && List.of("not-ready", "unreachable", "network-unavailable").stream()
            .anyMatch(what -> taint.startsWith("node.kubernetes.io/" + what));
  }

  private boolean isTainted() {
    return api.nodes().named(action.nodeName()).stream()
        .flatMap(node -> node.taints().stream())
        .anyMatch(taint -> taint.startsWith(Grafting.KEY));
  }

  private boolean isChangingRole() {
    return api.nodes().named(action.nodeName()).filter(RoleChange::isUnfinished).isPresent();
  }
}
