package io.kubegraft.plan.reboot;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.host.BootFacts;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.node.BrokenDaemonSets;
import io.kubegraft.plan.node.DrainObstacles;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.node.HoldingBudgets;
import io.kubegraft.plan.node.Waves;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.TurnGoal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reboots hosts in the waves of an upgrade.
///
/// 1. What an earlier run has begun is finished first, and no host that it has rebooted reboots
///    again.
/// 2. Control planes and members go one by one, etcd's leader last; then the workers.
/// 3. A wave begins when all hosts of the last one are proven.
public final class RebootPlan {
  private final ClusterSpec spec;
  private final RebootFindings found;
  private final RebootRequest wanted;
  private final ClusterState state;
  private final RebootHosts hosts;
  private final List<String> broken;
  private final List<HostSpec> siblings;
  private final StepList steps = new StepList();
  private final StepList.Section section = steps.in(Phase.REBOOT);
  private final Set<String> opens = new TreeSet<>();

  private RebootPlan(ClusterSpec spec, RebootFindings found, RebootRequest wanted) {
    this.spec = spec;
    this.found = found;
    this.wanted = wanted;
    this.state = found.state();
    this.hosts = new RebootHosts(found, wanted);
    this.broken = BrokenDaemonSets.everywhere(state);
    this.siblings =
        spec.hosts().stream()
            .filter(host ->
                hosts.node(host).filter(node -> node.ready().isHealthy()).isPresent()
                    && !RebootHosts.isInItsTurn(host, state)
                    && !found.hosts().unread().containsKey(host.name()))
            .sorted(Comparator.comparing(hosts::isControlPlane).thenComparing(HostSpec::name))
            .toList();
  }

  public static Plan of(ClusterSpec spec, RebootFindings found, RebootRequest wanted) {
    return new RebootPlan(spec, found, wanted).plan();
  }

  private Plan plan() {
    List<HostSpec> all =
        RebootHosts.concerned(spec, state, wanted, found.marks()).stream()
            .sorted(
                Comparator.comparing((HostSpec host) -> !hosts.isCore(host))
                    .thenComparing(host -> state.api().holdsVirtualIp(host.nodeName()))
                    .thenComparing(
                        host -> hosts.member(host).filter(EtcdMember::leader).isPresent())
                    .thenComparing(HostSpec::name, NameOrder.COUNTED))
            .toList();
    List<LeftOut> leftOut = new ArrayList<>();
    List<HostSpec> going = new ArrayList<>();
    all.stream()
        .filter(hosts::isDue)
        .forEach(host -> hosts.leftOut(host).ifPresentOrElse(leftOut::add, () -> going.add(host)));
    List<HostSpec> returning = all.stream().filter(hosts::isReturning).toList();
    List<HostSpec> inTurn =
        all.stream().filter(host -> RebootHosts.isInItsTurn(host, state)).toList();
    List<List<HostSpec>> waves =
        new Waves(state, hosts::isCore, found.occupancy(), wanted.atOnce()).of(going);
    DrainObstacles drains = new DrainObstacles(state, found.webhooks(), nodeNames(going));

    List<Refusal> refusals = new ArrayList<>(ofRequest(all));
    all.stream()
        .filter(host ->
            hosts.facts(host).filter(BootFacts::busy).isPresent()
                && (wanted.command().isEmpty() || !going.contains(host)))
        .forEach(host ->
            refusals.add(
                new Refusal(
                    Code.REBOOT,
                    host.name() + ": the command of an earlier --run is still running",
                    Next.on(host.name(), "systemctl status kubegraft-run --no-pager")
                        .then(Next.words("wait for it, or use the same --run again")))));
    // What has made one host unfit half way may do the same to the next.
    leftOut.stream()
        .filter(left -> inTurn.stream().anyMatch(host -> host.name().equals(left.host())))
        .forEach(left ->
            refusals.add(
                new Refusal(
                    left.code(),
                    left.host() + " is drained, and must be finished first: " + left.what(),
                    left.next())));
    if (!going.isEmpty()) {
      refusals.addAll(unwell(returning));
      refusals.addAll(drains.deadWebhooks(Code.REBOOT));
      // The room on a node that is still booting does not show; the run that began has judged it.
      if (!wanted.pending() && returning.isEmpty()) {
        DrainObstacles.room(state, found.occupancy(), waves, nodeNames(inTurn))
            .ifPresent(refusals::add);
      }
    }
    if (!refusals.isEmpty()) {
      return Plan.refused(refusals);
    }

    List<Step> last =
        finish(returning, inTurn.stream().filter(host -> !going.contains(host)).toList());
    // Also what failed after the last wave of an earlier run must be well.
    if (!going.isEmpty() || all.stream().anyMatch(hosts::isDone)) {
      last = check(state.api().coordinator(), List.of(), last);
    }
    for (List<HostSpec> wave : waves) {
      List<Step> before = last;
      last =
          check(
              wave.getLast().name(),
              wave,
              wave.stream().map(host -> turn(host, wave, before)).toList());
    }
    opens.addAll(steps.hosts());
    opens.add(state.api().coordinator());
    return new Plan(
        steps.all(),
        List.of(),
        leftOut,
        Stream.concat(notes(all, waves).stream(), drains.notes().stream()).toList(),
        spec.withJumps(opens));
  }

  private Set<String> nodeNames(List<HostSpec> some) {
    return some.stream()
        .flatMap(host -> hosts.node(host).stream())
        .map(Node::name)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private List<Refusal> ofRequest(List<HostSpec> all) {
    List<Refusal> refusals = new ArrayList<>();
    if (all.stream().noneMatch(host -> wanted.covers(host.name()))) {
      refusals.add(
          new Refusal(
              Code.REBOOT,
              "none of these hosts is a node or an etcd member",
              Next.kubegraft("status").as("lists them; name one of those")));
    }
    BrokenDaemonSets.unknown(
            state,
            new Scope(
                Optional.empty(),
                Optional.empty(),
                new Scope.Accepted(false, false, wanted.daemonSets())))
        .ifPresent(refusals::add);
    state.nodes().stream()
        .filter(
            node -> !TurnGoal.of(node).orElse(new TurnGoal.Reboot()).equals(new TurnGoal.Reboot()))
        .findFirst()
        .ifPresent(node ->
            refusals.add(
                new Refusal(
                    Code.REBOOT,
                    (TurnGoal.of(node).orElseThrow().equals(new TurnGoal.Reconfiguration())
                            ? "the reconfiguration"
                            : "the upgrade")
                        + " of node "
                        + node.name()
                        + " is not finished",
                    TurnGoal.of(node).orElseThrow().command())));
    return refusals;
  }

  /// A control plane or member that is on its way back is waited for, and then the guard judges.
  private List<Refusal> unwell(List<HostSpec> returning) {
    if (returning.stream().anyMatch(hosts::isCore)) {
      return List.of();
    }
    Optional<Refusal> etcd =
        new EtcdSoundness(spec, state, List.of())
            .always()
            .or(() ->
                state.etcd().members().stream()
                    .filter(EtcdMember::learner)
                    .findFirst()
                    .map(it ->
                        new Refusal(
                            Code.ETCD_UNFINISHED_MEMBER,
                            "etcd member " + it.name() + " is still a learner",
                            Next.kubegraft("status")
                                .as("shows the command that finishes adding it"))));
    return Stream.concat(
            etcd.stream(), new ApiSoundness(spec, state, List.of()).beforeGrowing().stream())
        .toList();
  }

  private List<Step> finish(List<HostSpec> returning, List<HostSpec> cordoned) {
    List<Step> back =
        returning.stream()
            .map(host ->
                section.add(
                    host.name(),
                    new RebootAction.Return(hosts.round(host), duties(host)),
                    "an earlier run started its reboot",
                    List.of()))
            .toList();
    return Stream.concat(
            back.stream(), cordoned.stream().map(host -> uncordon(host, cordoned, back)))
        .toList();
  }

  private List<Step> check(String host, List<HostSpec> wave, List<Step> before) {
    return wanted
        .check()
        .map(command ->
            List.of(
                section.add(
                    host,
                    new TurnAction.Check(
                        state.api().version(), List.copyOf(nodeNames(wave)), command),
                    "requested with --health-check",
                    before)))
        .orElse(before);
  }

  private Step turn(HostSpec host, List<HostSpec> wave, List<Step> before) {
    String name = host.name();
    Optional<Node> node = hosts.node(host);
    // One that the operator has cordoned stays so.
    boolean cordons =
        node.filter(it -> !it.unschedulable() || it.labels().containsKey(TurnAction.LABEL))
            .isPresent();
    List<Step> last = before;
    if (cordons) {
      last =
          List.of(
              section.add(
                  name,
                  new TurnAction.Cordon(host.nodeName(), new TurnGoal.Reboot()),
                  "its pods must not return before it is ready",
                  last));
    }
    if (node.isPresent()) {
      List<PodInfo> pods = Evictions.leaving(found.occupancy().on(host.nodeName()));
      last =
          List.of(
              section.add(
                  name,
                  new TurnAction.Drain(host.nodeName(), new TurnGoal.Reboot(), wanted.eviction()),
                  pods.isEmpty()
                      ? Disruption.none()
                      : new Disruption.Evicts(PodInfo.workloads(pods), name),
                  "its pods are recreated on other nodes",
                  last));
    }
    if (wanted.command().isPresent()) {
      last = List.of(section.add(name, wanted.command().get(), "requested with --run", last));
    }
    List<String> others =
        hosts.isControlPlane(host)
            ? Newcomers.liveControlPlanes(spec, state).stream()
                .map(HostSpec::name)
                .filter(other -> !other.equals(name))
                .toList()
            : List.of();
    boolean perhaps = wanted.ifRequired() && wanted.command().isPresent();
    Step rebooted =
        section.add(
            name,
            new RebootAction.Reboot(wanted.round(), perhaps, duties(host), others),
            new Restarts(perhaps ? Restarts.SYSTEM_IF_REQUIRED : Restarts.SYSTEM, name),
            hosts.facts(host).flatMap(BootFacts::required).orElse("requested"),
            last);
    return cordons ? uncordon(host, wave, List.of(rebooted)) : rebooted;
  }

  private RebootAction.Duties duties(HostSpec host) {
    return new RebootAction.Duties(
        hosts.node(host).map(Node::name),
        hosts.isControlPlane(host),
        hosts.member(host).map(EtcdMember::id),
        Stream.concat(broken.stream(), wanted.daemonSets().stream()).sorted().toList(),
        wanted.bootSeconds());
  }

  private Step uncordon(HostSpec host, List<HostSpec> wave, List<Step> after) {
    NodeTrial trial =
        NodeTrial.of(
            wanted.skipTrial(),
            siblings.stream()
                .filter(other -> !wave.contains(other))
                .findFirst()
                .map(other -> new NodeTrial.Sibling(other.name(), other.nodeName())));
    trial.sibling().ifPresent(sibling -> opens.add(sibling.host()));
    return section.add(
        host.name(),
        new TurnAction.Uncordon(
            host.nodeName(),
            new TurnGoal.Reboot(),
            broken,
            wanted.daemonSets().stream().sorted().toList(),
            trial),
        "the next wave starts only when this one is back in service",
        after);
  }

  private List<Note> notes(List<HostSpec> all, List<List<HostSpec>> waves) {
    List<HostSpec> going = waves.stream().flatMap(List::stream).toList();
    List<Note> notes = new ArrayList<>();
    if (waves.size() > 1) {
      notes.add(
          new Note(
              "the waves, in order: "
                  + waves.stream()
                      .limit(Many.LINES)
                      .map(wave -> Many.names(wave.stream().map(HostSpec::name).toList()))
                      .collect(Collectors.joining("; "))
                  + (waves.size() > Many.LINES
                      ? "; and " + (waves.size() - Many.LINES) + " more"
                      : "")));
    }
    List<String> done = all.stream().filter(hosts::isDone).map(HostSpec::name).toList();
    if (!done.isEmpty()) {
      notes.add(
          new Note(
              "this resumes an earlier run, and does not reboot " + Many.names(done) + " again",
              List.of(),
              Next.kubectl("-n kube-system delete configmap kubegraft-reboot")
                  .as("only to start over")));
    }
    Map<String, List<String>> told = new LinkedHashMap<>();
    BiConsumer<String, String> tell =
        (host, what) -> told.computeIfAbsent(what, _ -> new ArrayList<>()).add(host);
    Set<String> known = all.stream().map(HostSpec::name).collect(Collectors.toSet());
    wanted.hosts().orElse(Set.of()).stream()
        .filter(name -> !known.contains(name))
        .forEach(name -> tell.accept(name, "not in the cluster, and not rebooted"));
    Set<String> nodes = nodeNames(all);
    state.nodes().stream()
        .filter(node -> wanted.hosts().isEmpty() && !nodes.contains(node.name()))
        .forEach(node ->
            tell.accept(node.name(), "not in the inventory or not in service, and not rebooted"));
    all.stream()
        .filter(host -> wanted.covers(host.name()) && !hosts.isDue(host) && !hosts.isDone(host))
        .forEach(host -> tell.accept(host.name(), "no reboot is required"));
    Optional<String> endpoint = state.settings().controlPlaneEndpoint().map(HostPort::host);
    for (HostSpec host : going) {
      BootFacts facts = hosts.facts(host).orElseThrow();
      facts.cautions().forEach(what -> tell.accept(host.name(), what));
      hosts
          .outage(host)
          .or(() ->
              endpoint
                  .filter(it ->
                      hosts.node(host).filter(node -> node.addresses().contains(it)).isPresent())
                  .map(it ->
                      "clients that use only controlPlaneEndpoint ("
                          + it
                          + ") have no API while it reboots"))
          .ifPresent(what -> tell.accept(host.name(), what));
      if (wanted.command().isPresent() && !facts.unheld().isEmpty()) {
        tell.accept(
            host.name(),
            "an upgrade of all packages would change "
                + String.join(" and ", facts.unheld())
                + ", too; `apt-mark hold` or `dnf versionlock` prevents that");
      }
    }
    told.forEach((what, names) -> notes.add(new Note(Many.names(names) + ": " + what)));
    notes.addAll(
        HoldingBudgets.notes(
            found.occupancy(),
            going.stream()
                .flatMap(host -> Evictions.leaving(found.occupancy().on(host.nodeName())).stream())
                .map(PodInfo::fullName)
                .collect(Collectors.toSet()),
            false));
    return notes;
  }
}
