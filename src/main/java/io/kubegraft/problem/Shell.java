package io.kubegraft.problem;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Texts as words of a POSIX shell, for scripts and for commands that are shown.
public final class Shell {
  private Shell() {}

  /// One word, whatever is in it.
  public static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /// The same, without quotes where a shell needs none.
  public static String word(String text) {
    return text.matches("[\\w@%+=:,./~-]+") ? text : quote(text);
  }

  public static String word(Path path) {
    return word(path.toString());
  }

  public static String words(List<String> texts) {
    return texts.stream().map(Shell::quote).collect(Collectors.joining(" "));
  }
}
