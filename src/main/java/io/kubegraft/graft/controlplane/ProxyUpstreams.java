package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.ControlPlaneAction.HaproxyServers;
import io.kubegraft.plan.step.ControlPlaneAction.UpdateProxy;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.stream.Collectors;

/// Lets a node's local nginx-proxy lead to all API servers.
///
/// 1. In /etc/nginx/nginx.conf the `server` lines of the upstream are replaced, nothing else.
/// 2. nginx is told to read it again (HUP to its master process), and its new workers are waited
///    for. The pod is not restarted: there is no moment at which nobody listens, and connections
///    that are open stay so until they end, or for nginx's `worker_shutdown_timeout`.
/// 3. Done is: through the node's own 127.0.0.1 every API server is reached, told apart by the
///    certificates that they serve to this node directly.
///
/// The manifest's `nginx-cfg-checksum` stays: it says with which file the pod was started, and
/// changing it would make the kubelet start the pod anew.
public final class ProxyUpstreams implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration REACH_LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final UpdateProxy action;
  private final ReachedServers reached;
  private final ManagedFile file;

  /// Not every node needs to have the same proxy.
  private final HaproxyUpdate haproxy;

  public ProxyUpstreams(Host host, UpdateProxy action) {
    this.host = host;
    this.action = action;
    this.file = new ManagedFile(host, Upstreams.PATH, Code.PROXY);
    this.reached = new ReachedServers(host, action.servers());
    this.haproxy =
        new HaproxyUpdate(
            host,
            new HaproxyServers(
                action.servers().stream()
                    .collect(Collectors.toMap(HostPort::host, server -> server))));
  }

  @Override
  public boolean check() {
    if (!hasNginx()) {
      return !hasHaproxy() || haproxy.check();
    }
    Upstreams upstreams = upstreams();
    return upstreams.leadTo(action.servers())
        && !file.isLoadDue()
        && reached.missingThrough(upstreams.listens()).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    return hasNginx()
        ? lead(progress)
        : hasHaproxy() ? haproxy.act(progress) : "it has no local proxy";
  }

  private String lead(Progress progress) {
    Upstreams upstreams = upstreams();
    boolean leads = upstreams.leadTo(action.servers());
    if (!leads) {
      progress.at("writing nginx.conf");
      file.backUp();
    }
    file.change(
        leads ? file.text() : upstreams.leadingTo(action.servers()),
        () -> {
          progress.at("reloading nginx");
          host.must(Script.of("reload nginx", "graft/controlplane/nginx-reload.sh"), LIMIT);
        });
    progress.at("waiting until each API server responds through the proxy");
    awaitReached(upstreams(), progress);
    return "local proxy uses " + String.join(", ", action.servers());
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw new StepException(
          Code.PROXY,
          host.name() + ": " + Upstreams.PATH + " does not have the content that was just written",
          Next.on(host.name(), "grep -A 9 upstream " + Upstreams.PATH));
    }
  }

  private boolean hasNginx() {
    return has("/etc/kubernetes/manifests/nginx-proxy.yml", Upstreams.PATH);
  }

  private boolean hasHaproxy() {
    return has("/etc/kubernetes/manifests/haproxy.yml", HaproxyConfig.PATH)
        || has("/etc/kubernetes/manifests/haproxy.yaml", HaproxyConfig.KUBEKEYS);
  }

  private boolean has(String manifest, String configuration) {
    return host.run(
            "# find the local proxy\n[ -e " + manifest + " ] && [ -e " + configuration + " ]",
            LIMIT)
        .ok();
  }

  private Upstreams upstreams() {
    return new Upstreams(host.name(), file.text());
  }

  private void awaitReached(Upstreams upstreams, Progress progress) {
    new Waiting(REACH_LIMIT, PAUSE, progress)
        .until(
            () -> reached.missingThrough(upstreams.listens()),
            Code.PROXY,
            Next.on(host.name(), "tail -n 30 /var/log/pods/kube-system_nginx-proxy-*/*/*.log"));
  }
}
