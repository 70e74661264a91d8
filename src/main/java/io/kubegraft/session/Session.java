package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.OutageException;
import io.kubegraft.observe.Timeouts;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.run.Settling;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// One inventory and the live cluster that it speaks of, connected.
public final class Session implements AutoCloseable {
  private final ClusterSpec spec;
  private final Fleet fleet;
  private final LiveCluster cluster;
  private final int forks;
  private final Settling settling;

  private Session(
      ClusterSpec spec, Fleet fleet, LiveCluster cluster, int forks, Settling settling) {
    this.spec = spec;
    this.fleet = fleet;
    this.cluster = cluster;
    this.forks = forks;
    this.settling = settling;
  }

  /// For whoever only looks, and wants to know at once.
  public static Session look(Inventory inventory, HostLogins ssh) {
    return open(inventory, ssh, Timeouts.brief(ProcessStart.ago()), Set.of(), () -> {}, false);
  }

  public static Session open(Inventory inventory, HostLogins ssh) {
    return open(inventory, ssh, Timeouts.LONG, Set.of(), () -> {}, false);
  }

  /// @param ready done before anything is connected to
  public static Session open(
      Inventory inventory, HostLogins ssh, Operation<?> operation, Runnable ready) {
    return open(
        inventory, ssh, Timeouts.LONG, operation.leaving(), ready, operation.waitsForRestarts());
  }

  /// @param patient whether an API server that may be restarting is waited for
  private static Session open(
      Inventory inventory,
      HostLogins ssh,
      Timeouts timeouts,
      Set<String> leaving,
      Runnable ready,
      boolean patient) {
    boolean live = LiveRoles.areNeeded(inventory);
    Optional<ClusterSpec> said = live ? Optional.empty() : Optional.of(ClusterSpec.of(inventory));
    int forks = ssh.forks();
    SshFleet fleet =
        ssh.fleet(
            inventory,
            said.map(spec ->
                    spec.hosts().stream()
                        .filter(host -> !host.roles().isEmpty())
                        .map(HostSpec::name)
                        .toList())
                .orElseGet(inventory::hosts));
    inventory.sidesteps().forEach(note -> System.err.println("Note: " + note));
    ready.run();
    // SSH and the API client take most of a cold start; they get ready side by side.
    fleet.warmUp();
    KubeApi.warmUp();
    try {
      Supplier<LiveCluster> connect =
          () ->
              LiveCluster.connect(
                  fleet,
                  timeouts,
                  said.map(spec -> names(spec, Role.CONTROL_PLANE))
                      .orElseGet(() -> LiveRoles.likely(inventory)),
                  said.map(spec -> names(spec, Role.ETCD)).orElse(List.of()),
                  said.orElseGet(() -> unseen(inventory)).hosts().stream()
                      .filter(host ->
                          leaving.contains(host.name()) || leaving.contains(host.nodeName()))
                      .map(HostSpec::name)
                      .collect(Collectors.toSet()));
      Settling settling = new Settling(note -> System.err.println("Note: " + note));
      LiveCluster cluster = patient ? settling.look(connect) : connect.get();
      return new Session(
          said.orElseGet(() -> ofLive(inventory, cluster)), fleet, cluster, forks, settling);
    } catch (OutageException e) {
      fleet.close();
      throw new DownException(said.orElseGet(() -> unseen(inventory)), e.outage());
    } catch (RuntimeException e) {
      fleet.close();
      throw e;
    }
  }

  /// Where the inventory's groups have names of their own.
  private static ClusterSpec ofLive(Inventory inventory, LiveCluster cluster) {
    // Where kubeadm runs etcd, it comes with the control plane.
    Set<String> members =
        cluster.api().settings().etcdEndpoints().isEmpty()
            ? Set.of()
            : cluster.etcd().state().members().stream()
                .flatMap(member -> member.peerUrls().stream())
                .map(HostPort::hostOfUrl)
                .collect(Collectors.toSet());
    LiveRoles.Told told =
        LiveRoles.of(
            inventory,
            cluster.api().nodes().all().stream()
                .map(node ->
                    new LiveRoles.Live(
                        node.name(),
                        node.addresses(),
                        node.controlPlane(),
                        !ControlPlaneTaints.carriesAny(node),
                        node.addresses().stream().anyMatch(members::contains)))
                .toList());
    if (!told.meanings().isEmpty()) {
      System.err.println(
          "Note: groups mean what their hosts are in the cluster; "
              + String.join(", ", told.meanings()));
    }
    return told.spec();
  }

  private static ClusterSpec unseen(Inventory inventory) {
    return ClusterSpec.of(LiveRoles.unseen(inventory));
  }

  private static List<String> names(ClusterSpec spec, Role role) {
    return spec.with(role).stream().map(HostSpec::name).toList();
  }

  public Settling settling() {
    return settling;
  }

  public Diagram diagram(ClusterState state) {
    return Diagram.of(spec, state, cluster.api().configMaps().kubeProxyServer());
  }

  public ClusterSpec spec() {
    return spec;
  }

  public Fleet fleet() {
    return fleet;
  }

  public LiveCluster cluster() {
    return cluster;
  }

  public int forks() {
    return forks;
  }

  @Override
  public void close() {
    cluster.close();
    fleet.close();
  }
}
