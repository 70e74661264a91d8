package io.kubegraft.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Which stories run for a commit: the chains, and those that its changes concern, the newest
/// change first, as far as they fit into {@link #MINUTES}.
///
/// @param left stories that are concerned and do not fit
record Selection(Set<String> chosen, Set<String> left) {
  static final int MINUTES = 7;
  static final Path SOURCES = Path.of("src/test/java/io/kubegraft/story");

  record Candidate(String name, int minutes, String covers) {
    boolean isChain() {
      return covers.isEmpty();
    }

    private boolean isConcerned(String path) {
      return path.endsWith("/" + name + ".java") || Pattern.compile(covers).matcher(path).find();
    }
  }

  static Selection of(List<Candidate> stories, Commit commit) {
    Set<String> chosen = new LinkedHashSet<>();
    Set<String> left = new LinkedHashSet<>();
    stories.stream().filter(Candidate::isChain).forEach(chain -> chosen.add(chain.name()));
    List<Candidate> shuffled = new ArrayList<>(stories);
    Collections.shuffle(shuffled, new Random(commit.seed()));
    int room = MINUTES;
    for (List<String> paths : commit.changes()) {
      for (Candidate story : shuffled) {
        if (chosen.contains(story.name()) || paths.stream().noneMatch(story::isConcerned)) {
          continue;
        }
        if (story.minutes() <= room) {
          room -= story.minutes();
          chosen.add(story.name());
        } else {
          left.add(story.name());
        }
      }
    }
    return new Selection(chosen, left);
  }

  /// Every class here whose name ends with IT, by name.
  static List<Candidate> stories() {
    try (Stream<Path> files = Files.list(SOURCES)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith("IT.java"))
          .sorted()
          .map(file -> candidate(file.replace(".java", "")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Candidate candidate(String name) {
    try {
      Story story =
          Class.forName(Story.class.getPackageName() + "." + name).getAnnotation(Story.class);
      if (story == null) {
        throw new AssertionError(name + " lacks @Story");
      }
      return new Candidate(name, story.minutes(), story.covers());
    } catch (ClassNotFoundException e) {
      throw new AssertionError(name + " is not compiled", e);
    }
  }
}
