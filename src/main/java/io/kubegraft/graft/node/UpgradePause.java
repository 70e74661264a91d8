package io.kubegraft.graft.node;

import io.kubegraft.graft.step.Work;

/// Puts the operator's answer on record. The run has asked before it begins this step: nothing may
/// write to the terminal meanwhile, and a no is no failure.
public final class UpgradePause implements Work {
  @Override
  public String act(Progress progress) {
    return "confirmed";
  }

  @Override
  public void verify(Progress progress) {}
}
