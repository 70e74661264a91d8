package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ComponentDifferences;
import io.kubegraft.plan.etcd.FalseMembers;
import io.kubegraft.plan.node.DrainObstacles;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.node.HoldingBudgets;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// From a cluster and a version to the steps that lead from the one to the other. Pure, like {@link
/// Planner}. {@link UpgradePath} says which versions lie on the way; of each pass over the cluster:
///
/// 1. Every host gets the programs and images that it will need: one from this machine, the others
///    from that one. Nothing that runs is touched.
/// 2. etcd follows member by member, where {@link CompanionWay} says so.
/// 3. Control planes follow one by one, the one through which the cluster is read last.
/// 4. Then the kubelets, one node after the other: cordon, drain, change, prove, uncordon. So a
///    kubelet is never newer than an API server.
///
/// {@link Checkpoints} stand before the first pass, between passes and between nodes.
public final class Upgrade {
  private final ClusterSpec spec;
  private final UpgradeFindings found;
  private final UpgradeRequest wanted;
  private final ClusterState state;
  private final UpgradeAdmission admission;
  private final LiveVersions versions;
  private final StepList steps = new StepList();
  private final LiveHosts hosts;
  private final Supplies supplies;
  private final UpgradeLimits limits;

  private Upgrade(ClusterSpec spec, UpgradeFindings found, UpgradeRequest wanted) {
    this.spec = spec;
    this.found = found;
    this.wanted = wanted;
    this.state = found.state();
    this.admission = new UpgradeAdmission(spec, found, wanted);
    this.versions = new LiveVersions(found);
    this.hosts = new LiveHosts(spec, found);
    this.supplies = new Supplies(found, wanted, hosts);
    this.limits = new UpgradeLimits(spec, state, wanted, versions);
  }

  /// @param lacking what must be fetched before there can be steps
  public record Outcome(Plan plan, Optional<Lacking> lacking) {}

  public static Outcome plan(ClusterSpec spec, UpgradeFindings found, UpgradeRequest wanted) {
    WantedVersion meant = wanted.to().in(spec, found.state().nodes(), found.running());
    return new Upgrade(spec, found, wanted.to(meant)).plan();
  }

  private Outcome plan() {
    List<Refusal> refusals = admission.refusals(versions);
    if (!refusals.isEmpty()) {
      return refused(refusals, List.of(), Optional.empty());
    }
    List<Node> known =
        state.nodes().stream().filter(node -> hosts.of(node.name()).isPresent()).toList();
    Version server = versions.oldestServer();
    List<Minor> needed =
        UpgradePath.needed(server, versions.oldestKubelet(names(known)), wanted.to().minor());
    Optional<Refusal> impossible = limits.backwards().or(limits::tooOld);
    if (impossible.isPresent()) {
      return refused(List.of(impossible.get()), List.of(), Optional.empty());
    }
    Map<Minor, Version> releases = wanted.to().among(found.releases(), hosts.machines());
    Optional<Lacking> lacking = supplies.releases(needed, releases, versions.newestServer());
    return lacking.isPresent() ? refused(List.of(), List.of(), lacking) : plan(known, releases);
  }

  private Outcome plan(List<Node> known, Map<Minor, Version> releases) {
    Version target = Optional.ofNullable(releases.get(wanted.to().minor())).orElseThrow();
    List<Pass> ofAll = passes(names(known), target, releases);
    List<LeftOut> leftOut = admission.leftBehind(ofAll, versions);
    Set<String> behind = leftOut.stream().map(LeftOut::host).collect(Collectors.toSet());
    List<HostSpec> going =
        known.stream()
            .flatMap(node -> hosts.of(node.name()).stream())
            .filter(host -> wanted.covers(host.name()) && !behind.contains(host.name()))
            .toList();
    List<Pass> passes = passes(going.stream().map(HostSpec::nodeName).toList(), target, releases);
    Set<String> drained = drained(going, passes);
    CompanionWay way = new CompanionWay(found, wanted, hosts, passes, going);
    Obstacles obstacles =
        new Obstacles(found, wanted, hosts, versions.oldestServer().minor(), passes, drained);
    List<Refusal> late =
        Stream.of(
                limits.limited(passes),
                admission
                    .staleEndpoints()
                    .filter(_ -> passes.stream().anyMatch(Pass::controlPlanes)),
                limits
                    .tooFarBehind(going, target)
                    .or(() -> limits.aheadOfKubelets(leftOut, target)),
                FalseMembers.refusal(found.surroundings().falseMembers())
                    .filter(_ -> passes.stream().anyMatch(Pass::controlPlanes)),
                room(going, drained))
            .flatMap(Optional::stream)
            .collect(Collectors.toCollection(ArrayList::new));
    late.addAll(new EtcdObstacles(found, hosts, way).refusals(target));
    if (passes.stream().anyMatch(Pass::controlPlanes)) {
      late.addAll(admission.lostSettings());
    }
    late.addAll(supplies.damaged());
    late.addAll(obstacles.refusals());
    Optional<Lacking> lacking = supplies.companions(passes, way);
    if (!late.isEmpty() || lacking.isPresent()) {
      return refused(late, leftOut, lacking);
    }
    List<Note> notes = notes(drained, obstacles, target);
    if (wanted.limit().isPresent()) {
      limits
          .outsideTheLimit(
              new UpgradeAdmission(spec, found, wanted.unlimited()).leftBehind(ofAll, versions),
              target)
          .ifPresent(notes::add);
    }
    if (wanted.pause() && passes.size() == 1) {
      notes.add(new Note("--pause prompts between versions, and this upgrade has only one"));
    }
    List<Note> meaning = meaning(target);
    boolean newMinor = versions.isNewMinor(target);
    // The same on every day: before its control planes have the version, a patch may be published.
    String upgrade = newMinor ? target.minor().toString() : target.numbers();
    NeededPulls pulls = NeededPulls.of(found, wanted, passes, way);
    pulls.untried().ifPresent(notes::add);
    addSteps(passes, releases, going, way, pulls, upgrade);
    notes.addAll(way.notes());
    ImageRoom.note(steps.all(), found.kubelets()).ifPresent(notes::add);
    if (newMinor) {
      notes.addAll(new Cautions(found, target.minor(), newRuntimes()).notes());
    }
    notes.addAll(new Afterwards(found, steps.all(), target).notes());
    return new Outcome(
        new Plan(
            steps.all(),
            List.of(),
            leftOut,
            Stream.concat(
                    meaning.stream(),
                    (steps.all().isEmpty() ? done(going, target) : notes).stream())
                .toList(),
            opens()),
        Optional.empty());
  }

  /// Where the operator may have expected another version.
  private List<Note> meaning(Version target) {
    if (wanted.to().isContinued()) {
      return List.of(
          new Note(
              ("--to %s means %s until every node has it: the upgrade started with that release. For"
                      + " another one, name its patch release")
                  .formatted(target.minor(), target.numbers())));
    }
    return wanted.to().takesBack(versions.newestServer())
        ? List.of(
            new Note("the cluster is downgraded from " + versions.newestServer() + " to " + target))
        : List.of();
  }

  private Optional<Refusal> room(List<HostSpec> going, Set<String> drained) {
    return wanted.pending()
        ? Optional.empty()
        : DrainObstacles.room(
            found.state(),
            found.occupancy(),
            hosts.waves(
                going.stream().filter(host -> drained.contains(host.nodeName())).toList(),
                wanted.atOnce()),
            going.stream()
                .filter(hosts::isMarked)
                .map(HostSpec::nodeName)
                .collect(Collectors.toSet()));
  }

  private Outcome refused(
      List<Refusal> refusals, List<LeftOut> leftOut, Optional<Lacking> lacking) {
    List<Refusal> all = new ArrayList<>(refusals);
    lacking.ifPresent(it -> all.add(supplies.refusal(it, versions.oldestServer())));
    return new Outcome(new Plan(List.of(), all, leftOut, List.of(), new TreeSet<>()), lacking);
  }

  private static List<String> names(List<Node> nodes) {
    return nodes.stream().map(Node::name).toList();
  }

  private List<Pass> passes(
      Collection<String> nodes, Version target, Map<Minor, Version> releases) {
    return UpgradePath.passes(
        versions.oldestServer(),
        versions.oldestKubelet(nodes),
        target,
        versions.isServedAt(target),
        nodes.stream().noneMatch(node -> versions.changesKubelet(node, target, wanted.to())),
        releases);
  }

  /// Nodes that an upgrade empties, by name. A patch release needs no drain.
  private Set<String> drained(List<HostSpec> going, List<Pass> passes) {
    return going.stream()
        .map(HostSpec::nodeName)
        .filter(node ->
            passes.stream()
                .anyMatch(pass ->
                    pass.kubelets()
                        && pass.version().minor().compareTo(versions.kubelet(node).minor()) > 0))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void addSteps(
      List<Pass> passes,
      Map<Minor, Version> releases,
      List<HostSpec> going,
      CompanionWay way,
      NeededPulls pulls,
      String upgrade) {
    ReleaseSteps releaseSteps = new ReleaseSteps(steps, found, wanted, hosts, versions, way);
    CompanionSteps companions = new CompanionSteps(steps, spec, state, hosts, way, upgrade);
    ControlPlaneUpgradeSteps controlPlanes =
        new ControlPlaneUpgradeSteps(steps, spec, state, hosts, versions, upgrade);
    Checkpoints checkpoints = new Checkpoints(steps, wanted);
    KubeletSteps kubelets =
        new KubeletSteps(steps, found, wanted, hosts, versions, companions, checkpoints);
    List<Step> last = kubelets.unfinished(going, passes);
    for (Pass pass : passes) {
      Version version = pass.version();
      // These steps touch no host: they stand under the name of the first one that is upgraded.
      String first =
          hosts.inTurn(going).stream()
              .filter(it ->
                  pass.controlPlanes()
                      || versions.changesKubelet(it.nodeName(), version, wanted.to()))
              .map(HostSpec::name)
              .findFirst()
              .orElse(state.api().coordinator());
      if (pass.equals(passes.getFirst())) {
        last = checkpoints.first(versions.oldestServer(), first, last);
        String node = spec.nodeNames().getOrDefault(first, first);
        last = pulls.tryOn(first, node, passes.getLast().version(), steps, last);
      } else {
        last = checkpoints.pause(version, first, last);
      }
      Version kubeadm = Objects.requireNonNull(releases.get(UpgradePath.kubeadm(version.minor())));
      last =
          Stream.concat(releaseSteps.bring(pass, kubeadm, going, last).stream(), last.stream())
              .toList();
      List<Step> brought = last;
      last = companions.etcd(version, last);
      if (pass.controlPlanes()) {
        last = controlPlanes.upgrade(version, kubeadm, last);
        if (versions.changesKubeProxy(version)
            && (wanted.check().isPresent() || !pass.equals(passes.getLast()))) {
          last = controlPlanes.rollout(version, last);
        }
        versions.controlPlanesReach(version);
      }
      last = companions.dns(version, last);
      if (!last.equals(brought)) {
        last = checkpoints.after(version, first, List.of(), last);
      }
      if (pass.kubelets()) {
        last = kubelets.upgrade(version, going, last);
      }
    }
  }

  /// Names of the nodes that get another containerd.
  private Set<String> newRuntimes() {
    Map<String, String> nodes = spec.nodeNames();
    return steps.all().stream()
        .filter(step -> step.action() instanceof CompanionAction.Containerd)
        .map(step -> nodes.getOrDefault(step.host(), step.host()))
        .collect(Collectors.toSet());
  }

  private List<Note> notes(Set<String> drained, Obstacles obstacles, Version target) {
    Set<String> moving =
        drained.stream()
            .flatMap(node -> Evictions.leaving(found.occupancy().on(node)).stream())
            .filter(pod -> !pod.ended())
            .map(PodInfo::fullName)
            .collect(Collectors.toSet());
    List<Note> notes = new ArrayList<>(HoldingBudgets.notes(found.occupancy(), moving, false));
    List<String> without =
        state.nodes().stream()
            .map(Node::name)
            .filter(node -> hosts.of(node).filter(hosts::isReached).isEmpty())
            .toList();
    if (!without.isEmpty()) {
      notes.add(
          new Note(
              Many.names(without)
                  + (without.size() == 1 ? " is" : " are")
                  + " not Ready, not in the inventory, unreachable or without containerd: the kubelet is"
                  + " not upgraded, and the new kube-proxy image must come from a registry"));
    }
    notes.addAll(obstacles.notes());
    new TreeMap<>(found.controlPlanes())
        .values().stream()
            .filter(_ -> !versions.isServedAt(target))
            .forEach(running ->
                ComponentDifferences.changedByUpgrade(
                        running, state.settings(), found.verdicts()::refuse)
                    .ifPresent(notes::add));
    return notes;
  }

  private static List<Note> done(List<HostSpec> going, Version target) {
    return going.isEmpty()
        ? List.of()
        : List.of(
            new Note(
                "Kubernetes "
                    + target
                    + " runs on "
                    + Many.names(going.stream().map(HostSpec::name).toList())));
  }

  private SortedSet<String> opens() {
    SortedSet<String> all =
        steps.all().stream()
            .flatMap(step -> Stream.concat(Stream.of(step.host()), step.action().others().stream()))
            .collect(Collectors.toCollection(TreeSet::new));
    if (!all.isEmpty()) {
      all.add(state.api().coordinator());
    }
    return spec.withJumps(all);
  }
}
