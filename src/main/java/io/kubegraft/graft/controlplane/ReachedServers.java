package io.kubegraft.graft.controlplane;

import io.kubegraft.observe.ServedCertificate;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.PlainWords;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Whether a proxy of a host leads to all API servers. They are told apart by the certificates that
/// they serve to the host directly.
///
/// @param servers host:port
record ReachedServers(Host host, Collection<String> servers) {
  private static final Duration HANDSHAKE = Duration.ofSeconds(5);
  private static final int CONNECTIONS_EACH = 4;

  ReachedServers {
    servers = List.copyOf(servers);
  }

  /// Several connections at once, held open, so that the proxy deals them out to all.
  Optional<String> missingThrough(ListenAddress listens) {
    List<ServedCertificate> open = new ArrayList<>();
    try {
      Set<X509Certificate> wanted = new HashSet<>();
      for (String server : servers) {
        Optional<String> trouble = directly(server, wanted);
        if (trouble.isPresent()) {
          return trouble;
        }
      }
      Set<X509Certificate> reached = new HashSet<>();
      try (Host.Tunnel tunnel = host.tunnel(listens.host(), listens.port())) {
        for (int i = 0; i < CONNECTIONS_EACH * wanted.size(); i++) {
          ServedCertificate served = ServedCertificate.at(tunnel.localPort(), HANDSHAKE);
          open.add(served);
          reached.add(served.certificate());
          if (reached.containsAll(wanted)) {
            return Optional.empty();
          }
        }
      } catch (IOException e) {
        return Optional.of(
            host.name() + ": its local proxy does not reach an API server: " + PlainWords.of(e));
      }
      return Optional.of(
          "%s: its local proxy reaches %d of %d API servers"
              .formatted(host.name(), reached.size(), wanted.size()));
    } finally {
      open.forEach(ServedCertificate::close);
    }
  }

  private Optional<String> directly(String server, Set<X509Certificate> certificates) {
    ListenAddress address = ListenAddress.of(server);
    try (Host.Tunnel tunnel = host.tunnel(address.host(), address.port());
        ServedCertificate served = ServedCertificate.at(tunnel.localPort(), HANDSHAKE)) {
      certificates.add(served.certificate());
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(
          "%s: this host does not reach API server %s: %s"
              .formatted(host.name(), server, PlainWords.of(e)));
    }
  }
}
