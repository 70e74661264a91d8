package io.kubegraft.plan.node;

import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The hosts of the group `calico_rr`. Where there are some, Kubespray switches Calico's full mesh
/// off: nodes learn the routes to each other's pods only from them.
public final class RouteReflectors {
  private RouteReflectors() {}

  /// If the last of them leaves.
  public static Optional<Refusal> refusal(BeforeAndAfter change) {
    Set<String> reflectors = change.spec().routeReflectors();
    List<String> leaving =
        change.going().stream()
            .filter(leaver -> leaver.node().isPresent())
            .map(RemovedHost::host)
            .filter(reflectors::contains)
            .toList();
    boolean oneStays =
        reflectors.stream()
            .map(host -> change.spec().host(host).map(HostSpec::nodeName).orElse(host))
            .anyMatch(node -> change.after().node(node).isPresent());
    return leaving.isEmpty() || oneStays
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.STILL_NEEDED,
                ("no route reflector of the group calico_rr would be left after %s: nodes would"
                        + " lose the routes to each other's pods")
                    .formatted(Many.names(leaving)),
                Next.words("add another host to calico_rr, and run Kubespray's cluster.yml")
                    .thenApply()
                    .then(
                        Next.applyWith("--accept-references")
                            .as("instead, if the nodes have other BGP peers"))));
  }
}
