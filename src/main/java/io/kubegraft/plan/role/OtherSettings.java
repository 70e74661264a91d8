package io.kubegraft.plan.role;

import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Setting;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.MachineFlags;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Settings that the inventory gives to a newcomer otherwise than to its donor. A newcomer gets the
/// donor's, so one with the same settings is taken where there is one, and what still differs is
/// said.
public final class OtherSettings {
  private static final String OF_ETCD = "etcd_";

  private OtherSettings() {}

  /// A node with a runtime that no donor can have.
  public static Optional<LeftOut> otherRuntime(HostSpec newcomer) {
    return Optional.ofNullable(newcomer.settings().get("container_manager"))
        .filter(runtime -> !runtime.equals("containerd"))
        .map(runtime ->
            new LeftOut(
                newcomer.name(),
                Code.NOT_SUPPORTED,
                "the inventory has container_manager "
                    + runtime
                    + " for it, and kubegraft adds nodes with containerd only",
                Next.words(
                    "set container_manager to containerd for "
                        + newcomer.name()
                        + ", or add it with Kubespray's scale.yml")));
  }

  /// What newcomers don't get; of several with the same differences it is said once.
  public static List<Note> notes(List<Graft> grafts) {
    Map<String, Set<String>> hosts = new TreeMap<>();
    for (Graft graft : grafts) {
      List<String> differences = new ArrayList<>();
      graft
          .node()
          .ifPresent(node ->
              differences.addAll(
                  between(
                      graft.host(),
                      node.donor(),
                      name -> !name.startsWith(OF_ETCD) && !getsItsOwn(graft.host(), name))));
      graft.member().ifPresent(it -> differences.addAll(ofMember(graft.host(), it.donor())));
      if (!differences.isEmpty()) {
        hosts
            .computeIfAbsent(String.join(", ", differences), _ -> new TreeSet<>())
            .add(graft.name());
      }
    }
    return hosts.entrySet().stream()
        .map(entry ->
            new Note(
                Many.names(entry.getValue())
                    + (entry.getValue().size() == 1 ? " gets" : " get")
                    + " the donor's settings, which differ from the inventory's: "
                    + entry.getKey()
                    + "; Kubespray's next run applies them"))
        .toList();
  }

  /// Of these hosts those whose settings are most like the newcomer's.
  static List<HostSpec> likest(List<HostSpec> candidates, HostSpec newcomer) {
    // Thousands of hosts have few different settings, and as a rule none.
    Map<Map<String, String>, Integer> differences = new HashMap<>();
    for (HostSpec host : candidates) {
      differences.computeIfAbsent(host.settings(), _ -> ofNode(newcomer, host).size());
    }
    int least = differences.values().stream().min(Comparator.naturalOrder()).orElse(0);
    return candidates.stream()
        .filter(host -> differences.getOrDefault(host.settings(), least) == least)
        .toList();
  }

  private static List<String> ofNode(HostSpec newcomer, HostSpec donor) {
    return between(newcomer, donor, name -> !name.startsWith(OF_ETCD));
  }

  private static List<String> ofMember(HostSpec newcomer, HostSpec donor) {
    return between(newcomer, donor, name -> name.startsWith(OF_ETCD));
  }

  /// `kubelet_max_pods 250 (k8s-node4: 110)`, one for each that differs.
  private static List<String> between(HostSpec newcomer, HostSpec donor, Predicate<String> which) {
    TreeSet<String> names = new TreeSet<>(newcomer.settings().keySet());
    names.addAll(donor.settings().keySet());
    names.removeIf(which.negate());
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String mine = newcomer.settings().getOrDefault(name, "not set");
      String its = donor.settings().getOrDefault(name, "not set");
      // A new node gets its own provider ID and zone.
      if (!MachineFlags.without(mine, Set.of()).equals(MachineFlags.without(its, Set.of()))) {
        differences.add(name + " " + mine + " (" + donor.name() + ": " + its + ")");
      }
    }
    return differences;
  }

  private static boolean getsItsOwn(HostSpec newcomer, String variable) {
    return newcomer.settings().containsKey(variable)
        && Setting.named(variable).filter(Setting::isPerNode).isPresent();
  }
}
