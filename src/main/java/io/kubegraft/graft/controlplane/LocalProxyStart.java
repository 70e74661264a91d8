package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.step.Action.AddLocalProxy;
import io.kubegraft.plan.step.MadeFile;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/// Gives a node in service a local proxy, as a static pod. If the node has no image for it, the
/// kubelet pulls it.
public final class LocalProxyStart implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration START_LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Host host;
  private final AddLocalProxy action;
  private final ReachedServers reached;

  public LocalProxyStart(Host host, AddLocalProxy action) {
    this.host = host;
    this.action = action;
    this.reached = new ReachedServers(host, action.servers());
  }

  @Override
  public boolean check() {
    return host.read(LocalProxy.MANIFEST).isPresent() && missing().isEmpty();
  }

  private Optional<String> missing() {
    return reached.missingThrough(ListenAddress.of("127.0.0.1:" + action.port()));
  }

  @Override
  public String act(Progress progress) {
    demandNoOther(host);
    progress.at("writing its configuration");
    for (MadeFile file :
        new LocalProxy(action.servers(), action.port(), false, action.image()).files()) {
      write(file);
    }
    progress.at("waiting until each API server responds through it");
    new Waiting(START_LIMIT, PAUSE, progress)
        .until(
            this::missing,
            Code.PROXY,
            Next.on(host.name(), "crictl pull " + action.image())
                .as("must work, unless the node has the image")
                .thenApply());
    return "it proxies to " + String.join(", ", action.servers());
  }

  static void demandNoOther(Host host) {
    if (host.read(LocalProxy.MANIFEST).isEmpty()
        && host.read(LocalProxy.CONFIGURATION)
            .filter(text -> !new String(text, StandardCharsets.UTF_8).contains("kube_apiserver"))
            .isPresent()) {
      throw new StepException(
          Code.PROXY,
          host.name()
              + ": it already runs an nginx ("
              + LocalProxy.CONFIGURATION
              + "), which a local proxy would replace; nothing was changed there",
          Next.words("move that nginx to another host, or use a load balancer address")
              .then(Next.kubegraft("endpoint api.example.org:6443")));
    }
  }

  private void write(MadeFile file) {
    String path = file.file().path();
    switch (file.file().kind()) {
      case FOLDER -> host.must("install -d -m " + file.file().mode() + " " + path, LIMIT);
      case FILE, LINK ->
          host.write(
              path,
              file.text().getBytes(StandardCharsets.UTF_8),
              FileMode.root(file.file().mode()));
    }
  }

  @Override
  public void verify(Progress progress) {
    missing()
        .ifPresent(why -> {
          throw new StepException(
              Code.PROXY,
              why,
              Next.on(host.name(), "tail -n 30 /var/log/pods/kube-system_nginx-proxy-*/*/*.log"));
        });
  }
}
