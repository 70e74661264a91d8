package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.step.ControlPlaneAction.KeepalivedPeers;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;

/// Tells the API's instance in a host's keepalived of peers that come or go. Done is: keepalived
/// itself says that it has them. Reading its files once more does no harm, so there is no `check`.
public final class KeepalivedUpdate implements Work {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration PAUSE = Duration.ofMillis(300);

  private final Host host;
  private final KeepalivedPeers action;
  private final RunningKeepalived keepalived;

  public KeepalivedUpdate(Host host, KeepalivedPeers action) {
    this.host = host;
    this.action = action;
    this.keepalived = new RunningKeepalived(host);
  }

  @Override
  public String act(Progress progress) {
    KeepalivedConfig config = config(host, action.addresses());
    progress.at("writing keepalived.conf");
    keepalived.change(
        config,
        config.withPeers(action.addresses(), action.peers(), action.gone()),
        () -> progress.at("reloading keepalived"));
    return "keepalived knows " + String.join(", ", action.peers());
  }

  /// Files that are understood, and have an instance for these addresses.
  static KeepalivedConfig config(Host host, List<String> addresses) {
    KeepalivedConfig config =
        FrontProbe.of(host)
            .keepalived()
            .filter(found -> found.has(addresses))
            .orElseThrow(() ->
                new StepException(
                    Code.VIRTUAL_ADDRESS,
                    "%s: no vrrp_instance of %s has %s any more"
                        .formatted(
                            host.name(), KeepalivedConfig.PATH, String.join(", ", addresses)),
                    Next.plan()));
    FrontChange.demandUnderstood(host, config.unclear(addresses));
    return config;
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(LIMIT, PAUSE, progress)
        .until(
            () -> keepalived.lack(action.addresses(), action.peers(), action.gone(), false),
            Code.PROXY,
            keepalived.next());
  }
}
