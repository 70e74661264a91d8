package io.kubegraft.graft;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.graft.certificates.ServerRestart;
import io.kubegraft.graft.certificates.TrustWorks;
import io.kubegraft.graft.checks.ClusterChecks;
import io.kubegraft.graft.controlplane.AddressRelease;
import io.kubegraft.graft.controlplane.AddressSharing;
import io.kubegraft.graft.controlplane.ApiServerUpdate;
import io.kubegraft.graft.controlplane.BalancerCommand;
import io.kubegraft.graft.controlplane.ClusterInfoMap;
import io.kubegraft.graft.controlplane.ControlPlaneDemotion;
import io.kubegraft.graft.controlplane.ControlPlaneUpgrade;
import io.kubegraft.graft.controlplane.ControlPlanes;
import io.kubegraft.graft.controlplane.DnsUpgrade;
import io.kubegraft.graft.controlplane.EndpointFollow;
import io.kubegraft.graft.controlplane.HaproxyUpdate;
import io.kubegraft.graft.controlplane.HealthGate;
import io.kubegraft.graft.controlplane.JoinControlPlaneNode;
import io.kubegraft.graft.controlplane.JoiningMember;
import io.kubegraft.graft.controlplane.KeepalivedUpdate;
import io.kubegraft.graft.controlplane.KubeProxyRollout;
import io.kubegraft.graft.controlplane.KubeProxyServer;
import io.kubegraft.graft.controlplane.KubeadmConfigMap;
import io.kubegraft.graft.controlplane.KubeletGate;
import io.kubegraft.graft.controlplane.LiveControlPlanes;
import io.kubegraft.graft.controlplane.LocalProxyStart;
import io.kubegraft.graft.controlplane.OutdatedMark;
import io.kubegraft.graft.controlplane.RenewalSlot;
import io.kubegraft.graft.controlplane.SharedFiles;
import io.kubegraft.graft.controlplane.WorkerMark;
import io.kubegraft.graft.controlplane.WorkerPromotion;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.create.ControlPlaneWork;
import io.kubegraft.graft.etcd.EtcdFiles;
import io.kubegraft.graft.etcd.EtcdPeerList;
import io.kubegraft.graft.etcd.EtcdPreflight;
import io.kubegraft.graft.etcd.EtcdSnapshot;
import io.kubegraft.graft.etcd.InboundCheck;
import io.kubegraft.graft.etcd.LearnerJoin;
import io.kubegraft.graft.etcd.LearnerPromote;
import io.kubegraft.graft.etcd.MemberCleaning;
import io.kubegraft.graft.etcd.MemberDefrag;
import io.kubegraft.graft.etcd.MemberRebuild;
import io.kubegraft.graft.etcd.MemberReload;
import io.kubegraft.graft.etcd.MemberRemoval;
import io.kubegraft.graft.etcd.MemberUpgrade;
import io.kubegraft.graft.etcd.NetworkStoreWork;
import io.kubegraft.graft.etcd.StackedMember;
import io.kubegraft.graft.etcd.V2Shutdown;
import io.kubegraft.graft.host.HostRepair;
import io.kubegraft.graft.image.ImageCopy;
import io.kubegraft.graft.image.ReleaseSending;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.graft.node.ControlPlaneStop;
import io.kubegraft.graft.node.CordonNode;
import io.kubegraft.graft.node.DeadNode;
import io.kubegraft.graft.node.DrainNode;
import io.kubegraft.graft.node.EarlyTrial;
import io.kubegraft.graft.node.FinishHost;
import io.kubegraft.graft.node.HostCleaning;
import io.kubegraft.graft.node.JoinAfterCopies;
import io.kubegraft.graft.node.JoinNode;
import io.kubegraft.graft.node.KubeletServer;
import io.kubegraft.graft.node.KubeletUpgrade;
import io.kubegraft.graft.node.NodeDeletion;
import io.kubegraft.graft.node.NodeFiles;
import io.kubegraft.graft.node.NodeProof;
import io.kubegraft.graft.node.OwnNames;
import io.kubegraft.graft.node.PackageInstall;
import io.kubegraft.graft.node.PodTrouble;
import io.kubegraft.graft.node.ProgramCopy;
import io.kubegraft.graft.node.RuncUpgrade;
import io.kubegraft.graft.node.RuntimeUpgrade;
import io.kubegraft.graft.node.ServiceStart;
import io.kubegraft.graft.node.ServingCertificate;
import io.kubegraft.graft.node.StagedHost;
import io.kubegraft.graft.node.TurnCheck;
import io.kubegraft.graft.node.TurnCordon;
import io.kubegraft.graft.node.TurnDrain;
import io.kubegraft.graft.node.TurnUncordon;
import io.kubegraft.graft.node.UpgradePause;
import io.kubegraft.graft.reboot.HostCommand;
import io.kubegraft.graft.reboot.HostReboot;
import io.kubegraft.graft.reboot.HostReturn;
import io.kubegraft.graft.reconfigure.HostReconfiguration;
import io.kubegraft.graft.rolling.RollingEngine;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.trial.Probes;
import io.kubegraft.graft.trial.PullTrial;
import io.kubegraft.graft.trial.TrialGate;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.NodeTrial;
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
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/// Where steps are done: the hosts and the live cluster. Knows which class does which kind of step,
/// and nothing else.
public final class WorkFactory {
  private final Fleet fleet;
  private final RollingEngine rolling;
  private final ClusterChecks checks;
  private final BiFunction<Step, Work, Work> handovers;
  private final OfflineWorkFactory offline;
  private final LiveCluster cluster;
  private final CopyRoutes routes;
  private final DonorFiles donors;
  private final Probes probes;
  private final Set<String> down;
  private final Function<String, ProxyVariables> proxies;

  /// @param routes how archives get from host to host
  /// @param down nodes whose API servers nobody waits for
  /// @param proxies for package managers, by host
  /// @param handovers wraps the steps that must move the virtual IP first
  public WorkFactory(
      Fleet fleet,
      LiveCluster cluster,
      CopyRoutes routes,
      DonorFiles donors,
      Probes probes,
      Set<String> down,
      Function<String, ProxyVariables> proxies,
      Optional<BackupKey> key,
      RollingEngine rolling,
      ClusterChecks checks,
      BiFunction<Step, Work, Work> handovers) {
    this.checks = checks;
    this.handovers = handovers;
    this.rolling = rolling;
    this.offline = new OfflineWorkFactory(fleet, key, routes, proxies);
    this.proxies = proxies;
    this.probes = probes;
    this.routes = routes;
    this.donors = donors;
    this.fleet = fleet;
    this.cluster = cluster;
    this.down = Set.copyOf(down);
  }

  public Work workFor(Step step) {
    // A dead host is not opened, and the inventory may not have it any more.
    Host host =
        step.action() instanceof RemovalAction removal && removal.fromAfar()
            ? cluster.coordinator()
            : fleet.host(step.host());
    return checks.around(
        step, handovers.apply(step, rolling.around(step, host, workFor(step, host))));
  }

  private Work workFor(Step step, Host host) {
    return switch (step.action()) {
      case Reconfigure change ->
          HostReconfiguration.work(
              cluster, host, change, progress -> checks.verify(step, progress));
      case Action.CheckCluster _ -> Work.waiting(checks::verifyAtEnd);
      case Action.Recheck _ -> rolling.recheck(host);
      case CreateAction.SmokeTest test ->
          Work.waiting(
              progress -> new ControlPlaneWork(host).smokeTest(test, probes, fleet, progress));
      case Action.InstallPackages packages ->
          new PackageInstall(host, packages, proxies.apply(host.name()));
      case Action.OptionalPackages(var packages) ->
          routes.inTurn(
              host,
              Work.of(progress ->
                  new HostRepair(proxies.apply(host.name())).install(host, packages, progress)));
      case Action.CopyNodeFiles files ->
          new NodeFiles(routes, donors, fleet.host(files.donor()), host, files);
      case Action.CopyPrograms programs ->
          routes.inTurn(
              host, new ProgramCopy(routes, fleet.host(programs.donor()), host, programs));
      case StageAction.Begin begin -> Work.of(_ -> new StagedHost(host).begin(begin));
      case StageAction.RuntimeFiles(var files) ->
          NodeFiles.staging(routes, donors, fleet.host(files.donor()), host, files);
      case StageAction.Images(var images) ->
          routes.inTurn(host, ImageCopy.staging(routes, fleet.host(images.donor()), host, images));
      case StageAction.Release(var release) -> new ReleaseSending(host, release, false);
      case StageAction.End end -> Work.of(_ -> new StagedHost(host).end(end));
      case Action.Join join ->
          new JoinAfterCopies(
              routes,
              host,
              new JoinNode(cluster.api(), donors, fleet.host(join.donor()), host, join));
      case Action.FollowSiblings siblings -> new KubeletServer(cluster, host, siblings);
      case Action.Finish finish -> {
        PodTrouble pods = new PodTrouble(cluster.api());
        yield new FinishHost(
            fleet.host(finish.donor()),
            host,
            finish,
            () -> pods.blocking(finish.nodeName()),
            new EarlyTrial(
                trial(host, finish.nodeName(), finish.trial()),
                () -> pods.allRun(finish.nodeName())));
      }
      case Action.VerifyNode verify ->
          new NodeProof(
              cluster.api(), host, verify, trial(host, verify.nodeName(), verify.trial()));
      case Action.RequestServing serving -> new ServingCertificate(cluster.api(), host, serving);
      case Action.OwnName names -> new OwnNames(host, names);
      case Action.AddLocalProxy proxy -> new LocalProxyStart(host, proxy);
      case Action.EnableService service -> new ServiceStart(host, service);
      case Action.Prepare _,
          Action.StartRuntime _,
          Action.LoadImages _,
          CreateAction _,
          RecoveryAction _,
          CertificateAction _,
          BackupAction _,
          StoreAction.OnHost _ ->
          offline.workFor(step);
      case StoreAction.Defrag defrag ->
          new MemberDefrag(
              host,
              cluster.etcd(),
              defrag,
              HealthGate.ofAll(new LiveControlPlanes(cluster, down), "while etcd is defragmented"));
      case StoreAction.SetAside aside ->
          Work.of(progress -> new MemberRebuild(host, cluster.etcd()).setAside(aside, progress));
      case StoreAction.PodLearner learner ->
          Work.of(progress -> new MemberRebuild(host, cluster.etcd()).learn(learner, progress));
      case StoreAction.Rebuilt _ -> Work.of(new MemberRebuild(host, cluster.etcd())::end);
      case RebootAction.Run run -> new HostCommand(host, run, proxies.apply(host.name()));
      case RebootAction.Reboot reboot ->
          new HostReboot(
              fleet,
              cluster,
              host,
              reboot,
              progress ->
                  MemberReload.prepare(
                      cluster.etcd(),
                      reboot.duties().member(),
                      HealthGate.ofAll(new LiveControlPlanes(cluster, down), "before a reboot"),
                      progress));
      case RebootAction.Return back ->
          Work.of(progress ->
              new HostReturn(cluster, host, back.duties()).await(back.round(), progress));
      case TrustAction trust ->
          new TrustWorks(
                  fleet,
                  cluster,
                  rolling.gate(),
                  host,
                  new ServerRestart(
                      host,
                      () ->
                          HealthGate.ofAll(
                              new LiveControlPlanes(cluster, down), "around a restart"),
                      new MemberReload(host, cluster.etcd())::restart))
              .workFor(trust);
      case RemovalAction removal -> removalWork(host, removal);
      case EtcdAction etcd -> etcdWork(host, etcd);
      case ControlPlaneAction controlPlane -> controlPlaneWork(host, controlPlane);
      case TurnAction turn -> turnWork(host, turn);
      case UpgradeAction upgrade -> upgradeWork(host, upgrade);
    };
  }

  private TrialGate trial(Host host, String node, NodeTrial trial) {
    return TrialGate.of(probes, fleet, Probes.Party.of(node, host), trial);
  }

  private Work turnWork(Host host, TurnAction action) {
    return switch (action) {
      case TurnAction.Cordon cordon -> new TurnCordon(cluster.api(), rolling.gate(), cordon);
      case TurnAction.Drain drain -> new TurnDrain(cluster.api(), rolling.gate(), drain);
      case TurnAction.Check check -> new TurnCheck(check);
      case TurnAction.Uncordon uncordon ->
          new TurnUncordon(
              cluster.api(),
              rolling.gate(),
              host,
              uncordon,
              trial(host, uncordon.nodeName(), uncordon.trial()));
    };
  }

  private Work upgradeWork(Host host, UpgradeAction action) {
    return switch (action) {
      case UpgradeAction.SendRelease release -> new ReleaseSending(host, release);
      case UpgradeAction.CopyRelease release -> offline.workFor(host, release);
      case UpgradeAction.ControlPlane plane ->
          new ControlPlaneUpgrade(cluster.api(), new LiveControlPlanes(cluster, down), host, plane);

      case UpgradeAction.Kubelet kubelet -> {
        KubeletGate gate =
            new KubeletGate(
                new LiveControlPlanes(cluster, down), () -> cluster.api().releases().read());
        yield new KubeletUpgrade(
            cluster.api(), host, kubelet, progress -> gate.pass(kubelet, progress));
      }
      case CompanionAction.Member member ->
          new MemberUpgrade(host, cluster.etcd(), member, allServers());
      case UpgradeAction.EndV2 member -> new V2Shutdown(host, cluster.etcd(), member, allServers());
      case CompanionAction.Containerd containerd -> new RuntimeUpgrade(host, containerd);
      case CompanionAction.Runc runc -> new RuncUpgrade(host, runc);
      case CompanionAction.Dns dns -> new DnsUpgrade(cluster.api(), dns);

      case UpgradeAction.Pull pull -> new PullTrial(cluster.api().trialPods(), pull);
      case UpgradeAction.Pause _ -> new UpgradePause();
      case UpgradeAction.Rollout rollout -> new KubeProxyRollout(cluster.api(), rollout);
    };
  }

  private Consumer<Work.Progress> allServers() {
    return HealthGate.ofAll(new LiveControlPlanes(cluster, down), "while etcd is upgraded");
  }

  private Work removalWork(Host host, RemovalAction action) {
    return switch (action) {
      case RemovalAction.Cordon cordon ->
          new CordonNode(cluster.api().pods(), cluster.api(), cordon);
      case RemovalAction.Drain drain -> new DrainNode(cluster.api(), rolling.gate(), drain);
      case RemovalAction.LeaveAddress leave -> new AddressRelease(host, leave);
      case RemovalAction.RecordId _, RemovalAction.Unmount _ -> offline.workFor(host, action);
      case RemovalAction.StopControlPlane _ -> new ControlPlaneStop(host);
      case RemovalAction.Demote demote -> new ControlPlaneDemotion(cluster, host, demote);
      case RemovalAction.MarkWorker mark -> new WorkerMark(cluster.api(), mark.nodeName());
      case RemovalAction.RemoveMember member -> new MemberRemoval(host, cluster.etcd(), member);
      case RemovalAction.CleanMember clean -> new MemberCleaning(host, cluster.etcd(), clean);
      case RemovalAction.DeleteMember delete -> new MemberCleaning(host, delete);
      case RemovalAction.DeleteNode delete -> new NodeDeletion(cluster.api(), host, delete);
      case RemovalAction.ForgetNode forget -> new DeadNode(cluster.api(), forget);
      case RemovalAction.Unstage _ -> Work.of(_ -> new StagedHost(host).takeAway());
      case RemovalAction.CleanHost clean -> new HostCleaning(host, clean);
    };
  }

  private Work etcdWork(Host host, EtcdAction action) {
    return switch (action) {
      case EtcdAction.Snapshot snapshot -> new EtcdSnapshot(host, snapshot);
      case EtcdAction.Certificates certificates -> offline.workFor(host, certificates);
      case EtcdAction.CopyEtcd files ->
          new EtcdFiles(routes, fleet.host(files.donor()), host, cluster.etcd(), files);
      case EtcdAction.Preflight preflight ->
          new EtcdPreflight(
              host, cluster.etcd(), preflight, new InboundCheck(fleet, preflight.adding()));
      case EtcdAction.AddLearner learner ->
          new LearnerJoin(host, cluster.etcd(), learner, new InboundCheck(fleet, learner));
      case EtcdAction.Promote promote -> new LearnerPromote(host, cluster.etcd(), promote);
      case EtcdAction.TakeBack member -> new StackedMember(host, cluster.etcd(), member);
      case EtcdAction.NetworkCertificate link -> NetworkStoreWork.certificate(host, link);
      case EtcdAction.NetworkFiles files -> NetworkStoreWork.files(host, files);
      case EtcdAction.NetworkEndpoints endpoints ->
          NetworkStoreWork.endpoints(cluster.api(), endpoints);
      case EtcdAction.PeerList peers -> new EtcdPeerList(host, peers);
    };
  }

  private Work controlPlaneWork(Host host, ControlPlaneAction action) {
    ControlPlanes planes = new LiveControlPlanes(cluster, down);
    return switch (action) {
      case ControlPlaneAction.KubeadmConfig config -> new KubeadmConfigMap(cluster.api(), config);
      case ControlPlaneAction.ClusterInfo info -> new ClusterInfoMap(cluster.api(), info);
      case ControlPlaneAction.Kubeconfigs kubeconfigs -> offline.workFor(host, kubeconfigs);
      case ControlPlaneAction.NameApiServer name ->
          ApiServerUpdate.naming(cluster.api(), planes, host, name);
      case ControlPlaneAction.FollowEndpoint follow -> new EndpointFollow(cluster, host, follow);
      case ControlPlaneAction.Balancer balancer -> new BalancerCommand(balancer);
      case ControlPlaneAction.KubeProxy proxy -> new KubeProxyServer(cluster.api(), proxy);
      case ControlPlaneAction.CopyShared shared ->
          new SharedFiles(fleet.host(shared.donor()), host, shared);
      case ControlPlaneAction.JoinControlPlane join ->
          new JoinAfterCopies(routes, host, controlPlaneJoin(planes, host, join));
      case ControlPlaneAction.PromoteWorker promotion ->
          new WorkerPromotion(
              cluster.api(),
              planes,
              host,
              promotion,
              controlPlaneJoin(planes, host, promotion.join()),
              address -> OwnNames.resolve(host, promotion.ownNames(), address));
      case ControlPlaneAction.RenewalSlot slot ->
          new RenewalSlot(host, slot.others().stream().map(fleet::host).toList());
      case ControlPlaneAction.UpdateApiServer server ->
          new ApiServerUpdate(cluster.api(), planes, host, server);
      case ControlPlaneAction.UpdateProxy proxy -> offline.workFor(host, proxy);
      case ControlPlaneAction.HaproxyServers haproxy -> new HaproxyUpdate(host, haproxy);
      case ControlPlaneAction.KeepalivedPeers peers -> new KeepalivedUpdate(host, peers);
      case ControlPlaneAction.ShareAddress share ->
          new AddressSharing(
              fleet.host(share.donor()),
              host,
              share.holders().stream().map(fleet::host).toList(),
              share);
      case ControlPlaneAction.MarkOutdated mark -> new OutdatedMark(cluster.api(), mark);
    };
  }

  private JoinControlPlaneNode controlPlaneJoin(
      ControlPlanes planes, Host host, ControlPlaneAction.JoinControlPlane join) {
    return new JoinControlPlaneNode(
        cluster.api(),
        planes,
        fleet.host(join.donor()),
        host,
        join,
        join.stacked()
            ? Optional.of(beside(StackedMember.at(join.address(), host, cluster.etcd())))
            : Optional.empty());
  }

  private static JoiningMember beside(StackedMember member) {
    return new JoiningMember() {
      @Override
      public void demandRoom(String name) {
        member.demandRoom(name);
      }

      @Override
      public Optional<String> standing() {
        return member.standing();
      }

      @Override
      public StepException after(StepException failure) {
        return member.after(failure);
      }
    };
  }
}
