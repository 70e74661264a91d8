package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.story.Selection.Candidate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SelectionTest {
  private static final List<Candidate> STORIES =
      List.of(
          new Candidate("ChainIT", 15, ""),
          new Candidate("EtcdIT", Selection.MINUTES, "graft/etcd/"),
          new Candidate("LongIT", Selection.MINUTES + 1, "graft/"),
          new Candidate("NodeIT", Selection.MINUTES, "graft/node/"));
  private static final List<String> ETCD = List.of("src/graft/etcd/A.java");
  private static final List<String> NODE = List.of("src/graft/node/B.java");

  @TempDir Path checkout;

  @Test
  void theChainsRunWhateverWasChanged() {
    Selection selection = Selection.of(STORIES, new Commit(1, List.of(List.of("README.md"))));

    assertThat(selection.chosen()).containsExactly("ChainIT");
    assertThat(selection.left()).isEmpty();
  }

  @Test
  void theNewestChangeGoesFirstAndWhatDoesNotFitIsNamed() {
    for (long seed = 0; seed < 20; seed++) {
      Selection selection = Selection.of(STORIES, new Commit(seed, List.of(NODE, ETCD)));

      assertThat(selection.chosen()).containsExactly("ChainIT", "NodeIT");
      assertThat(selection.left()).containsExactlyInAnyOrder("EtcdIT", "LongIT");
    }
  }

  @Test
  void theHashDecidesBetweenStoriesOfOneChange() {
    List<List<String>> both = List.of(List.of(NODE.getFirst(), ETCD.getFirst()));

    assertThat(
            LongStream.range(0, 20)
                .mapToObj(seed -> new Commit(seed * 0x1234567, both))
                .flatMap(commit -> Selection.of(STORIES, commit).chosen().stream()))
        .containsOnly("ChainIT", "EtcdIT", "NodeIT");
  }

  @Test
  void aStoryThatWasChangedRuns() {
    Commit commit = new Commit(1, List.of(List.of("src/story/EtcdIT.java")));

    assertThat(Selection.of(STORIES, commit).chosen()).contains("EtcdIT");
  }

  @Test
  void changesAreReadFromGitWithWhatIsNotCommittedFirst() throws IOException {
    assertThat(Commit.in(checkout).changes()).isEmpty();
    Commit.git(checkout, "init", "-q");
    for (String file : List.of("first", "second")) {
      write(file, "");
      Commit.git(checkout, "add", file);
      Commit.git(checkout, "-c", "user.name=t", "-c", "user.email=t@lab", "commit", "-m", file);
    }
    write("first", "changed");
    write("new", "");

    assertThat(Commit.in(checkout).changes())
        .containsExactly(List.of("first", "new"), List.of("second"), List.of("first"));
  }

  @Test
  void aPassCountsUntilSomethingChangesThatTheStoryDependsOn() throws IOException {
    Passed passed = new Passed(checkout);
    for (String file : List.of("src/main/A.java", "lab/lab", Selection.SOURCES + "/OneIT.java")) {
      passed.add("OneIT", passed.digest("OneIT"));
      write("lab/README.md", file);
      write(Selection.SOURCES + "/OtherIT.java", file);
      assertThat(passed.has("OneIT")).isTrue();

      write(file, "changed");

      assertThat(passed.has("OneIT")).as(file).isFalse();
    }
  }

  /// A file that was moved must not take its story's turn away.
  @Test
  void everyAlternativeOfWhatAStoryCoversIsAFile() throws IOException {
    List<String> paths = new ArrayList<>();
    for (String top : List.of("src/main", "dist", "examples", "kubegraft", "pom.xml")) {
      try (Stream<Path> files = Files.walk(Path.of(top))) {
        files.map(Path::toString).forEach(paths::add);
      }
    }
    for (Candidate story : Selection.stories()) {
      for (String part : story.covers().split("\\|")) {
        assertThat(paths)
            .as("%s of %s", part, story.name())
            .anyMatch(Pattern.compile(part).asPredicate());
      }
    }
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(checkout.resolve(file).getParent());
    Files.writeString(checkout.resolve(file), text);
  }
}
