package io.kubegraft.story;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A class that is annotated with {@link Story}.
///
/// @param superclass its simple name; it may hold the chapters
record StoryClass(String name, String superclass, int minutes, String covers) {
  static final String SOURCES = "src/test/java/io/kubegraft/story/";
  private static final Pattern INPUTS =
      Pattern.compile(
          "(src/main|lab|dist|examples)/.*|pom\\.xml|kubegraft|"
              + SOURCES
              + ".*(?<!IT|Test)\\.java");

  private static final Map<String, Pattern> COMPILED = new ConcurrentHashMap<>();

  boolean isChain() {
    return covers.isEmpty();
  }

  /// Whether the story must be rerun after a change to that file.
  boolean isAffectedBy(String path) {
    return Stream.of(name, superclass).anyMatch(type -> path.equals(SOURCES + type + ".java"))
        || (INPUTS.matcher(path).matches() && covering().matcher(path).find());
  }

  private Pattern covering() {
    return COMPILED.computeIfAbsent(covers, Pattern::compile);
  }

  /// Sorted by name.
  static List<StoryClass> all() {
    try (Stream<Path> files = Files.list(Path.of(SOURCES))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(file -> file.endsWith("IT.java"))
          .sorted()
          .map(file -> load(file.replace(".java", "")))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static StoryClass load(String name) {
    try {
      Class<?> type =
          Class.forName(
              Story.class.getPackageName() + "." + name, false, Story.class.getClassLoader());
      Story story = type.getAnnotation(Story.class);
      if (story == null) {
        throw new AssertionError(name + " lacks @Story");
      }
      Class<?> parent = type.getSuperclass();
      return new StoryClass(
          name, parent == null ? name : parent.getSimpleName(), story.minutes(), story.covers());
    } catch (ClassNotFoundException e) {
      throw new AssertionError(name + " is not compiled", e);
    }
  }
}
