package io.kubegraft.inventory;

import io.kubegraft.problem.Shell;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Which text a file's bytes are. Editors and shells of Windows save UTF-8 with a mark in front of
/// it, or UTF-16, with a mark or without.
///
/// @param name for `iconv -f`
/// @param marked whether a byte order mark stood before the text
/// @param text where bytes are no UTF-8, with [ForeignBytes]
/// @param broken the line from which on the bytes have another encoding; 0 where all have one
record Encoding(String name, boolean marked, String text, int broken) {
  private static final String UTF8 = "UTF-8";

  /// Two letters of ASCII taken for one, so many times in a row that no language has it.
  private static final int TWO_IN_ONE = 8;

  private static final Pattern NO_TEXT = Pattern.compile("[\\x00-\\x08\\x0E-\\x1F\uFFFD\uFFFE]");

  /// @return empty when the bytes are no text
  static Optional<Encoding> of(byte[] bytes) {
    boolean zeros = zero(bytes) < bytes.length;
    if (startsWith(bytes, 0xEF, 0xBB, 0xBF)) {
      return zeros ? mixed(bytes) : Optional.of(utf8(bytes, 3));
    }
    if (startsWith(bytes, 0xFF, 0xFE, 0, 0) || startsWith(bytes, 0, 0, 0xFE, 0xFF)) {
      return wide(bytes, "UTF-32", true);
    }
    if (startsWith(bytes, 0xFF, 0xFE) || startsWith(bytes, 0xFE, 0xFF)) {
      return wide(bytes, "UTF-16", true);
    }
    if (!zeros) {
      return Optional.of(utf8(bytes, 0));
    }
    return List.of("UTF-32LE", "UTF-32BE", "UTF-16LE", "UTF-16BE").stream()
        .flatMap(name -> wide(bytes, name, false).stream())
        .findFirst()
        .or(() -> mixed(bytes));
  }

  private static Encoding utf8(byte[] bytes, int from) {
    return new Encoding(UTF8, from > 0, ForeignBytes.decode(bytes, from), 0);
  }

  private static Optional<Encoding> wide(byte[] bytes, String name, boolean marked) {
    String text = new String(bytes, Charset.forName(name));
    int narrow = narrow(text);
    if (narrow >= 0) {
      return marked
          ? Optional.of(new Encoding(name, true, text, line(text, narrow)))
          : Optional.empty();
    }
    long ascii = text.chars().filter(Encoding::isAscii).count();
    return NO_TEXT.matcher(text).find() || ascii * 4 < text.length()
        ? Optional.empty()
        : Optional.of(new Encoding(name, marked, text, 0));
  }

  /// Where letters begin that are two of ASCII each; -1 where none are.
  private static int narrow(String text) {
    int run = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      run = isAscii(c >> 8) && isAscii(c & 0xFF) ? run + 1 : 0;
      if (run == TWO_IN_ONE) {
        return i + 1 - run;
      }
    }
    return -1;
  }

  private static boolean isAscii(int b) {
    return (b >= ' ' && b < 0x7F) || b == '\n' || b == '\r' || b == '\t';
  }

  /// A text to which `>>` of PowerShell has added another.
  private static Optional<Encoding> mixed(byte[] bytes) {
    int zero = zero(bytes);
    String before = new String(bytes, 0, zero, Charset.forName(UTF8));
    int line = line(before, before.length());
    return line == 1 || NO_TEXT.matcher(before).find()
        ? Optional.empty()
        : Optional.of(new Encoding(UTF8, false, before, line));
  }

  private static int line(String text, int at) {
    return 1 + (int) text.substring(0, at).chars().filter(c -> c == '\n').count();
  }

  private static int zero(byte[] bytes) {
    int at = 0;
    while (at < bytes.length && bytes[at] != 0) {
      at++;
    }
    return at;
  }

  private static boolean startsWith(byte[] bytes, int... mark) {
    for (int i = 0; i < mark.length; i++) {
      if (i >= bytes.length || (bytes[i] & 0xFF) != mark[i]) {
        return false;
      }
    }
    return true;
  }

  /// What a note says of a file that Ansible can't read as it is saved.
  ///
  /// @param yaml Ansible passes over a mark before YAML, and over foreign comments in INI
  Optional<String> note(Path file, boolean yaml) {
    if (!name.equals(UTF8) || (marked && !yaml)) {
      return Optional.of(
          "%s: is saved as %s; Ansible itself can't read it. Convert it: %s"
              .formatted(file, saved(), conversion(file)));
    }
    if (!ForeignBytes.isIn(text)) {
      return Optional.empty();
    }
    Optional<CodePage> page = CodePage.likely(text);
    return Optional.of(
        file
            + ": has comments that are not UTF-8"
            + page.map(p -> ", but probably " + p.iconv()).orElse("")
            + (yaml ? "; Ansible itself can't read it. " : "; Ansible ignores them, too. ")
            + page.map(p -> "Convert it: " + conversion(p.iconv(), file))
                .orElse("Type them again."));
  }

  boolean isPlain() {
    return name.equals(UTF8) && !marked;
  }

  /// How it is called.
  String saved() {
    return name + (marked ? " with a byte order mark" : "");
  }

  /// The command that makes plain UTF-8 of the file.
  String conversion(Path file) {
    // From UTF-8 to UTF-8 iconv keeps the mark.
    return name.equals(UTF8)
        ? inPlace(
            "iconv -f UTF-8 -t UTF-16LE " + Shell.word(file) + " | iconv -f UTF-16 -t UTF-8", file)
        : conversion(name, file);
  }

  /// The command that makes UTF-8 of a file.
  ///
  /// @param from as `iconv -f` takes it
  static String conversion(String from, Path file) {
    return inPlace("iconv -f " + from + " -t UTF-8 " + Shell.word(file), file);
  }

  private static String inPlace(String command, Path file) {
    String converted = Shell.word(file + ".utf8");
    return command + " > " + converted + " && mv " + converted + " " + Shell.word(file);
  }
}
