package io.kubegraft.operation.reset;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.etcd.SnapshotSource;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.observe.host.SnapshotSourceProbe;
import io.kubegraft.observe.host.TiesProbe;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.reset.ResetFindings;
import io.kubegraft.plan.reset.ResetPlan;
import io.kubegraft.plan.step.RemovalAction.RecordId;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.session.Confirmation;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Removes a cluster from all of its hosts, whether it works or not.
public final class Reset implements HostOperation<CertificateHosts, ResetFindings> {
  private final boolean snapshot;

  /// @param snapshot whether to take an etcd snapshot first
  public Reset(boolean snapshot) {
    this.snapshot = snapshot;
  }

  private record ApiView(ClusterState state, String uid) {}

  @Override
  public CertificateHosts open(Inventory inventory, HostLogins ssh) {
    return CertificateHosts.of(inventory, ssh);
  }

  @Override
  public ResetFindings survey(CertificateHosts hosts) {
    Fleet fleet = hosts.fleet();
    CertificateSurvey certificates = CertificateProbe.ofFiles(fleet, hosts.names(), hosts.forks());
    HostAnswers<ResetFindings.Found> found =
        Answered.of(
            fleet,
            List.copyOf(certificates.hosts().keySet()),
            hosts.forks(),
            host ->
                new ResetFindings.Found(
                    new HostProbe().look(host, HostProbe.Ask.standard()), TiesProbe.read(host)));
    found.unread().putAll(certificates.unread());
    Optional<ApiView> api =
        certificates.controlPlanes().stream()
            .flatMap(host -> cluster(fleet.host(host)).stream())
            .findFirst();
    List<String> withData =
        found.read().entrySet().stream()
            .filter(host -> host.getValue().ties().hasData())
            .map(Map.Entry::getKey)
            .toList();
    HostAnswers<Optional<SnapshotSource>> sources =
        Answered.of(fleet, withData, hosts.forks(), SnapshotSourceProbe::read);
    found.unread().putAll(sources.unread());
    SortedMap<String, SnapshotSource> members = new TreeMap<>();
    sources.read().forEach((host, source) -> source.ifPresent(it -> members.put(host, it)));
    return new ResetFindings(
        certificates,
        found,
        api.map(ApiView::state),
        withData.stream()
            .flatMap(host -> MemberDataProbe.keys(fleet.host(host)).stream())
            .findFirst(),
        members,
        api.map(ApiView::uid),
        recordedId(hosts, found),
        hosts.spec());
  }

  private static Optional<String> recordedId(
      CertificateHosts hosts, HostAnswers<ResetFindings.Found> found) {
    return hosts.spec().hosts().stream()
        .filter(host -> host.is(Role.CONTROL_PLANE) && found.on(host.name()).isPresent())
        .flatMap(host -> hosts.fleet().host(host.name()).readText(RecordId.FILE).stream())
        .map(Reported::word)
        .findFirst();
  }

  /// Each step checks again whose host it is on.
  @Override
  public ResetFindings surveyAgain(CertificateHosts hosts, ResetFindings before) {
    return before;
  }

  private static Optional<ApiView> cluster(Host controlPlane) {
    try (LiveCluster cluster = LiveCluster.on(controlPlane)) {
      return cluster.api().readable(Duration.ofSeconds(3)).isHealthy()
          ? Optional.of(new ApiView(cluster.read(), Reported.word(cluster.api().clusterId())))
          : Optional.empty();
    } catch (ObserveException | RemoteException | KubernetesClientException _) {
      return Optional.empty();
    }
  }

  @Override
  public Plan plan(ClusterSpec spec, ResetFindings found) {
    return new ResetPlan(found).plan(snapshot);
  }

  @Override
  public CertificateSurvey certificates(ResetFindings found) {
    return found.certificates();
  }

  @Override
  public Confirmation confirmation(ResetFindings found) {
    ResetPlan plan = new ResetPlan(found);
    if (plan.isAlreadyDestroyed()) {
      return new Confirmation.None();
    }
    String name = plan.nameWithId();
    return new Confirmation.Name(
        name,
        plan.id().isPresent() ? "the cluster with its ID" : "the cluster",
        "the cluster is " + name + (plan.id().isPresent() ? "" : ", and its ID can't be read"),
        "if you want to destroy it",
        Optional.of(plan.name()));
  }

  @Override
  public boolean leavesACluster() {
    return false;
  }
}
