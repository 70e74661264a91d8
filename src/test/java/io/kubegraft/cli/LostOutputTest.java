package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.session.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Readers that go early, and places that take no more, as a shell makes them.
@Timeout(120)
class LostOutputTest {
  @TempDir private Path folder;

  @Test
  void aReaderThatHasSeenEnoughIsNoError() throws Exception {
    try (OwnProgram program = explain("set -o pipefail; \"$0\" \"$@\" | head -n 1")) {
      assertThat(program.await()).isEqualTo(ExitCode.OK);
      assertThat(program.said()).isNotEmpty().doesNotContain("Error", "Exception", "KG-");
    }
  }

  @Test
  void aDocumentThatIsCutOffDoesNotPassForWhole() throws Exception {
    try (OwnProgram program = explain("\"$0\" \"$@\" >/dev/full")) {
      assertThat(program.await()).isEqualTo(ExitCode.UNEXPECTED);
      assertThat(program.said())
          .contains("the output is incomplete", "no space is left there", "Next: df -h");
    }
  }

  /// Every code there is: more than a pipe holds back.
  private OwnProgram explain(String shell) {
    return OwnProgram.start(folder, List.of("bash", "-c", shell), Map.of(), Main.class, "explain");
  }
}
