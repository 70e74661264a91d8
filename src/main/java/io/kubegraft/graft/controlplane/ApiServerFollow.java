package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Processes;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.ProbedApi;
import io.kubegraft.observe.Reply;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.plan.step.RecoveryAction.Follow;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Starts a host's API server with the one member of etcd that there is, and proves it by a read
/// and a write. Nobody else is asked: there may be no other API server.
public final class ApiServerFollow implements Work {
  /// A kubelet waits up to five minutes before it starts a server again that has failed often.
  private static final Duration RESTART_LIMIT = Duration.ofMinutes(6);

  private static final Duration ANSWER = Duration.ofSeconds(5);
  private static final Duration PROOF_LIMIT = Duration.ofMinutes(1);

  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final Follow action;

  public ApiServerFollow(Host host, Follow action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    try (LiveCluster cluster = LiveCluster.on(host)) {
      ApiServerPod pod =
          new ApiServerPod(new LiveControlPlanes(cluster, Set.of()), host, RESTART_LIMIT);
      if (action.anew()) {
        // They remember what etcd no longer knows. The kubelet starts them again.
        Processes.end(
            host,
            pod.manifest().asks(action.etcdServers())
                ? List.of("kube-controller-manager", "kube-scheduler", "kube-apiserver")
                : List.of("kube-controller-manager", "kube-scheduler"));
      }
      progress.at("restarting the API server");
      pod.ask(action.etcdServers(), progress);
      progress.at("reading and writing through it");
      prove(host, cluster, pod.port(), progress);
      pod.awaitShown(cluster.api(), cluster.api()::apiServers, action.nodeName(), progress);
    }
    return "reads and writes work, with --etcd-servers=" + String.join(",", action.etcdServers());
  }

  static void prove(Host host, LiveCluster cluster, int port, Progress progress) {
    try (ServerProbes probes = cluster.probes()) {
      ProbedApi api = probes.api("127.0.0.1", port);
      new Waiting(PROOF_LIMIT, PAUSE, progress)
          .until(
              () ->
                  missing(host, "read", api.read(ANSWER))
                      .or(() -> missing(host, "write", api.write(ANSWER))),
              Code.API_SERVER_UPDATE,
              Next.on(host.name(), "crictl ps -a --name kube-apiserver").thenApply());
      api.clean(ANSWER);
    }
  }

  private static Optional<String> missing(Host host, String what, Reply reply) {
    return switch (reply) {
      case Reply.Answered _ -> Optional.empty();
      case Reply.Failed(String why) ->
          Optional.of(host.name() + ": a " + what + " through its API server failed: " + why);
      case Reply.Unknown(String why) ->
          Optional.of(host.name() + ": a " + what + " through its API server failed: " + why);
    };
  }

  @Override
  public void verify(Progress progress) {
    String manifest =
        new StaticPod(host, StaticPod.API_SERVER).manifest(Code.API_SERVER_UPDATE).text();
    if (!new ApiServerManifest(host.name(), manifest).asks(action.etcdServers())) {
      throw new StepException(
          Code.API_SERVER_UPDATE,
          host.name() + ": its API server does not have the new --etcd-servers",
          Next.on(host.name(), "grep etcd-servers " + ApiServerManifest.PATH).thenApply());
    }
  }
}
