package io.kubegraft.operation.backup;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.CertificateSurvey;
import io.kubegraft.cluster.EtcdRemains;
import io.kubegraft.cluster.HostAnswers;
import io.kubegraft.cluster.MemberData;
import io.kubegraft.cluster.StoredKeys;
import io.kubegraft.observe.ControlPlaneKeysReader;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.observe.host.RemainsProbe;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.backup.RestoreFindings;
import io.kubegraft.plan.backup.RestorePlan;
import io.kubegraft.plan.backup.RestoreRequest;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Fleet;
import io.kubegraft.session.Browser;
import io.kubegraft.session.Consent;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.OfflineRun;
import io.kubegraft.session.RefusedException;
import io.kubegraft.view.run.Views;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Takes a cluster back to a backup, by an {@link OfflineRun}: whether it works or not.
public record Restore(
    CertificateHosts hosts, RestoreRequest wanted, BackupKey key, OfflineRun run) {
  /// Shows the plan.
  public Plan plan() {
    Plan plan = planner(survey()).plan();
    run.show(plan);
    return plan;
  }

  /// @param confirmed the cluster's name; if empty, the operator is asked for it
  /// @param undoing the command that restores another file
  /// @return the exit code
  public int carryOut(Optional<String> confirmed, Function<String, Next> undoing) {
    OfflineRun.tryOutFolder();
    RestoreFindings found = survey();
    RestorePlan planner = planner(found);
    Plan plan = planner.plan();
    if (run.output().format() == Views.Format.TEXT || plan.steps().isEmpty()) {
      run.show(plan);
    }
    if (plan.steps().isEmpty()) {
      return ExitCode.REFUSED;
    }
    confirm(confirmed);
    Next then =
        Next.kubegraft("status --deep")
            .as("shows what no longer fits the hosts of today")
            .then(planner.undoFile().map(undoing).orElse(Next.none()));
    return run.carryOut(
        new OfflineRun.Confirmed(
            hosts.spec(),
            hosts.fleet(),
            plan,
            () -> confirmed.isPresent() ? plan : planner(survey()).plan(),
            found.hosts().controlPlanes(),
            Optional.empty(),
            then,
            Optional.of(key)),
        Browser.notWanted());
  }

  private void confirm(Optional<String> confirmed) {
    String name = wanted.backup().manifest().cluster();
    Next right = Next.applyWith("--confirm " + Shell.word(name)).as("if the plan is what you want");
    if (confirmed.filter(typed -> !typed.equals(name)).isPresent()) {
      throw new RefusedException(
          Code.NOT_CONFIRMED,
          "--confirm names %s, but the cluster is %s. Nothing was changed"
              .formatted(confirmed.get(), name),
          right);
    }
    new Consent(confirmed.isPresent(), run.output().format())
        .ask("Type the name of the cluster (" + name + ") to take it back: ", name::equals, right);
  }

  private RestorePlan planner(RestoreFindings found) {
    return new RestorePlan(hosts.spec(), found, wanted);
  }

  private RestoreFindings survey() {
    Fleet fleet = hosts.fleet();
    CertificateSurvey all = CertificateProbe.ofFiles(fleet, hosts.names(), hosts.forks());
    HostAnswers<MemberData> members =
        MemberDataProbe.survey(fleet, List.copyOf(all.hosts().keySet()), hosts.forks());
    HostAnswers<EtcdRemains> remains =
        Answered.of(
            fleet,
            List.copyOf(members.read().keySet()),
            hosts.forks(),
            host -> RemainsProbe.read(host, false));
    members.unread().putAll(remains.unread());
    Function<String, Optional<EtcdRemains.Data>> data =
        host -> remains.on(host).flatMap(EtcdRemains::data);
    // Not the shortest list of members: one that has lost its data may have begun a cluster of its
    // own.
    Optional<String> serving =
        members.read().entrySet().stream()
            .filter(member ->
                data.apply(member.getKey()).filter(it -> it.leads() && !it.learner()).isPresent())
            .max(Comparator.comparingInt(member -> member.getValue().listed().size()))
            .map(Map.Entry::getKey);
    Optional<StoredKeys> keys = serving.flatMap(host -> MemberDataProbe.keys(fleet.host(host)));
    Optional<RestoreFindings.Present> present =
        keys.filter(it -> !it.isOfANewCluster())
            .map(it ->
                new RestoreFindings.Present(
                    serving.orElseThrow(), it, serving.flatMap(data).orElseThrow().bytes()));
    return new RestoreFindings(
        all,
        members,
        Answered.of(fleet, all.controlPlanes(), hosts.forks(), ControlPlaneKeysReader::read),
        remains.read().keySet().stream()
            .flatMap(host -> data.apply(host).flatMap(EtcdRemains.Data::revision).stream())
            .max(Long::compare)
            .orElse(0L),
        present,
        serving.isPresent() && keys.isEmpty(),
        wanted
            .undo()
            .filter(_ -> present.isPresent())
            .map(undo -> BackupFolder.room(Path.of(undo.folder())))
            .orElse(0L));
  }
}
