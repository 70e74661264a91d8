package io.kubegraft.graft.step;

import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.time.Duration;

/// A copy of a file as its program has loaded it. It lies beside the file from before a change
/// until the program has loaded that change. Probes read it in the file's place, so after a run
/// that was killed in between the next plan has the step again.
public record LoadedCopy(Host host, String file) {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /// disk.sh and front.sh know it, too.
  public static final String SUFFIX = ".kubegraft-loaded";

  /// One that is there stays: the program has loaded nothing since.
  public void keep() {
    host.must(
        """
        # keep the file as it is loaded
        f=%s
        [ -e "$f%s" ] || { cp -p "$f" "$f.kubegraft" && mv "$f.kubegraft" "$f%<s"; }
        """
            .formatted(Shell.quote(file), SUFFIX),
        LIMIT);
  }

  public boolean exists() {
    return host.read(file + SUFFIX).isPresent();
  }

  public void delete() {
    host.must("rm -f " + Shell.quote(file + SUFFIX), LIMIT);
  }
}
