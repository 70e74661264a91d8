package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.graft.trial.TrialAdmission;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.OutageException;
import io.kubegraft.observe.Timeouts;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.EndpointChange;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Planner;
import io.kubegraft.plan.Removal;
import io.kubegraft.plan.Replacement;
import io.kubegraft.plan.Upgrade;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.upgrade.Lacking;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.release.Trials;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.run.EndpointSurvey;
import io.kubegraft.run.PrerequisiteSurvey;
import io.kubegraft.run.Settling;
import io.kubegraft.run.Survey;
import io.kubegraft.run.UpgradeSurvey;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// One inventory and the live cluster that it speaks of, connected.
public final class Session implements AutoCloseable {
  private final ClusterSpec spec;
  private final Scope scope;
  private final Fleet fleet;
  private final LiveCluster cluster;
  private final int forks;
  private final Settling settling;

  private Session(
      ClusterSpec spec,
      Scope scope,
      Fleet fleet,
      LiveCluster cluster,
      int forks,
      Settling settling) {
    this.spec = spec;
    this.scope = scope;
    this.fleet = fleet;
    this.cluster = cluster;
    this.forks = forks;
    this.settling = settling;
  }

  /// For whoever only looks, and wants to know at once.
  public static Session look(InventorySource source, HostLogins ssh) {
    return open(
        source,
        ssh,
        Optional.empty(),
        Scope.Accepted.NOTHING,
        Timeouts.brief(ProcessStart.ago()),
        () -> {});
  }

  /// @param ready done before anything is connected to
  public static Session open(
      InventorySource source,
      HostLogins ssh,
      Optional<String> donor,
      Scope.Accepted accepted,
      Runnable ready) {
    return open(source, ssh, donor, accepted, Timeouts.LONG, ready);
  }

  /// Reads the whole inventory first; only if that is in order is anything connected to.
  private static Session open(
      InventorySource source,
      HostLogins ssh,
      Optional<String> donor,
      Scope.Accepted accepted,
      Timeouts timeouts,
      Runnable ready) {
    Inventory inventory = source.read();
    return open(
        inventory, source.scope(inventory, donor, accepted), ssh, timeouts, Set.of(), ready, false);
  }

  /// For taking hosts out of the cluster.
  ///
  /// @param leaving names of hosts or nodes
  /// @param ready done before anything is connected to
  public static Session open(
      Inventory inventory,
      HostLogins ssh,
      Scope.Accepted accepted,
      Collection<String> leaving,
      Runnable ready) {
    return open(
        inventory,
        new Scope(Optional.empty(), Optional.empty(), accepted),
        ssh,
        Timeouts.LONG,
        Set.copyOf(leaving),
        ready,
        false);
  }

  /// For an upgrade, which may continue one that was cut off.
  public static Session openForUpgrade(Inventory inventory, HostLogins ssh, Runnable ready) {
    return open(
        inventory,
        new Scope(Optional.empty(), Optional.empty(), Scope.Accepted.NOTHING),
        ssh,
        Timeouts.LONG,
        Set.of(),
        ready,
        true);
  }

  /// @param patient whether an API server that may be restarting is waited for
  private static Session open(
      Inventory inventory,
      Scope scope,
      HostLogins ssh,
      Timeouts timeouts,
      Set<String> leaving,
      Runnable ready,
      boolean patient) {
    boolean live = LiveRoles.areNeeded(inventory);
    Optional<ClusterSpec> said = live ? Optional.empty() : Optional.of(ClusterSpec.of(inventory));
    int forks = ssh.forks();
    SshFleet fleet =
        ssh.fleet(
            inventory,
            said.map(spec ->
                    spec.hosts().stream()
                        .filter(host -> !host.roles().isEmpty())
                        .map(HostSpec::name)
                        .toList())
                .orElseGet(inventory::hosts));
    inventory.sidesteps().forEach(note -> System.err.println("Note: " + note));
    ready.run();
    // SSH and the API client take most of a cold start; they get ready side by side.
    fleet.warmUp();
    KubeApi.warmUp();
    try {
      Supplier<LiveCluster> connect =
          () ->
              LiveCluster.connect(
                  fleet,
                  timeouts,
                  said.map(spec -> names(spec, Role.CONTROL_PLANE))
                      .orElseGet(() -> LiveRoles.likely(inventory)),
                  said.map(spec -> names(spec, Role.ETCD)).orElse(List.of()),
                  said.orElseGet(() -> unseen(inventory)).hosts().stream()
                      .filter(host ->
                          leaving.contains(host.name()) || leaving.contains(host.nodeName()))
                      .map(HostSpec::name)
                      .collect(Collectors.toSet()));
      Settling settling = new Settling(note -> System.err.println("Note: " + note));
      LiveCluster cluster = patient ? settling.look(connect) : connect.get();
      return new Session(
          said.orElseGet(() -> ofLive(inventory, cluster)), scope, fleet, cluster, forks, settling);
    } catch (OutageException e) {
      fleet.close();
      throw new DownException(said.orElseGet(() -> unseen(inventory)), e.outage());
    } catch (RuntimeException e) {
      fleet.close();
      throw e;
    }
  }

  /// Where the inventory's groups have names of their own.
  private static ClusterSpec ofLive(Inventory inventory, LiveCluster cluster) {
    // Where kubeadm runs etcd, it comes with the control plane.
    Set<String> members =
        cluster.api().settings().etcdEndpoints().isEmpty()
            ? Set.of()
            : cluster.etcd().state().members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .map(HostPort::hostOfUrl)
                .collect(Collectors.toSet());
    LiveRoles.Told told =
        LiveRoles.of(
            inventory,
            cluster.api().nodes().all().stream()
                .map(node ->
                    new LiveRoles.Live(
                        node.name(),
                        node.addresses(),
                        node.controlPlane(),
                        !ControlPlaneTaints.carriesAny(node),
                        node.addresses().stream().anyMatch(members::contains)))
                .toList());
    if (!told.meanings().isEmpty()) {
      System.err.println(
          "Note: groups mean what their hosts are in the cluster; "
              + String.join(", ", told.meanings()));
    }
    return told.spec();
  }

  private static ClusterSpec unseen(Inventory inventory) {
    return ClusterSpec.of(LiveRoles.unseen(inventory));
  }

  private static List<String> names(ClusterSpec spec, Role role) {
    return spec.with(role).stream().map(HostSpec::name).toList();
  }

  public Planned plan() {
    Survey.Findings findings =
        PrerequisiteSurvey.look(
            fleet, cluster, spec, scope, forks, Survey.look(fleet, cluster, spec, scope, forks));
    return new Planned(
        admitted(
            Planner.plan(spec, findings.state(), findings.models(), scope, findings.references())),
        findings);
  }

  /// The plan made once more from the cluster as it is now. What was found on hosts a moment ago is
  /// taken as it was: each step looks at its host again before it touches it.
  public Planned planAgain(Planned before) {
    ClusterState now = cluster.read();
    ClusterState state =
        new ClusterState(
            now.api(),
            now.settings(),
            now.etcd(),
            now.nodes(),
            now.daemonSets(),
            before.findings().state().hosts());
    Survey.Findings findings =
        new Survey.Findings(state, before.findings().models(), before.findings().references());
    return new Planned(
        Planner.plan(spec, state, findings.models(), scope, findings.references()), findings);
  }

  /// The plan for those who are to leave. What was found on hosts before is taken as it was.
  public Planned without(RemovalRequest leavers, Optional<Planned> before) {
    Survey.Leaving found =
        before
            .map(it -> Survey.leaving(cluster, spec, leavers, it.findings()))
            .orElseGet(() -> Survey.leaving(fleet, cluster, spec, leavers, forks));
    return planned(
        Removal.plan(spec, found.state(), found.occupancy(), found.references(), leavers), found);
  }

  /// The plan for a host that takes the place of another.
  public Planned replacing(RemovalRequest old, String newcomer) {
    Replacement replacement = new Replacement(spec, old, newcomer);
    Survey.Leaving found = Survey.leaving(fleet, cluster, spec, old, forks);
    ClusterState now = found.state();
    Optional<Refusal> inService = replacement.inService(now);
    if (inService.isPresent()) {
      return planned(Plan.refused(inService.get()), found);
    }
    if (replacement.isRemoved(now)) {
      Plan rest = added(replacement.adding(now), now, replacement.accepting(scope.accepted(), now));
      if (!rest.nothingToDo()) {
        return planned(rest, found);
      }
    }
    if (replacement.removesFirst(now)) {
      ClusterSpec without = replacement.removing();
      RemovalRequest leaving = replacement.leaving(now);
      Plan removal = Removal.plan(without, now, found.occupancy(), found.references(), leaving);
      if (removal.steps().isEmpty() && !removal.nothingToDo()) {
        return planned(removal, found);
      }
      ClusterState after =
          BeforeAndAfter.of(spec, now, found.references(), leaving.known(without, now)).after();
      Plan growth =
          added(replacement.adding(after), after, replacement.accepting(scope.accepted(), now));
      return planned(replacement.removingFirst(removal, growth, now, after), found);
    }
    Plan growth = added(replacement.adding(now), now, replacement.accepting(scope.accepted(), now));
    Optional<Refusal> inTwoRuns = replacement.inTwoRuns(growth, now);
    if (inTwoRuns.isPresent()) {
      return planned(Plan.refused(inTwoRuns.get()), found);
    }
    return planned(
        replacement.addingFirst(growth, now, found.occupancy(), found.references()), found);
  }

  /// The plan by which everybody is led to another address of the API.
  ///
  /// @param endpoint host:port
  /// @param local whether its name is to mean each host itself
  public Planned leadingTo(String endpoint, boolean local) {
    EndpointChange.Found found = EndpointSurvey.look(fleet, cluster, spec, endpoint, local, forks);
    return new Planned(
        EndpointChange.plan(spec, found, endpoint, local),
        new Survey.Findings(found.state(), Models.ofNodes(Map.of())));
  }

  /// The plan by which the cluster gets another version of Kubernetes.
  ///
  /// @param supply puts what the way needs into the folder of releases
  public Planned upgrading(
      UpgradeRequest wanted, Trials trials, Optional<Consumer<Lacking>> supply) {
    UpgradeSurvey survey = UpgradeSurvey.look(fleet, cluster, spec, forks, settling);
    // Which companions are needed is known only with the releases of Kubernetes.
    Set<Lacking> supplied = new HashSet<>();
    while (true) {
      UpgradeFindings found = survey.with(wanted, trials);
      Upgrade.Outcome outcome = Upgrade.plan(spec, found, wanted);
      if (supply.isEmpty() || outcome.lacking().filter(supplied::add).isEmpty()) {
        return new Planned(
            admitted(outcome.plan()), new Survey.Findings(found.state(), Models.ofNodes(Map.of())));
      }
      supply.get().accept(outcome.lacking().orElseThrow());
    }
  }

  private Plan added(ClusterSpec wanted, ClusterState state, Scope.Accepted accepted) {
    Scope all = new Scope(scope.limit(), scope.donor(), accepted);
    Survey.Findings findings =
        PrerequisiteSurvey.look(
            fleet, cluster, wanted, all, forks, Survey.look(fleet, state, wanted, all, forks));
    return admitted(Planner.plan(wanted, findings.state(), findings.models(), all));
  }

  /// With a note if the cluster would refuse the pods of its trials.
  private Plan admitted(Plan plan) {
    return TrialAdmission.note(plan.steps(), cluster.api().trialPods(), cluster.coordinator())
        .map(plan::with)
        .orElse(plan);
  }

  private static Planned planned(Plan plan, Survey.Leaving found) {
    return new Planned(
        plan, new Survey.Findings(found.state(), Models.ofNodes(Map.of()), found.references()));
  }

  /// A plan and what it was made from.
  public record Planned(Plan plan, Survey.Findings findings) {}

  public ClusterSpec spec() {
    return spec;
  }

  public Fleet fleet() {
    return fleet;
  }

  public LiveCluster cluster() {
    return cluster;
  }

  public int forks() {
    return forks;
  }

  @Override
  public void close() {
    cluster.close();
    fleet.close();
  }
}
