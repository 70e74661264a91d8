package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The nodes of the cluster.
public final class Nodes {
  private final KubernetesClient client;
  private final KubernetesClient once;
  private final Writes writes;
  private final Patches patches;

  /// @param once for one try of a write
  Nodes(KubernetesClient client, KubernetesClient once, Writes writes, Patches patches) {
    this.client = client;
    this.once = once;
    this.writes = writes;
    this.patches = patches;
  }

  public List<Node> all() {
    return all(() -> {});
  }

  /// @param came told of each page that has come
  public List<Node> all(Runnable came) {
    return Pages.of(client.nodes(), FromApi::node, came);
  }

  /// The nodes with a label, whatever its value.
  public List<Node> with(String label) {
    return Pages.of(client.nodes().withLabel(label), FromApi::node);
  }

  public Optional<Node> named(String name) {
    return Optional.ofNullable(client.nodes().withName(name).get()).map(FromApi::node);
  }

  /// As its kubelet has reported it.
  public Optional<String> bootId(String name) {
    return Optional.ofNullable(client.nodes().withName(name).get())
        .map(node -> node.getStatus().getNodeInfo())
        .map(info -> info.getBootID());
  }

  /// Where API servers look for its kubelet.
  public int kubeletPort(String name) {
    return Optional.ofNullable(client.nodes().withName(name).get())
        .map(node -> node.getStatus().getDaemonEndpoints())
        .map(endpoints -> endpoints.getKubeletEndpoint())
        .map(endpoint -> endpoint.getPort())
        .orElse(Node.KUBELET_PORT);
  }

  /// Sets labels on a node, leaving its others.
  public void label(String node, Map<String, String> labels) {
    if (!labels.isEmpty()) {
      changing(node, () -> patches.labels(once.nodes().withName(node), labels));
    }
  }

  /// Takes a label off a node.
  public void unlabel(String node, String label) {
    changing(node, () -> patches.unlabel(once.nodes().withName(node), label));
  }

  /// Sets an annotation on a node that has none of this name.
  public void annotateIfMissing(String node, String name, String value) {
    changing(
        node,
        () -> {
          var found = once.nodes().withName(node).get();
          if (found != null && !found.getMetadata().getAnnotations().containsKey(name)) {
            patches.annotate(once.nodes().withName(node), Map.of(name, value));
          }
        });
  }

  public Optional<String> annotation(String node, String name) {
    return Optional.ofNullable(client.nodes().withName(node).get())
        .map(found -> found.getMetadata().getAnnotations().get(name));
  }

  public void unannotate(String node, String name) {
    changing(node, () -> patches.unannotate(once.nodes().withName(node), name));
  }

  /// Deletes a Node object. Its host, if it runs, registers anew.
  public void delete(String name) {
    changing(name, () -> once.nodes().withName(name).delete());
  }

  /// Adds a taint, unless the node has one with the same key and effect.
  ///
  /// @param taint `key:Effect` or `key=value:Effect`
  public void taint(String node, String taint) {
    putTaint(node, taint, false);
  }

  /// The same, but it replaces the value of one that is there.
  public void retaint(String node, String taint) {
    putTaint(node, taint, true);
  }

  private void putTaint(String node, String taint, boolean replace) {
    String[] parts = taint.split("[=:]");
    Taint wanted =
        new Taint(parts[parts.length - 1], parts[0], null, parts.length > 2 ? parts[1] : null);
    changing(
        node,
        () -> {
          var found = once.nodes().withName(node).require();
          List<Taint> taints = found.getSpec().getTaints();
          List<Taint> others =
              taints.stream()
                  .filter(it ->
                      !wanted.getKey().equals(it.getKey())
                          || !wanted.getEffect().equals(it.getEffect()))
                  .toList();
          if (replace || others.size() == taints.size()) {
            // The resourceVersion makes the patch fail if a controller has changed the list.
            patches.merge(
                once.nodes().withName(node),
                Map.of(
                    "metadata", Map.of("resourceVersion", found.getMetadata().getResourceVersion()),
                    "spec",
                        Map.of(
                            "taints", Stream.concat(others.stream(), Stream.of(wanted)).toList())));
          }
        });
  }

  /// Takes every taint with this `key` or `key:Effect` off a node. Taints are one list, which
  /// controllers write as well: it is replaced only as long as it is the one that was read.
  public void untaint(String node, String key) {
    changing(
        node,
        () -> {
          var found = once.nodes().withName(node).get();
          List<Taint> taints = found == null ? List.of() : found.getSpec().getTaints();
          List<Taint> rest =
              taints.stream()
                  .filter(taint ->
                      !key.equals(taint.getKey())
                          && !key.equals(taint.getKey() + ":" + taint.getEffect()))
                  .toList();
          if (rest.size() < taints.size()) {
            patches.replace(once.nodes().withName(node), "/spec/taints", taints, rest);
          }
        });
  }

  private void changing(String node, Runnable write) {
    writes.to(
        "Node " + node, Next.kubectl("get node " + node + " -o yaml --show-managed-fields"), write);
  }
}
