package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.model.ModelCluster.Member;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.certificates.Surveys;
import io.kubegraft.plan.etcd.QuorumRule;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.Outdated;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.Disruption;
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
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import io.kubegraft.settings.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What each kind of step does to a {@link ModelCluster}: a list of changes, between any two of
/// which a run may be killed. A step asks the rules that its class in `graft` asks, and fails as
/// that would. What must never happen, whatever is asked, is an assertion.
final class Effects {

  private final ModelCluster cluster;
  private final Step step;
  private final Machine host;

  /// Throws unless the other API servers that the run relies on, and all of etcd, are healthy.
  private final Runnable healthGate;

  Effects(ModelCluster cluster, Step step, Runnable healthGate) {
    this.cluster = cluster;
    this.step = step;
    this.host = cluster.machine(step.host());
    this.healthGate = healthGate;
  }

  /// Of a step whose effect no plan depends on.
  private static void nothing() {}

  static StepException failure(String why) {
    return new StepException(Code.NOT_WELL, why, Next.apply());
  }

  static void refuse(Optional<String> why) {
    why.ifPresent(what -> {
      throw failure(what);
    });
  }

  /// Empty if there is nothing to do.
  List<Runnable> changes() {
    return switch (step.action()) {
      case Action.Prepare _,
          Action.InstallPackages _,
          Action.OptionalPackages _,
          Action.StartRuntime _,
          StageAction _,
          Action.CopyPrograms _,
          Action.LoadImages _,
          Action.Finish _,
          Action.RequestServing _,
          Action.EnableService _ ->
          List.of(Effects::nothing);
      case Action.CopyNodeFiles files ->
          List.of(() -> copyNodeFiles(cluster.machine(files.donor())));
      case Action.Join join ->
          host.registered && host.joined
              ? List.of()
              : List.of(
                  () -> host.ca = true,
                  () -> host.joined = true,
                  () -> register(join.taints(), false, "https://" + join.endpoint()));
      case Action.FollowSiblings siblings ->
          List.of(() ->
              host.kubeconfigs.put(
                  Machine.KUBELET_CONF, cluster.stacked ? cluster.clusterInfo : siblings.server()));
      case Action.VerifyNode _ ->
          List.of(() -> {
            assertThat(host.registered).as("it is a node").isTrue();
            host.taints.remove(Grafting.TAINT);
            host.labels.remove(RoleChange.LABEL);
          });
      case Action.Recheck _, Action.CheckCluster _ -> List.of();
      case Reconfigure action ->
          List.of(() -> {
            if (action.store() == Store.HOST && action.subject().isServer()) {
              healthGate.run();
            }
            assertThat(host.drained || action.mode() != Reconfigure.Mode.DRAINED)
                .as("drained first")
                .isTrue();
            cluster.settings.apply(host.name, action);
          });
      case Action.OwnName _ -> List.of(() -> host.ownName = true);
      case Action.AddLocalProxy proxy -> List.of(() -> host.upstreams = proxy.servers());
      case CertificateAction action -> ofCertificates(action);
      case TrustAction.Spread spread -> spread(spread.cas());
      case TrustAction.Publish _ when cluster.keyring == null ->
          List.of(() -> cluster.clusterInfoCaEnds = ca().ends);
      case TrustAction.RestartPods _ when cluster.keyring == null -> List.of(Effects::nothing);
      case TrustAction action ->
          cluster.keyring.changes(host.name, action).stream()
              .<Runnable>map(change ->
                  () -> {
                    change.run();
                    cluster.keyring.assertAllWorks();
                  })
              .toList();
      case EtcdAction action -> ofEtcd(action);
      case ControlPlaneAction action -> ofControlPlane(action);
      case RemovalAction action -> ofRemoval(action);
      case BackupAction action -> new CareEffects(cluster, host, healthGate).of(action);
      case StoreAction.PodLearner learner ->
          List.of(
              () -> addLearner(learner.name()),
              () -> cluster.startMember(member(), learner.name()));
      case StoreAction action -> new CareEffects(cluster, host, healthGate).of(action);
      case RebootAction action -> new CareEffects(cluster, host, healthGate).of(action);
      case TurnAction action -> ofTurn(action);
      case UpgradeAction action -> ofUpgrade(action);
      case RecoveryAction action -> ofRecovery(action);
      case CreateAction _ -> throw new AssertionError("the model starts from a live cluster");
    };
  }

  private void copyNodeFiles(Machine donor) {
    if (!host.nodeFiles || !host.joined) {
      host.upstreams = donor.upstreams;
    }
    host.nodeFiles = true;
    host.containerd = donor.containerd;
  }

  private void register(List<String> taints, boolean controlPlane, String server) {
    assertThat(host.nodeFiles).as("it has a node's files").isTrue();
    cluster.register(host, controlPlane);
    host.taints.addAll(taints);
    host.taints.add(Grafting.TAINT);
    host.kubeconfigs.put(Machine.KUBELET_CONF, server);
  }

  private List<Runnable> ofEtcd(EtcdAction action) {
    return switch (action) {
      case EtcdAction.Preflight _,
          EtcdAction.NetworkCertificate _,
          EtcdAction.NetworkFiles _,
          EtcdAction.NetworkEndpoints _ ->
          List.of(Effects::nothing);
      case EtcdAction.Snapshot _ -> List.of(() -> cluster.snapshots++);
      case EtcdAction.Certificates _ -> List.of(() -> host.etcdCertificates = true);
      case EtcdAction.CopyEtcd _ -> List.of(() -> host.etcdFiles = true);
      case EtcdAction.PeerList list -> List.of(() -> host.peers = list.peers());
      case EtcdAction.AddLearner learner ->
          List.of(
              () -> addLearner(learner.name()),
              () -> {
                assertThat(host.etcdFiles && host.etcdCertificates)
                    .as("there is an etcd to start")
                    .isTrue();
                cluster.startMember(member(), learner.name());
              });
      case EtcdAction.Promote _ ->
          cluster.memberOn(host).filter(it -> !it.learner).isPresent()
              ? List.of()
              : List.of(this::promote);
      case EtcdAction.TakeBack _ -> List.of(this::takeBack);
    };
  }

  private Member member() {
    return cluster.memberOn(host).orElseThrow(() -> failure(host.name + " has no member"));
  }

  private void addLearner(String name) {
    if (cluster.memberOn(host).isEmpty()) {
      refuse(QuorumRule.mayAddLearner(Looks.etcd(cluster), name, host.peerUrl()));
      cluster.addLearner(host);
    }
  }

  private void promote() {
    refuse(QuorumRule.mayPromote(Looks.etcd(cluster), member().id));
    member().learner = false;
  }

  private void takeBack() {
    cluster
        .memberOn(host)
        .filter(member -> member.learner)
        .ifPresent(member -> {
          refuse(QuorumRule.mayTakeBack(Looks.etcd(cluster), member.id, member.peerUrl));
          cluster.members.remove(member);
          host.cleanMember();
        });
  }

  private List<Runnable> ofControlPlane(ControlPlaneAction action) {
    return switch (action) {
      case ControlPlaneAction.Balancer _,
          ControlPlaneAction.RenewalSlot _,
          ControlPlaneAction.KeepalivedPeers _,
          ControlPlaneAction.ShareAddress _ ->
          List.of(Effects::nothing);
      case ControlPlaneAction.CopyShared _ -> List.of(() -> host.ca = true);
      case ControlPlaneAction.ClusterInfo info ->
          List.of(() -> cluster.clusterInfo = info.server());
      case ControlPlaneAction.KubeProxy proxy ->
          List.of(() -> cluster.kubeProxyServer = proxy.server());
      case ControlPlaneAction.Kubeconfigs files -> point(files.servers());
      case ControlPlaneAction.FollowEndpoint follow -> point(follow.servers());
      case ControlPlaneAction.NameApiServer name -> List.of(() -> host.sans.add(name.name()));
      case ControlPlaneAction.UpdateProxy proxy -> List.of(() -> lead(proxy.servers()));
      case ControlPlaneAction.HaproxyServers proxy -> List.of(() -> lead(proxy.servers().values()));
      case ControlPlaneAction.KubeadmConfig config ->
          List.of(() -> {
            cluster.etcdEndpoints = config.etcdEndpoints();
            cluster.certSans.removeAll(config.dropSans());
            cluster.certSans.addAll(config.addSans());
            cluster.endpoint = config.endpoint().or(() -> cluster.endpoint);
          });
      case ControlPlaneAction.MarkOutdated mark ->
          List.of(() ->
              mark.nodes()
                  .forEach(node ->
                      cluster
                          .machine(node)
                          .labels
                          .compute(Outdated.LABEL, (_, _) -> mark.outdated() ? "" : null)));
      case ControlPlaneAction.UpdateApiServer update ->
          isUpToDate(update)
              ? List.of()
              : List.of(
                  () -> {
                    healthGate.run();
                    host.sans.addAll(update.sans());
                  },
                  () -> ask(update.etcdServers()));
      case ControlPlaneAction.JoinControlPlane join -> joinAsControlPlane(join);
      case ControlPlaneAction.PromoteWorker promotion -> promoteWorker(promotion);
    };
  }

  private List<Runnable> point(Map<String, String> servers) {
    return new TreeMap<>(servers)
        .entrySet().stream()
            .<Runnable>map(file -> () -> host.kubeconfigs.put(file.getKey(), file.getValue()))
            .toList();
  }

  private void lead(Collection<String> servers) {
    if (!host.upstreams.isEmpty()) {
      host.upstreams = servers.stream().sorted().toList();
    }
  }

  private boolean isUpToDate(ControlPlaneAction.UpdateApiServer update) {
    return host.sans.containsAll(update.sans())
        && Set.copyOf(host.asks).equals(Set.copyOf(update.etcdServers()));
  }

  private void ask(List<String> etcdServers) {
    if (!Set.copyOf(host.asks).equals(Set.copyOf(etcdServers))) {
      assertThat(step.disrupts())
          .as("a restart that the plan names")
          .isInstanceOf(Disruption.Restarts.class);
      host.asks = etcdServers;
    }
  }

  private List<Runnable> joinAsControlPlane(ControlPlaneAction.JoinControlPlane join) {
    if (cluster.serves(host) && host.isControlPlane()) {
      return List.of();
    }
    List<Runnable> changes = new ArrayList<>(List.of(healthGate, () -> host.manifests = true));
    if (join.stacked()) {
      changes.add(() -> addLearner(host.name));
    }
    changes.add(() -> register(join.taints(), false, ModelCluster.LOCAL));
    if (join.stacked()) {
      changes.add(() -> cluster.startMember(member(), host.name));
      changes.add(() -> {
        if (member().learner) {
          promote();
        }
      });
    }
    changes.add(() -> cluster.startServer(host));
    changes.add(() -> {
      cluster.register(host, true);
      host.kubeconfigs.put(Machine.ADMIN_CONF, ModelCluster.LOCAL);
    });
    return changes;
  }

  private List<Runnable> promoteWorker(ControlPlaneAction.PromoteWorker promotion) {
    List<Runnable> changes =
        new ArrayList<>(List.of(healthGate, () -> host.labels.put(RoleChange.LABEL, "")));
    if (!cluster.serves(host)) {
      changes.add(
          () -> host.kubeconfigs.put(Machine.KUBELET_CONF, "https://" + promotion.detour()));
      changes.add(() -> host.upstreams = List.of());
      changes.add(() -> host.manifests = true);
      if (promotion.join().stacked()) {
        changes.add(() -> addLearner(host.name));
        changes.add(() -> cluster.startMember(member(), host.name));
        changes.add(() -> {
          if (member().learner) {
            promote();
          }
        });
      }
      changes.add(() -> cluster.startServer(host));
    }
    changes.add(() -> host.kubeconfigs.put(Machine.KUBELET_CONF, ModelCluster.LOCAL));
    changes.add(() -> host.taints.addAll(promotion.join().taints()));
    changes.add(() -> host.labels.putAll(promotion.join().labels()));
    return changes;
  }

  private List<Runnable> demote(RemovalAction.Demote demote) {
    return List.of(
        () -> host.labels.put(RoleChange.LABEL, ""),
        () -> {
          host.manifests = host.serverRuns = false;
          host.upstreams = demote.proxy().map(Action.AddLocalProxy::servers).orElse(List.of());
          host.kubeconfigs.remove(Machine.ADMIN_CONF);
        },
        () -> host.kubeconfigs.put(Machine.KUBELET_CONF, demote.kubeletServer()));
  }

  private List<Runnable> ofRemoval(RemovalAction action) {
    return switch (action) {
      case RemovalAction.LeaveAddress _,
          RemovalAction.Unstage _,
          RemovalAction.RecordId _,
          RemovalAction.Unmount _ ->
          List.of(Effects::nothing);
      case RemovalAction.Demote demote -> demote(demote);
      case RemovalAction.MarkWorker _ ->
          List.of(
              () -> host.taints.clear(),
              () -> host.labels.remove(Clusters.CONTROL_PLANE_LABEL),
              () -> host.labels.remove(RoleChange.LABEL));
      case RemovalAction.DeleteMember _ -> List.of(host::cleanMember);
      case RemovalAction.Cordon _ -> List.of(() -> host.cordoned = true);
      case RemovalAction.Drain _ -> List.of(this::drain);
      case RemovalAction.StopControlPlane _ -> List.of(this::stop);
      case RemovalAction.ForgetNode _ -> List.of(host::unregister);
      case RemovalAction.DeleteNode _ -> List.of(this::stop, host::unregister);
      case RemovalAction.CleanHost _ ->
          List.of(() -> {
            assertThat(host.registered).as("it is still a node").isFalse();
            host.cleanNode();
          });
      case RemovalAction.RemoveMember member ->
          cluster.members.stream().noneMatch(it -> it.id.equals(member.id()))
              ? List.of()
              : List.of(
                  () -> host.dataMarked |= !member.dead(),
                  () -> {
                    refuse(
                        QuorumRule.mayRemove(
                            Looks.etcd(cluster), member.id(), member.name(), member.peerUrl()));
                    cluster.members.remove(member());
                    host.etcdRuns = false;
                  });
      case RemovalAction.CleanMember clean ->
          List.of(() -> {
            assertThat(cluster.memberOn(host)).as("a member whose data are deleted").isEmpty();
            host.cleanMember();
            host.etcdCertificates = clean.nodeStays();
          });
    };
  }

  private void drain() {
    assertThat(host.cordoned).as("it is cordoned").isTrue();
    host.drained = true;
  }

  private void stop() {
    host.stillReady = host.isReady();
    host.kubeletRuns = host.serverRuns = false;
  }

  private List<Runnable> ofTurn(TurnAction action) {
    return switch (action) {
      case TurnAction.Check check -> List.of(() -> cluster.checked = Optional.of(check.version()));
      case TurnAction.Cordon cordon ->
          List.of(() -> {
            host.cordoned = true;
            host.labels.put(TurnAction.LABEL, cordon.goal().label());
          });
      case TurnAction.Drain _ -> List.of(this::drain);
      case TurnAction.Uncordon _ ->
          List.of(() -> {
            host.cordoned = host.drained = false;
            host.labels.remove(TurnAction.LABEL);
          });
    };
  }

  private List<Runnable> ofUpgrade(UpgradeAction action) {
    return switch (action) {
      case UpgradeAction.SendRelease _,
          UpgradeAction.CopyRelease _,
          UpgradeAction.Pause _,
          UpgradeAction.Pull _,
          CompanionAction.Runc _ ->
          List.of(Effects::nothing);
      case UpgradeAction.Rollout _ -> List.of(() -> cluster.rolling = false);

      case CompanionAction.Dns dns -> List.of(() -> cluster.dns = dns.source());
      case UpgradeAction.EndV2 _ ->
          List.of(() -> {
            restartMember();
            host.servesV2 = false;
          });
      case CompanionAction.Member member -> List.of(() -> upgradeMember(member.to().substring(1)));
      case UpgradeAction.ControlPlane plane ->
          List.of(
              () -> {
                healthGate.run();
                host.server = plane.version();
              },
              () -> {
                cluster.version = plane.first() ? plane.version() : cluster.version;
                assertThat(cluster.version).as("kubeadm-config").isEqualTo(plane.version());
              },
              () -> {
                if (cluster.machines(Machine::isControlPlane).stream()
                    .allMatch(it -> it.server.equals(plane.version()))) {
                  cluster.kubeProxy = plane.version();
                  cluster.rolling = true;
                }
              });

      case CompanionAction.Containerd runtime ->
          List.of(() -> {
            assertThat(host.drained).as("no pods run under the containerd that restarts").isTrue();
            host.containerd = runtime.to().substring(1);
          });
      case UpgradeAction.Kubelet kubelet ->
          List.of(() -> {
            assertThat(host.drained || Minor.in(host.kubelet).equals(Minor.in(kubelet.version())))
                .as("no pods run under a kubelet that changes its minor version")
                .isTrue();
            host.kubelet = kubelet.version();
          });
    };
  }

  private void restartMember() {
    refuse(QuorumRule.mayRestart(Looks.etcd(cluster), member().id));
  }

  private void upgradeMember(String to) {
    restartMember();
    if (to.startsWith("3.6.")) {
      assertThat(cluster.members)
          .as("beside etcd 3.6")
          .noneMatch(it -> it.host.servesV2 || it.host.etcd.equals("3.5.16"));
    }
    host.etcd = to;
  }

  private List<Runnable> ofCertificates(CertificateAction action) {
    return switch (action) {
      case CertificateAction.Install install -> installed(install.batch()).toList();
      case CertificateAction.Prove prove -> proven(prove.batch()).toList();
      case CertificateAction.Renew renew ->
          Stream.concat(installed(renew.batch()), proven(renew.batch())).toList();
      case CertificateAction.RestartApiServer _ -> List.of(this::restartApiServer);
      case CertificateAction.Extend extend ->
          List.of(
              this::markCa, () -> ca().ends = Surveys.NOW + extend.days() * HostCertificate.DAY);
      case CertificateAction.Rescue rescue -> spread(rescue.cas());
      case CertificateAction.Ask _ -> throw new AssertionError("a host has the CA's key");
    };
  }

  private Surveys.One ca() {
    return cluster.certificates.on(host.name).of(CertificateUse.CA);
  }

  private void markCa() {
    Set<String> marks = cluster.certificates.on(host.name).marks;
    marks.add(HostTrust.extending("ca"));
    if (ca().ends <= Surveys.NOW) {
      marks.add(HostTrust.expired("ca"));
    }
  }

  private List<Runnable> spread(List<CertificateAction.Longer> cas) {
    return List.of(
        this::markCa,
        () -> ca().ends = cluster.certificates.on(cas.getFirst().host()).of(CertificateUse.CA).ends,
        () -> cluster.certificates.on(host.name).marks.clear());
  }

  private Stream<Runnable> installed(CertificateAction.Batch batch) {
    Stream<Runnable> files =
        certificates(batch)
            .map(one ->
                () -> {
                  one.replaces = one.replaces.or(() -> Optional.of(one.ends));
                  one.serial = HostCertificate.OWN_SERIAL;
                  one.begins = Surveys.NOW;
                  one.ends = Surveys.NOW + 365 * HostCertificate.DAY;
                });
    return Stream.concat(
        files,
        Stream.<Runnable>of(this::restartApiServer)
            .filter(_ -> batch.restarts().contains("kube-apiserver")));
  }

  private void restartApiServer() {
    Surveys.One loopback = cluster.certificates.on(host.name).of(CertificateUse.APISERVER_LOOPBACK);
    loopback.begins = Surveys.NOW;
    loopback.ends = Surveys.NOW + 365 * HostCertificate.DAY;
  }

  private Stream<Runnable> proven(CertificateAction.Batch batch) {
    return certificates(batch)
        .map(one ->
            () -> {
              if (host.manifests
                  ? !cluster.serves(host)
                  : cluster.machines(cluster::serves).isEmpty()) {
                throw failure("no API server responds");
              }
              one.replaces = Optional.empty();
            });
  }

  private Stream<Surveys.One> certificates(CertificateAction.Batch batch) {
    return batch.items().stream().map(item -> cluster.certificates.on(host.name).of(item.use()));
  }

  private List<Runnable> ofRecovery(RecoveryAction action) {
    return switch (action) {
      case RecoveryAction.RestoreSnapshot _ ->
          throw new AssertionError("a member with data is left");
      case RecoveryAction.StandAside _ ->
          List.of(() -> host.etcdRuns = false, () -> host.etcdData = false);
      case RecoveryAction.CopyData _ ->
          List.of(() -> host.etcdRuns = false, () -> host.dataCopied = true);
      case RecoveryAction.BecomeAlone _ ->
          List.of(
              () -> {
                assertThat(host.dataCopied).as("its data are copied").isTrue();
                assertThat(cluster.machines(it -> it.on && it.etcdRuns && !it.equals(host)))
                    .as("other members that run")
                    .isEmpty();
                cluster.members.removeIf(member -> !member.host.equals(host));
              },
              () -> host.etcdRuns = true,
              () -> host.peers = cluster.peers());
      case RecoveryAction.Follow follow -> List.of(() -> host.asks = follow.etcdServers());
    };
  }
}
