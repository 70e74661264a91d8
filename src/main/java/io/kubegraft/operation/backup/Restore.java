package io.kubegraft.operation.backup;

import io.kubegraft.backup.BackupFolder;
import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.observe.ControlPlaneKeysReader;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.HostPodsProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.observe.host.RemainsProbe;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.backup.RestoreFindings;
import io.kubegraft.plan.backup.RestorePlan;
import io.kubegraft.plan.backup.RestoreRequest;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.session.Confirmation;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Takes a cluster back to a backup, whether it works or not.
///
/// @param confirmed whether nobody is asked, so that no time passes between the plan and the run
/// @param undoing the command that restores another file
public record Restore(
    RestoreRequest wanted, BackupKey key, boolean confirmed, Function<String, Next> undoing)
    implements HostOperation<CertificateHosts, RestoreFindings> {
  @Override
  public CertificateHosts open(Inventory inventory, HostLogins ssh) {
    return CertificateHosts.of(inventory, ssh);
  }

  @Override
  public Plan plan(ClusterSpec spec, RestoreFindings found) {
    return new RestorePlan(spec, found, wanted).plan();
  }

  @Override
  public CertificateSurvey certificates(RestoreFindings found) {
    return found.hosts();
  }

  @Override
  public Confirmation confirmation(RestoreFindings found) {
    String name = wanted.backup().manifest().cluster();
    return new Confirmation.Name(
        name, "the cluster", "the cluster is " + name, "if the plan is what you want");
  }

  @Override
  public Optional<BackupKey> backupKey() {
    return Optional.of(key);
  }

  @Override
  public Next then(ClusterSpec spec, RestoreFindings found, Plan plan) {
    return Next.kubegraft("status --deep")
        .as("shows what differs from the current hosts")
        .then(new RestorePlan(spec, found, wanted).undoFile().map(undoing).orElse(Next.none()));
  }

  @Override
  public RestoreFindings surveyAgain(CertificateHosts hosts, RestoreFindings before) {
    return confirmed ? before : survey(hosts);
  }

  @Override
  public RestoreFindings survey(CertificateHosts hosts) {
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
            .orElse(0L),
        Answered.of(
            fleet,
            all.hosts().keySet().stream().filter(host -> all.of(host).node().isPresent()).toList(),
            hosts.forks(),
            HostPodsProbe::read));
  }
}
