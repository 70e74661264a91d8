package io.kubegraft.release;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// Why something of a release could not be fetched. No address in it has a login.
public sealed interface Trouble {
  /// Whether the site has no such thing. Some answer as if it were forbidden.
  default boolean isAbsence() {
    return this instanceof Status(URI _, int status) && Set.of(401, 403, 404).contains(status);
  }

  /// @param proxy through which it was asked, as `HOST:PORT`
  record NoAnswer(URI address, Optional<String> proxy, IOException why) implements Trouble {}

  /// The site, or a proxy, answered with this HTTP status.
  record Status(URI address, int status) implements Trouble {}

  /// The site leads to an address that is not followed.
  ///
  /// @param to foreign text; empty if there is none
  record Astray(URI address, String to) implements Trouble {}

  /// What came is not what such an address has.
  ///
  /// @param found foreign text, shortened
  record Nonsense(URI address, String found) implements Trouble {}

  /// @param version such as `1.99` or `v1.37.99`
  /// @param address where it would be
  record NoSuchVersion(String version, URI address) implements Trouble {}

  /// The file was deleted.
  record Differs(URI address, Sha256 published, Sha256 found) implements Trouble {}

  record Unwritten(Path file, IOException why) implements Trouble {}

  /// Another process fetches the same file.
  record Busy(Path file) implements Trouble {}

  record NoRoom(Path folder, long needed, long free) implements Trouble {}

  /// @param variable of the environment; its value may have a password
  record BadProxy(String variable) implements Trouble {}

  /// `SSL_CERT_FILE` names this file, and it has no certificates.
  record NoAuthorities(String file) implements Trouble {}
}
