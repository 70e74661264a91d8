package io.kubegraft.operation.defrag;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.store.DefragPlan;
import io.kubegraft.remote.Fleet;
import io.kubegraft.session.DownException;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Defragments a full store whose API servers have exited: one that can't write does not start.
record FullOutage(DownException down) implements HostOperation<CertificateHosts, FullOutage.Found> {
  record Found(CertificateSurvey certificates, DefragPlan.Found store) {}

  @Override
  public CertificateHosts open(Inventory inventory, HostLogins ssh) {
    return CertificateHosts.of(
        down.spec(), List.copyOf(down.outage().hosts().keySet()), inventory, ssh);
  }

  @Override
  public Found survey(CertificateHosts hosts) {
    Fleet fleet = hosts.fleet();
    CertificateSurvey certificates = CertificateProbe.ofFiles(fleet, hosts.names(), hosts.forks());
    List<String> planes = certificates.controlPlanes();
    try (LiveCluster cluster =
        LiveCluster.on(fleet.host(planes.stream().findFirst().orElseThrow(() -> down)))) {
      EtcdState etcd = cluster.etcd().state();
      if (!etcd.isFull()) {
        throw down;
      }
      Map<String, String> byMember = new TreeMap<>();
      MemberDataProbe.survey(fleet, hosts.names(), hosts.forks())
          .read()
          .forEach((host, data) ->
              etcd.members().stream()
                  .filter(member -> member.name().equals(data.name()))
                  .forEach(member -> byMember.put(member.id(), host)));
      return new Found(
          certificates,
          Defragment.store(fleet, hosts.forks(), cluster.etcd(), etcd, byMember, planes));
    }
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    return DefragPlan.of(spec, found.store());
  }

  @Override
  public CertificateSurvey certificates(Found found) {
    return found.certificates();
  }
}
