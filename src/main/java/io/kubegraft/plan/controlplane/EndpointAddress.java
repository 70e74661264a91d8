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
                "the cluster's endpoint %s is the address of a host that is removed, and %s for the API there"
                    .formatted(
                        endpoint, Many.names(workers) + (workers.size() == 1 ? " asks" : " ask")),
                Next.kubegraft("endpoint HOST:PORT")
                    .as("a load balancer or virtual address; without one, add --local-proxy")
                    .thenApply()
                    .then(
                        Next.applyWith("--accept-references")
                            .as("instead: then all depend on " + next() + " alone"))));
  }

  public Optional<Note> note() {
    return endpoint()
        .map(endpoint ->
            new Note(
                "the cluster's endpoint changes from %s to %s: change kubeconfigs outside the cluster that name it"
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
