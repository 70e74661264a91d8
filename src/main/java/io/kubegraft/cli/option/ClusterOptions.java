package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.operation.grow.WorkerBundles;
import io.kubegraft.operation.replace.GrowAndRejoin;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Request;
import io.kubegraft.session.Session;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// What is needed to make a plan: the same for every command that makes one, so that it is the same
/// plan.
public final class ClusterOptions {
  @Mixin private InventoryOptions inventory = new InventoryOptions();
  @Mixin private SshOptions ssh = new SshOptions();
  @Mixin private TrialOption trial = new TrialOption();
  @Mixin private StageOption stage = new StageOption();
  @Mixin private ArtifactsOption artifacts = new ArtifactsOption();

  @Option(
      names = "--donor",
      paramLabel = "HOST",
      description =
          "Copy new workers from this worker, or new control planes from this"
              + " control plane (default: a healthy one).")
  private @Nullable String donor;

  @Option(
      names = "--accept-even",
      description = "Accept an even number of etcd voters: 4 tolerate 1 failure, as 3 do.")
  private boolean acceptEven;

  @Option(
      names = "--approve-serving-csr",
      description =
          "Approve the serving certificate requests (CSRs) of new kubelets"
              + " (serverTLSBootstrap), if they name only that host.")
  private boolean approveServing;

  @Option(
      names = "--accept-daemonset",
      paramLabel = "NAMESPACE/NAME",
      description = "Don't wait for this DaemonSet's pod on new nodes. Repeatable.")
  private List<String> acceptedDaemonSets = List.of();

  @Mixin private DowntimeOption downtime = new DowntimeOption();

  public Operator operator() {
    // Advice to run it again must not let a spare machine join.
    return inventory
        .operator(ssh)
        .changingBy(stage.isWanted() ? "apply --stage" : "apply" + artifacts.words());
  }

  /// For whoever makes no plan.
  public Session look() {
    return Session.look(inventory.read(), ssh);
  }

  public Request request() {
    Inventory read = inventory.read();
    return new Request(
        read,
        ssh,
        downtime.policy(),
        stage.of(
            new GrowAndRejoin(
                new Grow(
                    new Scope(
                        inventory.selected(read),
                        Optional.ofNullable(donor),
                        new Scope.Accepted(
                            acceptEven,
                            approveServing,
                            Set.copyOf(acceptedDaemonSets),
                            trial.skipped())),
                    Optional.of(new WorkerBundles(read, artifacts::source))
                        .filter(_ -> !stage.isWanted()))),
            this::operator));
  }
}
