package io.kubegraft.operation.fetch;

import io.kubegraft.plan.upgrade.UpgradePath;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.release.ReleaseSite;
import io.kubegraft.release.Version;
import io.kubegraft.session.InputException;
import java.util.Optional;
import java.util.function.Function;

/// A release as it is typed: `1.37` stands for the newest 1.37.
public sealed interface AskedRelease {
  Minor OLDEST = UpgradePath.OLDEST;

  Minor minor();

  /// @throws io.kubegraft.release.TroubleException if the site knows none
  Version on(ReleaseSite site);

  record Newest(Minor minor) implements AskedRelease {
    @Override
    public Version on(ReleaseSite site) {
      return site.newest(minor);
    }
  }

  record Exactly(Version version) implements AskedRelease {
    @Override
    public Minor minor() {
      return version.minor();
    }

    @Override
    public Version on(ReleaseSite site) {
      return version;
    }
  }

  /// @param command the same command for another version
  static AskedRelease of(String word, Function<String, Next> command) {
    Optional<AskedRelease> known =
        Minor.parse(word)
            .<AskedRelease>map(Newest::new)
            .or(() -> Version.parse(word).map(Exactly::new));
    AskedRelease asked =
        known.orElseThrow(() ->
            new InputException(
                "`" + word + "` is not a released Kubernetes version, such as 1.37 or 1.37.2",
                command.apply("1.37")));
    if (asked.minor().compareTo(OLDEST) < 0) {
      throw new InputException(
          word + " is too old: kubegraft fetches " + OLDEST + " and newer",
          command.apply(OLDEST.toString()));
    }
    return asked;
  }
}
