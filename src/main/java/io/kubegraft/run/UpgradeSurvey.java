package io.kubegraft.run;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.ControlPlaneModel;
import io.kubegraft.cluster.KubeletSetup;
import io.kubegraft.cluster.Node;
import io.kubegraft.cluster.Occupancy;
import io.kubegraft.cluster.RunningVersions;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.ApiUseReader;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.ControlPlaneProbe;
import io.kubegraft.observe.host.KubeletProbe;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.Trials;
import io.kubegraft.remote.Fleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Looks at what an upgrade must know: versions that run, releases that are there, how each kubelet
/// is started, and what newer ones would say to that.
public final class UpgradeSurvey {
  private UpgradeSurvey() {}

  private record Seen(KubeletSetup kubelet, Optional<ControlPlaneModel> controlPlane) {}

  public static UpgradeFindings look(
      Fleet fleet,
      LiveCluster cluster,
      ClusterSpec spec,
      UpgradeRequest wanted,
      Trials trials,
      int forks) {
    ClusterState state = cluster.read();
    List<Release> releases = releases(wanted);
    Map<String, KubeletSetup> kubelets = new TreeMap<>();
    Map<String, ControlPlaneModel> controlPlanes = new TreeMap<>();
    Map<String, Problem> silent = new TreeMap<>();
    Set<String> servers =
        Newcomers.liveControlPlanes(spec, state).stream()
            .map(HostSpec::name)
            .collect(Collectors.toSet());
    fleet
        .each(
            spec.hosts().stream()
                .filter(host -> Newcomers.isLiveNode(host, state))
                .map(HostSpec::name)
                .toList(),
            forks,
            host ->
                new Seen(
                    KubeletProbe.read(host),
                    servers.contains(host.name())
                        ? Optional.of(ControlPlaneProbe.read(host))
                        : Optional.empty()))
        .forEach((name, outcome) -> {
          switch (outcome) {
            case Fleet.Outcome.Done<Seen>(Seen(KubeletSetup kubelet, var controlPlane)) -> {
              kubelets.put(name, kubelet);
              controlPlane.ifPresent(model -> controlPlanes.put(name, model));
            }
            case Fleet.Outcome.Failed<Seen>(var problem) -> silent.put(name, problem.problem());
          }
        });
    RunningVersions running = cluster.api().releases().read();
    return new UpgradeFindings(
        state,
        running,
        occupancy(cluster, state),
        kubelets,
        controlPlanes,
        silent,
        new ReleaseSurvey(trials, state, running, kubelets, controlPlanes)
            .verdicts(wanted.to(), releases),
        ApiUseReader.read(cluster, state),
        releases);
  }

  private static Occupancy occupancy(LiveCluster cluster, ClusterState state) {
    return cluster
        .api()
        .pods()
        .read(state.nodes().stream().map(Node::name).collect(Collectors.toSet()), _ -> false);
  }

  private static List<Release> releases(UpgradeRequest wanted) {
    try {
      return new ReleaseFolder(Path.of(wanted.folder())).releases();
    } catch (IOException e) {
      throw new ObserveException(
          Code.INPUT,
          wanted.folder() + " can't be read: " + e.getMessage(),
          Next.here("ls -l " + Shell.word(wanted.folder())),
          e);
    }
  }
}
