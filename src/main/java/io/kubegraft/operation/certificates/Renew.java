package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Leases;
import io.kubegraft.observe.api.Rotations;
import io.kubegraft.observe.host.Answers;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.certificates.Extension;
import io.kubegraft.plan.certificates.Renewal;
import io.kubegraft.plan.certificates.RenewalRequest;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import io.kubegraft.session.Session;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Renews the certificates of a cluster that works.
public record Renew(RenewalRequest wanted) implements ClusterOperation<Renewal.Found> {
  @Override
  public Renewal.Found survey(Session session) {
    KubeApi api = session.cluster().api();
    CertificateSurvey certificates =
        CertificateProbe.survey(session.fleet(), session.spec().namesWithRole(), session.forks());
    return new Renewal.Found(
        session.cluster().read(),
        certificates,
        leaders(api),
        wanted
            .extension()
            .map(longer ->
                new Extension.Published(
                    CertificateProbe.place("", api.configMaps().clusterInfoCas().orElse("")),
                    api.pods()
                        .asking(
                            api.rotations().podsBefore(Rotations.EXTENSION),
                            longer.eviction().scratch()))),
        answers(wanted, certificates));
  }

  @Override
  public Optional<HostOperation<?, ?>> instead(Inventory inventory, HostLogins ssh) {
    try (CertificateHosts hosts = CertificateHosts.of(inventory, ssh)) {
      return hosts.needRevival() ? Optional.of(new Revive(wanted)) : Optional.empty();
    }
  }

  static Set<String> leaders(KubeApi api) {
    return CertificateUse.readers()
        .flatMap(program -> api.leases().ofProgram(program).stream())
        .map(Leases.Held::host)
        .collect(Collectors.toSet());
  }

  /// That lie in the folder of `--csr-dir`.
  static Map<String, Answer> answers(RenewalRequest wanted, CertificateSurvey certificates) {
    return wanted
        .requests()
        .map(it -> Answers.in(Path.of(it.folder()), certificates))
        .orElse(Map.of());
  }

  @Override
  public boolean goesOnDuringARotation() {
    return wanted.names().isEmpty() && wanted.extension().isEmpty();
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
