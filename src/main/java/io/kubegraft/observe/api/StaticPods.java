package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Next;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The static pods of a node: as its kubelet has them, and as it shows them in the API.
///
/// A kubelet of another minor version reads other pods from the same files, and starts all of them
/// anew. The API shows the old ones until that has begun, so the kubelet itself is asked.
public final class StaticPods {
  private static final String HASH = "kubernetes.io/config.hash";
  private static final String MIRROR = "kubernetes.io/config.mirror";
  private static final String ETCD_URLS = "kubeadm.kubernetes.io/etcd.advertise-client-urls";

  private static final String MARK = "kubegraft.io/mirror";

  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;

  /// @param once for one try of a write
  StaticPods(KubernetesClient client, KubernetesClient once, Writes writes, Patches patches) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
  }

  /// Has a node's kubelet look at the mirror of its API server's pod. What it finds outdated there
  /// it replaces, but it looks only when something happens to the pod or the mirror, which after a
  /// restart may be a minute later. The mark goes with the outdated mirror.
  public void touchApiServer(String node) {
    with(client, "component", "kube-apiserver").stream()
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .forEach(pod -> touch(pod, "outdated"));
  }

  /// The same for what of a control plane is not of that version yet. A kubelet that finds an old
  /// static pod not quite gone puts the new one off for 10 to 15 s, unless something happens: so
  /// each mark is another.
  ///
  /// @param turn another one each time
  public void touchOlder(String node, String version, int turn) {
    with(client, "tier", "control-plane").stream()
        .filter(pod -> node.equals(pod.getSpec().getNodeName()))
        .filter(pod -> !"etcd".equals(pod.getMetadata().getLabels().get("component")))
        .filter(pod ->
            pod.getSpec().getContainers().stream()
                .noneMatch(each -> Releases.version(FromApi.text(each.getImage())).equals(version)))
        .forEach(pod -> touch(pod, "outdated-" + turn));
  }

  private void touch(Pod pod, String mark) {
    String name = pod.getMetadata().getName();
    writes.to(
        "Pod kube-system/" + name,
        Next.kubectl("-n kube-system get pod " + name + " -o yaml"),
        () ->
            patches.annotate(
                once.pods().inNamespace("kube-system").withName(name), Map.of(MARK, mark)));
  }

  /// Whether a node has a proxy of its own for the API: Kubespray's, KubeKey's or sealos's.
  public boolean hasLocalProxy(String node) {
    return client
        .pods()
        .inNamespace("kube-system")
        .withField("spec.nodeName", node)
        .list()
        .getItems()
        .stream()
        .map(pod -> pod.getMetadata().getName())
        .anyMatch(name ->
            Stream.of("nginx-proxy", "haproxy", "kube-sealos-lvscare")
                .anyMatch(proxy -> name.equals(proxy + "-" + node)));
  }

  /// Names of the pods that kubeadm takes for members of its stacked etcd, and that are none.
  public List<String> falseMembers() {
    return falseMembers(
        client
            .pods()
            .inNamespace("kube-system")
            .withLabels(Map.of("component", "etcd", "tier", "control-plane"))
            .list());
  }

  static List<String> falseMembers(PodList labelled) {
    List<Pod> members =
        mirrors(labelled).stream()
            .filter(pod -> pod.getMetadata().getAnnotations().containsKey(ETCD_URLS))
            .toList();
    // Where etcd is external, kubeadm looks at no pod.
    return labelled.getItems().stream()
        .filter(pod -> !members.isEmpty() && !members.contains(pod))
        .map(pod -> pod.getMetadata().getName())
        .toList();
  }

  /// The mirrors of static pods that have this label.
  static List<Pod> with(KubernetesClient client, String label, String value) {
    return mirrors(client.pods().inNamespace("kube-system").withLabel(label, value).list());
  }

  /// A workload may have any label. One with a mirror's annotation is run by no kubelet.
  static List<Pod> mirrors(PodList pods) {
    return pods.getItems().stream()
        .filter(pod -> pod.getMetadata().getAnnotations().containsKey(MIRROR))
        .toList();
  }

  /// What is not as it shall be; empty if each runs, is ready, and is shown as it is.
  public Optional<String> missing(String node) {
    String answer;
    try {
      answer = client.raw("/api/v1/nodes/" + node + "/proxy/pods");
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      // A kubelet asks an API server who may ask. One that has just started has not read its roles
      // yet and says no, which the kubelet remembers for 30 s.
      return Optional.of("the kubelet's pods can't be listed: " + ApiWords.of(e));
    }
    PodList known =
        client
            .getKubernetesSerialization()
            .unmarshal(Objects.requireNonNullElse(answer, "{}"), PodList.class);
    // A kubelet that has just started says "items": null.
    Map<String, Pod> kubelets =
        Objects.requireNonNullElse(known.getItems(), List.<Pod>of()).stream()
            .collect(Collectors.toMap(StaticPods::name, Function.identity(), (one, _) -> one));
    List<Pod> shown =
        client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems().stream()
            .filter(pod -> pod.getMetadata().getAnnotations().containsKey(MIRROR))
            .toList();
    return missing(shown, kubelets);
  }

  static Optional<String> missing(List<Pod> shown, Map<String, Pod> kubelets) {
    for (Pod mirror : shown) {
      Pod pod = kubelets.get(name(mirror));
      if (pod == null) {
        return Optional.of("the kubelet has not read static pod " + name(mirror) + " yet");
      }
      if (!FromApi.isReady(pod)) {
        return Optional.of("static pod " + name(mirror) + " is not ready");
      }
      if (!FromApi.text(pod.getMetadata().getAnnotations().get(HASH))
          .equals(FromApi.text(mirror.getMetadata().getAnnotations().get(HASH)))) {
        return Optional.of("the API still shows the old pod of " + name(mirror));
      }
    }
    return Optional.empty();
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName();
  }
}
