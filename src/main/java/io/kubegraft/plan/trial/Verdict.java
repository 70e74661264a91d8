package io.kubegraft.plan.trial;

import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whose fault each failure of a trial is.
///
/// A failure is a node's fault if the same works with another node in its place, and fails with no
/// sibling there. What fails on a sibling as well is the cluster's way, such as a NetworkPolicy,
/// and only a note. Where a sibling exists and could not be compared, it is a fault: unknown is not
/// healthy.
///
/// @param faults of the nodes on trial, by node and kind
/// @param notes failures that are the fault of none of them, by kind
public record Verdict(List<Attempt> attempts, List<Finding> faults, List<Finding> notes) {
  private static final String POD_NETWORK_ADVICE =
      "allow the pod network on every node: open its overlay's UDP port, and let the firewall"
          + " forward the pod subnet (with firewalld, add it to the zone trusted)";

  public Verdict {
    attempts = List.copyOf(attempts);
    faults = List.copyOf(faults);
    notes = List.copyOf(notes);
  }

  /// Failures of one kind.
  ///
  /// @param node whose fault they are; empty for a note
  /// @param why what happened to the first of them
  /// @param cause a failure between pods that explains them
  public record Finding(String node, List<Attempt> failures, String why, Optional<Attempt> cause) {
    public Finding {
      failures = List.copyOf(failures);
    }

    public Attempt first() {
      return failures.getFirst();
    }

    public Finding because(String more) {
      return new Finding(node, failures, more, cause);
    }

    public String inWords() {
      List<String> more =
          failures.stream()
              .map(each -> node.isEmpty() ? each.from() : each.other(node))
              .distinct()
              .skip(1)
              .toList();
      return cause
              .map(it -> "no pod reaches another (" + it.failure().orElseThrow() + "), so ")
              .orElse("")
          + first().kind().failed()
          + ": "
          + why
          + (more.isEmpty()
              ? ""
              : "; the same " + (node.isEmpty() ? "on " : "with ") + Many.names(more));
    }
  }

  /// @param tried the nodes on trial; all others in the attempts are siblings
  /// @param alone whether there is no other node to compare with
  public static Verdict of(List<Attempt> attempts, Set<String> tried, boolean alone) {
    Map<String, List<Attempt>> faults = new LinkedHashMap<>();
    List<Attempt> notes = new ArrayList<>();
    attempts.stream()
        .filter(attempt -> !attempt.works())
        .sorted(Comparator.comparing(Attempt::kind))
        .forEach(failure -> {
          List<String> guilty = atFault(failure, attempts, tried, alone);
          guilty.forEach(node -> faults.computeIfAbsent(node, _ -> new ArrayList<>()).add(failure));
          if (guilty.isEmpty()) {
            notes.add(failure);
          }
        });
    List<Finding> findings =
        faults.entrySet().stream().flatMap(of -> byKind(of.getKey(), of.getValue())).toList();
    Optional<Attempt> cause = noPodReachesAnother(attempts, notes);
    if (cause.isPresent() && findings.stream().anyMatch(it -> it.first().kind() == Kind.DNS)) {
      // DNS then works only on the nodes that run CoreDNS. The node still fails, since its
      // workloads would too, but the fix is the pod network's and not port 53.
      findings =
          findings.stream()
              .map(it ->
                  it.first().kind() == Kind.DNS
                      ? new Finding(it.node(), it.failures(), it.why(), cause)
                      : it)
              .toList();
      notes.removeIf(it -> it.kind() == Kind.POD);
    }
    return new Verdict(attempts, findings, byKind("", notes).toList());
  }

  /// The first failure between pods that is no single node's fault, if no such attempt worked.
  private static Optional<Attempt> noPodReachesAnother(List<Attempt> all, List<Attempt> notes) {
    return all.stream().anyMatch(it -> it.kind() == Kind.POD && it.works())
        ? Optional.empty()
        : notes.stream().filter(it -> it.kind() == Kind.POD).findFirst();
  }

  private static Stream<Finding> byKind(String node, Collection<Attempt> failures) {
    return failures.stream()
        .collect(Collectors.groupingBy(Attempt::kind, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(same ->
            new Finding(node, same, same.getFirst().failure().orElseThrow(), Optional.empty()));
  }

  private static List<String> atFault(
      Attempt failure, List<Attempt> all, Set<String> tried, boolean alone) {
    List<String> ends =
        Stream.of(failure.from(), failure.to()).distinct().filter(tried::contains).toList();
    if (failure.kind() == Kind.ASK) {
      return ends;
    }
    // A request that waits for its approval was named when the node joined.
    if (failure.kind() == Kind.SERVING) {
      return List.of();
    }
    if ((failure.kind() == Kind.API_SERVICE || failure.kind() == Kind.API_SERVER)
        && noPodLeavesItsNode(all)) {
      return List.of();
    }
    if (ends.stream().allMatch(node -> inPlaceOf(node, failure, all).isEmpty())) {
      return alone ? List.of() : withoutComparison(failure, ends, all);
    }
    return ends.stream()
        .filter(node -> {
          String end = failure.other(node);
          List<Attempt> others = inPlaceOf(node, failure, all);
          return others.stream().anyMatch(Attempt::works)
              && others.stream().allMatch(it -> it.works() || tried.contains(it.other(end)));
        })
        .toList();
  }

  /// As under a NetworkPolicy that denies all. Some pod networks spare packets for the pod's own
  /// node, so that a pod beside an API server still reaches it: that is nothing to compare with.
  private static boolean noPodLeavesItsNode(List<Attempt> all) {
    List<Attempt> leaving =
        all.stream()
            .filter(it ->
                it.kind() == Kind.POD
                    || (it.kind() == Kind.API_SERVER && !it.from().equals(it.to())))
            .toList();
    long pods =
        leaving.stream().filter(it -> it.kind() == Kind.POD).map(Attempt::to).distinct().count();
    // Of two pods one may be cut off.
    return pods > 2 && leaving.stream().noneMatch(Attempt::works);
  }

  /// The other end may be a sibling that others reach, or that reaches others.
  private static List<String> withoutComparison(
      Attempt failure, List<String> ends, List<Attempt> all) {
    boolean ofOtherEnd =
        Stream.of(failure.from(), failure.to())
            .filter(node -> !node.isEmpty() && !ends.contains(node))
            .flatMap(node -> inPlaceOf(node, failure, all).stream())
            .anyMatch(Attempt::works);
    return ofOtherEnd ? List.of() : ends;
  }

  /// The same attempt with another node in the place of this one.
  private static List<Attempt> inPlaceOf(String node, Attempt failure, List<Attempt> all) {
    boolean sender = failure.from().equals(node);
    List<Attempt> same = withEnd(failure, node, sender, all);
    // A pod on a host that is not opened only answers.
    return same.isEmpty() && failure.kind().isBetweenPods()
        ? withEnd(failure, node, !sender, all)
        : same;
  }

  private static List<Attempt> withEnd(
      Attempt failure, String node, boolean sender, List<Attempt> all) {
    String end = failure.other(node);
    return all.stream()
        .filter(it -> it.kind() == failure.kind())
        .filter(it -> (sender ? it.to() : it.from()).equals(end))
        .filter(it -> !(sender ? it.from() : it.to()).equals(node))
        .toList();
  }

  /// What to do about faults.
  public static Next next(List<Finding> faults) {
    return Next.all(
        faults.stream()
            .map(fault ->
                Next.words(
                    fault.cause().isPresent()
                        ? POD_NETWORK_ADVICE
                        : fault.first().kind().advice())));
  }

  public Verdict with(List<Finding> otherFaults) {
    return new Verdict(attempts, otherFaults, notes);
  }

  /// Of several trials.
  public static Verdict all(List<Verdict> many) {
    return new Verdict(
        many.stream().flatMap(it -> it.attempts.stream()).toList(),
        many.stream().flatMap(it -> it.faults.stream()).toList(),
        byKind(
                "",
                many.stream()
                    .flatMap(it -> it.notes.stream())
                    .flatMap(note -> note.failures().stream())
                    .distinct()
                    .toList())
            .toList());
  }
}
