package io.kubegraft.cluster.certificates;

import java.util.Optional;

/// What a CA elsewhere has given for a request.
///
/// @param encoded its PEM text in base64
/// @param objection why it can't take the place of the certificate that the host has
public record Answer(String encoded, String serial, Optional<String> objection) {

  /// What the files of a request and its answer are called, before `.csr` and `.crt`. Copies of one
  /// certificate have one name.
  public static String name(String host, HostCertificates has, HostCertificate certificate) {
    HostCertificate first = has.original(certificate);
    int place = has.of(first.use()).toList().indexOf(first);
    return host.replaceAll("[^A-Za-z0-9._-]", "_")
        + "."
        + first.use().id()
        + (place == 0 ? "" : "-" + (place + 1));
  }
}
