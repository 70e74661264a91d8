package io.kubegraft.session;

import io.kubegraft.graft.copy.CopyLimit;
import io.kubegraft.problem.Shell;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// How a run is begun and watched.
public interface RunSettings {
  /// Whether it is carried out without a question.
  boolean yes();

  /// The name of `--confirm`.
  default Optional<String> confirmed() {
    return Optional.empty();
  }

  /// The option that has skipped the question, after a space; empty if none has.
  default String consentWords() {
    return confirmed().map(name -> " --confirm " + Shell.word(name)).orElse(yes() ? " --yes" : "");
  }

  /// Whether the cluster's lock may be taken over from another run.
  boolean breakLock();

  /// Whether the summary of a successful run has all details.
  boolean verbose();

  /// The URLs that are requested throughout the run.
  List<URI> probes();

  /// How much a host in service may send to new ones.
  default CopyLimit copyLimit() {
    return CopyLimit.HALF;
  }

  /// @param root where the runs are kept
  Browser browser(Path root);
}
