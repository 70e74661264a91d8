package io.kubegraft.cli;

import io.kubegraft.plan.step.Eviction;
import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import picocli.CommandLine.Option;

/// How nodes are emptied, in the words of `kubectl drain`.
final class DrainOptions {

  @Option(
      names = "--force",
      description = "Also evict pods that no controller creates again, as for kubectl drain.")
  private boolean force;

  @Option(
      names = "--delete-emptydir-data",
      description =
          "Also evict pods with emptyDir volumes; their data is deleted, as for kubectl"
              + " drain.")
  private boolean deleteEmptyDir;

  @Option(
      names = "--drain-timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      converter = SshOptions.WholeNumber.class,
      description = "How long a node may take to drain (default: ${DEFAULT-VALUE}).")
  private int seconds;

  Eviction eviction() {
    if (seconds < 1) {
      throw new InputException(
          "--drain-timeout is " + seconds + "; it must be 1 or more", Next.words("leave it out"));
    }
    return new Eviction(force, deleteEmptyDir, seconds);
  }
}
