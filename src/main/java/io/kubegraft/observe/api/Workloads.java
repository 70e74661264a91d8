package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.cluster.rolling.Workload;
import io.kubegraft.cluster.rolling.WorkloadSurvey;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Deployments, ReplicaSets, StatefulSets and DaemonSets, and how many of their pods are ready.
public final class Workloads {
  private static final long SAMPLE = 20;

  private final KubernetesClient client;

  Workloads(KubernetesClient client) {
    this.client = client;
  }

  /// The workload that keeps a number of such pods running. Empty if it is gone, or of a kind whose
  /// replicas kubegraft can't count.
  public Optional<Workload> owning(PodInfo pod) {
    String namespace = pod.namespace();
    String name = pod.owner().map(PodInfo.Owner::name).orElse("");
    var apps = client.apps();
    return switch (pod.owner().map(PodInfo.Owner::kind).orElse("")) {
      case "StatefulSet" ->
          Optional.ofNullable(apps.statefulSets().inNamespace(namespace).withName(name).get())
              .map(WorkloadReader::of);
      case "DaemonSet" ->
          Optional.ofNullable(apps.daemonSets().inNamespace(namespace).withName(name).get())
              .map(WorkloadReader::of);
      case "ReplicaSet" ->
          Optional.ofNullable(apps.replicaSets().inNamespace(namespace).withName(name).get())
              .map(set ->
                  WorkloadReader.controller(set)
                      .filter(owner -> owner.getKind().equals("Deployment"))
                      .map(owner ->
                          apps.deployments().inNamespace(namespace).withName(owner.getName()).get())
                      .map(WorkloadReader::of)
                      .orElseGet(() -> WorkloadReader.of(set, pod.workload())));
      default -> Optional.empty();
    };
  }

  /// The pods of a workload, as they are now. Of a large one, a sample often answers the question.
  ///
  /// @param enough whether the sample does
  public List<PodState> pods(PodInfo any, Workload workload, Predicate<List<PodState>> enough) {
    var all = client.pods().inNamespace(any.namespace()).withLabelSelector(workload.selector());
    // Selectors of different workloads may overlap.
    Predicate<PodState> own = it -> it.pod().workload().equals(any.workload()) && !it.pod().ended();
    var page = all.list(new ListOptionsBuilder().withLimit(SAMPLE).build());
    List<PodState> sample = page.getItems().stream().map(PodReader::state).filter(own).toList();
    boolean whole =
        page.getMetadata() == null || FromApi.text(page.getMetadata().getContinue()).isEmpty();
    return whole || enough.test(sample)
        ? sample
        : Pages.of(all, PodReader::state).stream().filter(own).toList();
  }

  /// The pods of cluster DNS, by the label that kubeadm and Kubespray give them.
  public List<PodState> dnsPods() {
    return Pages.of(
        client.pods().inNamespace("kube-system").withLabel("k8s-app", "kube-dns"),
        PodReader::state);
  }

  /// Whether any pod, ready or not, is meant to back a Service.
  ///
  /// @param service `namespace/name`
  public boolean hasPods(String service) {
    String[] name = service.split("/", 2);
    return Optional.ofNullable(client.services().inNamespace(name[0]).withName(name[1]).get())
        .map(it -> FromApi.orEmpty(it.getSpec().getSelector()))
        .filter(selector -> !selector.isEmpty())
        .map(selector ->
            Pages.of(client.pods().inNamespace(name[0]).withLabels(selector), PodReader::pod))
        .orElse(List.of())
        .stream()
        .anyMatch(pod -> !pod.ended());
  }

  /// @param pods whose workloads are wanted
  public WorkloadSurvey survey(Occupancy occupancy, Collection<PodInfo> pods) {
    Map<String, PodInfo> examples = new HashMap<>();
    pods.stream().filter(PodInfo::isReplica).forEach(pod -> examples.put(pod.workload(), pod));
    if (examples.isEmpty()) {
      return new WorkloadSurvey(occupancy, Map.of(), Set.of(), Set.of());
    }
    Map<String, Workload> found = new HashMap<>();
    Stream.concat(
            Pages.of(client.apps().deployments().inAnyNamespace(), it -> WorkloadReader.of(it))
                .stream(),
            Pages.of(client.apps().statefulSets().inAnyNamespace(), it -> WorkloadReader.of(it))
                .stream())
        .filter(it -> examples.containsKey(it.fullName()))
        .forEach(it -> found.put(it.fullName(), it));
    examples.forEach((name, pod) -> found.computeIfAbsent(name, _ -> owning(pod).orElse(null)));
    return new WorkloadSurvey(
        occupancy,
        found,
        found.values().stream().anyMatch(it -> it.wanted() == 1 && it.allowsSurge())
            ? autoscaled()
            : Set.of(),
        pods.stream().anyMatch(pod -> !pod.claims().isEmpty()) ? exclusiveClaims() : Set.of());
  }

  private Set<String> autoscaled() {
    return Set.copyOf(
        Pages.of(
            client.autoscaling().v1().horizontalPodAutoscalers().inAnyNamespace(),
            it ->
                it.getMetadata().getNamespace()
                    + "/"
                    + it.getSpec().getScaleTargetRef().getName()));
  }

  private Set<String> exclusiveClaims() {
    return Pages.of(
            client.persistentVolumeClaims().inAnyNamespace(),
            it ->
                FromApi.orEmpty(it.getSpec().getAccessModes()).stream()
                        .anyMatch(mode -> mode.endsWith("Many"))
                    ? ""
                    : WorkloadReader.name(it))
        .stream()
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }

  /// @param wanted how many its owner asks for now
  public record Replicas(int ready, int wanted) {}

  /// Of one that is gone none is wanted.
  public Replicas of(String namespace, PodInfo.Owner owner) {
    if (owner.kind().equals("DaemonSet")) {
      return Optional.ofNullable(
              client.apps().daemonSets().inNamespace(namespace).withName(owner.name()).get())
          .map(set -> set.getStatus())
          .map(status -> replicas(status.getNumberReady(), status.getDesiredNumberScheduled()))
          .orElseGet(() -> new Replicas(0, 0));
    }
    Optional<Replicas> found =
        owner.kind().equals("StatefulSet")
            ? Optional.ofNullable(
                    client
                        .apps()
                        .statefulSets()
                        .inNamespace(namespace)
                        .withName(owner.name())
                        .get())
                .map(set ->
                    replicas(set.getStatus().getReadyReplicas(), set.getSpec().getReplicas()))
            : Optional.ofNullable(
                    client.apps().replicaSets().inNamespace(namespace).withName(owner.name()).get())
                .map(set ->
                    replicas(set.getStatus().getReadyReplicas(), set.getSpec().getReplicas()));
    return found.orElseGet(() -> new Replicas(0, 0));
  }

  private static Replicas replicas(@Nullable Integer ready, @Nullable Integer wanted) {
    return new Replicas(ready == null ? 0 : ready, wanted == null ? 0 : wanted);
  }

  /// The images of the Deployments in kube-system.
  public List<String> systemImages() {
    return Pages.of(
            client.apps().deployments().inNamespace("kube-system"),
            it -> it.getSpec().getTemplate().getSpec())
        .stream()
        .flatMap(
            pod -> Stream.concat(pod.getInitContainers().stream(), pod.getContainers().stream()))
        .map(Container::getImage)
        .distinct()
        .sorted()
        .toList();
  }

  /// Gives a Deployment at least this many replicas.
  ///
  /// @return how many are ready
  public int scaleUp(String namespace, String name, int replicas) {
    var resource = client.apps().deployments().inNamespace(namespace).withName(name);
    Optional<Deployment> found = Optional.ofNullable(resource.get());
    if (found.filter(it -> it.getSpec().getReplicas() < replicas).isPresent()) {
      resource.patch(
          PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"replicas\":" + replicas + "}}");
    }
    return found.map(Deployment::getStatus).map(status -> status.getReadyReplicas()).orElse(0);
  }
}
