package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The program in a process of its own: where runs are kept is told by the environment.
@Timeout(120)
class RunsCommandTest {
  private static final String DONE = "20260301-100000-aaaa";
  private static final String CUT = "20260302-100000-bbbb";

  @TempDir private Path state;
  private Path runs;

  @BeforeEach
  void twoRuns() throws IOException {
    runs = Files.createDirectories(state.resolve("kubegraft/runs"));
    journal(
        DONE,
        started("2026-03-01T10:00:00.000Z")
            + """
            {"event":"step-started","at":"2026-03-01T10:00:01.000Z","step":"join/k8s-node6"}
            {"event":"step-done","at":"2026-03-01T10:00:04.000Z","step":"join/k8s-node6","changed":true,"detail":"joined"}
            {"event":"run-finished","at":"2026-03-01T10:00:05.000Z","outcome":"done","grafted":["k8s-node6"],"tookMillis":5000}
            """);
    journal(
        CUT,
        started("2026-03-02T10:00:00.000Z")
            + """
            {"event":"step-started","at":"2026-03-02T10:00:01.000Z","step":"join/k8s-node6"}
            {"event":"step-prog\
            """);
  }

  private void journal(String id, String lines) throws IOException {
    Files.writeString(Files.createDirectory(runs.resolve(id)).resolve(RunFolder.JOURNAL), lines);
  }

  private static String started(String at) {
    return """
    {"event":"run-started","at":"%s","plan":{"summary":{"workers":1},"newcomers":["k8s-node6"],\
    "steps":[{"id":"join/k8s-node6","host":"k8s-node6","kind":"join","what":"kubeadm join"}]}}
    """
        .formatted(at);
  }

  private OwnProgram runs(Map<String, String> environment, String... arguments) {
    var all = new java.util.HashMap<>(environment);
    all.put("XDG_STATE_HOME", state.toString());
    all.putIfAbsent("DISPLAY", "");
    all.putIfAbsent("WAYLAND_DISPLAY", "");
    var words = new java.util.ArrayList<>(java.util.List.of("runs"));
    words.addAll(java.util.List.of(arguments));
    return OwnProgram.start(
        state, java.util.List.of(), all, Main.class, words.toArray(String[]::new));
  }

  private String said(int exit, String... arguments) throws InterruptedException {
    try (OwnProgram program = runs(Map.of(), arguments)) {
      assertThat(program.await()).as(program.said()).isEqualTo(exit);
      return program.said();
    }
  }

  @Test
  void theNewestRunComesFirstWithHowItEnded() throws Exception {
    assertThat(said(ExitCode.OK))
        .containsPattern(CUT + " .* aborted .* add 1 worker: k8s-node6 " + DONE + " .* done ");

    JsonNode json = new ObjectMapper().readTree(said(ExitCode.OK, "-o", "json")).path("runs");
    assertThat(json.path(0).path("run").asText()).isEqualTo(CUT);
    assertThat(json.path(0).path("outcome").asText()).isEqualTo("cut-off");
    assertThat(json.path(1).path("outcome").asText()).isEqualTo("done");
    assertThat(json.path(1).path("tookMillis").asLong()).isEqualTo(5000);
  }

  @Test
  void aRunIsShownStepByStepAlsoByAPartOfItsId() throws Exception {
    assertThat(said(ExitCode.OK, "show", "aaaa"))
        .contains("Run " + DONE, "k8s-node6 join 3.0 s joined")
        .doesNotContain("Next:");
    assertThat(said(ExitCode.OK, "show"))
        .contains("Run " + CUT, "not finished", "Next: kubegraft apply");
  }

  @Test
  void anIdThatIsUnknownOrMayMeanSeveralIsAskedForAgain() throws Exception {
    assertThat(said(ExitCode.BAD_INPUT, "show", "cccc"))
        .contains("there is no run cccc in " + runs, "Next: kubegraft runs");
    assertThat(said(ExitCode.BAD_INPUT, "open", "2026"))
        .contains("2026 matches 2 runs: " + CUT + ", " + DONE, "Next: kubegraft runs");
  }

  @Test
  void withoutADesktopItIsSaidHowToViewThePageOfARunThatWasCutOff() throws Exception {
    Path page = runs.resolve(CUT).resolve(RunFolder.REPORT);

    assertThat(said(ExitCode.OK, "open", CUT)).contains(page.toString(), "No desktop here", "scp ");
    assertThat(page).content().contains("aborted");
  }

  @Test
  void onADesktopThePageIsOpened() throws Exception {
    Path programs = Files.createDirectory(state.resolve("bin"));
    Path opener = programs.resolve("xdg-open");
    Files.writeString(opener, "#!/bin/sh\necho \"$1\" > " + state + "/opened\n");
    assertThat(opener.toFile().setExecutable(true)).isTrue();

    try (OwnProgram program =
        runs(Map.of("DISPLAY", ":0", "PATH", programs + ":/usr/bin:/bin"), "open", DONE)) {
      assertThat(program.await()).as(program.said()).isZero();
      assertThat(program.said()).doesNotContain("No desktop");
    }
    assertThat(state.resolve("opened"))
        .hasContent(runs.resolve(DONE).resolve(RunFolder.REPORT).toString());
  }
}
