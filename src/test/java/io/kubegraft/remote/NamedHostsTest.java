package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedHostsTest {
  @TempDir private Path folder;

  @Test
  void onlyPlainNamesAreHosts() throws IOException {
    Path config = folder.resolve("config");
    Files.writeString(
        config,
        """
        # Host old
        Host k8s-node1 "k8s-node2" !bad db-*
          HostName 10.0.0.1
        host=k8s-node3
        Match host k8s-node4
        Host *
        """);

    assertThat(NamedHosts.in(config))
        .containsExactlyInAnyOrder("k8s-node1", "k8s-node2", "k8s-node3");
    assertThat(NamedHosts.in(folder.resolve("none"))).isEmpty();
  }
}
