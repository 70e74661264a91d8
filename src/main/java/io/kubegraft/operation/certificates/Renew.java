package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.CertificateUse;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.api.Leases;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.certificates.Renewal;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.session.Operation;
import io.kubegraft.session.Session;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Renews the certificates of a cluster that works.
public record Renew(RenewalRequest wanted) implements Operation<Renewal.Found> {
  @Override
  public Renewal.Found survey(Session session) {
    return new Renewal.Found(
        session.cluster().read(),
        CertificateProbe.survey(session.fleet(), session.spec().namesWithRole(), session.forks()),
        Stream.of(CertificateUse.values())
            .flatMap(use -> use.reader().stream())
            .flatMap(program -> session.cluster().api().leases().ofProgram(program).stream())
            .map(Leases.Held::host)
            .collect(Collectors.toSet()));
  }

  @Override
  public Plan plan(ClusterSpec spec, Renewal.Found found) {
    return Renewal.plan(spec, found, wanted);
  }

  @Override
  public ClusterState state(Renewal.Found found) {
    return found.state();
  }

  @Override
  public boolean waitsForRestarts() {
    return true;
  }
}
