package io.kubegraft.cluster.checks;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The cluster before a run, and what the run has changed since. It lists only the exceptions, so
/// it stays small: every other check passed.
///
/// @param command the first word of the command that made it; only the same command resumes it
/// @param started by the API server's clock
/// @param audiences of a service account token before the run. The token itself is never stored
/// @param skipped checks that did not pass before the run
/// @param tolerated checks whose failure is announced, or has another cause
public record Baseline(
    String command,
    Instant started,
    List<String> audiences,
    Set<Check> skipped,
    Set<Check> tolerated,
    List<HostChange> changes) {

  /// @param newServers nodes whose API servers the run adds. They need not pass what fails through
  ///   an existing one
  public static Baseline of(
      String command,
      Instant started,
      List<String> audiences,
      List<CheckResult> results,
      Set<String> newServers) {
    Set<Check> skipped = new HashSet<>();
    for (CheckResult result : results) {
      Check check = result.check();
      if (result.status() == CheckResult.Status.PASSED) {
        continue;
      }
      skipped.add(check);
      if (check.kind().isPerServer() && !check.via().isEmpty()) {
        newServers.forEach(node -> skipped.add(new Check(check.kind(), node, check.target())));
      }
    }
    return new Baseline(command, started, audiences, skipped, Set.of(), List.of());
  }

  /// @param run when it began
  /// @param suspects a little before the oldest change that is still a suspect. What happened to a
  ///   workload since then is a better explanation of its failure than the change
  public record Times(Instant run, Instant suspects) {}

  public Times times(Instant now) {
    Instant oldest = now;
    for (HostChange change : changes) {
      if (change.isSuspectAt(now) && change.opened().isBefore(oldest)) {
        oldest = change.opened();
      }
    }
    return new Times(
        started, Collections.max(List.of(started, oldest.minus(HostChange.LEAD_TIME))));
  }

  public boolean passedBefore(Check check) {
    return !skipped.contains(check) && !skipped.contains(Check.of(check.kind()));
  }

  public Baseline skipping(Collection<Check> checks) {
    return new Baseline(command, started, audiences, union(skipped, checks), tolerated, changes);
  }

  public Baseline tolerating(Collection<Check> checks) {
    return new Baseline(command, started, audiences, skipped, union(tolerated, checks), changes);
  }

  public Baseline noLongerTolerating(Set<Check> checks) {
    Set<Check> rest = new HashSet<>(tolerated);
    rest.removeAll(checks);
    return new Baseline(command, started, audiences, skipped, rest, changes);
  }

  private static Set<Check> union(Set<Check> known, Collection<Check> more) {
    if (known.containsAll(more)) {
      return known;
    }
    Set<Check> all = new HashSet<>(known);
    all.addAll(more);
    return all;
  }

  public Optional<HostChange> unverifiedChange(String host) {
    return unverifiedChanges().stream().filter(it -> it.host().equals(host)).findFirst();
  }

  public List<HostChange> unverifiedChanges() {
    return changes.stream().filter(change -> change.verified().isEmpty()).toList();
  }

  /// Replaces the host's unverified change, and forgets those that are no longer suspects.
  public Baseline with(HostChange change, Instant now) {
    List<HostChange> kept = new ArrayList<>(changes);
    kept.removeIf(
        it -> !it.isSuspectAt(now) || (it.host().equals(change.host()) && it.verified().isEmpty()));
    kept.add(change);
    return new Baseline(command, started, audiences, skipped, tolerated, List.copyOf(kept));
  }

  /// @param time empty to mark the selected changes as unverified again
  public Baseline withVerified(Predicate<HostChange> selected, Optional<Instant> time) {
    List<HostChange> marked =
        changes.stream().map(it -> selected.test(it) ? it.withVerified(time) : it).toList();
    return new Baseline(command, started, audiences, skipped, tolerated, marked);
  }
}
