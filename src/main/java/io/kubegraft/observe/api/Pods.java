package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.rolling.NodeLoad;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.rolling.PodState;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.problem.Next;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The pods of the cluster, for whoever empties a node.
public final class Pods {
  /// From this minor version on the API has policy/v1.
  private static final int POLICY_V1 = 22;

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;
  private final InstantSource time;

  /// The version of its API, once it was asked for.
  private volatile String policy = "";

  /// @param once for one try of a write
  Pods(
      KubernetesClient client,
      KubernetesClient once,
      Writes writes,
      Patches patches,
      InstantSource time) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
    this.time = time;
  }

  /// The pods of the nodes that are to leave, and how much room the others have for them.
  ///
  /// @param leaving names of nodes
  /// @param enough whether it is found already that there is room: then the rest is not read
  public Occupancy read(Collection<String> leaving, Predicate<Occupancy> enough) {
    return new OccupancyReader(client, Budgets.read(client, policy()), leaving).read(enough);
  }

  /// The pods on a node, as they are now.
  public List<PodInfo> on(String node) {
    return statesOn(node).stream().map(PodState::pod).toList();
  }

  /// What is allocatable on a node, and not requested by its pods.
  public Resources freeOn(String node) {
    return Optional.ofNullable(client.nodes().withName(node).get())
        .map(found -> PodReader.room(FromApi.orEmpty(found.getStatus().getAllocatable())))
        .orElse(Resources.NONE)
        .minus(
            Resources.sum(
                on(node).stream().filter(pod -> !pod.ended()).map(PodInfo::needs).toList()));
  }

  /// Empty if there is no such node. The pods come from the API server's cache, so that asking for
  /// every node stays cheap.
  public Optional<NodeLoad> load(String node) {
    var found = client.nodes().withName(node).get();
    if (found == null) {
      return Optional.empty();
    }
    List<NodeLoad.Admitted> pods =
        PodPages.on(
            client,
            node,
            json ->
                PodReader.admitted(
                    client.getKubernetesSerialization().convertValue(json, Pod.class)));
    return Optional.of(
        new NodeLoad(
            FromApi.node(found),
            PodReader.amounts(FromApi.orEmpty(found.getStatus().getCapacity())),
            PodReader.amounts(FromApi.orEmpty(found.getStatus().getAllocatable())),
            pods.stream().filter(it -> !it.pod().ended()).toList()));
  }

  public List<PodState> statesOn(String node) {
    return client
        .pods()
        .inAnyNamespace()
        .withField("spec.nodeName", node)
        .list()
        .getItems()
        .stream()
        .filter(pod -> !TrialPods.isOne(pod))
        .map(PodReader::state)
        .toList();
  }

  /// A DaemonSet's pod on a node.
  ///
  /// @param started when the oldest of its containers did, by the node's clock; empty unless it is
  ///   ready
  public record Daemon(PodInfo pod, Optional<Instant> started) {
    /// After a boot or a restore the API has what a kubelet said before it.
    public boolean isReadySince(Instant time) {
      return started.filter(it -> !it.isBefore(time)).isPresent();
    }
  }

  public List<Daemon> daemonsOn(String node) {
    return client
        .pods()
        .inAnyNamespace()
        .withField("spec.nodeName", node)
        .list()
        .getItems()
        .stream()
        .map(pod ->
            new Daemon(
                PodReader.pod(pod),
                FromApi.isReady(pod)
                    ? pod.getStatus().getContainerStatuses().stream()
                        .flatMap(container -> Stream.ofNullable(container.getState().getRunning()))
                        .flatMap(running -> Stream.ofNullable(running.getStartedAt()))
                        .map(Instant::parse)
                        .min(Comparator.naturalOrder())
                    : Optional.empty()))
        .filter(daemon -> daemon.pod().isOfDaemonSet())
        .toList();
  }

  /// Those that ask the API.
  ///
  /// @param before only those that were made until then
  /// @param scratch whether those with emptyDir volumes may be evicted
  public ApiPods asking(Optional<Instant> before, boolean scratch) {
    return ApiPodsReader.read(client, Budgets.read(client, policy()), before).withScratch(scratch);
  }

  /// Also if another one has its name now.
  public boolean isGone(PodInfo pod) {
    var found = client.pods().inNamespace(pod.namespace()).withName(pod.name()).get();
    return found == null || !pod.id().equals(found.getMetadata().getUid());
  }

  /// Lets no new pod come to a node, as `kubectl cordon` does.
  public void cordon(String node) {
    writes.to(
        "Node " + node,
        Next.kubectl("get node " + node),
        () -> patches.merge(once.nodes().withName(node), unschedulable(true)));
  }

  /// Lets new pods come to it again.
  public void uncordon(String node) {
    writes.to(
        "Node " + node,
        Next.kubectl("get node " + node),
        () -> patches.merge(once.nodes().withName(node), unschedulable(false)));
  }

  private static Map<String, Map<String, Boolean>> unschedulable(boolean is) {
    return Map.of("spec", Map.of("unschedulable", is));
  }

  /// Asks the API to evict a pod. It is gone some time later.
  ///
  /// @return why not now, if the server refuses it; one that is asked again later may let it go
  /// @throws KubernetesClientException if there is no answer, or we are nobody to the server
  public Optional<RefusedEviction> evict(PodInfo pod) {
    Map<String, Object> eviction =
        Map.of(
            "apiVersion",
            policy(),
            "kind",
            "Eviction",
            "metadata",
            Map.of("name", pod.name(), "namespace", pod.namespace()));
    try {
      once.raw(
          "/api/v1/namespaces/" + pod.namespace() + "/pods/" + pod.name() + "/eviction",
          "POST",
          eviction);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return Optional.empty();
      }
      if (e.getCode() <= 0 || e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED) {
        throw e;
      }
      return Optional.of(RefusedEviction.of(pod, e));
    }
  }

  /// Those that were told to end.
  public EndingPods ending() {
    return new EndingPods(client, time);
  }

  /// The PersistentVolumes that are attached to a node.
  public Attachments attachments(String node) {
    return new Attachments(client, node);
  }

  private String policy() {
    if (policy.isEmpty()) {
      String minor = FromApi.text(client.getKubernetesVersion().getMinor()).replaceAll("\\D", "");
      policy =
          minor.isEmpty() || Integer.parseInt(minor) >= POLICY_V1 ? "policy/v1" : "policy/v1beta1";
    }
    return policy;
  }
}
