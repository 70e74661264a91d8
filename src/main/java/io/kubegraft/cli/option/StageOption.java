package io.kubegraft.cli.option;

import io.kubegraft.operation.stage.Stage;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.InventoryCommand;
import picocli.CommandLine.Option;

/// `--stage`, for every command that brings programs to hosts.
public final class StageOption {
  @Option(
      names = "--stage",
      description =
          "Prepare without affecting the cluster: run checks, and copy binaries and images, but"
              + " no keys. Rerun without --stage to finish.")
  private boolean wanted;

  public boolean isWanted() {
    return wanted;
  }

  public ClusterOperation<?> of(ClusterOperation<?> whole, InventoryCommand command) {
    if (!wanted) {
      return whole;
    }

    return new Stage<>(whole, Next.here(Next.apply().inWords(command.operator().afterStaging())));
  }
}
