package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.Many;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.session.DownException;
import io.kubegraft.session.HostAccess;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.Session;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// The hosts whose certificates are read, found with the API or without it. What a host is, its
/// files tell.
public record CertificateHosts(
    ClusterSpec spec, List<String> names, Fleet fleet, int forks, Runnable closing)
    implements HostAccess {

  /// The API is asked only where the inventory has groups of its own.
  public static CertificateHosts of(Inventory inventory, HostLogins ssh) {
    if (!LiveRoles.areNeeded(inventory) || inventory.hosts().isEmpty()) {
      ClusterSpec spec = ClusterSpec.of(inventory);
      return of(spec, spec.namesWithRole(), inventory, ssh);
    }
    try {
      Session session = Session.open(inventory, ssh);
      return new CertificateHosts(
          session.spec(),
          session.spec().namesWithRole(),
          session.fleet(),
          session.forks(),
          session::close);
    } catch (DownException down) {
      Set<String> unusable = ssh.unusable(inventory).keySet();
      List<String> names =
          LiveRoles.possible(inventory).stream().filter(host -> !unusable.contains(host)).toList();
      List<String> others =
          inventory.hosts().stream()
              .filter(host -> !names.contains(host) && !unusable.contains(host))
              .toList();
      if (!others.isEmpty()) {
        System.err.println(
            "Note: no API server is available to list the nodes. Skipped, because the inventory"
                + " gives them no role: "
                + Many.names(others)
                + ". The host variable kubernetes_role=node includes them");
      }
      return of(down.spec(), names, inventory, ssh);
    }
  }

  public static CertificateHosts of(
      ClusterSpec spec, List<String> names, Inventory inventory, HostLogins ssh) {
    SshFleet fleet = ssh.fleet(inventory, names);
    fleet.warmUp();
    return new CertificateHosts(spec, names, fleet, ssh.forks(), fleet::close);
  }

  public CertificateSurvey survey() {
    return CertificateProbe.survey(fleet, names, forks);
  }

  /// Workers are not asked for this.
  public boolean needRevival() {
    Set<String> workers =
        spec.hosts().stream()
            .filter(host -> host.roles().equals(Set.of(Role.WORKER)))
            .map(HostSpec::name)
            .collect(Collectors.toSet());
    return CertificateProbe.survey(
            fleet, names.stream().filter(host -> !workers.contains(host)).toList(), forks)
        .needsRevival();
  }

  @Override
  public void close() {
    closing.run();
  }
}
