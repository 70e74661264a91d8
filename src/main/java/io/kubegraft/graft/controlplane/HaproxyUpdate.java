package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.ControlPlaneAction.HaproxyServers;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Leads a host's haproxy to the API servers that there are: only its `server` lines change. It
/// checks the file itself before it takes it up; if it refuses, the old one is put back. Done is:
/// through it every API server is reached.
public final class HaproxyUpdate implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration REACH_LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final HaproxyServers action;

  public HaproxyUpdate(Host host, HaproxyServers action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    HaproxyConfig config = new HaproxyConfig(text());
    return config.leadsTo(action.servers())
        && !file().isLoadDue()
        && isSeen(config)
        && missing(config).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    ManagedFile file = file();
    String old = file.text();
    HaproxyConfig config = new HaproxyConfig(old);
    if (!config.isOfTheApi(action.known())) {
      throw new StepException(
          Code.PROXY,
          host.name()
              + ": no section of "
              + path()
              + " leads to any of the API servers "
              + String.join(", ", action.servers().values()),
          Next.on(host.name(), "grep -n server " + path()));
    }
    boolean leads = config.leadsTo(action.servers());
    if (!leads) {
      progress.at("writing haproxy.cfg");
      file.backUp();
    }
    file.change(
        leads ? old : config.leadingTo(action.servers(), action.known()),
        () -> {
          progress.at("reloading haproxy");
          reload(file.path());
        });
    progress.at("waiting until each API server answers through haproxy");
    new Waiting(REACH_LIMIT, PAUSE, progress)
        .until(
            () -> missing(new HaproxyConfig(text())),
            Code.PROXY,
            Next.on(host.name(), "journalctl -n 20 -u haproxy"));
    return "haproxy uses "
        + String.join(", ", action.servers().keySet().stream().sorted().toList());
  }

  private void reload(String path) {
    host.must(
        Script.of("reload haproxy", "graft/controlplane/haproxy-reload.sh")
            .arguments(List.of(path)),
        LIMIT);
  }

  private ManagedFile file() {
    return new ManagedFile(host, path(), Code.PROXY).mounted();
  }

  private String path() {
    return host.read(HaproxyConfig.KUBEKEYS).isPresent()
        ? HaproxyConfig.KUBEKEYS
        : HaproxyConfig.PATH;
  }

  private String text() {
    return file().text();
  }

  /// Whether it can be told from outside which servers it uses.
  private boolean isSeen(HaproxyConfig config) {
    return config.dealsOut(action.servers()) && config.listens(action.servers()).isPresent();
  }

  private Optional<String> missing(HaproxyConfig config) {
    return config.dealsOut(action.servers())
        ? config
            .listens(action.servers())
            .flatMap(new ReachedServers(host, action.servers().values())::missingThrough)
        : Optional.empty();
  }

  @Override
  public void verify(Progress progress) {
    HaproxyConfig config = new HaproxyConfig(text());
    if (!config.leadsTo(action.servers()) || missing(config).isPresent()) {
      throw new StepException(
          Code.PROXY,
          host.name() + ": " + path() + " does not lead to all API servers",
          Next.on(host.name(), "grep -n server " + path()));
    }
  }
}
