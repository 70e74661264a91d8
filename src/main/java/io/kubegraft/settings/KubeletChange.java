package io.kubegraft.settings;

import static io.kubegraft.settings.KubeletLimits.HARD;
import static io.kubegraft.settings.KubeletLimits.MEMORY;
import static io.kubegraft.settings.KubeletLimits.SOFT;

import io.kubegraft.cluster.rolling.NodeLoad;
import io.kubegraft.cluster.rolling.PodInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Whether a kubelet would kill running pods once it restarts with edited settings. It ignores
/// disruption budgets, and a rollback brings no pod back.
///
/// Methods throw `IllegalArgumentException` for a malformed quantity.
public final class KubeletChange {
  /// Every supported kubelet allows these without `allowedUnsafeSysctls`.
  private static final Set<String> SAFE_SYSCTLS =
      Set.of(
          "kernel.shm_rmid_forced",
          "net.ipv4.ip_local_port_range",
          "net.ipv4.tcp_syncookies",
          "net.ipv4.ping_group_range");

  private final KubeletLimits before;
  private final KubeletLimits after;

  public KubeletChange(ConfigFiles original, List<Edit> edits) {
    before = new KubeletLimits(original.kubelet());
    after = new KubeletLimits(original.with(edits.stream().map(Edit::to).toList()).kubelet());
  }

  /// A restarted kubelet admits its pods again, and kills those that it rejects.
  public Optional<String> rejectedPods(NodeLoad load) {
    for (NodeLoad.Admitted admitted : load.pods()) {
      PodInfo pod = admitted.pod();
      if (!pod.isOfDaemonSet() && !pod.selects(load.node())) {
        return Optional.of(
            "a restarted kubelet would kill pod %s, which no longer selects this node; restore the label, or drain the node first"
                .formatted(pod.fullName()));
      }
      for (String sysctl : admitted.sysctls()) {
        if (before.lists(sysctl) && !after.lists(sysctl) && !SAFE_SYSCTLS.contains(sysctl)) {
          return Optional.of(
              "the kubelet would kill pod %s, which needs %s in allowedUnsafeSysctls"
                  .formatted(pod.fullName(), sysctl));
        }
      }
    }
    List<String> missing = new ArrayList<>();
    for (String resource : NodeLoad.RESOURCES) {
      long taken =
          before.allocatable(resource, load.capacity())
              - after.allocatable(resource, load.capacity());
      long excess = taken - load.free(resource);
      if (taken > 0 && excess > 0) {
        missing.add(
            switch (resource) {
              case "pods" -> "the pod limit is " + excess + " too low";
              case "cpu" -> excess + "m of CPU is missing";
              default -> mebibytes(excess) + " of " + resource + " is missing";
            });
      }
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of("its running pods would no longer fit: " + String.join(", ", missing));
  }

  /// Whether the change affects when the kubelet evicts pods.
  public boolean mayEvict() {
    return !before.thresholds(HARD).equals(after.thresholds(HARD))
        || !before.thresholds(SOFT).equals(after.thresholds(SOFT))
        || after.reserved("memory") > before.reserved("memory")
        || after.reserved("pid") > before.reserved("pid")
        || (after.limitsPods() && !before.limitsPods());
  }

  /// @param harms each limit that becomes stricter, and that the node already exceeds
  /// @param unreported what the statistics lack to tell that
  public record Pressure(List<String> harms, List<String> unreported) {}

  public Pressure pressure(NodeLoad load, KubeletStats stats) {
    Pressure found = new Pressure(new ArrayList<>(), new ArrayList<>());
    compareThresholds(HARD, stats, found);
    compareThresholds(SOFT, stats, found);
    if (after.limitsPods()) {
      compareMemoryOfPods(load, stats, found);
      compareProcessIds(stats, found);
    }
    return found;
  }

  private void compareThresholds(String field, KubeletStats stats, Pressure found) {
    for (Map.Entry<String, String> entry : after.thresholds(field).entrySet()) {
      String signal = entry.getKey();
      if (entry.getValue().equals(before.thresholds(field).get(signal))) {
        continue;
      }
      Optional<KubeletStats.Level> level = stats.level(signal);
      if (level.isEmpty()) {
        found.unreported.add(signal);
        continue;
      }
      long available = level.get().available();
      long capacity = level.get().capacity();
      long threshold = after.threshold(field, signal, capacity);
      if (available < threshold && threshold > before.threshold(field, signal, capacity)) {
        found.harms.add(
            "%s is %s (%d%%), below the new %s threshold of %s"
                .formatted(
                    signal,
                    signal.matches("pid.*|.*inodesFree") ? available : mebibytes(available),
                    available * 100 / Math.max(1, capacity),
                    field,
                    entry.getValue()));
      }
    }
  }

  /// The pods' cgroup gets the memory that is not reserved, and the hard threshold applies within
  /// it, too.
  private void compareMemoryOfPods(NodeLoad load, KubeletStats stats, Pressure found) {
    long oldLimit =
        load.allocatable().getOrDefault("memory", 0L)
            + before.threshold(HARD, MEMORY, load.capacity().getOrDefault("memory", 0L));
    long limit = oldLimit + before.reserved("memory") - after.reserved("memory");
    long room = limit - after.threshold(HARD, MEMORY, limit);
    if (before.limitsPods() && room >= oldLimit - before.threshold(HARD, MEMORY, oldLimit)) {
      return;
    }
    Optional<Long> used = stats.usedByPods();
    if (used.isEmpty()) {
      found.unreported.add("the pods' memory usage");
    } else if (used.get() > room) {
      found.harms.add(
          "its pods use %s of memory, and only %s would be left for them"
              .formatted(mebibytes(used.get()), mebibytes(Math.max(0, room))));
    }
  }

  private void compareProcessIds(KubeletStats stats, Pressure found) {
    long reserved = after.reserved("pid");
    if (reserved <= before.reserved("pid")) {
      return;
    }
    Optional<KubeletStats.Level> level = stats.level("pid.available");
    if (level.isEmpty()) {
      found.unreported.add("pid.available");
    } else if (level.get().available() < reserved) {
      found.harms.add(
          "%d process IDs are free, and %d would be reserved"
              .formatted(level.get().available(), reserved));
    }
  }

  private static String mebibytes(long bytes) {
    return Math.ceilDiv(bytes, 1 << 20) + "Mi";
  }
}
