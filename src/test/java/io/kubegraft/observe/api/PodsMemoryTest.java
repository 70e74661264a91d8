package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.observe.host.LocalHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
@Tag("integration")
class PodsMemoryTest {
  @TempDir private Path folder;

  @Test
  void whereAFewNodesShowThatThereIsRoomTheOthersPodsAreNotRead() throws Exception {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (ManyPods cluster = new ManyPods(folder, 10_000);
        KubeApi api = KubeApi.through(cluster.kubeconfig(), cluster.port())) {
      Occupancy found = api.pods().read(List.of("node7"), it -> it.room().size() > 3);

      assertThat(cluster.pages()).isZero();
      assertThat(found.on("node7")).hasSize(100);
      assertThat(found.room()).doesNotContainKey("node7").hasSizeLessThan(10);
      assertThat(found.room().values())
          .containsOnly(new Resources(54_000, (256L << 30) - 100 * (64L << 20), 150));
    }
  }

  @Test
  void aServerThatHasTooMuchToDoIsAskedForTheSamePageAgain() throws Exception {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (ManyPods cluster = new ManyPods(folder, 1_000);
        KubeApi api = KubeApi.through(cluster.kubeconfig(), cluster.port())) {
      cluster.refuse(2);

      assertThat(api.pods().read(List.of("node7"), _ -> false).on("node7")).hasSize(10);
    }
  }

  /// In one piece they would be more than twice as much.
  @Test
  void allPodsOfAClusterGoByInAHeapThatCouldNotHoldThem() throws Exception {
    assumeTrue(LocalHost.has("openssl"), "openssl is not on this machine");
    try (ManyPods cluster = new ManyPods(folder, 10_000)) {
      Path kubeconfig = Files.writeString(folder.resolve("admin.conf"), cluster.kubeconfig());
      Process process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:+UseSerialGC",
                  "-Xmx64m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  ManyPods.Reader.class.getName(),
                  kubeconfig.toString(),
                  Integer.toString(cluster.port()))
              .redirectErrorStream(true)
              .start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      assertThat(process.waitFor()).as(said).isZero();
      // 100 of 250 pods a node, 10 of its 64 CPUs.
      assertThat(said)
          .contains("pods 100,", "Resources[milliCpu=54000,", "pods=150]", "budgets [shop/web100]");
    }
  }
}
