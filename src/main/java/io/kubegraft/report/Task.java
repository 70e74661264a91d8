package io.kubegraft.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.view.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// What a run was to do, in a few words: `add 1 worker: k8s-node6`.
///
/// @param parts one for each kind of work
record Task(List<Part> parts) {
  private static final int FEW = 3;

  /// The kinds of steps that make a cluster of one out of what was left of etcd.
  private static final Set<String> RECOVERS = Set.of("alone", "restore");

  /// @param hosts in order
  private record Part(String verb, String what, List<String> hosts) {
    String inWords() {
      return verb + " " + what;
    }

    String withHosts() {
      return hosts.isEmpty() || hosts.size() > FEW
          ? inWords()
          : inWords() + ": " + String.join(", ", hosts);
    }
  }

  /// @param plan the document that docs/reference/json.md describes
  static Task of(JsonNode plan) {
    JsonNode summary = plan.path("summary");
    List<String> newcomers = KeptRun.texts(plan.path("newcomers"));
    List<String> leavers = KeptRun.texts(plan.path("leaving"));
    List<Part> parts = new ArrayList<>();
    if (!newcomers.isEmpty()) {
      String what = counts(summary, "workers", "controlPlanes", "etcdMembers");
      if (newcomers.equals(leavers)) {
        return new Task(List.of(new Part("replace", what, newcomers)));
      }
      parts.add(new Part("add", what, newcomers));
    }
    String removed = counts(summary, "removeWorkers", "removeControlPlanes", "removeEtcdMembers");
    if (!removed.isEmpty()) {
      List<String> hosts = leavers.isEmpty() ? hosts(plan, Set.of("etcd-remove")) : leavers;
      parts.add(new Part("remove", removed, hosts));
    } else if (!leavers.isEmpty()) {
      parts.add(new Part("remove", Names.count(leavers.size(), "host"), leavers));
    }
    List<String> recovered = hosts(plan, RECOVERS);
    if (!recovered.isEmpty()) {
      parts.add(new Part("recover", "etcd", recovered));
    }
    List<String> changed = KeptRun.texts(plan.path("changed"));
    if (parts.isEmpty() && !changed.isEmpty()) {
      parts.add(new Part("update", Names.count(changed.size(), "host"), changed));
    }
    return new Task(parts);
  }

  private static List<String> hosts(JsonNode plan, Set<String> kinds) {
    return Names.sorted(
        KeptRun.stream(plan.path("steps"))
            .filter(step -> kinds.contains(step.path("kind").asText()))
            .map(step -> step.path("host").asText())
            .distinct()
            .toList());
  }

  private static String counts(JsonNode summary, String workers, String servers, String members) {
    List<String> counts = new ArrayList<>();
    count(counts, summary.path(workers), "worker");
    count(counts, summary.path(servers), "control plane");
    count(counts, summary.path(members), "etcd member");
    return String.join(", ", counts);
  }

  private static void count(List<String> counts, JsonNode number, String noun) {
    if (number.asLong() > 0) {
      counts.add(Names.count(number.asLong(), noun));
    }
  }

  /// Without the hosts.
  String inWords() {
    return parts.isEmpty()
        ? "nothing"
        : parts.stream().map(Part::inWords).collect(Collectors.joining("; "));
  }

  /// With them, where they are few.
  String withHosts() {
    return parts.isEmpty()
        ? "nothing"
        : parts.stream().map(Part::withHosts).collect(Collectors.joining("; "));
  }
}
