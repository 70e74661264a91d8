package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.OwnCommand;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.ControlPlaneAction.Balancer;
import io.kubegraft.problem.Code;
import java.time.Duration;
import java.util.List;

/// The operator's command that tells a load balancer of an API server, run on this machine:
/// `COMMAND in|out NODE ADDRESS:PORT`. It may be run again for the same server.
public final class BalancerCommand implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final Balancer action;
  private final Duration limit;

  public BalancerCommand(Balancer action) {
    this(action, LIMIT);
  }

  BalancerCommand(Balancer action, Duration limit) {
    this.action = action;
    this.limit = limit;
  }

  @Override
  public String act(Progress progress) {
    progress.at("running the load balancer hook");
    return new OwnCommand(
            "the load balancer hook",
            Code.BALANCER,
            action.command(),
            List.of(action.in() ? "in" : "out", action.nodeName(), action.server()),
            limit)
        .run();
  }

  /// Its exit status is all that is known of it.
  @Override
  public void verify(Progress progress) {}
}
