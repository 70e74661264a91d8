package io.kubegraft.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExtraFilesVariableTest {
  @TempDir private Path folder = Path.of("");

  private List<String> files(String value) throws IOException {
    Files.createDirectories(folder.resolve("host_vars"));
    Files.writeString(folder.resolve("host_vars/w1.yml"), "kubegraft_extra_files: " + value);
    Path file =
        Files.writeString(
            folder.resolve("hosts.ini"), "[kube_control_plane]\nm1\n[kube_node]\nw1\n");
    ClusterSpec spec = ClusterSpec.of(InventoryReader.read(List.of(file), List.of()));
    return spec.host("w1").orElseThrow().setup().files();
  }

  @Test
  void eachPathCountsOnceHoweverItIsSpelt() throws IOException {
    assertThat(files("[/opt/a b/, /etc//x/./y, /etc/x/y]")).containsExactly("/etc/x/y", "/opt/a b");
    assertThat(files("")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/x, must be a list",
    "[etc/x], is not an absolute path",
    "[{src: /etc/x}], is not an absolute path",
    "[null], is not an absolute path",
    "[/], whole system directory",
    "[/etc/.], whole system directory",
    "[/opt/../etc], contains ..",
    "[/etc/*.conf], is a pattern",
    "[\"/etc/a\\eb\"], U+001B"
  })
  void aBadValueIsRefusedWithItsPlace(String value, String why) {
    assertThatThrownBy(() -> files(value))
        .isInstanceOf(InventoryException.class)
        .hasMessageContaining("w1.yml")
        .hasMessageContaining(why);
  }
}
