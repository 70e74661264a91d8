package io.kubegraft.view.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.host.HostItem;
import io.kubegraft.cluster.host.Lack;
import io.kubegraft.view.SampleClusters;
import io.kubegraft.view.text.Look;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LacksTextTest {
  private static final Optional<List<Lack>> NFS =
      Optional.of(
          List.of(
              new Lack(
                  new HostItem(
                      HostItem.Kind.FILE,
                      "/etc/a.key",
                      "77",
                      "",
                      Optional.of(HostItem.Caution.PRIVATE_KEY)),
                  2,
                  4),
              new Lack(
                  new HostItem(HostItem.Kind.MOUNT_HELPER, "mount.nfs", "", "nfs-common"), 2, 4)));

  private static final StatusText.Status STATUS =
      new StatusText.Status(
              SampleClusters.good(),
              Derived.nothing(),
              Map.of(),
              List.of(),
              List.of(),
              List.of(),
              Optional.empty(),
              SampleClusters.NOW)
          .with(Map.of("w4", Optional.of(List.of()), "w5", Optional.empty(), "w6", NFS, "w7", NFS));

  @Test
  void nodesThatLackTheSameAreNamedTogetherAndStayHealthy() {
    assertThat(StatusText.render(STATUS, Look.plain()))
        .containsSubsequence(
            "4 nodes compared",
            "w5: could not be compared",
            "w6, w7: lacks what is on 2 of 4 nodes of this kind:\n",
            "files: /etc/a.key (has a private key)\n",
            "mount helpers: mount.nfs (package nfs-common)\n")
        .doesNotContain("w4");
    assertThat(STATUS.isHealthy()).isTrue();
  }

  @Test
  void programsGetEachItemAndNoChecksum() throws IOException {
    var siblings = new ObjectMapper().readTree(StatusJson.render(STATUS)).path("siblings");

    assertThat(siblings.path("w4")).hasToString("{\"compared\":true,\"lacks\":[]}");
    assertThat(siblings.path("w5")).hasToString("{\"compared\":false,\"lacks\":[]}");
    assertThat(siblings.at("/w6/lacks/0"))
        .hasToString(
            "{\"kind\":\"file\",\"name\":\"/etc/a.key\",\"caution\":\"private-key\",\"have\":2,\"of\":4}");
  }
}
