package io.kubegraft.view.plan;

import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Many;
import io.kubegraft.view.text.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What a list of disruptions restarts, and what it changes in etcd.
///
/// @param shapes etcd before, and after each change
public record Disruptions(
    List<String> restarts,
    List<String> evictions,
    List<String> memberships,
    List<EtcdShape> shapes) {
  public static Disruptions of(List<Disruption> disruptions) {
    List<String> restarts = new ArrayList<>();
    List<String> evictions = new ArrayList<>();
    List<String> memberships = new ArrayList<>();
    List<EtcdShape> shapes = new ArrayList<>();
    for (Disruption disruption : disruptions) {
      switch (disruption) {
        case Disruption.None() -> {}
        case Disruption.Evicts(List<String> workloads, String host) ->
            evictions.add("pods of " + Many.names(workloads) + " from " + host);
        case Disruption.Restarts it -> restarts.add(it.what() + " on " + it.host());
        // Who leaves is stopped: that is what the plan is for.
        case Disruption.Stops _ -> {}
        case Disruption.ChangesMembership(String what, var before, var after) -> {
          memberships.add(what + ": " + after.inWords());
          if (shapes.isEmpty()) {
            shapes.add(before);
          }
          shapes.add(after);
        }
      }
    }
    return new Disruptions(restarts, evictions, memberships, shapes);
  }

  /// The way that etcd will go, shape by shape. What it bears is said where the number of votes
  /// changes.
  List<String> way() {
    return way(" for a few seconds");
  }

  /// The way that it went.
  public List<String> past() {
    return way("");
  }

  /// @param meanwhile said of a shape on the way that bears no failure
  private List<String> way(String meanwhile) {
    List<String> way = new ArrayList<>();
    for (int i = 0; i < shapes.size(); i++) {
      EtcdShape shape = shapes.get(i);
      boolean last = i == shapes.size() - 1;
      if (i > 0 && shapes.get(i - 1).voters() == shape.voters()) {
        way.add(shape.members());
      } else if (i > 0 && !last && shape.tolerance() == 0) {
        way.add(shape.members() + " (" + shape.bearing() + meanwhile + ")");
      } else {
        way.add(shape.members() + " (" + shape.bearing() + ")");
      }
    }
    return way;
  }

  /// What is restarted on several hosts is told once, with all of them.
  public String restartsInWords() {
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    for (String restart : restarts) {
      int on = restart.lastIndexOf(" on ");
      hosts
          .computeIfAbsent(restart.substring(0, on), _ -> new ArrayList<>())
          .add(restart.substring(on + " on ".length()));
    }
    return hosts.isEmpty()
        ? "none"
        : hosts.entrySet().stream()
            .map(each -> each.getKey() + " on " + several(each.getValue()))
            .collect(Collectors.joining("; "));
  }

  private static String several(List<String> hosts) {
    List<String> each = hosts.stream().distinct().toList();
    int times = hosts.size() / each.size();
    return Names.ranges(each) + (times > 1 ? " (" + times + " times)" : "");
  }
}
