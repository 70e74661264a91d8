package io.kubegraft.graft.node;

import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Action.EnableService;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// Starts a service of a node that is in service, and has it start at boot. One that runs is not
/// restarted.
public final class ServiceStart implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Host host;
  private final EnableService action;

  public ServiceStart(Host host, EnableService action) {
    this.host = host;
    this.action = action;
  }

  @Override
  public boolean check() {
    return host.run(
            "systemctl is-active --quiet %1$s && systemctl is-enabled --quiet %1$s"
                .formatted(Shell.quote(action.unit())),
            LIMIT)
        .ok();
  }

  @Override
  public String act(Progress progress) {
    progress.at("starting " + action.unit());
    host.must(
        """
        # start a service
        unit=%s
        systemctl unmask "$unit" 2>/dev/null
        systemctl enable "$unit" 2>/dev/null
        systemctl is-active --quiet "$unit" || systemctl start "$unit"
        """
            .formatted(Shell.quote(action.unit())),
        LIMIT);
    return action.running() ? "it starts at boot" : "started";
  }

  @Override
  public void verify(Progress progress) {
    host.must(
        Script.of("check the service", "graft/node/service-wait.sh").with("unit", action.unit()),
        LIMIT);
  }
}
