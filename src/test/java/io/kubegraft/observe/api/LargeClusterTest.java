package io.kubegraft.observe.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.Node;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An API with more nodes than fit into memory as it tells of them.
@Timeout(180)
@Tag("integration")
class LargeClusterTest extends AgainstFakeApi {
  private static final int NODES = 1500;
  private static final int CONTROL_PLANES = 3;

  @TempDir private Path folder;

  @BeforeEach
  void nodes() {
    for (int i = 0; i < NODES; i++) {
      fake.put("/api/v1/nodes/node" + i, node(i));
    }
  }

  /// As a kubelet reports itself: 50 images, with two names each.
  private static String node(int i) {
    String images =
        IntStream.range(0, 50)
            .mapToObj(image ->
                """
                {"names": ["registry.example/some/project/image%1$d@sha256:%2$064x",
                           "registry.example/some/project/image%1$d:v1.2.3"], "sizeBytes": %1$d}
                """
                    .formatted(image, i * 50L + image))
            .collect(Collectors.joining(","));
    return """
    {"kind": "Node", "apiVersion": "v1",
     "metadata": {"name": "node%1$d", "creationTimestamp": "2026-01-01T00:00:00Z",
       "labels": {"kubernetes.io/hostname": "node%1$d" %2$s},
       "managedFields": [{"manager": "kubelet", "fieldsV1": {"f:status": {"f:images": {}}}}]},
     "spec": {},
     "status": {"addresses": [{"type": "InternalIP", "address": "10.0.0.1"}],
       "images": [%3$s]}}
    """
        .formatted(
            i,
            i < CONTROL_PLANES ? ", \"node-role.kubernetes.io/control-plane\": \"\"" : "",
            images);
  }

  @Test
  void allNodesAreReadWithTheHeapThatTheLauncherBeginsWith() throws Exception {
    Matcher heap =
        Pattern.compile("-Xms([0-9]+m)").matcher(Files.readString(Path.of("dist", "start")));
    assertThat(heap.find()).isTrue();
    Path kubeconfig = Files.writeString(folder.resolve("admin.conf"), fake.kubeconfig());
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx" + heap.group(1),
                "-cp",
                System.getProperty("java.class.path"),
                ManyNodes.class.getName(),
                kubeconfig.toString(),
                Integer.toString(fake.port()))
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(said).isZero();
    assertThat(said).contains(NODES + " nodes");
  }

  @Test
  void aListComesCompressedAndInPages() {
    List<Node> nodes = api.nodes().all();

    assertThat(nodes).hasSize(NODES);
    assertThat(nodes).extracting(Node::name).doesNotHaveDuplicates();
    assertThat(fake.calls()).containsExactly(pages(3));
    assertThat(fake.sent()).isLessThan(NODES * 5_000L);
  }

  private static String[] pages(int number) {
    return IntStream.range(0, number).mapToObj(_ -> "GET /api/v1/nodes").toArray(String[]::new);
  }

  @Test
  void controlPlanesAreFoundWithoutReadingTheOtherNodes() {
    assertThat(
            Node.CONTROL_PLANE_LABELS.stream().flatMap(label -> api.nodes().with(label).stream()))
        .hasSize(CONTROL_PLANES);
    assertThat(fake.sent()).isLessThan(100_000);
  }
}
