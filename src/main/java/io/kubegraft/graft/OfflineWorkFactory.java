package io.kubegraft.graft;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.graft.certificates.CertificateRenewal;
import io.kubegraft.graft.controlplane.ApiServerFollow;
import io.kubegraft.graft.controlplane.ControlPlanePause;
import io.kubegraft.graft.etcd.BackupTaking;
import io.kubegraft.graft.etcd.DataCopy;
import io.kubegraft.graft.etcd.EtcdSnapshot;
import io.kubegraft.graft.etcd.LoneMember;
import io.kubegraft.graft.etcd.MemberCleaning;
import io.kubegraft.graft.etcd.MemberRestore;
import io.kubegraft.graft.etcd.OwnStore;
import io.kubegraft.graft.etcd.SnapshotRestore;
import io.kubegraft.graft.etcd.StandingAside;
import io.kubegraft.graft.node.ControlPlaneStop;
import io.kubegraft.graft.node.HostCleaning;
import io.kubegraft.graft.node.NodeRestart;
import io.kubegraft.graft.node.RestoredNode;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.util.Optional;

/// Where steps are done that need the hosts alone, and no live cluster.
public final class OfflineWorkFactory {
  private final Fleet fleet;

  private final Optional<BackupKey> key;

  /// @param key of the backups that steps read or write
  public OfflineWorkFactory(Fleet fleet, Optional<BackupKey> key) {
    this.key = key;
    this.fleet = fleet;
  }

  /// @throws IllegalArgumentException for a step that needs a live cluster
  public Work workFor(Step step) {
    Host host = fleet.host(step.host());
    return switch (step.action()) {
      case RecoveryAction action -> workFor(host, action);
      case CertificateAction action -> CertificateRenewal.workFor(fleet, host, action);
      case BackupAction action -> workFor(host, action);
      case EtcdAction.Snapshot action -> new EtcdSnapshot(host, action);
      case StoreAction.Compact _ -> Work.of(_ -> new OwnStore(host).compact());
      case StoreAction.DefragFull _ -> Work.of(_ -> new OwnStore(host).defragment(false));
      case StoreAction.Disarm action -> Work.of(_ -> new OwnStore(host).disarm(action));
      case RemovalAction.StopControlPlane _ -> new ControlPlaneStop(host);
      case RemovalAction.DeleteMember delete -> new MemberCleaning(host, delete);
      case RemovalAction.CleanHost clean -> new HostCleaning(host, clean);
      case Action _ -> throw new IllegalArgumentException(step.id() + " needs a live cluster");
    };
  }

  private Work workFor(Host host, BackupAction action) {
    MemberRestore member = new MemberRestore(host);
    return switch (action) {
      case BackupAction.Take take -> new BackupTaking(fleet, host, take, key.orElseThrow());
      case BackupAction.Send send ->
          Work.of(progress -> member.send(send, key.orElseThrow(), progress));
      case BackupAction.Stage stage -> Work.of(progress -> member.stage(stage, progress));
      case BackupAction.Stop stop -> Work.of(_ -> new ControlPlanePause(host).stop(stop));
      case BackupAction.StopPods pods ->
          Work.of(progress -> new RestoredNode(host).stopPods(pods, progress));
      case BackupAction.AwaitPods pods ->
          Work.of(progress ->
              new RestoredNode(host).awaitPods(fleet.host(pods.through()), pods, progress));
      case BackupAction.Swap swap -> Work.of(_ -> member.swap(swap));
      case BackupAction.Start _ -> Work.of(_ -> member.start());
      case BackupAction.Settle settle -> Work.of(progress -> member.settle(settle, progress));
      case BackupAction.Serve serve ->
          Work.of(progress -> new ControlPlanePause(host).start(serve, progress));
      case BackupAction.RestartNode node ->
          Work.of(new NodeRestart(host, fleet.host(node.through()), node)::restart);
      case BackupAction.End _ -> Work.of(_ -> member.end());
    };
  }

  private static Work workFor(Host host, RecoveryAction action) {
    return switch (action) {
      case RecoveryAction.StandAside aside -> new StandingAside(host, aside);
      case RecoveryAction.CopyData copy -> new DataCopy(host, copy);
      case RecoveryAction.BecomeAlone alone -> new LoneMember(host, alone);
      case RecoveryAction.RestoreSnapshot restore -> new SnapshotRestore(host, restore);
      case RecoveryAction.Follow follow -> new ApiServerFollow(host, follow);
    };
  }
}
