package io.kubegraft.plan.reconfigure;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.node.BrokenDaemonSets;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.rolling.RollingOrder;
import io.kubegraft.plan.settings.SettingsDiff;
import io.kubegraft.plan.settings.SettingsDiff.OfHost;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.LabelChange;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Orders the edits of a [SettingsDiff]. A value that no host has tried goes to one host alone, and
/// every step waits for the wave before it, so a bad value reaches one host at most. ConfigMaps
/// follow their hosts.
public final class ReconfigurePlan {
  private static final String LASTS = "joins and upgrades then keep the change";
  private final ClusterSpec spec;
  private final ReconfigureFindings found;
  private final ReconfigureRequest request;
  private final ClusterState state;
  private final List<OfHost> hosts;

  /// By host, why its pods may not be evicted.
  private final Map<String, LeftOut> heldBack = new LinkedHashMap<>();

  private final StepList steps = new StepList();
  private final List<Note> notes = new ArrayList<>();
  private List<Step> last = List.of();

  private ReconfigurePlan(ClusterSpec spec, ReconfigureFindings found, ReconfigureRequest request) {
    this.spec = spec;
    this.found = found;
    this.request = request;
    this.state = found.state();
    List<OfHost> changing = changing(found.diff(), request.scope());
    for (OfHost host : changing) {
      if (needsDrain(host)) {
        Evictions.heldBack(host.name(), found.occupancy().on(nodeName(host)), request.eviction())
            .ifPresent(why -> heldBack.put(host.name(), why));
      }
    }
    this.hosts = changing.stream().filter(it -> !heldBack.containsKey(it.name())).toList();
  }

  public static Plan of(ClusterSpec spec, ReconfigureFindings found, ReconfigureRequest request) {
    return new ReconfigurePlan(spec, found, request).plan();
  }

  /// A node that is not Ready can't verify a change, but a rollback may be what it needs.
  public static List<OfHost> changing(SettingsDiff diff, SettingsScope scope) {
    return diff.hosts().stream()
        .filter(it -> scope.covers(it.name()) && (scope.rollback() || !isNotReady(it)))
        .toList();
  }

  private static boolean isNotReady(OfHost host) {
    return host.settings().node().filter(it -> !it.ready().isHealthy()).isPresent();
  }

  public static boolean needsDrain(OfHost host) {
    return EditRules.needsDrain(host.edits(), host.files());
  }

  private Plan plan() {
    Stream.of(Subject.SYSCTLS, Subject.MIRRORS, Subject.NODE)
        .forEach(subject -> roll(Phase.HOST_SETTINGS, subject, hosts));
    // Kubelets go before the API servers: their restart may evict a pod, and a kube-proxy that is
    // still reconnecting would keep sending requests to it.
    roll(
        Phase.KUBELET_SETTINGS,
        Subject.KUBELET,
        hosts.stream().filter(it -> !needsDrain(it)).toList());
    hosts.stream().sorted(Comparator.comparing(it -> !isInTurn(it))).forEach(this::drained);
    Stream.of(Subject.values())
        .filter(Subject::isServer)
        .forEach(subject -> roll(Phase.SERVER_SETTINGS, subject, hosts));
    for (OfHost host : hosts) {
      found
          .missingSans()
          .getOrDefault(host.name(), List.of())
          .forEach(name ->
              next(
                  Phase.SERVER_SETTINGS,
                  host.name(),
                  new ControlPlaneAction.NameApiServer(nodeName(host), name),
                  Disruption.none(),
                  "it is in supplementary_addresses_in_ssl_keys; the server is not restarted"));
    }
    configMap(Phase.SERVER_SETTINGS, Store.KUBEADM_MAP);

    Store.configMaps().stream()
        .filter(it -> it != Store.KUBEADM_MAP)
        .forEach(store -> configMap(Phase.CLUSTER_SETTINGS, store));
    hosts.stream()
        .filter(it -> !it.kubeadmFile().isEmpty())
        .forEach(host ->
            next(
                Phase.CLUSTER_SETTINGS,
                host.name(),
                action(Store.KUBEADM_FILE, nodeName(host), host.kubeadmFile()),
                Disruption.none(),
                "kubeadm commands that read it then keep the change"));

    List<Refusal> refusals = refusals();
    if (!refusals.isEmpty()) {
      return Plan.refused(refusals);
    }
    notes.addAll(new ReconfigureNotes(found, request).all());
    notes.addAll(leavingDaemonSets());
    if (request.scope().rollback()) {
      notes.add(
          new Note(
              steps.all().isEmpty() && heldBack.isEmpty()
                  ? "no change is left to roll back"
                  : "revert the inventory, too, or the next reconfigure repeats the change"));
    }
    Set<String> opens = new TreeSet<>(steps.hosts());
    opens.add(state.api().coordinator());
    return new Plan(steps.all(), List.of(), leftOut(), notes, spec.withJumps(opens));
  }

  private List<Note> leavingDaemonSets() {
    Map<String, List<String>> nodes = new TreeMap<>();
    for (OfHost host : hosts) {
      List<Edit> edits = host.edits(Subject.NODE);
      if (!edits.isEmpty()) {
        LabelChange.of(host.settings().node().orElseThrow(), edits)
            .leavingDaemonSets(state.daemonSets())
            .forEach(it -> nodes.computeIfAbsent(it, _ -> new ArrayList<>()).add(nodeName(host)));
      }
    }
    return nodes.entrySet().stream()
        .map(it ->
            new Note(
                "DaemonSet %s requires the old labels, and loses its pods on %s"
                    .formatted(it.getKey(), Many.names(it.getValue()))))
        .toList();
  }

  private static String nodeName(OfHost host) {
    return host.settings().host().nodeName();
  }

  private Reconfigure action(Store store, String node, List<Edit> edits) {
    return new Reconfigure(store, node, edits, found.diff().change(), Reconfigure.Mode.LIVE);
  }

  private void next(Phase phase, String host, Action action, Disruption disruption, String why) {
    last = List.of(steps.in(phase).add(host, action, disruption, why, last));
  }

  private void roll(Phase phase, Subject subject, List<OfHost> candidates) {
    Set<List<DesiredValue>> tried = new HashSet<>();
    List<Step> before = last;
    int room = 0;
    for (OfHost host : candidates.stream().filter(it -> !it.edits(subject).isEmpty()).toList()) {
      Reconfigure action = action(Store.HOST, nodeName(host), host.edits(subject));
      boolean canary = tried.add(action.values());
      boolean alone = canary || host.settings().isCore();
      if (alone || room == 0) {
        before = last;
        last = new ArrayList<>();
        room = alone ? 1 : RollingOrder.WAVE;
      }
      room--;
      last.add(
          steps
              .in(phase)
              .add(
                  host.name(),
                  action,
                  disruption(host, action),
                  subject == Subject.NODE
                      ? "the Node has other values"
                      : "the host restores its old files unless kubegraft verifies the change",
                  before));
    }
  }

  private static Disruption disruption(OfHost host, Reconfigure action) {
    if (action.subject() == Subject.ETCD && !host.files().hasEtcdService()) {
      return new Disruption.Restarts(
          List.of(
              Disruption.Restarts.KUBELET,
              Disruption.Restarts.ETCD,
              Disruption.Restarts.API_SERVER,
              Disruption.Restarts.CONTROLLER_MANAGER),
          host.name());
    }
    if (action.subject() == Subject.API_SERVER && action.restarts().isPresent()) {
      return new Disruption.Restarts(
          List.of(Disruption.Restarts.API_SERVER, Disruption.Restarts.CONTROLLER_MANAGER),
          host.name());
    }
    return action
        .restarts()
        .<Disruption>map(it -> new Disruption.Restarts(it, host.name()))
        .orElse(Disruption.none());
  }

  private static boolean isInTurn(OfHost host) {
    return host.settings()
        .node()
        .filter(it ->
            TurnGoal.of(it).filter(TurnGoal.Reconfiguration.class::isInstance).isPresent()
                || it.labels().containsKey(TurnAction.DRAINED))
        .isPresent();
  }

  /// A node that the operator has cordoned stays so. One that an earlier run has cordoned is
  /// uncordoned.
  private void drained(OfHost host) {
    Phase phase = Phase.DRAINED_SETTINGS;
    String node = nodeName(host);
    boolean cordons =
        isInTurn(host)
            || (needsDrain(host) && host.settings().node().filter(Node::unschedulable).isEmpty());
    if (needsDrain(host)) {
      if (cordons) {
        next(
            phase,
            host.name(),
            new TurnAction.Cordon(node, new TurnGoal.Reconfiguration()),
            Disruption.none(),
            "its pods must not return before it is ready");
      }
      List<PodInfo> pods = Evictions.leaving(found.occupancy().on(node));
      next(
          phase,
          host.name(),
          new TurnAction.Drain(node, new TurnGoal.Reconfiguration(), request.eviction()),
          pods.isEmpty()
              ? Disruption.none()
              : new Disruption.Evicts(PodInfo.workloads(pods), host.name()),
          "running pods would keep their old CPUs and memory");
      Reconfigure action =
          new Reconfigure(
              Store.HOST,
              node,
              host.edits(Subject.KUBELET),
              found.diff().change(),
              Reconfigure.Mode.DRAINED);
      next(
          phase,
          host.name(),
          action,
          disruption(host, action),
          "the kubelet's saved CPU and memory assignments are deleted, too");
    }
    if (cordons) {
      next(
          phase,
          host.name(),
          new TurnAction.Uncordon(
              node,
              new TurnGoal.Reconfiguration(),
              BrokenDaemonSets.everywhere(state),
              List.of(),
              NodeTrial.SKIPPED),
          Disruption.none(),
          "the next node is drained only when this one is back in service");
    }
  }

  private void configMap(Phase phase, Store store) {
    List<Edit> all = found.diff().shared().getOrDefault(store, List.of());
    if (all.stream().anyMatch(this::isHeldBack)) {
      notes.add(new Note("ConfigMap " + store.configMap() + " is updated when no host is skipped"));
      return;
    }
    List<OfHost> outside =
        found.diff().hosts().stream().filter(it -> !request.scope().covers(it.name())).toList();
    List<Edit> edits =
        all.stream()
            .filter(edit ->
                outside.stream()
                    .allMatch(host ->
                        Store.HOST.holds(edit.to()) && host.edits(edit.to().subject()).isEmpty()))
            .toList();
    if (edits.size() < all.size()) {
      notes.add(
          new Note(
              "ConfigMap "
                  + store.configMap()
                  + " concerns all hosts, so only a run without --limit updates it"));
    }
    boolean due = !edits.isEmpty() || (outside.isEmpty() && found.unloaded().contains(store));
    if (due
        && store == Store.KUBE_PROXY_MAP
        && !state.nodes().stream().allMatch(it -> it.ready().isHealthy())) {
      notes.add(
          new Note(
              "kube-proxy differs, but is skipped: a node that is not Ready would stall its rollout"));
    } else if (due) {
      next(
          phase,
          state.api().coordinator(),
          action(store, "", edits),
          store == Store.KUBE_PROXY_MAP
              ? new Disruption.Restarts("kube-proxy", "every node")
              : Disruption.none(),
          store == Store.KUBEADM_MAP || store == Store.KUBELET_MAP
              ? LASTS
              : "the old text is restored if its pods reject the new one");
    }
  }

  /// Whether a host that can't be drained lacks a change of the same component.
  private boolean isHeldBack(Edit edit) {
    return found.diff().hosts().stream()
        .anyMatch(
            it -> heldBack.containsKey(it.name()) && !it.edits(edit.to().subject()).isEmpty());
  }

  private List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    if (request.scope().only().isEmpty() && !request.scope().rollback()) {
      refusals.addAll(FixedSettings.refusals(request.inventory(), found));
    }
    if (!found.diff().problems().isEmpty()) {
      refusals.add(
          new Refusal(
              Code.RECONFIGURE,
              Many.lines(found.diff().problems()),
              Next.words("fix that file, or select other variables with --only").thenApply()));
    }
    HarmfulEdits harmful = new HarmfulEdits(found, request.scope());
    refusals.addAll(harmful.onHosts(hosts));
    if (steps.all().stream()
        .anyMatch(it ->
            it.action() instanceof Reconfigure action && action.store() == Store.KUBE_PROXY_MAP)) {
      harmful.strictArp().ifPresent(refusals::add);
    }
    found.diff().hosts().stream()
        .filter(it -> it.config().unconfirmed())
        .forEach(host -> refusals.add(Reconfigure.unconfirmed(host.name())));
    if (steps.all().stream().anyMatch(Step::disruptsSomething)) {
      new EtcdSoundness(spec, state, List.of()).always().ifPresent(refusals::add);
      refusals.addAll(new ApiSoundness(spec, state, List.of()).beforeGrowing());
      state
          .nodes()
          .forEach(node ->
              TurnGoal.of(node)
                  .filter(it -> !(it instanceof TurnGoal.Reconfiguration))
                  .ifPresent(turn ->
                      refusals.add(
                          new Refusal(
                              Code.RECONFIGURE,
                              "the upgrade or reboot of node " + node.name() + " is not finished",
                              turn.command()))));
    }
    return refusals;
  }

  private List<LeftOut> leftOut() {
    Next later = Next.apply().as("when it is back");
    return Stream.of(
            heldBack.values().stream(),
            found.unread().entrySet().stream()
                .map(it ->
                    new LeftOut(
                        it.getKey(),
                        it.getValue().code(),
                        "its settings can't be read: " + it.getValue().what(),
                        it.getValue().next().then(later))),
            found.diff().hosts().stream()
                .filter(
                    it -> isNotReady(it) && !it.edits().isEmpty() && !request.scope().rollback())
                .map(it ->
                    new LeftOut(
                        it.name(),
                        Code.NODE_NOT_READY,
                        "its node is not Ready, so a change could not be verified",
                        Next.kubegraft("status").then(later))))
        .flatMap(it -> it)
        .filter(it -> request.scope().covers(it.host()))
        .toList();
  }
}
