package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The Deployment kube-system/coredns, as kubeadm and Kubespray make it: CoreDNS is its first
/// container. With `dns_mode: coredns_dual` Kubespray makes a second one like it.
public final class CoreDns {
  /// What those who manage objects leave on them, as a label or annotation.
  private static final Map<String, String> MANAGERS =
      Map.of(
          "meta.helm.sh/release-name", "Helm",
          "argocd.argoproj.io/tracking-id", "Argo CD",
          "kustomize.toolkit.fluxcd.io/name", "Flux");

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;
  private final String name;

  /// @param once for one try of a write
  CoreDns(KubernetesClient client, KubernetesClient once, Writes writes, Patches patches) {
    this(client, once, writes, patches, "coredns");
  }

  private CoreDns(
      KubernetesClient client, KubernetesClient once, Writes writes, Patches patches, String name) {
    this.name = name;
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
  }

  private Resource<Deployment> in(KubernetesClient client) {
    return client.apps().deployments().inNamespace("kube-system").withName(name);
  }

  /// This one, and the second one if there is one.
  public List<CoreDns> all() {
    CoreDns second = new CoreDns(client, once, writes, patches, name + "-secondary");
    return second.in(client).get() == null ? List.of(this) : List.of(this, second);
  }

  Optional<Surroundings.Dns> read() {
    if (in(client).get() == null) {
      return Optional.empty();
    }
    List<Deployment> all = all().stream().map(each -> each.in(client).require()).toList();
    return Optional.of(
        new Surroundings.Dns(
            all.stream()
                .flatMap(it ->
                    Stream.concat(
                        Stream.of(image(it)),
                        pods(it).stream().map(pod -> FromApi.image(pod.getSpec()))))
                .distinct()
                .sorted()
                .toList(),
            all.stream().flatMap(CoreDns::managers).sorted().findFirst(),
            all.size() > 1,
            new ImagePulls(client).isAlways(ImagePulls.DNS)));
  }

  private static Stream<String> managers(Deployment deployment) {
    return MANAGERS.entrySet().stream()
        .filter(mark ->
            deployment.getMetadata().getAnnotations().containsKey(mark.getKey())
                || deployment.getMetadata().getLabels().containsKey(mark.getKey()))
        .map(Map.Entry::getValue);
  }

  /// Those that run or will. Others may have the same labels, such as node-local caches.
  private List<Pod> pods(Deployment deployment) {
    return client
        .pods()
        .inNamespace("kube-system")
        .withLabelSelector(deployment.getSpec().getSelector())
        .list()
        .getItems()
        .stream()
        .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
        .filter(pod -> !List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase()))
        .filter(pod ->
            pod.getMetadata().getOwnerReferences().stream()
                .anyMatch(
                    by -> by.getName().matches(deployment.getMetadata().getName() + "-[a-z0-9]+")))
        .toList();
  }

  private static String image(Deployment deployment) {
    return FromApi.image(deployment.getSpec().getTemplate().getSpec());
  }

  public void setImage(String image) {
    writes.to(
        "Deployment kube-system/" + name,
        Next.kubectl("-n kube-system get deployment " + name + " -o yaml"),
        () -> patches.image(in(once), image(in(client).require()), image));
  }

  public int readyPods() {
    return number(in(client).require().getStatus().getAvailableReplicas());
  }

  /// What the scheduler says of a pod for which it finds no node. Kubespray up to v2.23 allows one
  /// pod a node, and ends no old one before a new one runs: two nodes are then too few.
  public Optional<String> unscheduled() {
    return pods(in(client).require()).stream()
        .flatMap(pod -> pod.getStatus().getConditions().stream())
        .filter(condition -> "Unschedulable".equals(condition.getReason()))
        .map(condition -> "no node can schedule a new pod: " + condition.getMessage())
        .findFirst();
  }

  /// What keeps all its pods from running this image.
  ///
  /// @param ready so many must be, unless fewer are wanted
  public Optional<String> missing(String image, int ready) {
    Deployment deployment = in(client).require();
    DeploymentStatus status = deployment.getStatus();
    if (!image(deployment).equals(image)) {
      return Optional.of("Deployment " + name + " has the image " + image(deployment));
    }
    int needed = Math.min(ready, number(deployment.getSpec().getReplicas()));
    int others = number(status.getReplicas()) - number(status.getUpdatedReplicas());
    int available = number(status.getAvailableReplicas());
    boolean seen =
        Objects.equals(status.getObservedGeneration(), deployment.getMetadata().getGeneration());
    return seen && others == 0 && available >= needed
        ? Optional.empty()
        : Optional.of(
            "%s: %d pods are ready (%d needed), %d have another image"
                .formatted(name, available, needed, others));
  }

  private static int number(Integer value) {
    return value == null ? 0 : value;
  }
}
