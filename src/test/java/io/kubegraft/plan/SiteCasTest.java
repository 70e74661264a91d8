package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.Site;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SiteCasTest {
  private static final String CA = "/usr/local/share/ca-certificates/corp.crt";
  private static final Set<String> PACKAGE = Set.of("ca-certificates");

  @Test
  void aHostThatHasNoWayToTrustTheSitesCasIsLeftOutBeforeItIsChanged() {
    assertThat(plan(Set.of(CA), Set.of(), false).leftOut())
        .singleElement()
        .satisfies(out -> assertThat(out.what()).contains("no package ca-certificates", CA));
  }

  @Test
  void aHostWithThePackageOrARepositoryOrWithoutCasToTrustIsTaken() {
    assertThat(plan(Set.of(CA), PACKAGE, false).leftOut()).isEmpty();
    assertThat(plan(Set.of(CA), Set.of(), true).leftOut()).isEmpty();
    assertThat(plan(Set.of(), Set.of(), false).leftOut()).isEmpty();
  }

  @Test
  void aCertificateThatIsCalledAfterTheDonorIsNamed() {
    Set<String> files =
        Set.of(
            CA,
            "/etc/reg/k8s-node4-client.pem",
            "/etc/reg/k8s-node40.pem",
            "/etc/certs.d/k8s-node4:5000/ca.crt");

    assertThat(plan(files, PACKAGE, true).notes())
        .anyMatch(
            note -> note.text().contains("named after k8s-node4: /etc/reg/k8s-node4-client.pem. "));
  }

  private static Plan plan(Set<String> trusted, Set<String> packages, boolean repository) {
    Clusters cluster =
        new Clusters()
            .seen("k8s-node4", 14, it -> it.packages = PACKAGE)
            .seen(
                "k8s-node6",
                16,
                it -> {
                  it.packages = packages;
                  it.repository = repository;
                });
    cluster.models.computeIfPresent(
        "k8s-node4",
        (_, model) -> model.at(new Site(trusted, trusted, Set.of(), Set.of(), Map.of())));
    return Planner.plan(
        Specs.example("2-add-worker.ini"), cluster.state(), cluster.models(), Scope.everything());
  }
}
