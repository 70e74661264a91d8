package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The static pod of a host's API server, and the members of etcd that it asks.
///
/// @param limit how long the kubelet may take to see a manifest, and the server to come up
record ApiServerPod(ControlPlanes planes, Host host, Duration limit) implements StaticPod.Server {
  private static final String FLAG = "--etcd-servers=";
  private static final Duration PAUSE = Duration.ofMillis(300);

  /// A kubelet goes over its pods every minute or so.
  private static final Duration SHOWN_LIMIT = Duration.ofMinutes(3);

  private StaticPod pod() {
    return new StaticPod(host, StaticPod.API_SERVER);
  }

  ApiServerManifest manifest() {
    return new ApiServerManifest(host.name(), pod().manifest(code()).text());
  }

  /// Returns when it runs with these members, and is ready. It is restarted only if it had others.
  void ask(List<String> etcdServers, Progress progress) {
    ApiServerManifest manifest = manifest();
    if (manifest.asks(etcdServers)) {
      pod().await(this, limit, progress);
    } else {
      pod().change(manifest.asking(etcdServers), this, limit, progress);
    }
  }

  /// Whether it runs with the manifest that is there, and is ready.
  boolean serves() {
    return pod().missing(this).isEmpty();
  }

  /// Plans and reports read its flags in the API, from the mirror of its pod.
  ///
  /// @param servers as the API shows them
  void awaitShown(KubeApi api, Supplier<List<ApiServer>> servers, String node, Progress progress) {
    Supplier<Optional<String>> missing =
        () ->
            isShown(servers.get(), node)
                ? Optional.empty()
                : Optional.of(
                    host.name()
                        + ": its API server has the new settings, but the API still shows its"
                        + " old pod");
    Next next = Next.kubectl("-n kube-system get pods -l component=kube-apiserver").thenApply();
    if (new Waiting(Duration.ZERO, PAUSE, progress).stillMissing(missing, next).isPresent()) {
      progress.at("waiting for its pod in the API");
      api.staticPods().touchApiServer(node);
      new Waiting(SHOWN_LIMIT, PAUSE, progress).until(missing, code(), next);
    }
  }

  boolean isShown(List<ApiServer> servers, String node) {
    ApiServerManifest manifest = manifest();
    return servers.stream()
        .anyMatch(server -> server.node().equals(node) && manifest.asks(server.etcdServers()));
  }

  @Override
  public String title() {
    return "API server";
  }

  @Override
  public int port() {
    return manifest().port();
  }

  @Override
  public String settings(String manifest) {
    return FLAG + new ApiServerManifest(host.name(), manifest).required("etcd-servers");
  }

  @Override
  public Optional<String> difference(String manifest, List<String> flags) {
    String flag = flags.stream().filter(it -> it.startsWith(FLAG)).findFirst().orElse(FLAG);
    return Optional.of(flag)
        .filter(_ ->
            !new ApiServerManifest(host.name(), manifest)
                .asks(List.of(flag.substring(FLAG.length()).split(","))));
  }

  @Override
  public Optional<String> notReady() {
    Health ready = planes.readyOn(host, port());
    return ready.isHealthy() ? Optional.empty() : Optional.of("is " + ready.inWords());
  }

  @Override
  public Code code() {
    return Code.API_SERVER_UPDATE;
  }

  @Override
  public Next next() {
    return new StaticPod(host, StaticPod.API_SERVER)
        .logCommand()
        .as("the old manifest is /etc/kubernetes/kube-apiserver.yaml.*~");
  }
}
