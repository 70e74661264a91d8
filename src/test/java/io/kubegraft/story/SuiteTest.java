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
  private static final Path EXEMPTIONS = Path.of(".ci/story-exemptions.tsv");
  private static final Pattern CONTACTS =
      Pattern.compile(
          "(?m)^(package io.kubegraft.(remote|observe|graft|run|session|operation)\\b"
              + "|import io.(fabric8|kubegraft.remote.(Host|Fleet|Script);|kubegraft.(observe|graft).))");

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

  /// Otherwise a bug in that file would leave the passes of all fault stories valid.
  @Test
  void everySourceFileBelongsToAStoryOrIsExempt() throws IOException {
    List<Pattern> exemptions = exemptions();

    assertThat(filesWithoutAStory())
        .filteredOn(path -> exemptions.stream().noneMatch(it -> it.matcher(path).find()))
        .as("add them to the covers of a @Story, or to %s with the reason", EXEMPTIONS)
        .isEmpty();
  }

  @Test
  void noExemptionIsUnusedOrHidesCodeThatContactsAHostOrCluster() throws IOException {
    List<String> uncovered = filesWithoutAStory();

    for (Pattern exemption : exemptions()) {
      assertThat(uncovered).as("files for %s", exemption).anyMatch(exemption.asPredicate());
    }
    assertThat(uncovered)
        .filteredOn(path ->
            path.endsWith(".sh") || CONTACTS.matcher(LocalProgram.read(Path.of(path))).find())
        .as("they contact a host or cluster, so a story must cover them")
        .isEmpty();
  }

  private List<String> filesWithoutAStory() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      return files
          .filter(Files::isRegularFile)
          .map(Path::toString)
          .filter(path -> !path.endsWith("package-info.java"))
          .filter(path -> stories.stream().noneMatch(it -> !it.isChain() && it.isAffectedBy(path)))
          .toList();
    }
  }

  private static List<Pattern> exemptions() {
    List<String> lines =
        LocalProgram.read(EXEMPTIONS).lines().filter(line -> !line.startsWith("#")).toList();
    assertThat(lines)
        .as("a pattern, a tab and the reason")
        .allMatch(line -> line.matches("[^\t]+\t.{20,}"));
    return lines.stream().map(line -> Pattern.compile(line.split("\t")[0])).toList();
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
