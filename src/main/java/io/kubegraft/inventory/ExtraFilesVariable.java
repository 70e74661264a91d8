package io.kubegraft.inventory;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads `kubegraft_extra_files`: files and folders that a new node gets from its donor.
final class ExtraFilesVariable {
  static final String NAME = "kubegraft_extra_files";

  private static final String FORM =
      "Use a list of absolute paths: " + NAME + ": [/etc/multipath.conf, /etc/chrony/conf.d]";
  private static final Set<String> SYSTEM_FOLDERS =
      Set.of(
          "/",
          "/bin",
          "/boot",
          "/dev",
          "/etc",
          "/home",
          "/lib",
          "/lib64",
          "/mnt",
          "/opt",
          "/proc",
          "/root",
          "/run",
          "/sbin",
          "/sys",
          "/tmp",
          "/usr",
          "/usr/bin",
          "/usr/lib",
          "/usr/local",
          "/usr/sbin",
          "/usr/share",
          "/var",
          "/var/lib");

  private ExtraFilesVariable() {}

  /// Sorted, each once, without a slash at the end.
  static List<String> of(Inventory inventory, String host) {
    Object value = inventory.value(host, NAME).orElse(List.of());
    if (!(value instanceof List<?> entries)) {
      throw inventory.wrong(
          host,
          NAME,
          "must be a list, not " + shown(value),
          FORM + " (in an INI file: " + NAME + "=\"['/etc/multipath.conf']\" on a host's line).");
    }
    for (Object entry : entries) {
      trouble(entry)
          .ifPresent(why -> {
            throw inventory.wrong(
                host, NAME, "has `" + shown(entry) + "`, which " + why, FORM + ".");
          });
    }
    return entries.stream().map(entry -> plain(PyText.str(entry))).distinct().sorted().toList();
  }

  private static Optional<String> trouble(Object entry) {
    if (!(entry instanceof String path) || !path.startsWith("/")) {
      return Optional.of("is not an absolute path");
    }
    if (path.matches("(?s).*[\\p{Cc}|\\\\].*")) {
      return Optional.of("has a backslash, a | or a control character");
    }
    if (path.matches(".*[*?].*")) {
      return Optional.of("is a pattern; name the directory or each file");
    }
    if ((path + "/").contains("/../")) {
      return Optional.of("contains ..");
    }
    return SYSTEM_FOLDERS.contains(plain(path))
        ? Optional.of("is a whole system directory; name the files or directories in it")
        : Optional.empty();
  }

  private static String plain(String path) {
    return (path + "/").replaceAll("/(?:\\.?/)+", "/").replaceFirst("(?<=.)/$", "");
  }

  private static String shown(Object value) {
    return PyText.str(value).replaceAll("\\p{Cc}", "?");
  }
}
