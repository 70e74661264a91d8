package io.kubegraft.observe.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Sysctl;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.kubegraft.cluster.rolling.NodeLoad;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.cluster.value.Resources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// From the API's pods to what matters of them to whoever empties a node.
final class PodReader {
  static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String HOSTNAME = "kubernetes.io/hostname";

  private static final Resources ONE_POD = new Resources(0, 0, 1);

  private PodReader() {}

  static PodInfo pod(Pod pod) {
    return new PodInfo(
        pod.getMetadata().getNamespace(),
        pod.getMetadata().getName(),
        FromApi.text(pod.getMetadata().getUid()),
        FromApi.text(pod.getSpec().getNodeName()),
        FromApi.orEmpty(pod.getMetadata().getOwnerReferences()).stream()
            .filter(owner -> Boolean.TRUE.equals(owner.getController()))
            .map(owner -> new PodInfo.Owner(owner.getKind(), owner.getName()))
            .findFirst(),
        pod.getMetadata().getAnnotations() != null
            && pod.getMetadata().getAnnotations().containsKey(MIRROR),
        hasEnded(pod),
        claims(pod),
        FromApi.orEmpty(pod.getSpec().getVolumes()).stream()
            .filter(volume -> volume.getEmptyDir() != null)
            .map(volume -> volume.getName())
            .toList(),
        needs(pod),
        tolerates(pod),
        FromApi.orEmpty(pod.getSpec().getNodeSelector()),
        nodes(pod.getSpec()),
        required(pod.getSpec()).stream().map(FromApi::term).toList());
  }

  static NodeLoad.Admitted admitted(Pod pod) {
    PodSpec spec = pod.getSpec();
    Map<String, Long> requests = new HashMap<>();
    for (String resource : NodeLoad.RESOURCES) {
      requests.put(resource, resource.equals("pods") ? 1 : requested(spec, resource));
    }
    List<Sysctl> sysctls =
        spec.getSecurityContext() == null
            ? List.of()
            : FromApi.orEmpty(spec.getSecurityContext().getSysctls());
    return new NodeLoad.Admitted(
        pod(pod), requests, sysctls.stream().map(Sysctl::getName).toList());
  }

  /// As the kubelet counts it: sidecars run beside the containers, and other init containers before
  /// them.
  private static long requested(PodSpec spec, String resource) {
    long running = 0;
    long peak = 0;
    for (Container init : FromApi.orEmpty(spec.getInitContainers())) {
      long own = requested(init.getResources(), resource);
      peak = Math.max(peak, running + own);
      running += "Always".equals(init.getRestartPolicy()) ? own : 0;
    }
    for (Container container : FromApi.orEmpty(spec.getContainers())) {
      running += requested(container.getResources(), resource);
    }
    return Math.max(Math.max(peak, running), requested(spec.getResources(), resource))
        + amount(FromApi.orEmpty(spec.getOverhead()), resource);
  }

  private static long requested(@Nullable ResourceRequirements resources, String resource) {
    return resources == null ? 0 : amount(FromApi.orEmpty(resources.getRequests()), resource);
  }

  /// In the units of [NodeLoad].
  static Map<String, Long> amounts(Map<String, Quantity> quantities) {
    return NodeLoad.RESOURCES.stream()
        .collect(Collectors.toMap(it -> it, it -> amount(quantities, it)));
  }

  private static long amount(Map<String, Quantity> quantities, String resource) {
    Quantity quantity = quantities.get(resource);
    return resource.equals("cpu") ? milliCpu(quantity) : bytes(quantity);
  }

  static PodState state(Pod pod) {
    boolean terminating = pod.getMetadata().getDeletionTimestamp() != null;
    return new PodState(
        pod(pod),
        FromApi.isReady(pod) && !terminating,
        terminating,
        isProbed(pod.getSpec()),
        pod.getStatus() != null
            && FromApi.orEmpty(pod.getStatus().getConditions()).stream()
                .anyMatch(it -> "Unschedulable".equals(it.getReason())));
  }

  /// Init containers count because sidecars are among them.
  static boolean isProbed(PodSpec spec) {
    return Stream.concat(
            FromApi.orEmpty(spec.getInitContainers()).stream(),
            FromApi.orEmpty(spec.getContainers()).stream())
        .anyMatch(it -> it.getReadinessProbe() != null || it.getStartupProbe() != null);
  }

  private static boolean hasEnded(Pod pod) {
    return pod.getStatus() != null && isOver(FromApi.text(pod.getStatus().getPhase()));
  }

  static boolean isOver(String phase) {
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  /// Names of the nodes that it is tied to; none if it may run on others.
  private static Set<String> nodes(PodSpec spec) {
    String selected = FromApi.orEmpty(spec.getNodeSelector()).get(HOSTNAME);
    if (selected != null) {
      return Set.of(selected);
    }
    Set<String> names = new HashSet<>();
    for (NodeSelectorTerm term : required(spec)) {
      List<String> named = named(term);
      if (named.isEmpty()) {
        return Set.of();
      }
      names.addAll(named);
    }
    return names;
  }

  private static List<NodeSelectorTerm> required(PodSpec spec) {
    return Optional.ofNullable(spec.getAffinity())
        .map(affinity -> affinity.getNodeAffinity())
        .map(affinity -> affinity.getRequiredDuringSchedulingIgnoredDuringExecution())
        .map(selector -> FromApi.orEmpty(selector.getNodeSelectorTerms()))
        .orElse(List.of());
  }

  private static List<String> named(NodeSelectorTerm term) {
    return Stream.concat(
            FromApi.orEmpty(term.getMatchExpressions()).stream()
                .filter(each -> HOSTNAME.equals(each.getKey())),
            FromApi.orEmpty(term.getMatchFields()).stream()
                .filter(each -> "metadata.name".equals(each.getKey())))
        .filter(each -> "In".equals(each.getOperator()))
        .flatMap(each -> FromApi.orEmpty(each.getValues()).stream())
        .toList();
  }

  /// An ephemeral volume's claim is named by its pod.
  private static List<String> claims(Pod pod) {
    List<String> claims = new ArrayList<>();
    for (Volume volume : FromApi.orEmpty(pod.getSpec().getVolumes())) {
      if (volume.getPersistentVolumeClaim() != null) {
        claims.add(volume.getPersistentVolumeClaim().getClaimName());
      } else if (volume.getEphemeral() != null) {
        claims.add(pod.getMetadata().getName() + "-" + volume.getName());
      }
    }
    return claims;
  }

  private static Set<String> tolerates(Pod pod) {
    Set<String> keys = new HashSet<>();
    for (Toleration toleration : FromApi.orEmpty(pod.getSpec().getTolerations())) {
      keys.add(FromApi.text(toleration.getKey()).isEmpty() ? "*" : toleration.getKey());
    }
    return keys;
  }

  /// What its containers ask for. Those that run first ask for less, as a rule.
  private static Resources needs(Pod pod) {
    Resources sum = ONE_POD;
    for (Container container : FromApi.orEmpty(pod.getSpec().getContainers())) {
      if (container.getResources() != null) {
        Map<String, Quantity> asked = FromApi.orEmpty(container.getResources().getRequests());
        sum = sum.plus(new Resources(milliCpu(asked.get("cpu")), bytes(asked.get("memory")), 0));
      }
    }
    return sum;
  }

  /// The same of a pod as the API has sent it.
  static Resources needs(JsonNode pod) {
    Resources sum = ONE_POD;
    for (JsonNode container : pod.at("/spec/containers")) {
      JsonNode asked = container.at("/resources/requests");
      sum =
          sum.plus(
              new Resources(milliCpu(quantity(asked, "cpu")), bytes(quantity(asked, "memory")), 0));
    }
    return sum;
  }

  private static @Nullable Quantity quantity(JsonNode asked, String name) {
    String text = asked.path(name).asText("");
    return text.isEmpty() ? null : Quantity.parse(text);
  }

  /// What a node can give.
  static Resources room(Map<String, Quantity> allocatable) {
    return new Resources(
        milliCpu(allocatable.get("cpu")),
        bytes(allocatable.get("memory")),
        bytes(allocatable.get("pods")));
  }

  private static long milliCpu(@Nullable Quantity cpu) {
    return cpu == null ? 0 : cpu.getNumericalAmount().movePointRight(3).longValue();
  }

  private static long bytes(@Nullable Quantity amount) {
    return amount == null ? 0 : amount.getNumericalAmount().longValue();
  }
}
