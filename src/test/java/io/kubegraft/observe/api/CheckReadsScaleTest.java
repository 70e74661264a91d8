package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.checks.CheckResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The reads of the cluster checks in a small heap. `bench/checks` runs it with 5,000 nodes, and
/// shows the times that it prints.
@Tag("integration")
class CheckReadsScaleTest {
  private static final int NODES = Integer.getInteger("kubegraft.nodes", 300);

  /// Each has ten pods, so a node has thirty.
  private static final int WORKLOADS = 3 * NODES;

  @Test
  void everyLeaseAndWorkloadIsCheckedInASmallHeap(@TempDir Path directory) throws Exception {
    try (FakeApi server = new FakeApi(directory)) {
      String environment =
          IntStream.range(0, 100)
              .mapToObj(n ->
                  "{\"name\": \"VARIABLE_%d\", \"value\": \"a value of usual length\"}"
                      .formatted(n))
              .collect(Collectors.joining(","));
      for (int n = 0; n < WORKLOADS; n++) {
        server.put(
            "/apis/apps/v1/namespaces/shop/deployments/web" + n,
            """
            {"metadata": {"name": "web%d", "namespace": "shop"}, "status": {"readyReplicas": 10},
             "spec": {"replicas": 10, "template": {"spec": {"containers": [{"env": [%s]}]}}}}
            """
                .formatted(n, environment));
      }
      for (int n = 0; n < NODES; n++) {
        server.put(
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node" + n,
            """
            {"metadata": {"name": "node%d"}, "spec": {"renewTime": "2100-01-01T00:00:00.000000Z"}}
            """
                .formatted(n));
      }
      Process reader =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:+UseSerialGC",
                  "-XX:TieredStopAtLevel=1",
                  "-Xmx50m",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Reader.class.getName(),
                  Files.writeString(directory.resolve("admin.conf"), server.kubeconfig())
                      .toString(),
                  Integer.toString(server.port()))
              .redirectErrorStream(true)
              .start();
      String output = new String(reader.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

      System.out.print(output);
      assertThat(reader.waitFor()).as(output).isZero();
      assertThat(output).contains("at the end: " + (NODES + WORKLOADS) + " checks passed");
    }
  }

  public static final class Reader {
    private Reader() {}

    public static void main(String[] arguments) throws IOException {
      try (KubeApi api =
          KubeApi.through(
              Files.readString(Path.of(arguments[0])), Integer.parseInt(arguments[1]))) {
        CheckReads reads = api.checkReads();
        reads.aggregatedApis();
        for (String moment : List.of("before the run", "at the end")) {
          long start = System.nanoTime();
          List<CheckResult> results = new ArrayList<>(reads.workloads(Optional.empty()));
          results.addAll(reads.nodeLeases(Optional.empty(), true));
          System.out.printf(
              Locale.ROOT,
              "%s: %d checks passed in %.1f s%n",
              moment,
              results.stream().filter(result -> !result.isProblem()).count(),
              (System.nanoTime() - start) / 1e9);
        }
      }
    }
  }
}
