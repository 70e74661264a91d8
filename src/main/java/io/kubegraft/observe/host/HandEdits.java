package io.kubegraft.observe.host;

import static io.kubegraft.observe.host.StaticPod.list;
import static io.kubegraft.observe.host.StaticPod.map;

import io.kubegraft.cluster.controlplane.Component;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// What a static pod has besides flags and mounts of the host, and kubeadm would not write so: see
/// {@link Component#others}.
final class HandEdits {
  private static final Map<String, Object> OF_POD =
      Map.ofEntries(
          Map.entry("hostNetwork", true),
          Map.entry("priority", 2000001000),
          Map.entry("priorityClassName", "system-node-critical"),
          Map.entry("securityContext", Map.of("seccompProfile", Map.of("type", "RuntimeDefault"))));

  private static final Map<String, String> CPU =
      Map.of("kube-apiserver", "250m", "kube-controller-manager", "200m", "kube-scheduler", "100m");

  /// Without their handler. A startup probe's threshold is kubeadm's timeout, or Kubespray's.
  private static final Map<String, Set<Map<String, Integer>>> PROBES =
      Map.of(
          "livenessProbe", Set.of(slow(8)),
          "startupProbe", Set.of(slow(24), slow(30)),
          "readinessProbe",
              Set.of(Map.of("failureThreshold", 3, "periodSeconds", 1, "timeoutSeconds", 15)));

  /// Keys that are looked into, here or as flags and mounts.
  private static final Set<String> COMPARED =
      Set.of(
          "containers",
          "initContainers",
          "volumes",
          "name",
          "image",
          "command",
          "args",
          "env",
          "ports",
          "resources",
          "volumeMounts");

  /// kubeadm's labels and annotations, and the one that our own restart of a pod may leave.
  private static final String OF_TOOLS =
      "component|tier|kubeadm\\.kubernetes\\.io/.*|kubegraft\\.io/restart";

  private HandEdits() {}

  private static Map<String, Integer> slow(int failures) {
    return Map.of(
        "failureThreshold", failures,
        "initialDelaySeconds", 10,
        "periodSeconds", 10,
        "timeoutSeconds", 15);
  }

  /// @param container the component's own
  static List<String> of(Map<?, ?> pod, Map<?, ?> container) {
    Map<?, ?> spec = map(pod.get("spec"));
    String name = String.valueOf(container.get("name"));
    List<String> edits = new ArrayList<>();
    Stream.concat(list(spec.get("initContainers")).stream(), list(spec.get("containers")).stream())
        .filter(each -> !container.equals(each))
        .forEach(each -> edits.add(Component.CONTAINER + " " + map(each).get("name")));
    values(container, "env", "name")
        // A new control plane gets these.
        .filter(variable -> !Component.isProxyVariable(variable))
        .forEach(variable -> edits.add("env " + variable));
    list(spec.get("volumes")).stream()
        .filter(volume -> !map(volume).containsKey("hostPath"))
        .forEach(volume -> edits.add("volumes " + map(volume).get("name")));
    if (values(container, "ports", "name").anyMatch(port -> !port.equals("probe-port"))) {
      edits.add("ports");
    }
    edits.addAll(
        others(
            map(container.get("resources")),
            Map.of("requests", Map.of("cpu", CPU.getOrDefault(name, "")))));
    PROBES.keySet().stream()
        .sorted()
        .filter(probe -> isEdited(name, probe, map(container.get(probe))))
        .forEach(edits::add);
    edits.addAll(others(container, Map.of("imagePullPolicy", "IfNotPresent")));
    edits.addAll(others(spec, OF_POD));
    for (String kind : List.of("labels", "annotations")) {
      map(map(pod.get("metadata")).get(kind)).keySet().stream()
          .map(String::valueOf)
          .filter(key -> !key.matches(OF_TOOLS))
          .forEach(key -> edits.add(kind + " " + key));
    }
    return edits;
  }

  private static Stream<String> values(Map<?, ?> container, String list, String key) {
    return list(container.get(list)).stream().map(each -> String.valueOf(map(each).get(key)));
  }

  /// Of those that may be missing, only the API server's readiness probe is in every version.
  private static boolean isEdited(String program, String kind, Map<?, ?> probe) {
    if (probe.isEmpty()) {
      return !kind.equals("readinessProbe") || program.equals("kube-apiserver");
    }
    Map<?, ?> times = new HashMap<>(probe);
    Map<?, ?> request = map(times.remove("httpGet"));
    return !String.valueOf(request.get("path")).matches("/(livez|readyz|healthz)")
        || request.containsKey("httpHeaders")
        || !PROBES.getOrDefault(kind, Set.of()).contains(times);
  }

  private static List<String> others(Map<?, ?> section, Map<String, Object> ofKubeadm) {
    return section.entrySet().stream()
        .filter(it -> !String.valueOf(it.getValue()).matches("null|\\[]|\\{}"))
        .filter(it -> !it.getValue().equals(ofKubeadm.get(String.valueOf(it.getKey()))))
        .map(it -> String.valueOf(it.getKey()))
        .filter(key -> !COMPARED.contains(key) && !PROBES.containsKey(key))
        .toList();
  }
}
