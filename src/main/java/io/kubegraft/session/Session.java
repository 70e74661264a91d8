package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.OutageException;
import io.kubegraft.observe.Timeouts;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.CorruptionProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.run.Settling;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// One inventory and the live cluster that it speaks of, connected.
public final class Session implements HostAccess {
  private final Inventory inventory;
  private final ClusterSpec spec;
  private final Fleet fleet;
  private final LiveCluster cluster;
  private final int forks;
  private final Settling settling;
  private final DonorFiles donors = new DonorFiles();

  private Session(
      Inventory inventory,
      ClusterSpec spec,
      Fleet fleet,
      LiveCluster cluster,
      int forks,
      Settling settling) {
    this.inventory = inventory;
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
      Inventory inventory, HostLogins ssh, ClusterOperation<?> operation, Runnable ready) {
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
    Optional<ClusterSpec> said =
        LiveRoles.areNeeded(inventory) && !inventory.hosts().isEmpty()
            ? Optional.empty()
            : Optional.of(ClusterSpec.of(inventory));
    int forks = ssh.forks();
    Map<String, InventoryException> unusable =
        said.isPresent() ? Map.of() : ssh.unusable(inventory);
    List<String> planes =
        said.map(spec -> names(spec, Role.CONTROL_PLANE))
            .orElseGet(() -> LiveRoles.likely(inventory));
    if (unusable.keySet().containsAll(planes)) {
      requireLogins(planes, unusable);
    }
    SshFleet fleet =
        ssh.fleet(
            inventory,
            said.map(ClusterSpec::namesWithRole)
                .orElseGet(() ->
                    inventory.hosts().stream().filter(it -> !unusable.containsKey(it)).toList()));
    inventory.sidesteps().forEach(note -> System.err.println("Note: " + note));
    ready.run();
    // SSH and the API client take most of a cold start; they get ready side by side.
    fleet.warmUp();
    KubeApi.warmUp();
    try {
      Settling settling = new Settling(note -> System.err.println("Note: " + note));
      List<String> members = said.map(spec -> names(spec, Role.ETCD)).orElse(List.of());
      BiFunction<List<String>, Set<String>, LiveCluster> connect =
          (among, last) -> {
            Supplier<LiveCluster> search =
                () -> LiveCluster.connect(fleet, timeouts, among, members, last);
            return patient ? settling.look(search) : search.get();
          };
      LiveCluster cluster =
          connect.apply(planes, said.map(spec -> hostsOf(leaving, spec)).orElse(leaving));
      LiveSpec live = new LiveSpec(inventory, cluster, fleet, forks);
      ClusterSpec spec = said.map(live::ofKubesprays).orElseGet(live::ofOwnGroups);
      requireLogins(spec.namesWithRole(), unusable);
      // Only now it is known who the control planes are, and which of them are to leave.
      List<String> real = names(spec, Role.CONTROL_PLANE);
      Set<String> last = hostsOf(leaving, spec);
      String coordinator = cluster.coordinator().name();
      if (!said.equals(Optional.of(spec))
          && (last.contains(coordinator) || !real.contains(coordinator))) {
        cluster.close();
        cluster = connect.apply(real, last);
      }
      return new Session(inventory, spec, fleet, cluster.among(real), forks, settling);
    } catch (OutageException e) {
      try (fleet) {
        List<String> up =
            e.outage().hosts().entrySet().stream()
                .filter(host -> host.getValue().login().isHealthy())
                .map(Map.Entry::getKey)
                .toList();
        throw new DownException(
            said.orElseGet(() -> LiveRoles.unseen(inventory)),
            e.outage(),
            e.outage().etcd().hasQuorum() ? Map.of() : CorruptionProbe.survey(fleet, up, forks),
            CertificateProbe.ofFiles(fleet, up, forks),
            MemberDataProbe.restoring(fleet, up, forks));
      }
    } catch (RuntimeException e) {
      fleet.close();
      throw e;
    }
  }

  private static void requireLogins(List<String> hosts, Map<String, InventoryException> unusable) {
    for (String host : hosts) {
      InventoryException why = unusable.get(host);
      if (why != null) {
        throw why;
      }
    }
  }

  /// @param names of hosts, or of their nodes
  private static Set<String> hostsOf(Set<String> names, ClusterSpec spec) {
    return spec.hosts().stream()
        .filter(host -> names.contains(host.name()) || names.contains(host.nodeName()))
        .map(HostSpec::name)
        .collect(Collectors.toSet());
  }

  private static List<String> names(ClusterSpec spec, Role role) {
    return spec.with(role).stream().map(HostSpec::name).toList();
  }

  Inventory inventory() {
    return inventory;
  }

  public DonorFiles donors() {
    return donors;
  }

  public Settling settling() {
    return settling;
  }

  public Diagram diagram(ClusterState state) {
    return Diagram.of(spec, state, cluster.api().configMaps().kubeProxyServer());
  }

  @Override
  public ClusterSpec spec() {
    return spec;
  }

  @Override
  public Fleet fleet() {
    return fleet;
  }

  public LiveCluster cluster() {
    return cluster;
  }

  @Override
  public int forks() {
    return forks;
  }

  @Override
  public void close() {
    cluster.close();
    fleet.close();
  }
}
