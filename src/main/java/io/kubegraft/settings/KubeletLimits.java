package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The eviction thresholds, reservations and other limits that a kubelet derives from its
/// configuration. Methods throw `IllegalArgumentException` for a malformed quantity.
record KubeletLimits(JsonNode config) {
  static final String HARD = "evictionHard";
  static final String SOFT = "evictionSoft";
  static final String MEMORY = "memory.available";
  private static final Map<String, String> DEFAULT_HARD =
      Map.of(
          "memory.available", "100Mi",
          "nodefs.available", "10%",
          "nodefs.inodesFree", "5%",
          "imagefs.available", "15%",
          "imagefs.inodesFree", "5%");

  /// By signal.
  ///
  /// @param field [#HARD] or [#SOFT]
  Map<String, String> thresholds(String field) {
    Map<String, String> thresholds = new TreeMap<>();
    if (field.equals(HARD)
        && (!config.path(HARD).isObject()
            || config.path("mergeDefaultEvictionSettings").asBoolean())) {
      thresholds.putAll(DEFAULT_HARD);
    }
    config.path(field).forEachEntry((signal, value) -> thresholds.put(signal, value.asText()));
    // The kubelet ignores both percentages, and takes containerfs from the other signals.
    thresholds.values().removeIf(it -> it.equals("0%") || it.equals("100%"));
    thresholds.keySet().removeIf(it -> it.startsWith("containerfs."));
    return thresholds;
  }

  /// Zero if the signal has none.
  long threshold(String field, String signal, long capacity) {
    String text = thresholds(field).getOrDefault(signal, "0");
    return text.endsWith("%")
        ? amount(text.substring(0, text.length() - 1))
            .multiply(BigDecimal.valueOf(capacity, 2))
            .longValue()
        : amount(text).longValue();
  }

  /// For Kubernetes and the system together; CPU in thousandths.
  long reserved(String resource) {
    boolean cpu = resource.equals("cpu");
    String cpuSet = config.path("reservedSystemCPUs").asText();
    if (cpu && !cpuSet.isEmpty()) {
      return 1000 * Stream.of(cpuSet.split(",")).mapToLong(KubeletLimits::cpusIn).sum();
    }
    return Stream.of("kubeReserved", "systemReserved")
        .map(field -> amount(config.path(field).path(resource).asText("0")))
        .mapToLong(it -> it.movePointRight(cpu ? 3 : 0).longValue())
        .sum();
  }

  private static long cpusIn(String range) {
    String[] ends = range.strip().split("-", 2);
    return amount(ends[ends.length - 1]).longValue() - amount(ends[0]).longValue() + 1;
  }

  /// What pods may request of a resource, huge pages aside.
  long allocatable(String resource, Map<String, Long> capacities) {
    if (resource.equals("pods")) {
      long maxPods = config.path("maxPods").asLong();
      long byCores =
          config.path("podsPerCore").asLong() * capacities.getOrDefault("cpu", 0L) / 1000;
      return Math.min(maxPods > 0 ? maxPods : 110, byCores > 0 ? byCores : Long.MAX_VALUE);
    }
    long capacity = capacities.getOrDefault(resource, 0L);
    long threshold =
        switch (resource) {
          case "memory" -> threshold(HARD, MEMORY, capacity);
          case "ephemeral-storage" -> threshold(HARD, "nodefs.available", capacity);
          default -> 0;
        };
    return capacity - reserved(resource) - threshold;
  }

  /// Whether the cgroup of all pods is limited to what is not reserved.
  boolean limitsPods() {
    JsonNode enforced = config.path("enforceNodeAllocatable");
    return !enforced.isArray() || enforced.valueStream().anyMatch(it -> it.asText().equals("pods"));
  }

  /// Whether `allowedUnsafeSysctls` has this name, or a prefix of it.
  boolean lists(String sysctl) {
    String name = sysctl.replace('/', '.');
    return config
        .path("allowedUnsafeSysctls")
        .valueStream()
        .map(it -> it.asText().replace('/', '.'))
        .anyMatch(it ->
            it.endsWith("*") ? name.startsWith(it.substring(0, it.length() - 1)) : it.equals(name));
  }

  private static BigDecimal amount(String text) {
    try {
      return new Quantity(text).getNumericalAmount();
    } catch (IllegalArgumentException | ArithmeticException _) {
      throw new IllegalArgumentException("\"" + text + "\" is not a number or a quantity");
    }
  }
}
