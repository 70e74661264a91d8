package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A script that was written against an earlier release finds the exit codes and the fields of JSON
/// that it had. The files were written by that release, with the same commands on this cluster.
@Story(minutes = 1, covers = "Json|ProofText|CheckText|RunContext|Results|ExitCode")
class ReleasedIT {
  private static final Path FILES = Path.of("src/test/resources/released/6f2b0b83");

  @TempDir Path state;

  @Test
  void everyFieldIsStillThereWithItsType(Lab lab) throws IOException {
    lab.blank("k8s-node6");
    Kubegraft kubegraft = new Kubegraft(lab, state);

    assertFields("status.json", json(kubegraft, 0, "status"));
    assertFields("check.json", json(kubegraft, 2, "check", "k8s-node6"));
    assertFields("plan.json", json(kubegraft, 2, "plan", "--detailed-exitcode"));
    json(kubegraft, 0, "apply", "--yes");
    assertFields("remove.json", json(kubegraft, 0, "remove", "k8s-node6", "--plan"));
    try (Stream<Path> runs = Files.list(FILES.resolve("runs"))) {
      Path run = FILES.relativize(runs.findFirst().orElseThrow());
      for (String file : List.of("run.json", "plan.json", "events.jsonl", "proof.json")) {
        assertFields(run + "/" + file, LocalProgram.read(kubegraft.lastRun().resolve(file)));
      }
    }
  }

  private static String json(Kubegraft kubegraft, int exit, String... words) {
    LocalProgram.Ended ended =
        kubegraft.run(
            Kubegraft.words(List.of(words), "-o", "json", "-i", "examples/2-add-worker.ini"));
    assertThat(ended.exit()).as("%s", ended).isEqualTo(exit);
    return ended.out();
  }

  private static void assertFields(String file, String now) throws IOException {
    assertThat(fields(now)).as(file).containsAll(fields(Files.readString(FILES.resolve(file))));
  }

  /// Such as `/steps/[]/id STRING`, of all documents in the text.
  private static Set<String> fields(String text) throws IOException {
    Set<String> fields = new TreeSet<>();
    new ObjectMapper()
        .readerFor(JsonNode.class)
        .<JsonNode>readValues(text)
        .forEachRemaining(document -> add(document.path("event").asText(), document, fields));
    assertThat(fields).isNotEmpty();
    return fields;
  }

  private static void add(String path, JsonNode node, Set<String> fields) {
    fields.add(path + " " + node.getNodeType());
    if (node.isArray()) {
      node.forEach(item -> add(path + "/[]", item, fields));
    } else {
      node.properties()
          .forEach(field -> add(path + "/" + field.getKey(), field.getValue(), fields));
    }
  }
}
