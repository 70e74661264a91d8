package io.kubegraft.plan.backup;

import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which running pods a backup does not have. They are replaced by the pods that it has.
///
/// @param now empty if etcd does not serve: a pod is then known by its name alone
public record RestoredPods(
    StoredKeys then, Optional<StoredKeys> now, HostAnswers<HostPods> running) {
  /// `namespace/name` of the pods that are the same in the backup and now.
  public Set<String> unchanged() {
    return then.of("pods").stream()
        .filter(key -> now.filter(it -> !it.created(key).equals(then.created(key))).isEmpty())
        .map(StoredKeys::name)
        .collect(Collectors.toSet());
  }

  public static List<String> uids(HostPods pods, Set<String> names) {
    return pods.names().entrySet().stream()
        .filter(pod -> names.contains(pod.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// By workload. The pods of Jobs are left out: most have finished.
  public List<Impact> impacts() {
    StoredKeys keys = now.orElse(then);
    Set<String> jobs = Set.copyOf(keys.names("jobs"));
    Set<String> workloads =
        Stream.of("deployments", "statefulsets", "daemonsets")
            .flatMap(kind -> keys.names(kind).stream())
            .collect(Collectors.toSet());
    Set<String> unchanged = unchanged();
    // A host lists a deleted pod until the kubelet has removed its logs.
    Optional<Set<String>> existing = now.map(it -> Set.copyOf(it.names("pods")));
    return running.read().values().stream()
        .flatMap(pods -> pods.names().values().stream())
        .filter(pod -> existing.map(names -> names.contains(pod)).orElse(true))
        .filter(pod ->
            !unchanged.contains(pod) && !jobs.contains(PodInfo.possibleWorkloads(pod).getFirst()))
        .map(pod ->
            PodInfo.possibleWorkloads(pod).stream()
                .filter(workloads::contains)
                .findFirst()
                .orElse(pod))
        .distinct()
        .sorted()
        .map(name ->
            new Impact(
                Impact.Kind.REPLACED,
                name,
                "their pods that are newer than the backup are stopped, and are down until those of the backup have started"))
        .toList();
  }

  List<String> replacedDaemonSets() {
    Set<String> daemonSets = Set.copyOf(then.names("daemonsets"));
    return impacts().stream().map(Impact::name).filter(daemonSets::contains).toList();
  }

  Optional<Note> withoutCrictl() {
    return Optional.of(
            running.read().keySet().stream()
                .filter(host -> !running.on(host).orElseThrow().hasCrictl())
                .toList())
        .filter(hosts -> !hosts.isEmpty())
        .map(hosts ->
            new Note(
                "these hosts have no crictl, so their pods that are newer than the backup get one second to stop, while those of the backup start. Install crictl first to avoid that: "
                    + Many.names(hosts)));
  }
}
