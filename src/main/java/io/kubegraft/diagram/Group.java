package io.kubegraft.diagram;

import io.kubegraft.cluster.value.NameOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Machines that are drawn as one because they are alike; mostly a single one.
public record Group(List<Machine> machines) {
  /// Up to so many machines are drawn one by one.
  private static final int FEW = 12;

  public Group {
    machines = List.copyOf(machines);
  }

  /// Of few machines each by itself. Of many the healthy ones that are alike are one group, and all
  /// others stay visible, unless there are many of them, too.
  static List<Group> of(List<Machine> machines) {
    Map<Likeness, List<Machine>> alike = new LinkedHashMap<>();
    for (Machine machine : machines) {
      alike.computeIfAbsent(Likeness.of(machine), _ -> new ArrayList<>()).add(machine);
    }
    List<Group> groups = new ArrayList<>();
    alike.forEach((likeness, same) -> {
      boolean many =
          same.size() > FEW || (machines.size() > FEW && likeness.state() == State.SERVING);
      if (many) {
        groups.add(new Group(same));
      } else {
        same.forEach(machine -> groups.add(new Group(List.of(machine))));
      }
    });
    groups.sort(Comparator.comparing(group -> group.first().host(), NameOrder.COUNTED));
    return groups;
  }

  private record Likeness(String version, State state, String status, List<Part> parts) {
    static Likeness of(Machine machine) {
      return new Likeness(machine.version(), machine.state(), machine.status(), machine.parts());
    }
  }

  public boolean isOne() {
    return machines.size() == 1;
  }

  /// One of them, which stands for all: they differ in name and address only.
  public Machine first() {
    return machines.getFirst();
  }

  /// `k8s-node4`, or `k8s-worker17 … k8s-worker316`.
  public String name() {
    return isOne() ? first().host() : first().host() + " … " + machines.getLast().host();
  }

  /// Its address; of several machines how many they are: `300 workers`.
  public String what() {
    return isOne()
        ? first().address().orElse("")
        : machines.size() + " " + first().parts().getFirst().kind().word() + "s";
  }

  /// The same, and the version.
  String facts() {
    return Stream.of(what(), first().version())
        .filter(fact -> !fact.isEmpty())
        .collect(Collectors.joining(" · "));
  }
}
