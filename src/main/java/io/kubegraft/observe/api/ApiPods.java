package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.PodInfo;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The pods that ask the API: they have a token, and their service account has a role. Most such
/// programs read the CA only once, and some their token, too.
///
/// @param ready of those; any other has no service to keep up, and its next start reads both anew
public record ApiPods(List<PodInfo> ready, List<PodInfo> unready) {

  private static final String ACCOUNT = "system:serviceaccount:";
  private static final String ACCOUNTS = "system:serviceaccounts";

  private record Found(PodInfo pod, boolean ready) {}

  /// @param before only those that were made until then
  static ApiPods read(KubernetesClient client, Optional<Instant> before) {
    Set<String> bound = new HashSet<>();
    Pages.of(client.rbac().roleBindings().inAnyNamespace(), it -> subjects(it, it.getSubjects()))
        .forEach(bound::addAll);
    Pages.of(client.rbac().clusterRoleBindings(), it -> subjects(it, it.getSubjects()))
        .forEach(bound::addAll);
    Map<Boolean, List<PodInfo>> pods =
        Pages.of(
                client.pods().inAnyNamespace(),
                pod ->
                    Optional.of(pod)
                        .filter(it -> asks(it, bound) && before.filter(made(it)::isAfter).isEmpty())
                        .map(it -> new Found(PodReader.pod(it), FromApi.isReady(it))))
            .stream()
            .flatMap(Optional::stream)
            .filter(it -> !it.pod().ended() && !it.pod().mirror())
            .collect(
                Collectors.partitioningBy(
                    Found::ready, Collectors.mapping(Found::pod, Collectors.toList())));
    return new ApiPods(pods.getOrDefault(true, List.of()), pods.getOrDefault(false, List.of()));
  }

  private static Instant made(Pod pod) {
    return Instant.parse(pod.getMetadata().getCreationTimestamp());
  }

  /// What Kubernetes itself gives to all, such as discovery, counts for nothing.
  private static List<String> subjects(HasMetadata binding, @Nullable List<Subject> subjects) {
    return FromApi.orEmpty(subjects).stream()
        .filter(it ->
            !it.getKind().equals("Group") || !binding.getMetadata().getName().startsWith("system:"))
        .map(it ->
            it.getKind().equals("ServiceAccount")
                ? ACCOUNT
                    + (FromApi.text(it.getNamespace()).isEmpty()
                        ? binding.getMetadata().getNamespace()
                        : it.getNamespace())
                    + ":"
                    + it.getName()
                : it.getName())
        .toList();
  }

  private static boolean asks(Pod pod, Set<String> bound) {
    String namespace = pod.getMetadata().getNamespace();
    return pod.getMetadata().getDeletionTimestamp() == null
        && FromApi.orEmpty(pod.getSpec().getVolumes()).stream().anyMatch(ApiPods::hasToken)
        && Stream.of(
                ACCOUNT + namespace + ":" + pod.getSpec().getServiceAccountName(),
                ACCOUNTS + ":" + namespace,
                ACCOUNTS,
                "system:authenticated")
            .anyMatch(bound::contains);
  }

  /// Before Kubernetes 1.21 it came from a Secret.
  private static boolean hasToken(Volume volume) {
    if (volume.getProjected() == null) {
      return volume.getSecret() != null
          && FromApi.text(volume.getSecret().getSecretName()).contains("-token-");
    }
    return FromApi.orEmpty(volume.getProjected().getSources()).stream()
        .anyMatch(source -> source.getServiceAccountToken() != null);
  }
}
