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
          "Do only what the cluster does not notice: checks, programs, images. No key is copied. The same command without it does the rest later.")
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
