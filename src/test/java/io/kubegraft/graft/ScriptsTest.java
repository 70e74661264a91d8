package io.kubegraft.graft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// What all scripts for hosts have in common, read from the sources.
class ScriptsTest {
  private static final Pattern SCRIPT = Pattern.compile("\\b(?:must|run)\\(\\s*\"\"\"\\n *(.*)\\n");

  /// Without names, and not as the way out where `sync` knows none.
  private static final Pattern SYNC_OF_EVERYTHING =
      Pattern.compile("(?m)(?:^ *|\\\\n|[\";&] *)sync(?:\\\\n|[\";]|$)");

  /// When a script fails or takes too long, the message calls it by its first line.
  @Test
  void aScriptOfSeveralLinesBeginsWithWhatItDoesInWords() throws IOException {
    List<String> first = new ArrayList<>();
    for (Path source : sources("graft", "observe")) {
      SCRIPT
          .matcher(Files.readString(source))
          .results()
          .map((MatchResult found) -> found.group(1))
          .forEach(first::add);
    }

    assertThat(first).isNotEmpty().allMatch(line -> line.matches("# [a-z].*"));
  }

  /// An etcd in service would wait for the disk meanwhile. A reset flushes the volumes of a cluster
  /// that it is about to destroy.
  @Test
  void onlyARecoveryAndAResetWriteEverythingToDisk() throws IOException {
    List<String> writeEverything = new ArrayList<>();
    for (Path source : sources("graft", "observe", "remote")) {
      if (SYNC_OF_EVERYTHING.matcher(Files.readString(source)).find()) {
        writeEverything.add(source.getFileName().toString());
      }
    }

    assertThat(writeEverything)
        .containsExactlyInAnyOrder(
            "copy-data.sh",
            "force-new-cluster.sh",
            "restore.sh",
            "move-aside.sh",
            "unmount.sh",
            "VolumeMounts.java");
  }

  private static List<Path> sources(String... folders) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String folder : folders) {
      for (String kind : List.of("java", "resources")) {
        try (Stream<Path> files = Files.walk(Path.of("src/main", kind, "io/kubegraft", folder))) {
          files.filter(Files::isRegularFile).forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
