package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.HaproxyConfig;
import io.kubegraft.plan.step.ControlPlaneAction.HaproxyServers;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Leads a host's haproxy to the API servers that there are: only its `server` lines change. It
/// checks the file itself before it takes it up; if it refuses, the old one is put back. Done is:
/// through it every API server is reached, where it deals connections out to all.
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
    HaproxyConfig config = config(host);
    return config.leadsTo(action.servers())
        && config.texts().keySet().stream()
            .noneMatch(path -> FrontChange.file(host, path).isLoadDue())
        // Otherwise it can't be told from outside which servers it uses.
        && config.dealsOutAt(action.servers()).isPresent()
        && missing(host, config, action.servers()).isEmpty();
  }

  @Override
  public String act(Progress progress) {
    HaproxyConfig config = config(host);
    if (!config.isOfTheApi(action.known())) {
      throw failure(
          config,
          "has no backend for any of the API servers "
              + String.join(", ", action.servers().values()));
    }
    FrontChange.demandUnderstood(host, config.unclear(action.known()));
    HaproxyConfig wanted = config.leadingTo(action.servers(), action.known());
    progress.at("writing haproxy.cfg");
    FrontChange.apply(
        host,
        config.texts(),
        wanted.texts(),
        path -> {
          progress.at("reloading haproxy");
          host.must(
              Script.of("reload haproxy", "graft/controlplane/haproxy-reload.sh")
                  .arguments(List.of(path)),
              LIMIT);
        });
    progress.at("waiting until each API server responds through haproxy");
    await(host, wanted, action.servers(), progress);
    List<String> left = wanted.leftAlone(action.known());
    return Step.withNotes(
        "haproxy uses " + String.join(", ", action.servers().keySet().stream().sorted().toList()),
        left.stream().map(backend -> backend + " still routes to a single API server").toList());
  }

  static HaproxyConfig config(Host host) {
    return FrontProbe.of(host)
        .haproxy()
        .orElseThrow(() ->
            new StepException(
                Code.PROXY,
                host.name() + ": there is no " + HaproxyConfig.PATH,
                Next.on(host.name(), "ls -l " + HaproxyConfig.PATH).thenApply()));
  }

  static void await(
      Host host, HaproxyConfig config, Map<String, String> servers, Progress progress) {
    new Waiting(REACH_LIMIT, PAUSE, progress)
        .until(
            () -> missing(host, config, servers),
            Code.PROXY,
            Next.on(host.name(), "journalctl -n 20 -u haproxy"));
  }

  private static Optional<String> missing(
      Host host, HaproxyConfig config, Map<String, String> servers) {
    return config
        .dealsOutAt(servers)
        .map(ListenAddress::of)
        .flatMap(new ReachedServers(host, servers.values())::missingThrough);
  }

  @Override
  public void verify(Progress progress) {
    HaproxyConfig config = config(host);
    if (!config.leadsTo(action.servers()) || missing(host, config, action.servers()).isPresent()) {
      throw failure(config, "does not route to all API servers");
    }
  }

  private StepException failure(HaproxyConfig config, String what) {
    List<String> paths = List.copyOf(config.texts().keySet());
    return new StepException(
        Code.PROXY,
        "%s: haproxy (%s) %s".formatted(host.name(), String.join(", ", paths), what),
        Next.on(host.name(), "grep -n server " + Shell.words(paths)));
  }
}
