package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.ControlPlaneAction.KeepalivedPeers;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// Tells a host's keepalived of peers that come or go, where it has a list of them.
public final class KeepalivedUpdate implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final Host host;
  private final KeepalivedPeers action;
  private final ManagedFile file;

  public KeepalivedUpdate(Host host, KeepalivedPeers action) {
    this.host = host;
    this.action = action;
    this.file = new ManagedFile(host, KeepalivedConfig.PATH, Code.PROXY).mounted();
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
      file.backUp();
    }
    file.change(
        wanted(),
        () -> {
          progress.at("reloading keepalived");
          host.must(
              Script.of("reload keepalived", "graft/controlplane/keepalived-reload.sh"), LIMIT);
        });
    return "keepalived knows " + String.join(", ", action.peers());
  }

  private String text() {
    return file.text();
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
