package io.kubegraft.graft.reconfigure;

import io.kubegraft.graft.step.Work;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// How one [Subject] checks, loads and shows its settings on a host.
interface LiveComponent {
  Duration LIMIT = Duration.ofMinutes(2);

  /// Why the edits would not work, as far as that shows without making them.
  default Optional<String> rejection(List<Edit> edits, ConfigFiles edited) {
    return Optional.empty();
  }

  /// The last call before anything is written.
  default void prepare(List<Edit> edits, Work.Progress progress) {}

  /// Every file is written by then, except a static pod's manifest.
  default void load(ConfigFiles edited) {}

  /// Shell commands that load the restored files, with the functions of rollback.sh.
  default String reloadScript() {
    return ":";
  }

  /// Why it does not work with these values yet.
  ///
  /// @param restored whether they are the old ones
  /// @throws StepException if waiting is pointless
  Optional<String> missing(List<DesiredValue> values, ConfigFiles files, boolean restored);

  /// Called once the component works again, with the new settings or the restored ones.
  default void afterStart(Work.Progress progress) {}

  default Duration startLimit() {
    return Duration.ofSeconds(10);
  }

  default Optional<String> log() {
    return Optional.empty();
  }

  /// Calls a function of inspect.sh.
  static Output inspect(Host host, String function, String first, List<String> more) {
    return host.run(
        Script.of("check the settings", "graft/reconfigure/inspect.sh")
            .with("first", first)
            .arguments(more)
            .then(function + " \"$first\" \"$@\""),
        LIMIT);
  }
}
