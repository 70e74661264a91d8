package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.role.RoleChange;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.time.Duration;

/// Ends a demotion: the Node loses what marked it as a control plane.
public record WorkerMark(KubeApi api, String nodeName) implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  @Override
  public String act(Progress progress) {
    for (String role : Node.CONTROL_PLANE_LABELS) {
      api.nodes().untaint(nodeName, role);
      api.nodes().unlabel(nodeName, role);
    }
    api.nodes().unlabel(nodeName, RoleChange.NO_LOAD_BALANCERS);
    api.nodes().unlabel(nodeName, RoleChange.LABEL);
    return "it is a worker";
  }

  @Override
  public void verify(Progress progress) {
    new Waiting(LIMIT, Duration.ofMillis(300), progress)
        .until(
            () ->
                api.nodes()
                    .named(nodeName)
                    .filter(node -> !node.ready().isHealthy())
                    .map(node -> "node " + nodeName + " is " + node.readiness()),
            Code.NODE_NOT_READY,
            Next.kubegraft("status").as("shows the cause"));
  }
}
