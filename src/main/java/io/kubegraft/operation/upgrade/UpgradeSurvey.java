package io.kubegraft.operation.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.controlplane.KubeadmPermission;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.cluster.upgrade.RunningVersions;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.ApiUseReader;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.KubeletConfig;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.ControlPlaneProbe;
import io.kubegraft.observe.host.KubeletProbe;
import io.kubegraft.observe.host.MemberProbe;
import io.kubegraft.observe.host.SettingsProbe;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.plan.upgrade.Losses;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.CompanionFolder;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Trials;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.run.Settling;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What an upgrade must know: versions that run, how each kubelet is started, releases that are
/// there, and what newer programs would say to the cluster's settings. The cluster is looked at
/// once, the folder of releases as often as something is fetched to it.
public final class UpgradeSurvey {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final RunningVersions running;
  private final Occupancy occupancy;
  private final ApiUse use;
  private final Surroundings surroundings;
  private final String kubeadmConfig;
  private final String sharedKubelet;
  private final List<KubeadmPermission> permissions;
  private final Map<String, SettingsFiles> files = new TreeMap<>();
  private final Map<String, KubeletSetup> kubelets = new TreeMap<>();
  private final Map<String, ControlPlaneModel> controlPlanes = new TreeMap<>();
  private final Map<String, MemberSetup> members = new TreeMap<>();
  private final Map<String, Problem> silent = new TreeMap<>();

  private record OfNode(KubeletSetup kubelet, SettingsFiles files) {
    static OfNode read(Host host) {
      KubeletSetup kubelet = KubeletProbe.read(host);
      return new OfNode(kubelet, SettingsProbe.read(host, kubelet));
    }
  }

  private record Seen(
      Optional<OfNode> node,
      Optional<ControlPlaneModel> controlPlane,
      Optional<MemberSetup> member) {}

  private UpgradeSurvey(LiveCluster cluster, ClusterSpec spec, ClusterState state) {
    this.spec = spec;
    this.state = state;
    this.running = cluster.api().releases().read();
    this.occupancy = occupancy(cluster, state);
    this.use = ApiUseReader.read(cluster, state);
    this.surroundings = cluster.api().surroundings();
    this.kubeadmConfig = cluster.api().configMaps().clusterConfiguration();
    this.sharedKubelet = cluster.api().configMaps().kubeletConfiguration();
    this.permissions = cluster.api().kubeadmPermissions().changed();
  }

  public static UpgradeSurvey look(
      Fleet fleet, LiveCluster cluster, ClusterSpec spec, int forks, Settling settling) {
    // A run that was killed leaves its lock. Without one, what is not well is refused at once.
    ClusterState state =
        settling.look(
            cluster::read,
            seen ->
                (!settling.hasWaited() && cluster.api().runAtWork().isEmpty())
                    || isWell(cluster, seen));
    UpgradeSurvey survey = settling.look(() -> new UpgradeSurvey(cluster, spec, state));
    survey.lookAtHosts(fleet, forks);
    return survey;
  }

  private static boolean isWell(LiveCluster cluster, ClusterState state) {
    Set<String> shown = cluster.api().releases().read().controlPlanes().keySet();
    Set<String> serving =
        state.api().servers().stream()
            .filter(server -> server.ready().isHealthy())
            .map(ApiServer::node)
            .collect(Collectors.toSet());
    return state.etcd().health().isHealthy()
        && state.nodes().stream()
            .filter(node -> node.controlPlane() || node.labels().containsKey(TurnAction.LABEL))
            .allMatch(node ->
                node.ready().isHealthy()
                    && (!node.controlPlane()
                        || (shown.contains(node.name())
                            && serving.contains(node.name())
                            && cluster.api().staticPods().missing(node.name()).isEmpty())));
  }

  private void lookAtHosts(Fleet fleet, int forks) {
    Set<String> nodes = names(spec.only(host -> Newcomers.isLiveNode(host, state)).hosts());
    Set<String> servers = names(Newcomers.liveControlPlanes(spec, state));
    Set<String> services =
        EtcdHosts.isExternal(state) ? names(EtcdHosts.ofVoters(spec, state)) : Set.of();
    fleet
        .each(
            Stream.concat(nodes.stream(), services.stream()).distinct().sorted().toList(),
            forks,
            host ->
                new Seen(
                    Optional.of(host).filter(it -> nodes.contains(it.name())).map(OfNode::read),
                    Optional.of(host)
                        .filter(it -> servers.contains(it.name()))
                        .map(ControlPlaneProbe::read),
                    Optional.of(host)
                        .filter(it -> services.contains(it.name()))
                        .map(MemberProbe::read)))
        .forEach((name, outcome) -> {
          switch (outcome) {
            case Fleet.Outcome.Done<Seen>(Seen seen) -> {
              seen.node().ifPresent(it -> kubelets.put(name, it.kubelet()));
              seen.node().ifPresent(it -> files.put(name, it.files()));
              seen.controlPlane().ifPresent(it -> controlPlanes.put(name, it));
              seen.member().ifPresent(it -> members.put(name, it));
            }
            case Fleet.Outcome.Failed<Seen>(var problem) -> silent.put(name, problem.problem());
          }
        });
  }

  private static Set<String> names(List<HostSpec> hosts) {
    return hosts.stream().map(HostSpec::name).collect(Collectors.toSet());
  }

  /// With the folder of releases as it is now.
  public UpgradeFindings with(UpgradeRequest wanted, Trials trials) {
    List<Release> releases;
    List<StoredCompanion> companions = new ArrayList<>();
    try {
      releases = new ReleaseFolder(Path.of(wanted.folder())).releases();
      CompanionFolder folder = new CompanionFolder(Path.of(wanted.folder()));
      for (CompanionFile file : wanted.companions().sought(wanted.to().minor())) {
        for (Architecture machine : Architecture.values()) {
          folder.stored(file, machine).ifPresent(companions::add);
        }
      }
    } catch (IOException e) {
      throw new ObserveException(
          Code.INPUT,
          wanted.folder() + " can't be read: " + e.getMessage(),
          Next.here("ls -l " + Shell.word(wanted.folder())),
          e);
    }
    LossSurvey losses = new LossSurvey(trials.files(), kubelets, files, sharedKubelet);
    Verdicts verdicts =
        losses.ask(
            new ReleaseSurvey(trials, spec, state, running, kubelets, controlPlanes)
                .verdicts(wanted.to(), releases, companions),
            releases,
            companions,
            state.settings().configApiVersion(),
            kubeadmConfig);
    return new UpgradeFindings(
        state,
        running,
        occupancy,
        kubelets,
        controlPlanes,
        members,
        silent,
        verdicts,
        new Losses(
            files,
            losses.ofContainerd(),
            losses.warnings(),
            KubeletConfig.of(sharedKubelet).values(),
            permissions),
        use,
        surroundings,
        releases,
        companions);
  }

  private static Occupancy occupancy(LiveCluster cluster, ClusterState state) {
    return cluster
        .api()
        .pods()
        .read(state.nodes().stream().map(Node::name).collect(Collectors.toSet()), _ -> false);
  }
}
