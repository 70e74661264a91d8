package io.kubegraft.plan.backup;

import io.kubegraft.cluster.StoredKeys;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// What vanishes, returns and changes when the cluster goes back from `now` to `then`.
record TimeDifference(StoredKeys then, StoredKeys now) {
  /// They change all the time, and nobody misses them.
  private static final Set<String> NOISE =
      Set.of("events", "leases", "masterleases", "peerserverleases", "ranges", "nodes");

  private static final List<String> FIRST =
      List.of("namespaces", "persistentvolumes", "persistentvolumeclaims");

  /// The keys of the Nodes that have joined since. Their kubelets would register them again without
  /// labels and taints, and with other addresses for pods.
  List<String> newNodes() {
    return now.of("nodes").stream()
        .filter(key -> !created(then, key).equals(created(now, key)))
        .toList();
  }

  private static Optional<Long> created(StoredKeys stored, String key) {
    return Optional.ofNullable(stored.all().get(key)).map(StoredKeys.Revisions::created);
  }

  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    Predicate<String> vanishes = key -> !then.all().containsKey(key);
    Predicate<String> returns = key -> !now.all().containsKey(key);
    notes.add(listed("vanish", now, vanishes));
    notes.add(listed("return", then, returns));
    notes.add(
        listed(
            "go back to an earlier content",
            then,
            returns.negate().and(key -> !Objects.equals(then.all().get(key), now.all().get(key)))));
    if (now.of("persistentvolumes").stream().anyMatch(vanishes)
        || then.of("persistentvolumes").stream().anyMatch(returns)) {
      notes.add(
          new Note(
              "the data in volumes do not go back: a PersistentVolume that vanishes stays in its storage system, and one that returns may have been deleted there"));
    }
    if (!newNodes().isEmpty()) {
      notes.add(
          new Note(
              "these nodes have joined since. They stay, with their labels and taints, and their pods are stopped: "
                  + Many.names(newNodes().stream().map(StoredKeys::name).toList())));
    }
    return notes;
  }

  private static Note listed(String verb, StoredKeys among, Predicate<String> which) {
    Map<String, List<String>> kinds =
        new TreeMap<>(
            Comparator.comparing((String kind) -> !FIRST.contains(kind))
                .thenComparing(Comparator.naturalOrder()));
    among.all().keySet().stream()
        .filter(which)
        .filter(key ->
            !NOISE.contains(StoredKeys.kind(key))
                && !key.endsWith("/kubegraft-probe")
                && !key.equals("compact_rev_key")
                && !key.equals("/kubegraft/probe"))
        .forEach(key ->
            kinds
                .computeIfAbsent(StoredKeys.kind(key), _ -> new ArrayList<>())
                .add(StoredKeys.name(key)));
    return new Note(
        kinds.isEmpty() ? "no objects " + verb : "these objects " + verb + ":",
        kinds.entrySet().stream()
            .map(kind ->
                kind.getKey()
                    + ": "
                    + (kind.getKey().equals("namespaces")
                        ? String.join(", ", kind.getValue())
                        : Many.names(kind.getValue())))
            .toList());
  }
}
