package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.kubegraft.cluster.rolling.Workload;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts the API's controllers to {@link Workload}s.
final class WorkloadReader {
  private WorkloadReader() {}

  static Workload of(Deployment it) {
    boolean surged = Surges.isSurged(it);
    int replicas = count(it.getSpec().getReplicas());
    var strategy = Optional.ofNullable(it.getSpec().getStrategy());
    boolean forbidsSurge =
        strategy.filter(how -> "Recreate".equals(how.getType())).isPresent()
            || strategy
                .map(how -> how.getRollingUpdate())
                .map(update -> update.getMaxSurge())
                .filter(surge -> String.valueOf(surge.getValue()).matches("0+%?"))
                .isPresent();
    return new Workload(
        "Deployment",
        name(it),
        surged && replicas == 2 ? 1 : replicas,
        it.getStatus() == null ? 0 : count(it.getStatus().getReadyReplicas()),
        selector(it.getSpec().getSelector()),
        isProbed(it.getSpec().getTemplate()),
        !forbidsSurge,
        controller(it).isPresent(),
        surged);
  }

  static Workload of(StatefulSet it) {
    return withoutSurge(
        "StatefulSet",
        name(it),
        it.getSpec().getReplicas(),
        it.getStatus() == null ? null : it.getStatus().getReadyReplicas(),
        it.getSpec().getSelector(),
        it.getSpec().getTemplate());
  }

  static Workload of(ReplicaSet it, String fullName) {
    return withoutSurge(
        "ReplicaSet",
        fullName,
        it.getSpec().getReplicas(),
        it.getStatus() == null ? null : it.getStatus().getReadyReplicas(),
        it.getSpec().getSelector(),
        it.getSpec().getTemplate());
  }

  static Workload of(DaemonSet it) {
    return withoutSurge(
        "DaemonSet",
        name(it),
        it.getStatus() == null ? null : it.getStatus().getDesiredNumberScheduled(),
        it.getStatus() == null ? null : it.getStatus().getNumberReady(),
        it.getSpec().getSelector(),
        it.getSpec().getTemplate());
  }

  private static Workload withoutSurge(
      String kind,
      String fullName,
      @Nullable Integer wanted,
      @Nullable Integer ready,
      @Nullable LabelSelector selector,
      @Nullable PodTemplateSpec template) {
    return new Workload(
        kind,
        fullName,
        count(wanted),
        count(ready),
        selector(selector),
        isProbed(template),
        false,
        false,
        false);
  }

  static Optional<OwnerReference> controller(HasMetadata it) {
    return FromApi.orEmpty(it.getMetadata().getOwnerReferences()).stream()
        .filter(owner -> Boolean.TRUE.equals(owner.getController()))
        .findFirst();
  }

  static String name(HasMetadata it) {
    return it.getMetadata().getNamespace() + "/" + it.getMetadata().getName();
  }

  private static int count(@Nullable Integer count) {
    return count == null ? 0 : count;
  }

  private static boolean isProbed(@Nullable PodTemplateSpec template) {
    return template != null && template.getSpec() != null && PodReader.isProbed(template.getSpec());
  }

  private static String selector(@Nullable LabelSelector selector) {
    if (selector == null) {
      return "";
    }
    return Stream.concat(
            FromApi.orEmpty(selector.getMatchLabels()).entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue()),
            FromApi.orEmpty(selector.getMatchExpressions()).stream()
                .map(term ->
                    switch (term.getOperator()) {
                      case "Exists" -> term.getKey();
                      case "DoesNotExist" -> "!" + term.getKey();
                      default ->
                          "%s %s (%s)"
                              .formatted(
                                  term.getKey(),
                                  term.getOperator().toLowerCase(Locale.ROOT),
                                  String.join(",", term.getValues()));
                    }))
        .collect(Collectors.joining(","));
  }
}
