package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Listable;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.rolling.PodInfo;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the pods that ask the API: they have a token, and their service account has a role.
final class ApiPodsReader {
  private static final String ACCOUNT = "system:serviceaccount:";
  private static final String ACCOUNTS = "system:serviceaccounts";

  private ApiPodsReader() {}

  /// @param before only those that were made until then
  static ApiPods read(KubernetesClient client, Budgets budgets, Optional<Instant> before) {
    Set<String> bound = new HashSet<>();
    Pages.of(client.rbac().roleBindings().inAnyNamespace(), it -> subjects(it, it.getSubjects()))
        .forEach(bound::addAll);
    Pages.of(client.rbac().clusterRoleBindings(), it -> subjects(it, it.getSubjects()))
        .forEach(bound::addAll);
    Set<String> onDelete = onDelete(client);
    return ApiPods.of(
        Pages.of(
                client.pods().inAnyNamespace(),
                pod ->
                    Optional.of(pod)
                        .filter(it -> asks(it, bound))
                        .map(it -> seen(it, onDelete, budgets, before)))
            .stream()
            .flatMap(Optional::stream)
            .filter(it -> !it.pod().ended() && !it.pod().mirror())
            .toList());
  }

  /// The UIDs of the workloads whose pods Kubernetes itself never replaces.
  private static Set<String> onDelete(KubernetesClient client) {
    return Stream.concat(
            withOnDelete(
                client.apps().daemonSets().inAnyNamespace(),
                it ->
                    Optional.ofNullable(it.getSpec().getUpdateStrategy())
                        .map(how -> how.getType())),
            withOnDelete(
                client.apps().statefulSets().inAnyNamespace(),
                it ->
                    Optional.ofNullable(it.getSpec().getUpdateStrategy())
                        .map(how -> how.getType())))
        .collect(Collectors.toSet());
  }

  private static <T extends HasMetadata, L extends KubernetesResourceList<T>>
      Stream<String> withOnDelete(Listable<L> workloads, Function<T, Optional<String>> strategy) {
    return Pages.of(
            workloads,
            (T it) ->
                strategy.apply(it).filter("OnDelete"::equals).map(_ -> it.getMetadata().getUid()))
        .stream()
        .flatMap(Optional::stream);
  }

  private static boolean hasFuse(Pod pod) {
    return FromApi.orEmpty(pod.getSpec().getVolumes()).stream()
        .anyMatch(it -> it.getHostPath() != null && "/dev/fuse".equals(it.getHostPath().getPath()));
  }

  private static ApiPods.Seen seen(
      Pod pod, Set<String> onDelete, Budgets budgets, Optional<Instant> before) {
    Instant made = Instant.parse(pod.getMetadata().getCreationTimestamp());
    PodInfo info = PodReader.pod(pod);
    return new ApiPods.Seen(
        info,
        info.isOfDaemonSet() && Boolean.TRUE.equals(pod.getSpec().getHostNetwork()),
        (info.isOfDaemonSet() && hasFuse(pod))
            || FromApi.orEmpty(pod.getMetadata().getOwnerReferences()).stream()
                .anyMatch(by -> onDelete.contains(by.getUid())),
        before.filter(made::isAfter).isEmpty(),
        pod.getMetadata().getDeletionTimestamp() != null,
        FromApi.isReady(pod),
        budgets.holding(pod));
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

  /// Not by a role of `system:authenticated`: Calico's operator gives one, and then every pod
  /// would.
  private static boolean asks(Pod pod, Set<String> bound) {
    String namespace = pod.getMetadata().getNamespace();
    return FromApi.orEmpty(pod.getSpec().getVolumes()).stream().anyMatch(ApiPodsReader::hasToken)
        && Stream.of(
                ACCOUNT + namespace + ":" + pod.getSpec().getServiceAccountName(),
                ACCOUNTS + ":" + namespace,
                ACCOUNTS)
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
