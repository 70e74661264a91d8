package io.kubegraft.plan.reboot;

import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.RebootAction;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// What was asked for.
///
/// @param hosts inventory names; empty means all
/// @param pending whether pods may wait while their node is away
/// @param outage whether the API may be away
/// @param daemonSets that nodes may come back without
public record RebootRequest(
    Optional<Set<String>> hosts,
    boolean ifRequired,
    Optional<RebootAction.Run> command,
    int bootSeconds,
    int atOnce,
    Optional<String> check,
    Eviction eviction,
    boolean pending,
    boolean outage,
    Set<String> daemonSets,
    boolean skipTrial) {
  public boolean covers(String host) {
    return hosts.map(named -> named.contains(host)).orElse(true);
  }

  /// The same for a command that continues this one, whatever more it accepts.
  public String round() {
    return Integer.toHexString(
        (hosts.map(named -> String.join(",", new TreeSet<>(named))).orElse("")
                + " "
                + ifRequired
                + " "
                + command.map(RebootAction.Run::command).orElse(""))
            .hashCode());
  }
}
