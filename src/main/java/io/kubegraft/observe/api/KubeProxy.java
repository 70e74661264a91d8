package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.kubegraft.cluster.controlplane.KubeProxyPod;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The DaemonSet kube-system/kube-proxy, as kubeadm makes it. A cluster may have none.
public final class KubeProxy {
  private static final String NAMESPACE = "kube-system";

  /// Two images: the one before, and the one on trial.
  private static final String TRIAL = "kubegraft.io/trial";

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

  /// The template has an image of which nobody has seen yet that it runs.
  public record Trial(String before, String image) {
    public String version() {
      return Releases.version(image);
    }
  }

  private static Resource<DaemonSet> in(KubernetesClient client) {
    return client.apps().daemonSets().inNamespace(NAMESPACE).withName("kube-proxy");
  }

  /// That of its template; during a trial the one before.
  public Optional<String> image() {
    return Optional.ofNullable(in(client).get())
        .map(set -> trial(set).map(Trial::before).orElseGet(() -> image(set)));
  }

  private static String image(DaemonSet set) {
    return FromApi.image(set.getSpec().getTemplate().getSpec());
  }

  public void setImage(String image) {
    write(() -> patches.image(in(once), image(in(client).require()), image));
  }

  /// Empty also where somebody has set another image since it began.
  public Optional<Trial> trial() {
    return Optional.ofNullable(in(client).get()).flatMap(KubeProxy::trial);
  }

  private static Optional<Trial> trial(DaemonSet set) {
    return Optional.ofNullable(set.getMetadata().getAnnotations().get(TRIAL))
        .map(text -> text.split(" ", -1))
        .filter(images -> images.length == 2 && images[1].equals(image(set)))
        .map(images -> new Trial(images[0], images[1]));
  }

  /// Sets the image, after it has written down the one before for whichever run ends the trial.
  public void beginTrial(String image) {
    String both = image().orElseThrow() + " " + image;
    write(() -> patches.annotate(in(once), Map.of(TRIAL, both)));
    setImage(image);
  }

  public void endTrial() {
    write(() -> patches.unannotate(in(once), TRIAL));
  }

  private void write(Runnable change) {
    writes.to(
        "DaemonSet kube-system/kube-proxy",
        Next.kubectl("-n kube-system get daemonset kube-proxy -o yaml"),
        change);
  }

  /// Whether a pod keeps its image until somebody deletes it.
  public boolean isOnDelete() {
    return Optional.ofNullable(in(client).require().getSpec().getUpdateStrategy())
        .filter(strategy -> "OnDelete".equals(strategy.getType()))
        .isPresent();
  }

  /// How many should have a pod. One that is being replaced has none for a moment.
  public int nodes() {
    return in(client).require().getStatus().getDesiredNumberScheduled();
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
