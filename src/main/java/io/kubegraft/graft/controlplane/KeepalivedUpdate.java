package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.host.OwnProcesses;
import io.kubegraft.observe.host.Script;
import io.kubegraft.plan.step.ControlPlaneAction.KeepalivedPeers;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/// Tells a host's keepalived of peers that come or go, where it has a list of them.
public final class KeepalivedUpdate implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String RELOAD =
      "# reload keepalived\n"
          + OwnProcesses.functions()
          + Script.beside(KeepalivedUpdate.class, "keepalived-reload.sh");

  private final Host host;
  private final KeepalivedPeers action;

  public KeepalivedUpdate(Host host, KeepalivedPeers action) {
    this.host = host;
    this.action = action;
  }

  /// Nobody can tell whether it has read its file: `check` leaves it to `act`, and reading it once
  /// more does no harm.
  private String wanted() {
    return new KeepalivedConfig(text()).withPeers(action.peers(), action.gone());
  }

  @Override
  public String act(Progress progress) {
    if (!text().equals(wanted())) {
      progress.at("writing keepalived.conf");
      HostFile.backup(host, KeepalivedConfig.PATH);
      HostFile.fill(host, KeepalivedConfig.PATH, wanted());
    }
    progress.at("reloading keepalived");
    Output output = host.run(RELOAD, LIMIT);
    if (!output.ok()) {
      throw output.failure(host.name());
    }
    return "keepalived knows " + String.join(", ", action.peers());
  }

  private String text() {
    return host.read(KeepalivedConfig.PATH)
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
        .orElseThrow(() ->
            new StepException(
                Code.PROXY,
                host.name() + ": " + KeepalivedConfig.PATH + " was deleted",
                Next.apply()));
  }

  @Override
  public void verify(Progress progress) {
    if (!text().equals(wanted())) {
      throw new StepException(
          Code.PROXY,
          host.name() + ": " + KeepalivedConfig.PATH + " does not have what was just written",
          Next.on(host.name(), "grep -A 9 unicast_peer " + KeepalivedConfig.PATH));
    }
  }
}
