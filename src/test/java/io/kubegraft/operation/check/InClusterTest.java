package io.kubegraft.operation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.plan.host.ExistingRole;
import io.kubegraft.plan.host.Sample;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.CheckText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// What is said of hosts that are part of a cluster, and that nobody is told to stop one.
class InClusterTest {
  private static final String OTHER = "aaaa".repeat(16);

  private final InCluster cluster = new InCluster(Optional.of(Sample.CA), Set.of("db"));

  @Test
  void aHostInServiceIsWhatItIsAndNothingIsToBeChecked() {
    CheckText.InCluster first =
        told(
            "k8s-node1",
            it -> {
              node(it, Sample.CA);
              it.manifests.add("kube-apiserver.yaml");
              it.etcdData = true;
              it.units.put("etcd", "active");
            });

    assertThat(first.what()).isEqualTo("is a control plane and an etcd member of this cluster");
    assertThat(first.fit()).isTrue();
    assertThat(first.next().isNone()).isTrue();
    assertThat(told("k8s-node4", it -> node(it, Sample.CA)).what())
        .isEqualTo("is a node of this cluster");
  }

  @Test
  void aHostOfAnotherClusterIsNamedAndNotToldHowToStop() {
    CheckText.InCluster other =
        told(
            "k8s-node6",
            it -> {
              node(it, OTHER);
              it.kubeletServer = Optional.of("https://10.9.9.9:6443");
            });

    assertThat(other.fit()).isFalse();
    assertThat(other.what())
        .isEqualTo(
            "is in service as a node of another cluster (CA aaaaaaaaaaaaaaaa…, API"
                + " https://10.9.9.9:6443)");
    assertThat(other.next().inWords(Operator.unknown()))
        .startsWith("to add it to this cluster, first remove it from its own")
        .doesNotContain("systemctl")
        .doesNotContain("ssh");
  }

  @Test
  void whereNobodyTellsWhichClusterThisIsNobodyIsCalledAStranger() {
    InCluster unknown = new InCluster(Optional.empty(), Set.of());

    assertThat(
            unknown
                .told("k8s-node6", belonging(it -> node(it, Sample.CA)))
                .map(check -> ((CheckText.InCluster) check).what())
                .orElse(""))
        .startsWith("is in service as a node of a cluster (CA 97599d0b3fac94b8…");
  }

  @Test
  void aNodeOfThisClusterThatDoesNotRunIsToBeStartedNotCleared() {
    CheckText.InCluster stopped =
        told(
            "k8s-node4",
            it -> {
              node(it, Sample.CA);
              it.units.put("kubelet", "inactive");
            });

    assertThat(stopped.fit()).isFalse();
    assertThat(stopped.what())
        .isEqualTo("belongs to this cluster as a node, but kubelet is inactive");
    assertThat(stopped.next().inWords(Operator.unknown()))
        .startsWith("ssh k8s-node4 'systemctl start kubelet'");
  }

  @Test
  void whatIsLeftOfAnotherClusterIsCheckedLikeAnyHost() {
    assertThat(
            cluster.told(
                "k8s-node6",
                belonging(it -> {
                  node(it, OTHER);
                  it.units.put("kubelet", "inactive");
                })))
        .isEmpty();
    assertThat(ExistingRole.of(Sample.facts(it -> it.units.put("kubelet", "activating"))))
        .as("a kubelet that was installed and never joined")
        .isEmpty();
  }

  @Test
  void aHostWithEtcdAloneIsOurMemberIfTheInventorySaysSo() {
    Consumer<Sample> etcd =
        it -> {
          it.etcdData = true;
          it.units.put("etcd", "active");
        };

    assertThat(told("db", etcd).what()).isEqualTo("is an etcd member of this cluster");
    assertThat(told("k8s-node6", etcd).fit()).isFalse();
  }

  @Test
  void aControlPlaneThatCanNotBeLookedAtEndsNothing() {
    assertThat(InCluster.ca(new LocalHost("sh").editing(_ -> "exit 7"))).isEmpty();
  }

  private static void node(Sample facts, String ca) {
    facts.kubeletCa = Optional.of(ca);
    facts.units.putAll(Map.of("kubelet", "active"));
    facts.files.addAll(List.of("/etc/kubernetes/kubelet.conf"));
  }

  private CheckText.InCluster told(String host, Consumer<Sample> facts) {
    return (CheckText.InCluster) cluster.told(host, belonging(facts)).orElseThrow();
  }

  private static ExistingRole belonging(Consumer<Sample> facts) {
    return ExistingRole.of(Sample.facts(facts)).orElseThrow();
  }
}
