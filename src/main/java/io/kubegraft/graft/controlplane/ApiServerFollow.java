package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.Processes;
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
import java.nio.charset.StandardCharsets;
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
  private static final Duration SHOWN_LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final Follow action;

  public ApiServerFollow(Host host, Follow action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public String act(Progress progress) {
    ApiServerManifest manifest = manifest();
    try (LiveCluster cluster = LiveCluster.on(host)) {
      ApiServerRestart restart =
          new ApiServerRestart(new LiveControlPlanes(cluster, Set.of()), host, RESTART_LIMIT);
      boolean asks = manifest.asks(action.etcdServers());
      if (action.anew()) {
        // They remember what etcd no longer knows. The kubelet starts them again.
        Processes.end(
            host,
            asks
                ? List.of("kube-controller-manager", "kube-scheduler", "kube-apiserver")
                : List.of("kube-controller-manager", "kube-scheduler"));
      }
      progress.at("restarting the API server");
      if (asks) {
        restart.await(manifest.port(), action.etcdServers(), progress);
      } else {
        restart.with(text(), action.etcdServers(), progress);
      }
      progress.at("reading and writing through it");
      prove(cluster, manifest.port(), progress);
      show(cluster, progress);
    }
    return "reads and writes work, with --etcd-servers=" + String.join(",", action.etcdServers());
  }

  private void prove(LiveCluster cluster, int port, Progress progress) {
    try (ServerProbes probes = cluster.probes()) {
      ProbedApi api = probes.api("127.0.0.1", port);
      new Waiting(PROOF_LIMIT, PAUSE, progress)
          .until(
              () -> missing("read", api.read(ANSWER)).or(() -> missing("write", api.write(ANSWER))),
              Code.API_SERVER_UPDATE,
              Next.on(host.name(), "crictl ps -a --name kube-apiserver").thenApply());
      api.clean(ANSWER);
    }
  }

  /// Plans and reports read its flags in the API, from the mirror of its pod, which a kubelet
  /// brings up to date only every minute or so.
  private void show(LiveCluster cluster, Progress progress) {
    cluster.api().staticPods().touchApiServer(action.nodeName());
    new Waiting(SHOWN_LIMIT, PAUSE, progress)
        .until(
            () ->
                cluster.api().apiServers().stream()
                        .filter(server -> server.node().equals(action.nodeName()))
                        .anyMatch(server ->
                            Set.copyOf(server.etcdServers())
                                .equals(Set.copyOf(action.etcdServers())))
                    ? Optional.empty()
                    : Optional.of("the API still shows the old pod of its API server"),
            Code.API_SERVER_UPDATE,
            Next.kubectl("-n kube-system get pods -l component=kube-apiserver").thenApply());
  }

  private Optional<String> missing(String what, Reply reply) {
    return switch (reply) {
      case Reply.Answered _ -> Optional.empty();
      case Reply.Failed(String why) ->
          Optional.of(host.name() + ": a " + what + " through its API server failed: " + why);
      case Reply.Unknown(String why) ->
          Optional.of(host.name() + ": a " + what + " through its API server failed: " + why);
    };
  }

  private ApiServerManifest manifest() {
    return new ApiServerManifest(host.name(), text());
  }

  private String text() {
    return host.read(ApiServerManifest.PATH)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() ->
            new StepException(
                Code.API_SERVER_UPDATE,
                host.name() + ": there is no " + ApiServerManifest.PATH,
                Next.on(host.name(), "ls -l " + ApiServerManifest.PATH)));
  }

  @Override
  public void verify(Progress progress) {
    if (!manifest().asks(action.etcdServers())) {
      throw new StepException(
          Code.API_SERVER_UPDATE,
          host.name() + ": its API server does not have the new --etcd-servers",
          Next.on(host.name(), "grep etcd-servers " + ApiServerManifest.PATH).thenApply());
    }
  }
}
