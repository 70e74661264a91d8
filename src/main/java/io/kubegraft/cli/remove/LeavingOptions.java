package io.kubegraft.cli.remove;

import io.kubegraft.cli.option.DrainOptions;
import io.kubegraft.cli.option.OutputOptions;
import io.kubegraft.cli.option.PlanOrDoOptions;
import io.kubegraft.cli.option.PlanningCommand;
import io.kubegraft.cli.option.RunOptions;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.WorkloadPolicy;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// What may be said of hosts that leave: the same for every command that takes some away.
final class LeavingOptions {
  @Mixin private PlanOrDoOptions doing = new PlanOrDoOptions();

  @Mixin private DrainOptions draining = new DrainOptions();

  @Option(
      names = "--accept-even",
      description = "Accept an even number of etcd voters: 2 tolerate no failure, as 1 does.")
  private boolean acceptEven;

  @Option(
      names = "--accept-volume-loss",
      description =
          "Continue although some PersistentVolumes are on no other node. Their data is not deleted.")
  private boolean acceptVolumeLoss;

  @Option(
      names = "--accept-references",
      description =
          "Continue although workloads, the control plane endpoint or Calico's routes depend on"
              + " the host.")
  private boolean acceptReferences;

  @Option(
      names = "--offline",
      description =
          "The hosts are dead: don't contact them, only remove them from the cluster and"
              + " from etcd.")
  private boolean offline;

  WorkloadPolicy policy() {
    return draining.policy();
  }

  boolean acceptEven() {
    return acceptEven;
  }

  /// @param pending whether pods may be left without room
  RemovalRequest leavers(List<String> hosts, RemovalRequest.Part part, boolean pending) {
    return new RemovalRequest(
        hosts,
        part,
        draining.eviction(),
        new RemovalRequest.Accepted(pending, acceptEven, acceptVolumeLoss, acceptReferences),
        offline);
  }

  int carryOut(OutputOptions output, RunOptions run, PlanningCommand command, CommandSpec parsed) {
    return doing.carryOut(output, run, command, parsed);
  }
}
