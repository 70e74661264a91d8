package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/// A kubelet's `/stats/summary`, from which it computes its eviction signals.
public record KubeletStats(JsonNode node) {
  record Level(long available, long capacity) {}

  public KubeletStats(String json) {
    this(Values.parse(json).path("node"));
  }

  /// Empty if the kubelet does not report it.
  Optional<Level> level(String signal) {
    JsonNode images = node.at("/runtime/imageFs");
    return switch (signal) {
      case KubeletLimits.MEMORY -> memory(node.path("memory"));
      case "allocatableMemory.available" -> memory(memoryOfPods());
      case "nodefs.available" -> fields(node.path("fs"), "availableBytes", "capacityBytes");
      case "nodefs.inodesFree" -> fields(node.path("fs"), "inodesFree", "inodes");
      case "imagefs.available" -> fields(images, "availableBytes", "capacityBytes");
      case "imagefs.inodesFree" -> fields(images, "inodesFree", "inodes");
      case "pid.available" -> processIds(node.path("rlimit"));
      default -> Optional.empty();
    };
  }

  /// The working set of all pods, in bytes.
  Optional<Long> usedByPods() {
    return memoryOfPods().path("workingSetBytes").asOptional().map(JsonNode::asLong);
  }

  private JsonNode memoryOfPods() {
    for (JsonNode container : node.path("systemContainers")) {
      if (container.path("name").asText().equals("pods")) {
        return container.path("memory");
      }
    }
    return Values.JSON.missingNode();
  }

  private static Optional<Level> memory(JsonNode memory) {
    if (!memory.has("availableBytes") || !memory.has("workingSetBytes")) {
      return Optional.empty();
    }
    long available = memory.path("availableBytes").asLong();
    return Optional.of(new Level(available, available + memory.path("workingSetBytes").asLong()));
  }

  private static Optional<Level> processIds(JsonNode rlimit) {
    long all = rlimit.path("maxpid").asLong();
    return rlimit.has("maxpid") && rlimit.has("curproc")
        ? Optional.of(new Level(all - rlimit.path("curproc").asLong(), all))
        : Optional.empty();
  }

  private static Optional<Level> fields(JsonNode stats, String available, String capacity) {
    return stats.has(available) && stats.has(capacity)
        ? Optional.of(new Level(stats.path(available).asLong(), stats.path(capacity).asLong()))
        : Optional.empty();
  }
}
