package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction.Rollout;
import io.kubegraft.release.Version;

/// Waits for the pods of kube-proxy that come after those of its trial.
public final class KubeProxyRollout implements Work {
  private final KubeProxyUpgrade kubeProxy;

  public KubeProxyRollout(KubeApi api, Rollout action) {
    this.kubeProxy = new KubeProxyUpgrade(api, Version.parse(action.version()).orElseThrow());
  }

  @Override
  public String act(Progress progress) {
    return kubeProxy
        .awaitAll(progress)
        .map(why -> "not waited for." + Step.NOTE + why)
        .orElse("it runs on every node");
  }

  /// Waiting was looking.
  @Override
  public void verify(Progress progress) {}

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
