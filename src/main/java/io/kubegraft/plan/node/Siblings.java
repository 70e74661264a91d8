package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostItem;
import io.kubegraft.cluster.host.Lack;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.OsRelease;
import io.kubegraft.plan.role.Donors;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Who is compared with whom, and what siblings agree on. Siblings are nodes of one role, one
/// release of their system and one architecture.
public final class Siblings {
  private Siblings() {}

  /// Newcomers, and those that they are compared with: a donor, and a second one if there is any.
  public record Group(List<String> newcomers, List<HostSpec> siblings) {}

  /// @param state with the newcomers' facts
  /// @param open hosts that are opened anyway; of the others one at most is named
  public static List<Group> ofNewcomers(
      ClusterSpec spec, ClusterState state, Scope scope, Set<String> open) {
    Map<List<Object>, List<HostSpec>> alike = new LinkedHashMap<>();
    for (HostSpec host : Newcomers.all(spec, state, scope)) {
      boolean controlPlane = Newcomers.isNewControlPlane(host, state);
      state
          .facts(host.name())
          .filter(_ -> controlPlane || Newcomers.isNewWorker(host, state))
          .filter(_ -> !Newcomers.isPromoted(host, state))
          .map(it -> List.<Object>of(controlPlane, it.osName(), it.architecture(), host.settings()))
          .ifPresent(kind -> alike.computeIfAbsent(kind, _ -> new ArrayList<>()).add(host));
    }
    Set<String> opened = new HashSet<>(open);
    Map<List<HostSpec>, List<String>> groups = new LinkedHashMap<>();
    for (List<HostSpec> newcomers : alike.values()) {
      donor(newcomers.getFirst(), spec, state, scope)
          .filter(donor -> open.contains(donor.name()))
          .ifPresent(donor -> {
            Optional<HostSpec> second =
                second(donor, spec, state, opened)
                    .filter(it -> opened.contains(it.name()) || opened.size() == open.size());
            second.ifPresent(it -> opened.add(it.name()));
            groups
                .computeIfAbsent(
                    Stream.concat(Stream.of(donor), second.stream()).toList(),
                    _ -> new ArrayList<>())
                .addAll(newcomers.stream().map(HostSpec::name).toList());
          });
    }
    return groups.entrySet().stream().map(it -> new Group(it.getValue(), it.getKey())).toList();
  }

  /// Of donors that take turns the first of all, so that few are read.
  private static Optional<HostSpec> donor(
      HostSpec newcomer, ClusterSpec spec, ClusterState state, Scope scope) {
    HostFacts facts = state.facts(newcomer.name()).orElseThrow();
    return Newcomers.isNewControlPlane(newcomer, state)
        ? Donors.ofControlPlane(newcomer, facts, spec, state, scope)
        : Donors.ofWorker(newcomer, spec, state, scope).reversed().stream().findFirst();
  }

  /// The oldest: a node that was added later may lack the same as the newcomer.
  private static Optional<HostSpec> second(
      HostSpec donor, ClusterSpec spec, ClusterState state, Set<String> opened) {
    List<Object> kind = kind(node(donor, state));
    return spec.hosts().stream()
        .filter(host -> host.isNode() && !host.name().equals(donor.name()))
        .filter(host ->
            inService(host, state)
                .filter(node -> node.ready().isHealthy() && kind(node).equals(kind))
                .isPresent())
        .min(
            Comparator.comparing((HostSpec host) -> !opened.contains(host.name()))
                .thenComparing(host -> !host.settings().equals(donor.settings()))
                .thenComparing(host -> !host.labels().equals(donor.labels()))
                .thenComparing(host -> node(host, state).created())
                .thenComparing(HostSpec::name));
  }

  /// What all of them have.
  public static List<HostItem> agreed(List<List<HostItem>> siblings) {
    return counted(siblings).stream().filter(it -> it.have() == it.of()).map(Lack::item).toList();
  }

  /// Nodes in service that have a sibling, those of one kind together.
  public static List<List<HostSpec>> inService(Collection<HostSpec> hosts, ClusterState state) {
    Map<List<Object>, List<HostSpec>> alike = new LinkedHashMap<>();
    for (HostSpec host : hosts) {
      inService(host, state)
          .ifPresent(node -> alike.computeIfAbsent(kind(node), _ -> new ArrayList<>()).add(host));
    }
    return alike.values().stream().filter(group -> group.size() > 1).toList();
  }

  /// For each of some siblings what at least half of them have, and it hasn't in the same way. Not
  /// what all others have: nodes that were added together lack the same.
  public static Map<String, List<Lack>> differences(Map<String, List<HostItem>> siblings) {
    List<Lack> usual =
        counted(siblings.values()).stream().filter(it -> 2 * it.have() >= it.of()).toList();
    Map<String, List<Lack>> differences = new TreeMap<>();
    siblings.forEach((host, items) -> {
      Set<String> own = items.stream().map(HostItem::identity).collect(Collectors.toSet());
      differences.put(
          host, usual.stream().filter(it -> !own.contains(it.item().identity())).toList());
    });
    return differences;
  }

  private static List<Lack> counted(Collection<List<HostItem>> siblings) {
    Map<String, Lack> counts = new HashMap<>();
    for (List<HostItem> items : siblings) {
      for (HostItem item : items) {
        counts.merge(
            item.identity(),
            new Lack(item, 1, siblings.size()),
            (known, _) -> new Lack(known.item(), known.have() + 1, known.of()));
      }
    }
    return counts.values().stream()
        .sorted(Comparator.comparing(Lack::item, HostItem.ORDER.thenComparing(HostItem::value)))
        .toList();
  }

  private static Optional<Node> inService(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).filter(node -> !Grafting.isUnfinished(node));
  }

  private static Node node(HostSpec host, ClusterState state) {
    return state.node(host.nodeName()).orElseThrow();
  }

  private static List<Object> kind(Node node) {
    return List.of(node.controlPlane(), OsRelease.of(node.osImage()), node.architecture());
  }
}
