package io.kubegraft.view.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class TransferViewTest {
  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private Instant now = Instant.parse("2026-12-01T10:00:00Z");

  @Test
  void inAPipeAFileThatTakesLongIsToldEveryFiveSeconds() {
    try (TransferView view = view(false)) {
      for (int second = 0; second <= 11; second++) {
        view.arrived("kubelet", second * 4_000_000L, 80_000_000);
        now = now.plusSeconds(1);
      }
      view.say("kubelet", "80 MB", true);
    }

    assertThat(text().lines().map(line -> line.substring("HH:MM:SS ".length())))
        .containsExactly(
            "kubelet  25 %  20 MB of 80 MB  4.0 MB/s",
            "kubelet  50 %  40 MB of 80 MB  4.0 MB/s", "kubelet  80 MB");
  }

  @Test
  void inAPipeNothingSteersATerminal() {
    try (TransferView view = view(false)) {
      view.say("kubelet", "\u001b[2Jtrying again\r\n", false);
    }

    assertThat(text()).endsWith(" kubelet  trying again\n").hasLineCount(1);
  }

  @Test
  void onATerminalAFileHasALineThatIsGoneWhenItHasCome() {
    try (TransferView view = view(true)) {
      view.arrived("kubelet", 8_000_000, 80_000_000);
      assertThat(text()).contains("  kubelet  10 %  8.0 MB of 80 MB");
      shown.reset();

      view.say("kubelet", "80 MB", true);

      // Up to the line that changed, and one that stays in its place.
      assertThat(text()).startsWith("\r\u001b[1Akubelet  80 MB").doesNotContain("%");
    }
    assertThat(text()).as("the cursor is back").endsWith("\u001b[?25h");
  }

  @Test
  void aNarrowTerminalBreaksNoLine() {
    try (TransferView view = view(true, 30)) {
      view.arrived("v1.37.2/linux-amd64/kube-controller-manager.tar", 1, 2);
    }

    assertThat(text().lines()).allMatch(line -> Columns.width(line.replace("\r", "")) < 30);
  }

  private String text() {
    return shown.toString(StandardCharsets.UTF_8);
  }

  private TransferView view(boolean live) {
    return view(live, 60);
  }

  private TransferView view(boolean live, int columns) {
    return new TransferView(
        new PrintStream(shown, true, StandardCharsets.UTF_8),
        live,
        () -> new Terminal.Size(columns, 24),
        new Look(columns, false, true),
        () -> now,
        "Interrupted.");
  }
}
