package io.kubegraft.plan.upgrade;

import io.kubegraft.plan.step.Eviction;
import io.kubegraft.release.Companions;
import java.util.Optional;
import java.util.Set;

/// What was asked for.
///
/// @param folder with the releases, as it was typed
/// @param limit inventory names of those whose kubelets may be changed (`--limit`); empty means all
/// @param atOnce so many workers are away at the same time, once the first ones are done
/// @param check the operator's command that is run after each step of the way (`--check`)
/// @param pause whether the operator is asked between passes (`--pause`)
/// @param pending whether pods may wait while their node is upgraded (`--accept-pending`)
/// @param daemonSets `namespace/name` of those whose pods nodes may go without
///   (`--accept-daemonset`)
/// @param removedApis `group/version` of those that may go although they were used
///   (`--accept-removed-api`)
/// @param skipTrial whether nodes are uncordoned untried (`--skip-smoke-test`)
public record UpgradeRequest(
    WantedVersion to,
    String folder,
    Companions companions,
    Optional<Set<String>> limit,
    int atOnce,
    Optional<String> check,
    boolean pause,
    Eviction eviction,
    boolean pending,
    Set<String> daemonSets,
    Set<String> removedApis,
    boolean skipTrial) {
  public UpgradeRequest {
    limit = limit.map(Set::copyOf);
    daemonSets = Set.copyOf(daemonSets);
    removedApis = Set.copyOf(removedApis);
  }

  /// The same for another version.
  public UpgradeRequest to(WantedVersion other) {
    return with(other, limit);
  }

  /// The same for all hosts.
  UpgradeRequest unlimited() {
    return with(to, Optional.empty());
  }

  private UpgradeRequest with(WantedVersion other, Optional<Set<String>> hosts) {
    return new UpgradeRequest(
        other,
        folder,
        companions,
        hosts,
        atOnce,
        check,
        pause,
        eviction,
        pending,
        daemonSets,
        removedApis,
        skipTrial);
  }

  public boolean covers(String host) {
    return limit.map(hosts -> hosts.contains(host)).orElse(true);
  }
}
