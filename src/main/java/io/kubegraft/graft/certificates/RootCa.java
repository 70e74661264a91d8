package io.kubegraft.graft.certificates;

import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.ConfigMaps;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The CAs that a controller manager gives to pods, by a ConfigMap in each namespace.
///
/// @param path of its file on this control plane; empty if it has none
record RootCa(ConfigMaps maps, Host host, String path) {
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final Duration PUBLISHED = Duration.ofMinutes(3);

  /// Until each of those has the CAs of the file, and no other.
  void await(Work.Progress progress) {
    if (path.isEmpty()) {
      return;
    }
    Set<X509Certificate> wanted =
        Set.copyOf(CertificateProbe.chain(new TrustFiles(host).encoded(path)));
    Predicate<String> other =
        pem ->
            !wanted.equals(
                Set.copyOf(
                    CertificateProbe.chain(
                        Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)))));
    new Waiting(PUBLISHED, PAUSE, progress)
        .until(
            () ->
                Optional.of(maps.namespacesWithRootCa(other))
                    .filter(left -> !left.isEmpty())
                    .map(left ->
                        "ConfigMap kube-root-ca.crt has not been updated in " + Many.names(left)),
            Code.ROTATION,
            Next.kubectl("-n kube-system logs -l component=kube-controller-manager")
                .then(Next.words("if one is immutable, delete it: Kubernetes recreates it"))
                .thenApply());
  }
}
