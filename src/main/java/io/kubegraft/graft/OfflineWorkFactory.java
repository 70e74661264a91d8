package io.kubegraft.graft;

import io.kubegraft.graft.certificates.CertificateRenewal;
import io.kubegraft.graft.controlplane.ApiServerFollow;
import io.kubegraft.graft.etcd.DataCopy;
import io.kubegraft.graft.etcd.LoneMember;
import io.kubegraft.graft.etcd.SnapshotRestore;
import io.kubegraft.graft.etcd.StandingAside;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;

/// Where steps are done that need the hosts alone, and no live cluster.
public final class OfflineWorkFactory {
  private final Fleet fleet;

  public OfflineWorkFactory(Fleet fleet) {
    this.fleet = fleet;
  }

  /// @throws IllegalArgumentException for a step that needs a live cluster
  public Work workFor(Step step) {
    if (step.action() instanceof RecoveryAction action) {
      return workFor(fleet.host(step.host()), action);
    }
    if (step.action() instanceof CertificateAction action) {
      return CertificateRenewal.workFor(fleet, fleet.host(step.host()), action);
    }
    throw new IllegalArgumentException(step.id() + " needs a live cluster");
  }

  static Work workFor(Host host, RecoveryAction action) {
    return switch (action) {
      case RecoveryAction.StandAside aside -> new StandingAside(host, aside);
      case RecoveryAction.CopyData copy -> new DataCopy(host, copy);
      case RecoveryAction.BecomeAlone alone -> new LoneMember(host, alone);
      case RecoveryAction.RestoreSnapshot restore -> new SnapshotRestore(host, restore);
      case RecoveryAction.Follow follow -> new ApiServerFollow(host, follow);
    };
  }
}
