package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.upgrade.Surroundings;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction.Pull;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Clusters whose pods take no loaded image.
class UpgradePullsTest {
  private static final String DNS = "registry.k8s.io/coredns/coredns:v1.14.2";
  private static final List<String> KUBE_PROXIES =
      List.of("registry.k8s.io/kube-proxy:v1.35.4", "registry.k8s.io/kube-proxy:v1.36.3");

  private final UpgradeWorld world =
      new UpgradeWorld("v1.34.1").has("v1.35.4", "v1.36.3").withOldCompanions();

  private List<String> pulled() {
    Plan plan = world.plan("1.36");
    assertThat(plan.refusals()).isEmpty();
    return plan.steps().stream()
        .map(Step::action)
        .filter(Pull.class::isInstance)
        .flatMap(action -> ((Pull) action).images().stream())
        .toList();
  }

  @Test
  void onlyImagesThatAreAlwaysPulledNeedARegistry() {
    assertThat(pulled()).isEmpty();

    world.dns =
        Optional.of(
            new Surroundings.Dns(List.of(UpgradeWorld.OLD_DNS), Optional.empty(), false, true));

    assertThat(pulled()).containsExactly(DNS);
  }

  @Test
  void thoseOfAllPassesArePulledBeforeAnyOtherStep() {
    world.kubeProxyAlwaysPulled = true;

    assertThat(pulled()).isEqualTo(KUBE_PROXIES);
    Set<String> waiting = new HashSet<>(Set.of("pull/cp-2"));
    for (Step step : world.plan("1.36").steps()) {
      assertThat(waiting.contains(step.id()) || step.after().stream().anyMatch(waiting::contains))
          .as(step.id())
          .isTrue();
      waiting.add(step.id());
    }
  }

  @Test
  void thePluginCountsAlsoWhereThePodsAreOlderThanIt() {
    Component server =
        new Component(
            Map.of("enable-admission-plugins", List.of("NodeRestriction,AlwaysPullImages")),
            List.of());
    world.cluster.kubeadm = Map.of(Component.Name.API_SERVER, server);

    assertThat(pulled()).hasSize(3).containsAll(KUBE_PROXIES).contains(DNS);
  }

  @Test
  void withoutTrialsTheyAreNamed() {
    world.kubeProxyAlwaysPulled = true;
    world.skipTrial = true;

    assertThat(pulled()).isEmpty();
    assertThat(world.plan("1.36").notes()).extracting(Note::lines).contains(KUBE_PROXIES);
  }
}
