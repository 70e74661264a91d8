package io.kubegraft.plan.controlplane;

import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;

/// The cluster's endpoint by a name, as kubeadm's guide to high availability advises it: nodes go
/// on asking by that name, so it must lead to an API server that stays. Who answers for the name
/// (DNS, /etc/hosts) is not kubegraft's, so its operator is asked to change it.
final class EndpointName {
  private final BeforeAndAfter beforeAndAfter;

  EndpointName(BeforeAndAfter beforeAndAfter) {
    this.beforeAndAfter = beforeAndAfter;
  }

  /// If nobody who stays is behind the name.
  Optional<LeavingServers.Obstacle> obstacle() {
    List<String> leaving = leaving();
    return leaving.isEmpty() || leaving.size() < beforeAndAfter.references().endpoint().size()
        ? Optional.empty()
        : Optional.of(
            new LeavingServers.Obstacle(
                "the control plane endpoint "
                    + endpoint()
                    + " resolves to "
                    + String.join(", ", leaving)
                    + (leaving.size() == 1
                        ? ", which is being removed"
                        : ", which are all being removed"),
                Next.words(
                        "point the name to a remaining control plane, in DNS or in /etc/hosts on every host")
                    .thenApply()));
  }

  /// If somebody who stays is behind it, too.
  Optional<Note> note() {
    List<String> leaving = leaving();
    return leaving.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "the control plane endpoint "
                    + endpoint()
                    + " also resolves to "
                    + String.join(", ", leaving)
                    + ": remove this from DNS or /etc/hosts now, or some requests will fail"));
  }

  private List<String> leaving() {
    return beforeAndAfter.references().endpoint().stream()
        .filter(beforeAndAfter::names)
        .sorted()
        .toList();
  }

  private String endpoint() {
    return Endpoint.balancer(beforeAndAfter.before()).map(HostPort::host).orElse("");
  }
}
