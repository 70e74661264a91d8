package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.Leases;
import io.kubegraft.observe.api.Pods;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Restarts a node's kubelet and kube-proxy after a restore: both remember what etcd no longer
/// knows. The Node object is from the past, so only what is newer than the restart proves anything.
public record NodeRestart(Host host, Host controlPlane, BackupAction.RestartNode action) {
  private static final Duration LIMIT = Duration.ofMinutes(5);
  private static final String PROXY = "kube-system/kube-proxy";

  public String restart(Progress progress) {
    String node = action.nodeName();
    if (action.kubelet()) {
      new Components(host).restartKubelet();
    }
    Instant since =
        Instant.ofEpochSecond(
            Long.parseLong(host.must("rm -f " + RestoredNode.MARK + "; date +%s", LIMIT).strip()));
    Waiting waiting = new Waiting(LIMIT, Duration.ofSeconds(1), progress);
    try (LiveCluster cluster = LiveCluster.on(controlPlane)) {
      KubeApi api = cluster.api();
      // The pod stays: a webhook that only kube-proxy's rules lead to could not admit another.
      host.must(
          Script.of("stop kube-proxy", "observe/host/processes.sh")
              .arguments(proxies(api).stream().map(proxy -> proxy.pod().id()).toList())
              .then(
                  """
                  for uid; do
                    for pid in $(uid_processes "$uid"); do ! is_program "$pid" kube-proxy || kill "$pid" || :; done
                  done
                  """),
          LIMIT);
      waiting.until(
          () ->
              api.leases()
                          .ofNode(node)
                          .flatMap(Leases.Held::renewed)
                          .filter(since::isBefore)
                          .isPresent()
                      && api.nodes().named(node).filter(it -> it.ready().isHealthy()).isPresent()
                  ? Optional.empty()
                  : Optional.of(node + " has not reported Ready"),
          Code.NODE_NOT_READY,
          Next.on(host.name(), "journalctl -u kubelet -n 50"));
      // A node that is newer than the backup has no such pod in it, and gets one.
      Node found = api.nodes().named(node).orElseThrow();
      boolean proxied =
          api.daemonSets().stream()
              .anyMatch(
                  set -> set.fullName().equals(PROXY) && set.wants(found.labels(), found.taints()));
      waiting.until(
          () ->
              !proxied || proxies(api).stream().anyMatch(proxy -> proxy.isReadySince(since))
                  ? Optional.empty()
                  : Optional.of(node + " has no new kube-proxy that is ready"),
          Code.NODE_NOT_READY,
          Next.kubectl("-n kube-system describe daemonset kube-proxy"));
      return proxied ? "Ready, with a new kube-proxy" : "Ready";
    }
  }

  private List<Pods.Daemon> proxies(KubeApi api) {
    return api.pods().daemonsOn(action.nodeName()).stream()
        .filter(it -> it.pod().workload().equals(PROXY))
        .toList();
  }
}
