package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kubegraft.cluster.KubeProxyPod;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;

/// The DaemonSet kube-system/kube-proxy, as kubeadm makes it. A cluster may have none.
public final class KubeProxy {
  private static final String NAMESPACE = "kube-system";
  private static final int LOG_LINES = 15;

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;

  /// @param once for one try of a write
  KubeProxy(KubernetesClient client, KubernetesClient once, Writes writes, Patches patches) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
  }

  private static Resource<DaemonSet> in(KubernetesClient client) {
    return client.apps().daemonSets().inNamespace(NAMESPACE).withName("kube-proxy");
  }

  /// That of its template.
  public Optional<String> image() {
    return Optional.ofNullable(in(client).get()).map(KubeProxy::image);
  }

  private static String image(DaemonSet set) {
    return FromApi.image(set.getSpec().getTemplate().getSpec());
  }

  public void setImage(String image) {
    writes.to(
        "DaemonSet kube-system/kube-proxy",
        Next.kubectl("-n kube-system get daemonset kube-proxy -o yaml"),
        () -> patches.image(in(once), image(in(client).require()), image));
  }

  /// Whether a pod keeps its image until somebody deletes it.
  public boolean isOnDelete() {
    return Optional.ofNullable(in(client).require().getSpec().getUpdateStrategy())
        .filter(strategy -> "OnDelete".equals(strategy.getType()))
        .isPresent();
  }

  /// Also those that are told to end.
  public List<KubeProxyPod> pods() {
    DaemonSet set = in(client).get();
    return set == null
        ? List.of()
        : Pages.of(
            client.pods().inNamespace(NAMESPACE).withLabelSelector(set.getSpec().getSelector()),
            KubeProxy::pod);
  }

  private static KubeProxyPod pod(Pod pod) {
    Optional<ContainerStatus> container =
        Optional.ofNullable(pod.getStatus())
            .flatMap(status -> FromApi.orEmpty(status.getContainerStatuses()).stream().findFirst());
    int restarts = container.map(ContainerStatus::getRestartCount).orElse(0);
    boolean stuck =
        container
            .map(ContainerStatus::getState)
            .filter(state ->
                state.getWaiting() == null
                    ? state.getTerminated() != null && restarts > 1
                    : FromApi.text(state.getWaiting().getReason()).matches(".*(BackOff|Error)"))
            .isPresent();
    boolean ends = pod.getMetadata().getDeletionTimestamp() != null;
    return new KubeProxyPod(
        pod.getMetadata().getName(),
        FromApi.text(pod.getSpec().getNodeName()),
        Releases.version(FromApi.image(pod.getSpec())),
        !ends && FromApi.isReady(pod),
        restarts,
        !ends && stuck);
  }

  /// Its last lines.
  public String log(KubeProxyPod pod) {
    return FromApi.text(
        client.raw(
            "/api/v1/namespaces/%s/pods/%s/log?tailLines=%d"
                .formatted(NAMESPACE, pod.name(), LOG_LINES)));
  }
}
