package io.kubegraft.operation.reset;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.observe.host.TiesProbe;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.reset.ResetFindings;
import io.kubegraft.plan.reset.ResetPlan;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.session.Confirmation;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Removes a cluster from all of its hosts, whether it works or not.
public final class Reset implements HostOperation<CertificateHosts, ResetFindings> {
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
    return new ResetFindings(
        certificates,
        found,
        certificates.controlPlanes().stream()
            .flatMap(host -> cluster(fleet.host(host)).stream())
            .findFirst(),
        found.read().entrySet().stream()
            .filter(host -> host.getValue().ties().hasData())
            .flatMap(host -> MemberDataProbe.keys(fleet.host(host.getKey())).stream())
            .findFirst(),
        hosts.spec());
  }

  /// Each step checks again whose host it is on.
  @Override
  public ResetFindings surveyAgain(CertificateHosts hosts, ResetFindings before) {
    return before;
  }

  private static Optional<ClusterState> cluster(Host controlPlane) {
    try (LiveCluster cluster = LiveCluster.on(controlPlane)) {
      return cluster.api().readable(Duration.ofSeconds(3)).isHealthy()
          ? Optional.of(cluster.read())
          : Optional.empty();
    } catch (ObserveException | RemoteException | KubernetesClientException _) {
      return Optional.empty();
    }
  }

  @Override
  public Plan plan(ClusterSpec spec, ResetFindings found) {
    return new ResetPlan(found).plan();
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
    String name = plan.name();
    return new Confirmation.Name(
        name, "the cluster", "the cluster is " + name, "if you want to destroy it");
  }

  @Override
  public boolean leavesACluster() {
    return false;
  }
}
