package io.kubegraft.graft;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.graft.certificates.CertificateRenewal;
import io.kubegraft.graft.controlplane.ApiServerFollow;
import io.kubegraft.graft.controlplane.ControlPlanePause;
import io.kubegraft.graft.controlplane.KubeconfigServers;
import io.kubegraft.graft.controlplane.ProxyUpstreams;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.create.AddonWork;
import io.kubegraft.graft.create.ControlPlaneWork;
import io.kubegraft.graft.create.HostSetupWork;
import io.kubegraft.graft.create.WebhookSwitch;
import io.kubegraft.graft.etcd.BackupTaking;
import io.kubegraft.graft.etcd.DataCopy;
import io.kubegraft.graft.etcd.EtcdCertificates;
import io.kubegraft.graft.etcd.EtcdSnapshot;
import io.kubegraft.graft.etcd.LoneMember;
import io.kubegraft.graft.etcd.MemberCleaning;
import io.kubegraft.graft.etcd.MemberRestore;
import io.kubegraft.graft.etcd.OwnStore;
import io.kubegraft.graft.etcd.SnapshotRestore;
import io.kubegraft.graft.etcd.StandingAside;
import io.kubegraft.graft.host.Preparation;
import io.kubegraft.graft.image.ImageCopy;
import io.kubegraft.graft.image.ReleaseCopy;
import io.kubegraft.graft.image.ReleaseSending;
import io.kubegraft.graft.node.ClusterIdRecording;
import io.kubegraft.graft.node.ControlPlaneStop;
import io.kubegraft.graft.node.HostCleaning;
import io.kubegraft.graft.node.NodeRestart;
import io.kubegraft.graft.node.RestoredNode;
import io.kubegraft.graft.node.RuntimeStart;
import io.kubegraft.graft.node.VolumeUnmounting;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.RecoveryAction;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.StageAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import java.util.Optional;
import java.util.function.Function;

/// Where steps are done that need the hosts alone, and no live cluster.
public final class OfflineWorkFactory {
  private final Fleet fleet;

  private final Optional<BackupKey> key;

  private final CopyRoutes routes;
  private final Function<String, ProxyVariables> proxies;

  /// @param key of the backups that steps read or write
  /// @param proxies for package managers, by host
  public OfflineWorkFactory(
      Fleet fleet,
      Optional<BackupKey> key,
      CopyRoutes routes,
      Function<String, ProxyVariables> proxies) {
    this.routes = routes;
    this.proxies = proxies;
    this.key = key;
    this.fleet = fleet;
  }

  /// @throws IllegalArgumentException for a step that needs a live cluster
  public Work workFor(Step step) {
    return workFor(fleet.host(step.host()), step.action());
  }

  Work workFor(Host host, Action planned) {
    return switch (planned) {
      case Action.Prepare prepare -> new Preparation(host, prepare, proxies.apply(host.name()));
      case Action.StartRuntime runtime -> new RuntimeStart(host, runtime);
      case Action.LoadImages images ->
          routes.inTurn(host, new ImageCopy(routes, fleet.host(images.donor()), host, images));
      case UpgradeAction.CopyRelease release ->
          new ReleaseCopy(routes, fleet.host(release.donor()), host, release);
      case EtcdAction.Certificates pairs ->
          new EtcdCertificates(fleet.host(pairs.signer()), host, pairs);
      case ControlPlaneAction.UpdateProxy proxy -> new ProxyUpstreams(host, proxy);
      case ControlPlaneAction.Kubeconfigs kubeconfigs -> new KubeconfigServers(host, kubeconfigs);
      case CreateAction action -> workFor(host, action);
      case RecoveryAction action -> workFor(host, action);
      case CertificateAction action -> CertificateRenewal.workFor(fleet, host, action);
      case BackupAction action -> workFor(host, action);
      case EtcdAction.Snapshot action -> new EtcdSnapshot(host, action);
      case StoreAction.Compact _ -> Work.of(_ -> new OwnStore(host).compact());
      case StoreAction.DefragFull _ -> Work.of(_ -> new OwnStore(host).defragment(false));
      case StoreAction.Disarm action -> Work.of(_ -> new OwnStore(host).disarm(action));
      case RemovalAction.RecordId id -> new ClusterIdRecording(host, id);
      case RemovalAction.Unmount unmount -> new VolumeUnmounting(host, unmount);
      case RemovalAction.StopControlPlane _ -> new ControlPlaneStop(host);
      case RemovalAction.DeleteMember delete -> new MemberCleaning(host, delete);
      case RemovalAction.CleanHost clean -> new HostCleaning(host, clean);
      case Action.InstallPackages _,
          Action.OptionalPackages _,
          Action.CopyNodeFiles _,
          Action.CopyPrograms _,
          Action.Join _,
          Action.FollowSiblings _,
          Action.Finish _,
          Action.VerifyNode _,
          Action.RequestServing _,
          Action.EnableService _,
          Action.OwnName _,
          Action.AddLocalProxy _,
          Action.Recheck _,
          Action.CheckCluster _,
          ControlPlaneAction.KubeadmConfig _,
          ControlPlaneAction.ClusterInfo _,
          ControlPlaneAction.Balancer _,
          ControlPlaneAction.NameApiServer _,
          ControlPlaneAction.FollowEndpoint _,
          ControlPlaneAction.KubeProxy _,
          ControlPlaneAction.CopyShared _,
          ControlPlaneAction.JoinControlPlane _,
          ControlPlaneAction.RenewalSlot _,
          ControlPlaneAction.PromoteWorker _,
          ControlPlaneAction.UpdateApiServer _,
          ControlPlaneAction.MarkOutdated _,
          ControlPlaneAction.HaproxyServers _,
          ControlPlaneAction.KeepalivedPeers _,
          ControlPlaneAction.ShareAddress _,
          EtcdAction.CopyEtcd _,
          EtcdAction.Preflight _,
          EtcdAction.AddLearner _,
          EtcdAction.Promote _,
          EtcdAction.TakeBack _,
          EtcdAction.PeerList _,
          EtcdAction.NetworkCertificate _,
          EtcdAction.NetworkFiles _,
          EtcdAction.NetworkEndpoints _,
          RemovalAction.Cordon _,
          RemovalAction.Drain _,
          RemovalAction.LeaveAddress _,
          RemovalAction.RemoveMember _,
          RemovalAction.Demote _,
          RemovalAction.MarkWorker _,
          RemovalAction.CleanMember _,
          RemovalAction.DeleteNode _,
          RemovalAction.ForgetNode _,
          RemovalAction.Unstage _,
          StoreAction.Defrag _,
          StoreAction.SetAside _,
          StoreAction.PodLearner _,
          StoreAction.Rebuilt _,
          UpgradeAction.SendRelease _,
          UpgradeAction.Pull _,
          UpgradeAction.EndV2 _,
          UpgradeAction.ControlPlane _,
          UpgradeAction.Rollout _,
          UpgradeAction.Kubelet _,
          UpgradeAction.Pause _,
          CompanionAction _,
          RebootAction _,
          Reconfigure _,
          StageAction _,
          TrustAction _,
          TurnAction _ ->
          throw new IllegalArgumentException(
              planned.kind() + "/" + host.name() + " needs a live cluster");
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

  private Work workFor(Host host, CreateAction action) {
    HostSetupWork setup = new HostSetupWork(host);
    ControlPlaneWork plane = new ControlPlaneWork(host);
    AddonWork addons = new AddonWork(host);
    return switch (action) {
      case CreateAction.Claim claim -> Work.of(_ -> setup.claim(claim));
      case CreateAction.Upload upload -> new ReleaseSending(host, upload.release());
      case CreateAction.Install install -> Work.of(_ -> setup.install(install));
      case CreateAction.WriteFiles files -> Work.of(_ -> setup.write(files));
      case CreateAction.RestoreFiles files -> Work.of(_ -> setup.restore(files, key.orElseThrow()));
      case CreateAction.EtcdCa _ -> Work.of(_ -> setup.etcdCa());
      case CreateAction.ClusterKeys keys -> Work.of(_ -> setup.clusterKeys(keys));
      case CreateAction.RestoreMember member -> Work.of(_ -> setup.restoreMember(member));
      case CreateAction.StartMember _ -> Work.of(_ -> setup.startMember());
      case CreateAction.Init init -> Work.waiting(progress -> plane.init(init, progress));
      case CreateAction.EnableWebhooks _ -> Work.waiting(WebhookSwitch.on(host)::enable);
      case CreateAction.AwaitEndpoint endpoint ->
          Work.waiting(progress -> plane.awaitEndpoint(endpoint, progress));
      case CreateAction.KubeProxy proxy -> Work.of(_ -> addons.kubeProxy(proxy));
      case CreateAction.Manifest manifest -> Work.of(_ -> addons.manifest(manifest));
      case CreateAction.Chart chart -> Work.of(_ -> addons.chart(chart));
      case CreateAction.Adopt adopt -> Work.of(_ -> plane.adopt(adopt));
      case CreateAction.RestartNetwork restart ->
          Work.of(progress ->
              new ControlPlaneWork(fleet.host(restart.through()))
                  .restartNetwork(host, restart.nodeName(), progress));
      case CreateAction.AwaitNode node -> Work.waiting(progress -> plane.awaitNode(node, progress));
      case CreateAction.Deployment deployment ->
          Work.waiting(progress -> plane.deployment(deployment, progress));
      case CreateAction.HandOver _ -> Work.of(_ -> setup.advanceTo(CreationState.Stage.JOINING));
      case CreateAction.Complete _ -> Work.of(_ -> setup.advanceTo(CreationState.Stage.DONE));
      case CreateAction.SmokeTest _ ->
          throw new IllegalArgumentException("a smoke test needs a live cluster");
    };
  }
}
