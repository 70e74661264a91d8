package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.WorkloadPolicy;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// How nodes are emptied, in the words of `kubectl drain`.
public final class DrainOptions {

  @Option(
      names = "--force",
      description = "Also evict pods that have no controller, as kubectl drain --force does.")
  private boolean force;

  @Option(
      names = "--delete-emptydir-data",
      description =
          "Also evict pods with emptyDir volumes, and delete that data, as kubectl drain does.")
  private boolean deleteEmptyDir;

  @Option(
      names = "--drain-timeout",
      paramLabel = "SECONDS",
      defaultValue = "300",
      converter = SshOptions.WholeNumber.class,
      description =
          "How long a node may take to drain, and a workload to be ready again (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--surge",
      description =
          "Start a second pod of a single-replica Deployment before evicting the first, so it has no downtime.")
  private boolean surge;

  @Mixin private DowntimeOption downtime = new DowntimeOption();

  public WorkloadPolicy policy() {
    return downtime.policy(surge, eviction().seconds());
  }

  public Eviction eviction() {
    return new Eviction(force, deleteEmptyDir, TurnOptions.positive("--drain-timeout", seconds));
  }
}
