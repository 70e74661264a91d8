package io.kubegraft.graft.node;

import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.graft.trial.TrialGate;
import io.kubegraft.plan.role.Grafting;
import java.util.function.BooleanSupplier;

/// The node's trial, made before its turn where the cluster's DNS does not answer the host. The
/// cause is usually a closed way to the other nodes' pods, and only the trial tells which.
public final class EarlyTrial {
  /// So many times DNS may fail while the node's pods run: kube-proxy needs a moment for its rules.
  private static final int TRIES = 3;

  private final TrialGate trial;
  private final BooleanSupplier podsRun;
  private int failures;

  /// @param podsRun whether the node is Ready, and its DaemonSets' pods are
  public EarlyTrial(TrialGate trial, BooleanSupplier podsRun) {
    this.trial = trial;
    this.podsRun = podsRun;
  }

  /// Throws if the node fails its trial, which is made once.
  void dnsFailed(Progress progress) {
    if (failures <= TRIES && podsRun.getAsBoolean() && failures++ == TRIES) {
      trial.pass("keeps the taint " + Grafting.KEY, progress);
    }
  }
}
