package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What `remove` does with a file that the host had before it was a node.
class BroughtTest {
  private static final String FILE = "/etc/site/a b.conf";

  @TempDir private Path root;
  private RootedHost host;
  private Brought brought;

  @BeforeEach
  void aHostWithAFileOfItsOwn() {
    host = new RootedHost("k8s-node6", root);
    host.tool("systemctl", "exit 0\n");
    host.file(FILE, "its own");
    brought = new Brought(host);
  }

  @ParameterizedTest
  @ValueSource(strings = {"the donor's", "its own"})
  void aFileThatSomebodyHasChangedSinceIsNotPutBack(String donors) {
    write(donors);
    brought.reload();
    host.file(FILE, "of a later year");

    for (int run = 0; run < 2; run++) {
      brought.takeAway();

      assertThat(host.text(FILE)).isEqualTo("of a later year");
    }
  }

  @Test
  void whatARunWroteBeforeItWasKilledIsNotTakenForSomebodysChange() {
    write("the donor's");
    brought.reload();
    write("the donor's second");

    brought.takeAway();

    assertThat(host.text(FILE)).isEqualTo("its own");
  }

  private void write(String text) {
    brought.remember(List.of(FILE));
    host.file(FILE, text);
  }
}
