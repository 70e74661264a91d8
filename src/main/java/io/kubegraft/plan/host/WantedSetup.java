package io.kubegraft.plan.host;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.inventory.HostSpec;
import java.util.List;
import java.util.Optional;

/// What a newcomer's system gets beyond what Kubernetes can't do without, as Kubespray gives it.
///
/// @param hostname the name that it gets, where it is not to keep its own
/// @param usualPackages those of {@link Tools#PACKAGES} that the donor has
/// @param extraPackages those that the inventory asks for
/// @param keepsFapolicyd whether fapolicyd is meant to be on
public record WantedSetup(
    Optional<String> hostname,
    List<String> usualPackages,
    List<String> extraPackages,
    boolean keepsFapolicyd) {
  static final WantedSetup NONE = new WantedSetup(Optional.empty(), List.of(), List.of(), false);

  public WantedSetup {
    usualPackages = List.copyOf(usualPackages);
    extraPackages = List.copyOf(extraPackages);
  }

  /// @param state in which both hosts were looked at
  public static WantedSetup of(HostSpec host, HostSpec donor, ClusterState state) {
    HostFacts donors = state.facts(donor.name()).orElseThrow();
    return new WantedSetup(
        OwnName.wanted(host, donor, state),
        Tools.PACKAGES.stream().filter(donors.packages().installed()::contains).toList(),
        host.setup().packages(),
        !host.setup().stopsFapolicyd() || donors.hasFapolicyd());
  }
}
