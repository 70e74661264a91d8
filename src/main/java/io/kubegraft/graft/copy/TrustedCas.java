package io.kubegraft.graft.copy;

import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// The CAs that a host trusts beside those of its system: the site's, and etcd's.
public final class TrustedCas {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  /// On Debian a CA in this folder counts only with a line in /etc/ca-certificates.conf.
  private static final String LISTED = "/usr/share/ca-certificates/";

  private static final List<String> FOLDERS =
      List.of(
          "/usr/local/share/ca-certificates/",
          LISTED,
          "/etc/pki/ca-trust/source/",
          "/etc/pki/trust/anchors/");

  private TrustedCas() {}

  /// The lines of a script that make the host take in what was written; none if none of it is a CA.
  public static String update(Collection<String> written) {
    return update(written, "");
  }

  /// The same after files were removed: their links in /etc/ssl/certs go, too.
  public static String rebuild(Collection<String> changed) {
    return update(changed, " --fresh");
  }

  private static String update(Collection<String> paths, String option) {
    if (paths.stream().noneMatch(path -> FOLDERS.stream().anyMatch(path::startsWith))) {
      return "";
    }
    return paths.stream()
            .filter(path -> path.startsWith(LISTED) && path.endsWith(".crt"))
            .map(TrustedCas::listedIfThere)
            .collect(Collectors.joining())
        + """
        if command -v update-ca-certificates >/dev/null 2>&1; then update-ca-certificates%s >/dev/null
        elif command -v update-ca-trust >/dev/null 2>&1; then update-ca-trust extract
        fi
        """
            .formatted(option);
  }

  private static String listedIfThere(String path) {
    return """
    if [ -f /etc/ca-certificates.conf ]; then
      listed=$(grep -vxF -e %2$s /etc/ca-certificates.conf; [ ! -f %1$s ] || printf '%%s\\n' %2$s)
      printf '%%s\\n' "$listed" >/etc/ca-certificates.conf
    fi
    """
        .formatted(Shell.quote(path), Shell.quote(path.substring(LISTED.length())));
  }

  /// Those of these files whose CA is not in the host's bundle, which is what programs read.
  public static List<String> notTrusted(Host host, List<String> files) {
    if (files.isEmpty()) {
      return List.of();
    }
    List<String> trusted =
        host.must(
                Script.of("check the trusted CAs", "observe/host/trusts.sh")
                    .arguments(files)
                    .then("printf '%s\\n' \"$@\" | trusts"),
                LIMIT)
            .lines()
            .toList();
    return files.stream().filter(file -> !trusted.contains(file)).toList();
  }
}
