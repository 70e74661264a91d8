package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.LoadedCopy;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.OwnProcesses;
import io.kubegraft.observe.host.Script;
import io.kubegraft.plan.step.ControlPlaneAction.HaproxyServers;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/// Leads a host's haproxy to the API servers that there are: only its `server` lines change. It
/// checks the file itself before it takes it up; if it refuses, the old one is put back. Done is:
/// through it every API server is reached.
public final class HaproxyUpdate implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration REACH_LIMIT = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final String RELOAD =
      OwnProcesses.functions() + Script.beside(HaproxyUpdate.class, "haproxy-reload.sh");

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
        && !loaded().exists()
        && isSeen(config)
        && missing(config).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    String old = text();
    boolean wasLoaded = !loaded().exists();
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
    if (!config.leadsTo(action.servers())) {
      progress.at("writing haproxy.cfg");
      HostFile.backup(host, path());
      loaded().keep();
      HostFile.fill(host, path(), config.leadingTo(action.servers(), action.known()));
    }
    progress.at("reloading haproxy");
    reload(old, wasLoaded);
    loaded().delete();
    progress.at("waiting until each API server answers through haproxy");
    new Waiting(REACH_LIMIT, PAUSE, progress)
        .until(
            () -> missing(new HaproxyConfig(text())),
            Code.PROXY,
            Next.on(host.name(), "journalctl -n 20 -u haproxy"));
    return "haproxy uses "
        + String.join(", ", action.servers().keySet().stream().sorted().toList());
  }

  /// @param wasLoaded whether haproxy runs with the old text
  private void reload(String old, boolean wasLoaded) {
    Output output = host.run("# reload haproxy\nset -- " + path() + "\n" + RELOAD, LIMIT);
    if (output.ok()) {
      return;
    }
    HostFile.fill(host, path(), old);
    if (wasLoaded) {
      loaded().delete();
    }
    throw new StepException(
        Code.PROXY,
        host.name()
            + ": haproxy did not take up its new configuration; the old one was put back: "
            + output.tail(),
        Next.on(host.name(), "haproxy -c -f " + path()).thenApply());
  }

  private LoadedCopy loaded() {
    return new LoadedCopy(host, path());
  }

  private String path() {
    return host.read(HaproxyConfig.KUBEKEYS).isPresent()
        ? HaproxyConfig.KUBEKEYS
        : HaproxyConfig.PATH;
  }

  private String text() {
    return host.read(path())
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() ->
            new StepException(
                Code.PROXY, host.name() + ": " + path() + " was deleted", Next.apply()));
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
