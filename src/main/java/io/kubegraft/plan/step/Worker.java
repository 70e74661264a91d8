package io.kubegraft.plan.step;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The identity that a worker's certificates may have. A CA's signature on the old certificate is
/// not enough: it may be a stolen one that has expired, or be forged with a leaked CA key.
///
/// @param node its name in the cluster
/// @param ownNames its names and addresses in the inventory
/// @param reservedNames the names of the API servers and etcd members, except its own
public record Worker(String node, List<String> ownNames, List<String> reservedNames) {
  private static final String NODE_USER = "system:node:";

  public Worker {
    ownNames = List.copyOf(ownNames);
    reservedNames = List.copyOf(reservedNames);
  }

  /// Why this worker must not get a successor of the certificate. The worker itself reports the
  /// use, so each use has a rule that is safe whatever the certificate was really issued for.
  public Optional<String> objection(HostCertificate old) {
    if (!owns(old)) {
      return Optional.of(
          "%s is not a certificate of the node %s (its subject is %s)"
              .formatted(old.path(), node, old.subject()));
    }
    // The names in a client certificate are harmless, because its successor can't serve.
    return old.altNames().stream()
        .filter(_ -> old.use() == CertificateUse.KUBELET_SERVING)
        .filter(name -> !name.equals(node) && !name.matches("localhost|127.0.0.1|(0:){7}1"))
        .filter(name ->
            name.contains("*")
                || name.matches(".+\\.svc(\\.cluster\\.local)?")
                || reservedNames.contains(name))
        .findFirst()
        .map(name ->
            "%s has the name %s, which the API, etcd or a Service may have, and which the inventory does not give this host"
                .formatted(old.path(), name));
  }

  /// Whether the certificate lets a kubelet register as this node.
  public boolean logsInWith(HostCertificate certificate) {
    return certificate.use() == CertificateUse.KUBELET_CLIENT
        && certificate.name().equals(NODE_USER + node);
  }

  private boolean owns(HostCertificate old) {
    return switch (old.use()) {
      case KUBELET_CLIENT -> logsInWith(old) && old.groups().equals(Set.of("system:nodes"));
      // Its subject is free, because its successor is only valid for serverAuth.
      case KUBELET_SERVING ->
          old.name().startsWith(NODE_USER)
              ? old.name().equals(NODE_USER + node)
              : Stream.concat(Stream.of(old.name()), old.altNames().stream())
                  .map(Worker::withoutDomain)
                  .anyMatch(name -> shortNames().anyMatch(name::equals));
      case ETCD_CLIENT ->
          old.groups().isEmpty()
              && shortNames().anyMatch(name -> old.name().equalsIgnoreCase("etcd-node-" + name));
      default -> false;
    };
  }

  private Stream<String> shortNames() {
    return Stream.concat(Stream.of(node), ownNames.stream()).map(Worker::withoutDomain);
  }

  private static String withoutDomain(String name) {
    return name.matches("[0-9.]+") ? name : name.replaceFirst("\\..*", "").toLowerCase(Locale.ROOT);
  }
}
