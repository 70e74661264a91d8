package io.kubegraft.plan;

import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a plan that is made once more wants otherwise than it did before, as far as their {@link
/// PlanFingerprint} goes.
///
/// @param less steps that need no longer be done
/// @param more what is to be done now and was not, or is done otherwise; hosts that are left out
///   now; reasons to refuse: each as a line
public record PlanDifference(List<String> less, List<String> more) {
  private static final int FEW = 3;
  private static final int MOST = 20;

  public PlanDifference {
    less = List.copyOf(less);
    more = List.copyOf(more);
  }

  public static PlanDifference between(Plan before, Plan now) {
    return between(PlanFingerprint.of(before), PlanFingerprint.of(now));
  }

  public static PlanDifference between(PlanFingerprint before, PlanFingerprint now) {
    Map<String, PlanFingerprint.Item> old = byId(before);
    Map<String, PlanFingerprint.Item> fresh = byId(now);
    List<String> more = new ArrayList<>();
    now.refused().stream()
        .filter(refusal -> !before.refused().contains(refusal))
        .forEach(refusal -> more.add("now refused: " + refusal));
    Set<String> out =
        before.leftOut().stream().map(PlanFingerprint.Out::host).collect(Collectors.toSet());
    now.leftOut().stream()
        .filter(left -> !out.contains(left.host()))
        .forEach(left -> more.add("now skipped: " + Problem.on(left.host(), left.what())));
    more.addAll(changed(old, fresh));
    more.addAll(byHost("new: ", without(fresh, old)));
    return new PlanDifference(byHost("no longer needed: ", without(old, fresh)), more);
  }

  /// What is done otherwise. A change that no words tell is told only of a host of which there is
  /// nothing else to tell: it is most often the same one.
  private static List<String> changed(
      Map<String, PlanFingerprint.Item> old, Map<String, PlanFingerprint.Item> fresh) {
    Map<String, List<String>> told = new LinkedHashMap<>();
    Map<String, String> untold = new LinkedHashMap<>();
    for (PlanFingerprint.Item step : fresh.values()) {
      PlanFingerprint.Item was = old.getOrDefault(step.id(), step);
      String change = "changed: " + step.host() + ": " + step.what();
      if (!was.what().equals(step.what())) {
        told.computeIfAbsent(step.host(), _ -> new ArrayList<>())
            .add(change + "; before: " + was.what());
      } else if (!was.content().equals(step.content())) {
        untold.putIfAbsent(step.host(), change + " (other files, names, addresses or labels)");
      }
    }
    untold.forEach((host, line) -> told.computeIfAbsent(host, _ -> List.of(line)));
    return told.values().stream().flatMap(List::stream).toList();
  }

  private static List<PlanFingerprint.Item> without(
      Map<String, PlanFingerprint.Item> steps, Map<String, PlanFingerprint.Item> others) {
    return steps.values().stream().filter(step -> !others.containsKey(step.id())).toList();
  }

  /// A few steps of a host one by one, many by their number.
  private static List<String> byHost(String lead, List<PlanFingerprint.Item> steps) {
    Map<String, List<PlanFingerprint.Item>> hosts = new LinkedHashMap<>();
    steps.forEach(step -> hosts.computeIfAbsent(step.host(), _ -> new ArrayList<>()).add(step));
    return hosts.entrySet().stream()
        .flatMap(host ->
            host.getValue().size() <= FEW
                ? host.getValue().stream()
                    .map(step -> lead + host.getKey() + ": " + step.headline())
                : Stream.of(
                    lead
                        + host.getKey()
                        + ": "
                        + host.getValue().size()
                        + " steps, from \""
                        + host.getValue().getFirst().headline()
                        + "\" to \""
                        + host.getValue().getLast().headline()
                        + "\""))
        .toList();
  }

  public boolean isNone() {
    return less.isEmpty() && more.isEmpty();
  }

  /// Whether all that is to be done now was in the plan before.
  public boolean isOnlyLess() {
    return more.isEmpty();
  }

  /// All of it; of a great many the first, and how many more there are.
  public List<String> lines() {
    List<String> all = Stream.concat(more.stream(), less.stream()).toList();
    return all.size() <= MOST + 1
        ? all
        : Stream.concat(all.stream().limit(MOST), Stream.of("and " + (all.size() - MOST) + " more"))
            .toList();
  }

  private static Map<String, PlanFingerprint.Item> byId(PlanFingerprint plan) {
    Map<String, PlanFingerprint.Item> steps = new LinkedHashMap<>();
    plan.steps().forEach(step -> steps.put(step.id(), step));
    return steps;
  }
}
