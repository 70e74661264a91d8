package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.step.Worker;
import io.kubegraft.problem.Next;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts that the inventory makes neither a control plane nor an etcd host. Their own files do
/// not count for this: a compromised worker can report anything.
final class Workers {
  private final CertificateSurvey survey;
  private final Map<String, Worker> byHost = new HashMap<>();
  private final Set<String> trustedCas;

  /// @param nodeNames by host, where they differ from the inventory's
  private Workers(ClusterSpec spec, CertificateSurvey survey, Map<String, String> nodeNames) {
    this.survey = survey;
    List<HostCertificate> trusted =
        spec.hosts().stream()
            .filter(Workers::isTrusted)
            .flatMap(host -> read(survey, host))
            .flatMap(has -> has.all().stream())
            .toList();
    this.trustedCas =
        trusted.stream()
            .filter(it -> it.use() == CertificateUse.CA)
            .map(HostCertificate::publicKey)
            .collect(Collectors.toSet());
    List<String> serverNames =
        trusted.stream()
            .filter(it -> it.use().isCheckedByOthers())
            .flatMap(it -> it.altNames().stream())
            .distinct()
            .sorted()
            .toList();
    for (HostSpec host : spec.hosts()) {
      if (!isTrusted(host)) {
        // A server may name it too, if it was a control plane or runs a load balancer.
        List<String> own = HostIdentities.inCertificates(host);
        byHost.put(
            host.name(),
            new Worker(
                nodeNames.getOrDefault(host.name(), host.nodeName()),
                own,
                serverNames.stream().filter(name -> !own.contains(name)).toList()));
      }
    }
  }

  /// For an inventory whose hosts were matched to their nodes through the API.
  static Workers of(ClusterSpec spec, CertificateSurvey survey) {
    return new Workers(spec, survey, Map.of());
  }

  /// Where the inventory's hosts are not named after their nodes, only a kubelet's certificate
  /// tells its node. That name is accepted unless another host has it too.
  static Workers withoutApi(ClusterSpec spec, CertificateSurvey survey) {
    Map<String, String> claimed = new HashMap<>();
    survey.hosts().forEach((host, has) -> has.node().ifPresent(node -> claimed.put(host, node)));
    Map<String, Long> hostsByName =
        spec.hosts().stream()
            .flatMap(host ->
                Stream.of(host.nodeName(), claimed.getOrDefault(host.name(), host.nodeName()))
                    .distinct())
            .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    boolean aliases =
        spec.with(Role.WORKER).isEmpty()
            || spec.with(Role.CONTROL_PLANE).stream()
                .anyMatch(host ->
                    !host.nodeName().equals(claimed.getOrDefault(host.name(), host.nodeName())));
    claimed.values().removeIf(node -> !aliases || hostsByName.getOrDefault(node, 0L) > 1);
    return new Workers(spec, survey, claimed);
  }

  /// Empty for a control plane or an etcd host.
  Optional<Worker> on(String host) {
    return Optional.ofNullable(byHost.get(host));
  }

  /// Whether a control plane or an etcd host has the CA with this public key.
  boolean isTrustedCa(String publicKey) {
    return trustedCas.contains(publicKey);
  }

  /// Whether its Node was deleted. With a valid certificate, its kubelet would register again.
  boolean isDeleted(String host, ClusterState state) {
    return on(host)
        .filter(worker -> survey.of(host).all().stream().anyMatch(worker::logsInWith))
        .filter(worker -> state.node(worker.node()).isEmpty())
        .isPresent();
  }

  /// For a certificate to which {@link Worker#objection} objects.
  static Next advice(String host, HostCertificates has, HostCertificate certificate) {
    if (has.isCore()) {
      return Next.edit(
          "the inventory",
          "if %s is a control plane or an etcd host, list all of those in the groups kube_control_plane and etcd"
              .formatted(host));
    }
    return Next.words(
        certificate.use() == CertificateUse.KUBELET_CLIENT
            ? "if that is its node, give %s the variable kube_override_hostname. Otherwise find out how it got the certificate, and reinstall it"
                .formatted(host)
            : "have it renewed where it was issued");
  }

  static boolean isTrusted(HostSpec host) {
    return host.is(Role.CONTROL_PLANE) || host.is(Role.ETCD);
  }

  private static Stream<HostCertificates> read(CertificateSurvey survey, HostSpec host) {
    return Stream.ofNullable(survey.hosts().get(host.name()));
  }
}
