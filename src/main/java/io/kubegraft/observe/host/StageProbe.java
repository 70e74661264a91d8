package io.kubegraft.observe.host;

import io.kubegraft.cluster.host.Staged;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Asks hosts whether they were staged.
public final class StageProbe {
  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Pattern MARK =
      Pattern.compile("(v[\\w.+-]{1,60}) ([\\d-]{10}T[\\d:]{8}Z) (begun|complete)\n");

  private StageProbe() {}

  /// Empty also where the host does not answer.
  public static Optional<Staged> read(Host host) {
    try {
      Matcher mark =
          MARK.matcher(
              host.run("# read what is staged\nhead -c 200 " + Staged.MARK, LIMIT).stdout());
      return mark.matches()
          ? Optional.of(new Staged(mark.group(1), mark.group(2), mark.group(3).equals("complete")))
          : Optional.empty();
    } catch (RemoteException e) {
      return Optional.empty();
    }
  }
}
