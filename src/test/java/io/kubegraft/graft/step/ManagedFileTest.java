package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManagedFileTest {
  private static final String PATH = "/etc/program.conf";

  @TempDir Path root;
  private RootedHost host;
  private ManagedFile file;
  private final List<String> loaded = new ArrayList<>();

  @BeforeEach
  void aFile() {
    host = new RootedHost("node1", root);
    host.file(PATH, "old");
    file = new ManagedFile(host, PATH, Code.PROXY);
  }

  private void load() {
    if (file.text().equals("bad")) {
      throw new StepException(Code.PROXY, "node1: line 1 is wrong", Next.none());
    }
    loaded.add(file.text());
  }

  @Test
  void aTextThatIsRefusedIsTakenBack() {
    assertThatThrownBy(() -> file.change("bad", this::load))
        .hasMessageContainingAll("line 1 is wrong", "Rolled back to the old file.");

    assertThat(loaded).containsExactly("old");
    assertThat(file.isLoadDue()).isFalse();
  }

  @Test
  void aRunThatEndsBeforeTheLoadLeavesItDueAndTheNextOneDoesIt() {
    assertThatThrownBy(() ->
            file.change(
                "new",
                () -> {
                  throw new IllegalStateException("killed");
                }))
        .hasMessage("killed");
    assertThat(file.isLoadDue()).isTrue();
    assertThat(host.text(PATH + ManagedFile.LOADED)).isEqualTo("old");

    file.change("new", this::load);

    assertThat(loaded).containsExactly("new");
    assertThat(file.isLoadDue()).isFalse();
  }

  @Test
  void aProgramThatLoadsNothingLeavesNoCopyThatWouldHideARepairByHand() {
    assertThatThrownBy(() -> file.change("new", () -> host.must("exit 4", Duration.ofSeconds(30))))
        .hasMessageContaining("Rolled back to the old file, but that fails too");

    assertThat(file.text()).isEqualTo("old");
    assertThat(file.isLoadDue()).isFalse();
  }

  /// The kubelet backs off after an outage, and the old file names a server that is gone.
  @Test
  void theFileOfAPodThatIsLateIsNotTakenBack() {
    host.process(70, "kube-scheduler");
    Work.Progress giveUp =
        (_, _, _) -> {
          throw new StepException(Code.PROXY, "it is late", Next.none());
        };

    assertThatThrownBy(() -> new StaticPod(host, "kube-scheduler").restartWith(file, "new", giveUp))
        .hasMessage("it is late");

    assertThat(file.text()).isEqualTo("new");
    assertThat(file.isLoadDue()).isFalse();
  }

  @Test
  void aLinkStaysALink() throws IOException {
    Files.createSymbolicLink(host.path("/etc/link.conf"), host.path(PATH));

    new ManagedFile(host, "/etc/link.conf", Code.PROXY).replace("new");

    assertThat(host.path("/etc/link.conf")).isSymbolicLink();
    assertThat(host.text(PATH)).isEqualTo("new");
  }

  @Test
  void whoHasMountedTheFileSeesTheChange() throws IOException {
    Path same = Files.createLink(root.resolve("mounted"), host.path(PATH));

    file.mounted().change("new", this::load);

    assertThat(same).hasContent("new");
  }
}
