package io.kubegraft.observe.api;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.rolling.PodInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The PersistentVolumes that are attached to one node, for who waits until they no longer are.
///
/// The list is the whole cluster's. So it is read once; then each that was there is asked for by
/// its name, and when none is left the list is read once more and has the last word. A Node's
/// `volumesAttached` would be shorter, but a volume leaves it before it is detached.
public final class Attachments {
  private final KubernetesClient client;
  private final String node;

  /// Volumes by the names of their VolumeAttachments.
  private final Map<String, String> known = new TreeMap<>();

  Attachments(KubernetesClient client, String node) {
    this.client = client;
    this.node = node;
  }

  /// @param staying pods whose own volumes don't count
  public List<String> left(Collection<PodInfo> staying) {
    known
        .keySet()
        .removeIf(name -> client.storage().v1().volumeAttachments().withName(name).get() == null);
    if (known.isEmpty()) {
      list();
    }
    if (known.isEmpty()) {
      return List.of();
    }
    Set<String> theirs = staying.stream().flatMap(this::volumes).collect(Collectors.toSet());
    return known.values().stream().filter(volume -> !theirs.contains(volume)).sorted().toList();
  }

  private void list() {
    Pages.of(
            client.storage().v1().volumeAttachments(),
            each ->
                node.equals(each.getSpec().getNodeName())
                    ? Optional.of(
                        Map.entry(
                            each.getMetadata().getName(),
                            Optional.ofNullable(each.getSpec().getSource())
                                .map(source -> source.getPersistentVolumeName())
                                .orElse(each.getMetadata().getName())))
                    : Optional.<Map.Entry<String, String>>empty())
        .forEach(found -> found.ifPresent(each -> known.put(each.getKey(), each.getValue())));
  }

  private Stream<String> volumes(PodInfo pod) {
    return pod.claims().stream()
        .flatMap(claim ->
            Optional.ofNullable(
                client.persistentVolumeClaims().inNamespace(pod.namespace()).withName(claim).get())
                .stream())
        .flatMap(claim -> Optional.ofNullable(claim.getSpec().getVolumeName()).stream());
  }
}
