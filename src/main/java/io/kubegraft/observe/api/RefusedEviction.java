package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/// Why the API server did not evict a pod at one try, in its words: a PodDisruptionBudget, two of
/// them, a namespace that is being deleted, an admission webhook.
///
/// @param look what shows more
public record RefusedEviction(String why, Next look) {
  static RefusedEviction of(PodInfo pod, KubernetesClientException refused) {
    List<StatusCause> causes =
        refused.getStatus() == null || refused.getStatus().getDetails() == null
            ? List.of()
            : FromApi.orEmpty(refused.getStatus().getDetails().getCauses());
    if (causes.stream().anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason()))) {
      return new RefusedEviction(
          "its namespace " + pod.namespace() + " is still terminating",
          Next.kubectl("get namespace " + pod.namespace() + " -o yaml")
              .as("its conditions show what is left in it"));
    }
    String told =
        causes.stream()
            .map(cause -> FromApi.text(cause.getMessage()))
            .filter(text -> !text.isBlank())
            .collect(Collectors.joining("; "));
    String why = told.isEmpty() ? ApiWords.of(refused) : told;
    boolean budget = why.toLowerCase(Locale.ROOT).replace(" ", "").contains("disruptionbudget");
    return new RefusedEviction(
        why,
        why.contains("webhook")
            ? Next.kubectl("get validatingwebhookconfigurations,mutatingwebhookconfigurations")
            : budget
                ? Next.kubectl("-n " + pod.namespace() + " get poddisruptionbudgets")
                    .as("more of its pods must be ready, or the budget must allow more")
                : Next.none());
  }
}
