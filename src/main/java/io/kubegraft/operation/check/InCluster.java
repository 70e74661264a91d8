package io.kubegraft.operation.check;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.LiveRoles;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.plan.host.ExistingRole;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.view.CheckText;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// What `kubegraft check` says of hosts that are part of a cluster already: of this one, which is
/// that of the inventory's first control plane that can be read, or of another. No command that
/// stops anything is ever among it.
///
/// @param ca of this cluster; empty where no control plane tells
/// @param members hosts of the inventory's group etcd
public record InCluster(Optional<String> ca, Set<String> members) {
  private enum Whose {
    THIS,
    ANOTHER,
    UNKNOWN
  }

  /// @param known what hosts that were looked at already are
  public static InCluster of(
      Inventory inventory, Fleet fleet, int forks, Map<String, ExistingRole> known) {
    Inventory grouped = inventory.withKubesprayGroups();
    List<String> planes = LiveRoles.declared(grouped);
    Map<String, String> fingerprints = new HashMap<>();
    known.forEach((name, belonging) ->
        belonging.ca().ifPresent(fingerprint -> fingerprints.put(name, fingerprint)));
    fleet
        .each(
            planes.stream().filter(name -> !known.containsKey(name)).toList(), forks, InCluster::ca)
        .forEach((name, outcome) -> {
          if (outcome instanceof Fleet.Outcome.Done<Optional<String>>(var found)) {
            found.ifPresent(fingerprint -> fingerprints.put(name, fingerprint));
          }
        });
    return new InCluster(
        planes.stream().map(fingerprints::get).filter(Objects::nonNull).findFirst(),
        new HashSet<>(grouped.hostsOf("etcd")));
  }

  /// Empty, too, where it can't be told: then the next control plane is asked.
  static Optional<String> ca(Host host) {
    try {
      return new HostProbe().look(host, HostProbe.Ask.standard()).cluster().kubeletCa();
    } catch (RemoteException | ObserveException e) {
      return Optional.empty();
    }
  }

  /// Empty where the host is to be checked like any other: what is left there of another cluster
  /// doesn't run.
  public Optional<CheckText.HostCheck> told(String host, ExistingRole is) {
    Whose whose = whose(host, is);
    if (whose == Whose.THIS) {
      return Optional.of(
          is.inService()
              ? new CheckText.InCluster("is " + is.as() + " of this cluster", true, Next.none())
              : new CheckText.InCluster(
                  "belongs to this cluster as %s, but %s"
                      .formatted(is.as(), String.join(", ", is.atRest())),
                  false,
                  Next.on(host, "systemctl start " + String.join(" ", is.unitsAtRest()))
                      .as("to put it into service")
                      .then(Next.kubegraft("remove " + host).as("to remove it from the cluster"))));
    }
    if (!is.inService()) {
      return Optional.empty();
    }
    Next leave =
        Next.words(
            "to add it to this cluster, first remove it from its own, with that cluster's tools;"
                + " if it is the wrong host, correct its address in the inventory");
    return Optional.of(
        whose == Whose.ANOTHER
            ? new CheckText.InCluster(
                "is in service as " + is.as() + " of another cluster" + is.cluster(), false, leave)
            : new CheckText.InCluster(
                "is in service as " + is.as() + " of a cluster" + is.cluster(), false, leave));
  }

  private Whose whose(String host, ExistingRole is) {
    if (is.ca().isEmpty()) {
      // Only etcd runs there, whose files don't name the cluster.
      return members.contains(host) ? Whose.THIS : Whose.UNKNOWN;
    }
    return ca.map(is.ca().get()::equals)
        .map(same -> same ? Whose.THIS : Whose.ANOTHER)
        .orElse(Whose.UNKNOWN);
  }
}
