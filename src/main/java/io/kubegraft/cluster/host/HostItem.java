package io.kubegraft.cluster.host;

import java.util.Comparator;
import java.util.Optional;

/// One thing that a site has put on a host, and in which nodes are compared.
///
/// @param name a file's path; of a line of /etc/hosts the address and one name
/// @param value a setting's; the checksum of a small file; else empty
/// @param source the package of a unit or mount helper, the file of a setting or module; empty if
///   unknown
/// @param caution why a file is not to be copied as it is
public record HostItem(
    Kind kind, String name, String value, String source, Optional<Caution> caution) {
  public static final Comparator<HostItem> ORDER =
      Comparator.comparing(HostItem::kind).thenComparing(HostItem::name);

  public HostItem(Kind kind, String name, String value, String source) {
    this(kind, name, value, source, Optional.empty());
  }

  public enum Kind {
    /// One that no package owns.
    FILE,
    SETTING,
    /// One that is loaded at boot.
    MODULE,
    /// One that is enabled.
    UNIT,
    MOUNT_HELPER,
    HOSTS_LINE,
    /// One of {@link Tools#PACKAGES}.
    PACKAGE
  }

  public enum Caution {
    PRIVATE_KEY,
    OWN_NAME
  }

  /// Equal where two hosts agree. A file with a host's own name or key is another on each host.
  public String identity() {
    return kind + " " + name + " " + (caution.isPresent() ? "" : value);
  }
}
