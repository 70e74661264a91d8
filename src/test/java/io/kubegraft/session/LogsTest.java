package io.kubegraft.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsTest {
  @Test
  void whatAHostSaysStaysText(@TempDir Path folder) throws IOException {
    Path log = folder.resolve("log.txt");

    try (Logs.Kept _ = Logs.keepIn(log)) {
      System.getLogger("host").log(System.Logger.Level.INFO, "one\033[0m\007line\n  and another");
    }

    assertThat(Files.readString(log)).contains("INFO host: one line\n  and another\n");
  }
}
