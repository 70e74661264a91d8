package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.rolling.Occupancy.Budget;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The cluster's PodDisruptionBudgets, held against pods that go by.
final class Budgets {
  private final Map<String, List<Rule>> byNamespace;

  private Budgets(List<Rule> rules) {
    byNamespace = rules.stream().collect(Collectors.groupingBy(Rule::namespace));
  }

  /// @param policy version of the API that has them
  static Budgets read(KubernetesClient client, String policy) {
    return new Budgets(
        Pages.of(
            client.genericKubernetesResources(policy, "PodDisruptionBudget").inAnyNamespace(),
            budget -> rule(client, budget)));
  }

  private static Rule rule(KubernetesClient client, GenericKubernetesResource budget) {
    LabelSelector selector =
        client
            .getKubernetesSerialization()
            .convertValue(budget.get("spec", "selector"), LabelSelector.class);
    String namespace = budget.getMetadata().getNamespace();
    return new Rule(
        namespace,
        selector == null ? List.of() : List.of(selector),
        new Budget(
            namespace + "/" + budget.getMetadata().getName(),
            budget.get("status") == null ? 1 : number(budget, "disruptionsAllowed"),
            number(budget, "desiredHealthy"),
            number(budget, "currentHealthy"),
            List.of()));
  }

  private static int number(GenericKubernetesResource budget, String field) {
    return budget.get("status", field) instanceof Number number ? number.intValue() : 0;
  }

  /// Names of those that cover a pod.
  List<String> covering(Pod pod) {
    return of(pod).map(Budget::fullName).toList();
  }

  /// Of these, those that allow no eviction now.
  List<String> holding(Pod pod) {
    return of(pod).filter(budget -> budget.allowed() == 0).map(Budget::fullName).toList();
  }

  private Stream<Budget> of(Pod pod) {
    Map<String, String> labels = FromApi.orEmpty(pod.getMetadata().getLabels());
    return byNamespace.getOrDefault(pod.getMetadata().getNamespace(), List.of()).stream()
        .filter(rule -> rule.selector().stream().anyMatch(selector -> matches(selector, labels)))
        .map(Rule::budget);
  }

  /// @param pods `namespace/name` by the name of the budget that covers them
  List<Budget> with(Map<String, List<String>> pods) {
    return byNamespace.values().stream()
        .flatMap(List::stream)
        .map(Rule::budget)
        .filter(budget -> pods.containsKey(budget.fullName()))
        .map(budget -> budget.of(pods.getOrDefault(budget.fullName(), List.of())))
        .sorted(Comparator.comparing(Budget::fullName))
        .toList();
  }

  static boolean matches(LabelSelector selector, Map<String, String> labels) {
    return labels.entrySet().containsAll(FromApi.orEmpty(selector.getMatchLabels()).entrySet())
        && FromApi.orEmpty(selector.getMatchExpressions()).stream()
            .allMatch(expression -> holds(expression, labels));
  }

  private static boolean holds(LabelSelectorRequirement expression, Map<String, String> labels) {
    boolean there = labels.containsKey(expression.getKey());
    boolean listed =
        FromApi.orEmpty(expression.getValues()).stream()
            .anyMatch(value -> Objects.equals(value, labels.get(expression.getKey())));
    return switch (expression.getOperator()) {
      case "In" -> there && listed;
      case "NotIn" -> !there || !listed;
      case "Exists" -> there;
      case "DoesNotExist" -> !there;
      // Of a kind that came later: it may cover the pod.
      default -> true;
    };
  }

  /// @param selector none, or one
  private record Rule(String namespace, List<LabelSelector> selector, Budget budget) {}
}
