package io.kubegraft.cli;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What users read follows the glossary in CONTRIBUTING.md.
class VocabularyTest {

  private static final Pattern AVOIDED =
      Pattern.compile(
          "(?i)\\b(folders?|programs|anew|afresh|mend(s|ed)?|trials?|siblings|proven|left out"
              + "|go(es)? on(?! to)|members? of etcd|data are|(is|was) away|(does not|no) answer)\\b");

  /// Identifiers keep their released names.
  private static final Pattern IDENTIFIERS = Pattern.compile("`[^`\n]*`|KG-[A-Z-]+|\\]\\([^)]*\\)");

  private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\\n]++|\\\\.)*+)\"");

  /// A sentence, as opposed to a key, a path or a script.
  private static final Pattern SENTENCE = Pattern.compile("[^$]*[a-z] [a-z]+ [a-z][^$]*");

  static List<Path> userPages() throws IOException {
    try (Stream<Path> guides = Files.list(Path.of("docs/guides"));
        Stream<Path> reference = Files.list(Path.of("docs/reference"))) {
      return Stream.of(
              guides,
              reference,
              Stream.of("README.md", "README.ru.md", "SECURITY.md").map(Path::of))
          .flatMap(pages -> pages)
          .toList();
    }
  }

  /// The generated reference pages have all help texts and problem codes.
  @ParameterizedTest
  @MethodSource("userPages")
  void theManualAvoidsTheGlossarysOtherWords(Path page) throws IOException {
    assertThat(avoided(Files.readString(page))).isEmpty();
  }

  @Test
  void messagesAvoidThemToo() throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
      for (Path source : sources.filter(Files::isRegularFile).toList()) {
        STRING
            .matcher(Files.readString(source).replaceAll("(?m)^ *//.*", ""))
            .results()
            .map(string -> string.group(1))
            .filter(text -> SENTENCE.matcher(text).matches() && !avoided(text).isEmpty())
            .forEach(text -> found.add(source.getFileName() + ": " + text));
      }
    }
    assertThat(found).isEmpty();
  }

  private static List<String> avoided(String text) {
    return AVOIDED
        .matcher(IDENTIFIERS.matcher(text).replaceAll(""))
        .results()
        .map(MatchResult::group)
        .toList();
  }
}
