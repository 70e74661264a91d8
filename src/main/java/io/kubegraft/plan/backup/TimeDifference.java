package io.kubegraft.plan.backup;

import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What vanishes, returns and changes when the cluster goes back from `now` to `then`.
record TimeDifference(StoredKeys then, StoredKeys now) {
  /// They change all the time, and nobody misses them.
  private static final Set<String> NOISE =
      Set.of("events", "leases", "masterleases", "peerserverleases", "ranges", "nodes");

  private static final List<String> FIRST =
      List.of(
          "namespaces",
          "persistentvolumes",
          "persistentvolumeclaims",
          "deployments",
          "statefulsets",
          "daemonsets",
          "cronjobs");

  /// The keys of the Nodes that have joined since. Their kubelets would register them again without
  /// labels and taints, and with other addresses for pods.
  List<String> newNodes() {
    return now.of("nodes").stream()
        .filter(key -> !then.created(key).equals(now.created(key)))
        .toList();
  }

  /// The keys of the Nodes that stay deleted: a node that has joined since may have their pod
  /// range.
  List<String> goneNodes() {
    return newNodes().isEmpty()
        ? List.of()
        : then.of("nodes").stream().filter(key -> !now.all().containsKey(key)).toList();
  }

  List<Impact> impacts() {
    List<Impact> impacts = new ArrayList<>();
    Stream.concat(then.of("volumeattachments").stream(), now.of("volumeattachments").stream())
        .filter(key -> then.all().containsKey(key) != now.all().containsKey(key))
        .forEach(key ->
            impacts.add(
                new Impact(
                    Impact.Kind.VOLUME,
                    StoredKeys.name(key),
                    "these VolumeAttachments are deleted or recreated, but their disks stay attached"
                        + " where they are: a pod whose disk has moved does not start until you detach it in"
                        + " the storage system. Save `kubectl get volumeattachments` first")));
    then.of("cronjobs").stream()
        .filter(key ->
            now.all().containsKey(key) && !Objects.equals(then.all().get(key), now.all().get(key)))
        .forEach(key ->
            impacts.add(
                new Impact(
                    Impact.Kind.CRON_JOB,
                    StoredKeys.name(key),
                    "these CronJobs ran or changed after the backup, and will run again immediately"
                        + " unless their startingDeadlineSeconds has passed")));
    return impacts;
  }

  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    Predicate<String> vanishes = key -> !then.all().containsKey(key);
    Predicate<String> returns = key -> !now.all().containsKey(key);
    notes.add(listed("are deleted", now, vanishes));
    notes.add(listed("are recreated", then, returns));
    notes.add(
        listed(
            "revert to earlier content",
            then,
            returns.negate().and(key -> !Objects.equals(then.all().get(key), now.all().get(key)))));
    if (now.of("persistentvolumes").stream().anyMatch(vanishes)
        || then.of("persistentvolumes").stream().anyMatch(returns)) {
      notes.add(
          new Note(
              "data in volumes is not restored: a deleted PersistentVolume stays in its storage"
                  + " system, and a recreated one may have been deleted there"));
    }
    if (!newNodes().isEmpty()) {
      notes.add(
          new Note(
              "these nodes joined after the backup. They are kept, with their labels and taints,"
                  + " and their pods are stopped: "
                  + Many.names(newNodes().stream().map(StoredKeys::name).toList())));
    }
    if (!goneNodes().isEmpty()) {
      notes.add(
          new Note(
              "these nodes were deleted after the backup, and stay deleted, because a newer node"
                  + " may have their pod CIDR: "
                  + Many.names(goneNodes().stream().map(StoredKeys::name).toList())));
    }
    return notes;
  }

  private static Note listed(String verb, StoredKeys among, Predicate<String> which) {
    Map<String, List<String>> kinds =
        new TreeMap<>(
            // Custom resources last: most are the records of a pod network or an operator.
            Comparator.comparing((String kind) -> !FIRST.contains(kind))
                .thenComparing(kind -> kind.contains("."))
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
