package io.kubegraft.plan;

import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Handling;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Part;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What shall happen. With refusals there are no steps: nothing is done.
///
/// @param refusals why nothing at all may be done
/// @param leftOut hosts that should be grafted and can't be, each with the reason; the others go on
/// @param notes what the operator should know and what changes nothing
/// @param opens inventory names of the hosts that the steps open
/// @param impacts who will notice the run
public record Plan(
    List<Step> steps,
    List<Refusal> refusals,
    List<LeftOut> leftOut,
    List<Note> notes,
    SortedSet<String> opens,
    List<Impact> impacts) {
  public Plan {
    steps = List.copyOf(steps);
    refusals = List.copyOf(refusals);
    leftOut = List.copyOf(leftOut);
    notes = List.copyOf(notes);
    impacts = List.copyOf(impacts);
    opens = java.util.Collections.unmodifiableSortedSet(new TreeSet<>(opens));
  }

  public Plan(
      List<Step> steps,
      List<Refusal> refusals,
      List<LeftOut> leftOut,
      List<Note> notes,
      SortedSet<String> opens) {
    this(steps, refusals, leftOut, notes, opens, List.of());
  }

  public Plan withSteps(List<Step> others) {
    return new Plan(others, refusals, leftOut, notes, opens, impacts);
  }

  public Plan contacting(Collection<String> hosts) {
    SortedSet<String> all = new TreeSet<>(opens);
    all.addAll(hosts);
    return new Plan(steps, refusals, leftOut, notes, all, impacts);
  }

  public Plan withImpacts(List<Impact> more) {
    return new Plan(
        steps,
        refusals,
        leftOut,
        notes,
        opens,
        Stream.concat(impacts.stream(), more.stream()).toList());
  }

  /// Nothing is done, for one reason.
  public static Plan refused(Refusal why) {
    return refused(List.of(why));
  }

  public static Plan refused(List<Refusal> why) {
    return new Plan(List.of(), why, List.of(), List.of(), new TreeSet<>());
  }

  public Plan with(LeftOut host) {
    return new Plan(
        steps,
        refusals,
        Stream.concat(leftOut.stream(), Stream.of(host)).toList(),
        notes,
        opens,
        impacts);
  }

  public Plan with(Note note) {
    return new Plan(
        steps,
        refusals,
        leftOut,
        Stream.concat(notes.stream(), Stream.of(note)).toList(),
        opens,
        impacts);
  }

  /// Hosts that become what they are not yet: a worker, a control plane, a member of etcd; in
  /// order.
  public List<String> newcomers() {
    return steps.stream()
        .filter(step -> joins(step.action()))
        .map(Step::host)
        .distinct()
        .sorted()
        .toList();
  }

  /// Hosts that are taken out of the cluster, in order; those of which only the host is left to be
  /// cleaned among them, and not those that only leave etcd and stay a node.
  public List<String> leavers() {
    List<String> demoted =
        steps.stream()
            .filter(step -> step.action().has(Effect.Demotes.class))
            .map(Step::host)
            .toList();
    return steps.stream()
        .filter(step -> !demoted.contains(step.host()))
        .filter(step -> step.action().has(Effect.RemovesHost.class))
        .map(Step::host)
        .distinct()
        .sorted()
        .toList();
  }

  /// Hosts that are part of the cluster and get something changed, in order.
  public List<String> changed() {
    List<String> others = Stream.concat(newcomers().stream(), leavers().stream()).toList();
    return steps.stream()
        .filter(step -> step.part().phase() != Phase.RECHECK)
        .map(Step::host)
        .filter(host -> !others.contains(host))
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean joins(Action action) {
    return action.has(Effect.JoinsWorker.class)
        || action.has(Effect.JoinsControlPlane.class)
        || action.has(Effect.AddsLearner.class);
  }

  /// The effects of one type, in the order of the steps.
  public <E extends Effect> Stream<E> effects(Class<E> type) {
    return steps.stream().flatMap(step -> step.action().effect(type).stream());
  }

  /// The steps of each part that has any, in the order in which they are shown.
  public Map<Part, List<Step>> parts() {
    List<Part> order = steps.stream().map(Step::part).distinct().toList();
    // Steps of several new hosts are mixed in the list, so their parts are sorted.
    Iterator<Part> sorted =
        order.stream()
            .filter(part -> part.phase().isOfGrowth())
            .sorted(Comparator.comparing(Part::phase))
            .iterator();
    Map<Part, List<Step>> all = steps.stream().collect(Collectors.groupingBy(Step::part));
    Map<Part, List<Step>> parts = new LinkedHashMap<>();
    for (Part first : order) {
      Part part = first.phase().isOfGrowth() ? sorted.next() : first;
      parts.put(part, all.getOrDefault(part, List.of()));
    }
    return parts;
  }

  public boolean isWatched() {
    return steps.stream()
        .anyMatch(step -> step.action().handling().watched() == Handling.Watched.WITH_WATCH);
  }

  public boolean nothingToDo() {
    return steps.isEmpty() && refusals.isEmpty() && leftOut.isEmpty();
  }

  public List<Disruption> disruptions() {
    return steps.stream()
        .map(Step::disrupts)
        .filter(disruption -> !(disruption instanceof Disruption.None))
        .toList();
  }
}
