package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Whether the API servers are sound enough for the cluster to be changed. Unknown is not healthy.
/// The one that may be unfinished is a graft's that goes on by this plan.
public final class ApiSoundness {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final List<HostSpec> newControlPlanes;

  public ApiSoundness(ClusterSpec spec, ClusterState state, List<HostSpec> newControlPlanes) {
    this.spec = spec;
    this.state = state;
    this.newControlPlanes = newControlPlanes;
  }

  /// Of the API as the coordinator has it.
  public Optional<Refusal> always() {
    Health api = state.api().ready();
    return api.isHealthy()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.API_NOT_READY,
                "the API server on " + state.api().coordinator() + " is " + api.inWords(),
                Next.kubectl("get --raw \"/readyz?verbose\"")));
  }

  /// What must hold beyond that before control planes or members of etcd are added. A worker joins
  /// through one API server, and asks for no other.
  public List<Refusal> beforeGrowing() {
    List<Refusal> refusals = new ArrayList<>();
    for (ApiServer server : state.api().servers()) {
      // Where the Node object has gone, its API server's pod is about to go from the list.
      boolean begun =
          state.node(server.node()).isEmpty()
              || newControlPlanes.stream().anyMatch(host -> host.nodeName().equals(server.node()));
      if (!begun && !server.ready().isHealthy() && !EtcdEndpoints.isBlind(server, state)) {
        refusals.add(
            new Refusal(
                Code.API_NOT_READY,
                "the API server on " + server.node() + " is " + server.ready().inWords(),
                withoutMember(server)
                    .map(host ->
                        Next.kubegraft("remove " + host.name())
                            .as("its stacked etcd member is gone")
                            .then(Next.apply().as("adds it again")))
                    .orElseGet(() ->
                        Next.kubectl(
                            "-n kube-system describe pod kube-apiserver-" + server.node()))));
      }
    }
    return refusals;
  }

  /// The host of an API server that can't work, because its stacked etcd member was removed.
  private Optional<HostSpec> withoutMember(ApiServer server) {
    return spec.hosts().stream()
        .filter(host -> host.nodeName().equals(server.node()))
        .filter(host ->
            !EtcdHosts.isExternal(state)
                && state.etcd().hasQuorum()
                && EtcdHosts.memberAt(host, state).isEmpty())
        .findFirst();
  }

  /// The inventory must leave a control plane of those that live.
  public Optional<Refusal> controlPlaneLeft() {
    boolean left =
        Newcomers.liveControlPlanes(spec, state).stream()
            .anyMatch(host -> host.is(Role.CONTROL_PLANE));
    return left
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.CONTROL_PLANES_GONE,
                "no host of kube_control_plane is a control plane of the live cluster",
                Next.edit(
                        "the inventory",
                        "list the live control planes in the group kube_control_plane")
                    .then(Next.kubectl("get nodes -o wide"))));
  }
}
