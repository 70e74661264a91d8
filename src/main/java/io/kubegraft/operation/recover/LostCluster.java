package io.kubegraft.operation.recover;

import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.ControlPlaneKeysReader;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.OutageException;
import io.kubegraft.observe.Timeouts;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.observe.host.RemainsProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.plan.etcd.OutageAdvice;
import io.kubegraft.plan.recovery.Recovery;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.session.HostAccess;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.StepSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The hosts of an inventory whose cluster may be lost: what a [Session] is to a live one.
public final class LostCluster implements HostAccess {
  private final ClusterSpec spec;
  private final SshFleet fleet;
  private final int forks;
  private final Optional<BackupFit> backup;

  private LostCluster(ClusterSpec spec, SshFleet fleet, int forks, Optional<BackupFit> backup) {
    this.backup = backup;
    this.spec = spec;
    this.fleet = fleet;
    this.forks = forks;
  }

  /// Connects to nobody yet.
  public static LostCluster of(Inventory inventory, HostLogins ssh, Optional<BackupFit> backup) {
    ClusterSpec spec = ClusterSpec.of(inventory);
    SshFleet fleet = ssh.fleet(inventory, core(spec));
    inventory.sidesteps().forEach(note -> System.err.println("Note: " + note));
    fleet.warmUp();
    KubeApi.warmUp();
    return new LostCluster(spec, fleet, ssh.forks(), backup);
  }

  /// Control planes and etcd hosts, by name.
  private static List<String> core(ClusterSpec spec) {
    return Stream.concat(names(spec, Role.CONTROL_PLANE), names(spec, Role.ETCD))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> names(ClusterSpec spec, Role role) {
    return spec.with(role).stream().map(HostSpec::name);
  }

  /// What was found, and the way from there.
  ///
  /// @param outage empty where an API server answers
  public record Judged(
      Recovery recovery, Plan plan, CertificateSurvey certificates, Optional<Outage> outage) {}

  /// Looks at all of it afresh.
  public Judged look() {
    Optional<Outage> outage = Optional.empty();
    EtcdState etcd;
    try (LiveCluster cluster =
        LiveCluster.connect(
            fleet,
            Timeouts.LONG,
            names(spec, Role.CONTROL_PLANE).toList(),
            names(spec, Role.ETCD).toList(),
            Set.of())) {
      etcd = cluster.etcd().state();
    } catch (OutageException e) {
      outage = Optional.of(e.outage());
      etcd = e.outage().etcd();
    }
    EtcdSurvey survey = RemainsProbe.look(fleet, forks, etcd, core(spec), false);
    boolean restores = Recovery.needsSnapshots(spec, survey);
    if (restores && backup.isEmpty()) {
      survey = RemainsProbe.look(fleet, forks, etcd, core(spec), true);
    }
    Recovery recovery = Recovery.of(spec, survey, backup.map(BackupFit::backup));
    List<String> up = List.copyOf(survey.read().keySet());
    boolean allUp = survey.silent().isEmpty();
    CertificateSurvey certificates = CertificateProbe.ofFiles(fleet, up, forks);
    Plan plan =
        Recovery.despite(certificates)
            .or(() ->
                MemberDataProbe.restoring(fleet, up, forks)
                    .filter(_ -> allUp)
                    .map(OutageAdvice::unfinishedRestore))
            .map(Plan::refused)
            .orElse(recovery.plan(survey));
    if (restores && backup.isPresent() && plan.refusals().isEmpty()) {
      plan = fitting(plan, backup.get(), survey, recovery.home().orElseThrow());
    }
    return new Judged(recovery, StepSurvey.admitted(plan, fleet, forks), certificates, outage);
  }

  private Plan fitting(Plan plan, BackupFit fit, EtcdSurvey survey, String home) {
    List<ControlPlaneKeys> planes =
        survey.read().entrySet().stream()
            .filter(host -> !host.getValue().apiServerAsks().isEmpty())
            .map(host -> ControlPlaneKeysReader.read(fleet.host(host.getKey())))
            .toList();
    List<Refusal> refusals = new ArrayList<>(fit.refusals(planes));
    MemberDataProbe.read(fleet.host(home))
        .flatMap(member -> fit.newer("etcd", fit.backup().manifest().etcd(), member.version()))
        .ifPresent(refusals::add);
    return refusals.isEmpty()
        ? new Plan(
            plan.steps(),
            refusals,
            plan.leftOut(),
            Stream.concat(plan.notes().stream(), fit.notes(planes).stream()).toList(),
            plan.opens())
        : Plan.refused(refusals);
  }

  @Override
  public int forks() {
    return forks;
  }

  @Override
  public ClusterSpec spec() {
    return spec;
  }

  @Override
  public SshFleet fleet() {
    return fleet;
  }

  @Override
  public void close() {
    fleet.close();
  }
}
