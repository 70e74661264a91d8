package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Hosts behind forwarded ports, as Vagrant writes them, or the machine itself.
class ForwardedPortsTest {
  private final Clusters cluster =
      new Clusters().seen("k8s-node2", 12).seen("k8s-node3", 13).seen("k8s-node6", 16);

  /// Names and addresses that are put into files are in the steps.
  @ParameterizedTest
  @CsvSource({
    "2-add-worker.ini, 127.0.0.1",
    "2-add-worker.ini, localhost",
    "4-add-etcd.ini, 127.0.0.1",
    "4-add-etcd.ini, 127.8.0.3",
    "4-add-etcd.ini, ::1",
    "4-add-etcd.ini, fe80::5",
    "4-add-etcd.ini, 169.254.3.4",
    "4-add-etcd.ini, 0.0.0.0"
  })
  void whereAHostIsReachedSaysNothingAboutWhoItIs(String example, String reached)
      throws IOException {
    ClusterSpec forwarded =
        Specs.of(
            Files.readString(Path.of("examples", example))
                .replaceAll("ansible_host=\\S+", "ansible_port=2200 ansible_host=" + reached));

    assertThat(forwarded.hosts())
        .filteredOn(host -> host.connectAddress().equals(reached))
        .hasSizeGreaterThan(3);
    assertThat(plan(forwarded)).isEqualTo(plan(Specs.example(example)));
    assertThat(plan(forwarded).steps()).isNotEmpty();
  }

  /// Some members advertise the loopback address, too.
  @Test
  void aMemberIsOnTheHostWhoseAddressItHasAndNotOnTheFirstThatIsReachedAtLoopback() {
    ClusterSpec spec =
        Specs.of(
            """
            [all]
            k8s-node1 ansible_host=127.0.0.1 ansible_port=2201 ip=10.200.70.11
            k8s-node2 ansible_host=127.0.0.1 ansible_port=2202 ip=10.200.70.12
            [kube_control_plane]
            k8s-node1
            [etcd]
            k8s-node1
            k8s-node2
            """);
    EtcdMember second =
        new EtcdMember(
            "id12",
            "etcd2",
            List.of("https://10.200.70.12:2380"),
            List.of("https://10.200.70.12:2379", "https://127.0.0.1:2379"),
            false,
            false,
            Health.healthy(),
            1,
            1,
            "3.5.0");

    assertThat(EtcdHosts.hostOf(second, spec)).contains("k8s-node2");
  }

  private Plan plan(ClusterSpec spec) {
    return Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything());
  }
}
