package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The API servers that were there before follow: they learn of all members of etcd, and get a
/// certificate that names the new control planes. One after the other; the coordinator's last, for
/// the cluster is seen through it. One that lacks nothing is not touched.
public final class ApiServers {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Models models;
  private final Scope scope;
  private final List<Graft> newControlPlanes;
  private final List<LeftOut> leftOut = new ArrayList<>();

  public ApiServers(
      ClusterSpec spec,
      ClusterState state,
      Models models,
      Scope scope,
      List<Graft> newControlPlanes) {
    this.spec = spec;
    this.state = state;
    this.models = models;
    this.scope = scope;
    this.newControlPlanes = newControlPlanes;
  }

  /// Hosts in service that should follow and can't be read.
  public List<LeftOut> leftOut() {
    return List.copyOf(leftOut);
  }

  /// kubeadm's configuration first: whoever joins starts from it, and every certificate is made by
  /// it.
  public Optional<Step> configuration(StepList steps, List<String> etcdUrls, List<Step> after) {
    List<String> sans = EtcdEndpoints.lacking(newSans(), state.settings().certSans());
    boolean stale = EtcdEndpoints.endpointsDiffer(state, etcdUrls);
    boolean ours = !newControlPlanes.isEmpty() || !after.isEmpty();
    if (!(stale || !sans.isEmpty()) || !(ours || scope.covers(state.api().coordinator()))) {
      return Optional.empty();
    }
    return Optional.of(
        steps
            .in(Phase.CONTROL_PLANES)
            .add(
                state.api().coordinator(),
                new ControlPlaneAction.KubeadmConfig(
                    stale ? etcdUrls : state.settings().etcdEndpoints().stream().sorted().toList(),
                    sans),
                newControlPlanes.isEmpty()
                    ? "its list of etcd members is out of date, and new control planes use it"
                    : "new control planes use it when they join",
                after));
  }

  /// Hosts in service whose API servers will be told of these members of etcd.
  public List<String> follow(List<String> etcdUrls) {
    return hosts().stream()
        .filter(host -> models.controlPlanes().containsKey(host.name()))
        .filter(host -> Newcomers.liveControlPlanes(spec, state).contains(host))
        .filter(host -> EtcdEndpoints.serversAreStale(host, state, etcdUrls))
        .map(HostSpec::name)
        .sorted()
        .toList();
  }

  /// kubeadm alone gives each server a certificate for its own names, and so do clusters that are
  /// kubeadm's in all else; in Kubespray's each names all of them.
  private List<String> newSans() {
    if (!EtcdHosts.isExternal(state) && Drifts.wantedSans(state, false).isEmpty()) {
      return List.of();
    }
    return Stream.concat(
            newControlPlanes.stream()
                .flatMap(graft -> HostIdentities.inCertificates(graft.host()).stream()),
            Drifts.wantedSans(state, !newControlPlanes.isEmpty()).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /// @param settled what must be done before the first is restarted
  /// @return the last one
  public Optional<Step> add(StepList steps, List<String> etcdUrls, List<Step> settled) {
    List<String> sans =
        Stream.concat(state.settings().certSans().stream(), newSans().stream())
            .distinct()
            .sorted()
            .toList();
    List<Step> after = settled;
    Optional<Step> last = Optional.empty();
    List<HostSpec> hosts = hosts();
    for (HostSpec host : hosts) {
      boolean stale = EtcdEndpoints.serversAreStale(host, state, etcdUrls);
      Optional<ControlPlaneModel> model =
          Optional.ofNullable(models.controlPlanes().get(host.name()));
      if (model.isEmpty() && !Newcomers.isNewControlPlane(host, state)) {
        if (stale || !newControlPlanes.isEmpty()) {
          leftOut.add(silent(host));
        }
        continue;
      }
      List<String> unnamed =
          model.map(it -> EtcdEndpoints.lacking(sans, it.sans())).orElse(List.of());
      if (stale || !unnamed.isEmpty()) {
        Step step =
            steps
                .in(Phase.API_SERVERS)
                .add(
                    host.name(),
                    new ControlPlaneAction.UpdateApiServer(
                        host.nodeName(), stale ? etcdUrls : itsOwn(host, etcdUrls), sans),
                    // A new certificate alone is taken up by the server that runs.
                    stale ? new Restarts(Restarts.API_SERVER, host.name()) : Disruption.none(),
                    why(
                        stale,
                        EtcdEndpoints.serversLack(host, state, etcdUrls),
                        unnamed,
                        stale && hosts.size() == 1),
                    after);
        after = List.of(step);
        last = Optional.of(step);
      }
    }
    return last;
  }

  /// A graft that is gone on with may have an API server already.
  private List<HostSpec> hosts() {
    String coordinator = state.api().coordinator();
    return Stream.concat(
            Newcomers.liveControlPlanes(spec, state).stream(),
            newControlPlanes.stream().map(Graft::host))
        .filter(host -> scope.covers(host.name()))
        .sorted(
            Comparator.comparing((HostSpec host) -> state.api().holdsVirtualIp(host.nodeName()))
                .thenComparing(host -> host.name().equals(coordinator))
                .thenComparing(HostSpec::name))
        .toList();
  }

  /// What is not stale stays as it is.
  private List<String> itsOwn(HostSpec host, List<String> etcdUrls) {
    return EtcdEndpoints.server(host, state)
        .map(ApiServer::etcdServers)
        .filter(servers -> !servers.isEmpty())
        .map(servers -> servers.stream().sorted().toList())
        .orElse(etcdUrls);
  }

  private static String why(boolean stale, boolean lacks, List<String> unnamed, boolean onlyOne) {
    List<String> reasons = new ArrayList<>();
    if (stale) {
      reasons.add(
          lacks ? "it does not list all etcd members" : "it lists an etcd member that is gone");
    }
    if (!unnamed.isEmpty()) {
      reasons.add("its certificate does not name " + String.join(", ", unnamed));
    }
    if (onlyOne) {
      reasons.add("it is the only API server: the API is down for a few seconds while it restarts");
    }
    return String.join("; ", reasons);
  }

  private LeftOut silent(HostSpec host) {
    return new LeftOut(
        host.name(),
        Code.SSH_UNREACHABLE,
        "its API server can't be updated, because the host can't be read: "
            + models.trouble(host.name()),
        Next.on(host.name(), "true").as("must succeed").thenApply());
  }
}
