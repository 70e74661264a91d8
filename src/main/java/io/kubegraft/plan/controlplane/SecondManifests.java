package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A kubelet takes every file in its folder of manifests for a pod, a backup too. Of two for the
/// same pod it runs one, so a change of the other may have no effect.
public final class SecondManifests {
  private static final String FOLDER = "/etc/kubernetes/manifests/";

  /// Those that `kubeadm upgrade` writes.
  public static final List<String> OF_KUBEADM =
      Stream.of(Component.Name.values()).map(Component.Name::program).toList();

  private SecondManifests() {}

  /// By host, the manifests that these steps change or take away, without their ending.
  public static Map<String, Set<String>> changedBy(List<Step> steps) {
    Map<String, Set<String>> changed = new TreeMap<>();
    for (Step step : steps) {
      changedBy(step)
          .forEach(name -> changed.computeIfAbsent(step.host(), _ -> new TreeSet<>()).add(name));
    }
    return changed;
  }

  private static List<String> changedBy(Step step) {
    if (step.action().has(Effect.RedirectsApiServer.class)
        && step.disrupts() instanceof Disruption.Restarts) {
      return List.of(Component.Name.API_SERVER.program());
    }
    return step.action()
        .effect(Effect.ChangesManifests.class)
        .map(Effect.ChangesManifests::names)
        .orElse(List.of());
  }

  /// @param changed names of manifests, without their ending
  /// @param pods by the name of each file in the folder, the pod that it describes
  public static Optional<Refusal> refusal(
      String host, Collection<String> changed, Map<String, String> pods) {
    Map<String, String> seconds = new TreeMap<>();
    for (String name : changed) {
      String own = name + (pods.containsKey(name + ".yaml") ? ".yaml" : ".yml");
      pods.forEach((file, pod) -> {
        if (!file.equals(own) && pod.equals(pods.get(own))) {
          seconds.put(FOLDER + file, own);
        }
      });
    }
    if (seconds.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.SECOND_MANIFEST,
            seconds.entrySet().stream()
                .map(it ->
                    "%s: %s defines the same pod as %s".formatted(host, it.getKey(), it.getValue()))
                .collect(
                    Collectors.joining(
                        "\n",
                        "",
                        "\nThe kubelet reads both and runs one, so a change to that pod may have no effect")),
            Next.on(
                    host,
                    "mv %s \"$(mktemp -d /root/manifests.XXXXXX)\""
                        .formatted(Shell.words(List.copyOf(seconds.keySet()))))
                .as("compare them first; the pod may restart, so take one host at a time")
                .thenApply()));
  }
}
