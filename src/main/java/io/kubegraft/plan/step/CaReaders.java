package io.kubegraft.plan.step;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The programs of a host that read a CA only when they start.
///
/// @param programs the kubelet, and static pods that no client misses
/// @param etcd whether its member of etcd does
/// @param apiServer whether its API server does
public record CaReaders(List<String> programs, boolean etcd, boolean apiServer) {

  public CaReaders {
    programs = List.copyOf(programs);
  }

  /// @param cas digests of their public keys
  public static CaReaders of(HostCertificates has, Collection<String> cas) {
    Set<CertificateUse> signed =
        has.all().stream()
            .filter(it -> it.issuer().filter(cas::contains).isPresent())
            .map(HostCertificate::use)
            .collect(Collectors.toSet());
    List<String> programs = new ArrayList<>();
    signed.stream().sorted().forEach(use -> use.reader().ifPresent(programs::add));
    if (signed.contains(CertificateUse.ADMIN) && has.mounts().containsKey("kube-vip")) {
      programs.add("kube-vip");
    }
    if (signed.contains(CertificateUse.KUBELET_CLIENT)) {
      programs.add(CertificateAction.Batch.KUBELET);
    }
    return new CaReaders(
        programs,
        signed.contains(CertificateUse.ETCD_SERVER),
        signed.contains(CertificateUse.APISERVER_ETCD_CLIENT)
            || (signed.contains(CertificateUse.APISERVER) && has.trust().checksKubelets()));
  }

  public CertificateAction.Batch batch() {
    return CertificateAction.Batch.restarting(programs);
  }

  /// With the servers, and the kubelet and controller manager that restart with an API server.
  public List<String> all() {
    List<String> all = new ArrayList<>(programs);
    if (etcd) {
      all.add("etcd");
    }
    if (apiServer) {
      all.add(Disruption.Restarts.KUBELET);
      all.add("kube-apiserver");
      all.add(Disruption.Restarts.CONTROLLER_MANAGER);
    }
    return all.stream().distinct().toList();
  }

  public Disruption disruption(String host) {
    return CertificateAction.Batch.restarting(all()).disruption(host);
  }

  /// The end of a step's line.
  public String inWords() {
    return all().isEmpty() ? "" : "; restart " + String.join(", ", all());
  }
}
