package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuiteTest {
  private final List<StoryClass> stories = StoryClass.all();

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 6, 99})
  void everyStoryIsInOneShardAndShardsAreBalanced(int count) {
    List<List<StoryClass>> shards =
        IntStream.rangeClosed(1, count).mapToObj(k -> Suite.shard(stories, k, count)).toList();
    IntSummaryStatistics minutes =
        shards.stream()
            .mapToInt(shard -> shard.stream().mapToInt(StoryClass::minutes).sum())
            .summaryStatistics();

    assertThat(shards.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(stories);
    assertThat(minutes.getMax() - minutes.getMin())
        .isLessThanOrEqualTo(stories.stream().mapToInt(StoryClass::minutes).max().orElseThrow());
  }

  /// Otherwise a renamed file would no longer rerun its story.
  @Test
  void everyAlternativeOfWhatAStoryCoversIsAFile() throws IOException {
    List<String> paths = new ArrayList<>();
    for (String top :
        List.of(
            "src/main", "dist", "lab", StoryClass.SOURCES, "examples", "kubegraft", "pom.xml")) {
      try (Stream<Path> files = Files.walk(Path.of(top))) {
        files.map(Path::toString).forEach(paths::add);
      }
    }
    for (StoryClass story : stories) {
      for (String part : story.covers().split("\\|")) {
        assertThat(paths)
            .as("%s of %s", part, story.name())
            .anyMatch(Pattern.compile(part).asPredicate());
      }
    }
  }

  /// docs/reference/commands.md is generated from the program.
  @Test
  void theChainsCallEveryCommand() {
    String chains =
        Stream.of("KubesprayChainIT", "KubeadmChainIT", "NextMinor", "Teardown", "Kubegraft")
            .map(name -> LocalProgram.read(Path.of(StoryClass.SOURCES, name + ".java")))
            .collect(Collectors.joining())
            .replaceAll("\\s", "");

    assertThat(
            LocalProgram.read(Path.of("docs/reference/commands.md"))
                .lines()
                .filter(line -> line.startsWith("## kubegraft "))
                .map(line -> line.substring("## kubegraft ".length())))
        .contains("certs rotate")
        .allMatch(command -> chains.contains("(\"" + command.replace(" ", "\",\"") + "\""));
  }

  @Test
  void noStepKindIsKilledTwiceWithOneEtcdLayout() {
    assertThat(
            Stream.of(KillPoints.values())
                .flatMap(
                    points -> points.kinds().stream().map(kind -> points.layout() + " " + kind)))
        .doesNotHaveDuplicates();
  }

  @Test
  void everyKillPointIsAStepKind() {
    String documented = LocalProgram.read(Path.of("docs/reference/json.md"));

    assertThat(Stream.of(KillPoints.values()).flatMap(points -> points.kinds().stream()))
        .allMatch(kind -> documented.contains("`" + kind + "`"));
  }

  @Test
  void theVersionFixesTheMomentOfAKillAndLaterVersionsReachAllMoments() {
    assertThat(Stream.generate(() -> Kills.Moment.of("0.1.0", "join")).limit(20).distinct())
        .hasSize(1);
    assertThat(
            IntStream.range(0, 20).mapToObj(minor -> Kills.Moment.of("0." + minor + ".0", "join")))
        .contains(Kills.Moment.values());
  }
}
