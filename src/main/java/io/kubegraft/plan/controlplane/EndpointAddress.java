package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The cluster's endpoint where it is the own address of a host that leaves. Kubespray writes the
/// first control plane there, and its workers ask their local proxies. After a plain `kubeadm join`
/// they ask the endpoint, and would only depend on the next single host.
public final class EndpointAddress {
  private final BeforeAndAfter change;

  public EndpointAddress(BeforeAndAfter change) {
    this.change = change;
  }

  /// If workers ask there.
  public Optional<Refusal> refusal() {
    List<String> workers = workers();
    return endpoint()
        .filter(_ -> !workers.isEmpty())
        .map(endpoint ->
            new Refusal(
                Code.STILL_NEEDED,
                "the control plane endpoint %s is the address of a host that is being removed, and %s to the API there"
                    .formatted(
                        endpoint,
                        Many.names(workers) + (workers.size() == 1 ? " connects" : " connect")),
                Next.kubegraft("endpoint HOST:PORT")
                    .as("a load balancer or virtual IP; without one, add --local-proxy")
                    .thenApply()
                    .then(
                        Next.applyWith("--accept-references")
                            .as(
                                "alternatively: everything then depends on "
                                    + next()
                                    + " alone"))));
  }

  public Optional<Note> note() {
    return endpoint()
        .map(endpoint ->
            new Note(
                "the control plane endpoint changes from %s to %s: update kubeconfigs outside the cluster that use it"
                    .formatted(endpoint, next())));
  }

  private Optional<String> endpoint() {
    return change
        .before()
        .settings()
        .controlPlaneEndpoint()
        .filter(endpoint -> change.names(HostPort.host(endpoint)));
  }

  private String next() {
    return Endpoint.forJoining(change.spec(), change.after());
  }

  private List<String> workers() {
    return change.references().hosts().entrySet().stream()
        .filter(host ->
            host.getValue() instanceof OnHost.Files files
                && files.kubeletServer().map(HostPort::hostOfUrl).filter(change::names).isPresent())
        .map(Map.Entry::getKey)
        .filter(host -> Repairs.ownAddress(change.spec(), change.after(), host).isEmpty())
        .sorted()
        .toList();
  }
}
