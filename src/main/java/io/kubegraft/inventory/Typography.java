package io.kubegraft.inventory;

import io.kubegraft.problem.Shell;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Characters that word processors, chat programs, web pages and other keyboards put in the place
/// of plain ones: blanks that are none, curly quotes, long dashes, a Cyrillic о in a Latin word. To
/// Ansible they are letters like any other, so a name with one is another name.
final class Typography {
  private static final String CURLY_SINGLE = "‘’‚‛′";
  private static final String CURLY_DOUBLE = "“”„‟«»″";

  /// Marks that print nothing, although they count as letters or signs.
  private static final String EMPTY = "\u034F\u115F\u1160\u2800\u3164\uFFA0";

  private static final String ALIKE = "аеорсухіјѕАВЕКМНОРСТХІЈЅοΑΒΕΖΗΙΚΜΝΟΡΤΥΧ";
  private static final String LATIN = "aeopcyxijsABEKMHOPCTXIJSoABEZHIKMNOPTYX";
  private static final Pattern MIXED =
      Pattern.compile("\\w*(?:[A-Za-z][Ͱ-ӿ]|[Ͱ-ӿ][A-Za-z])[\\wͰ-ӿ]*");

  private Typography() {}

  /// @param meant what was to stand there; empty where nothing was
  record Sign(int codePoint, String meant) {
    private String code() {
      return String.format("U+%04X", codePoint);
    }

    /// As in `U+00A0 (no-break space)`.
    String words() {
      return code()
          + " ("
          + String.valueOf(Character.getName(codePoint)).toLowerCase(Locale.ROOT)
          + ")";
    }

    boolean isInvisible() {
      return meant.isBlank();
    }

    private String command(Origin origin) {
      StringBuilder bytes = new StringBuilder();
      for (byte b : Character.toString(codePoint).getBytes(StandardCharsets.UTF_8)) {
        bytes.append(String.format("\\x%02X", b));
      }
      return "sed -i '%ss/%s/%s/g' %s"
          .formatted(
              origin.line(),
              bytes,
              meant.replace("'", "\\x27").replace("/", "\\/").replace("&", "\\&"),
              Shell.word(origin.file()));
    }

    /// What to do about it at a place.
    String mend(Origin origin) {
      String plain =
          switch (meant) {
            case "" -> "Delete it";
            case " " -> "Type a plain space there";
            default -> "Type a plain " + meant + " there";
          };
      return plain + (origin.line() == 0 ? "." : ":\n" + command(origin));
    }
  }

  /// The first of them in a text that is a name, an address or the like.
  static Optional<Sign> in(String text) {
    if (isPlain(text)) {
      return Optional.empty();
    }
    return text.codePoints()
        .boxed()
        .flatMap(c -> meant(c).map(plain -> new Sign(c, plain)).stream())
        .findFirst()
        .or(() -> mixed(text));
  }

  /// The first that can't be seen.
  static Optional<Sign> invisible(String text) {
    if (isPlain(text)) {
      return Optional.empty();
    }
    return text.codePoints()
        .boxed()
        .flatMap(c -> meant(c).map(plain -> new Sign(c, plain)).stream())
        .filter(Sign::isInvisible)
        .findFirst();
  }

  /// Whether there is nothing but ASCII in a text.
  static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > '~' || text.charAt(i) < ' ') {
        return false;
      }
    }
    return true;
  }

  private static Optional<String> meant(int c) {
    if (c >= 0xFF01 && c <= 0xFF5E) {
      return Optional.of(Character.toString(c - 0xFEE0));
    }
    if (CURLY_SINGLE.indexOf(c) >= 0) {
      return Optional.of("'");
    }
    if (CURLY_DOUBLE.indexOf(c) >= 0) {
      return Optional.of("\"");
    }
    if (EMPTY.indexOf(c) >= 0 || (c >= 0xFE00 && c <= 0xFE0F)) {
      return Optional.of("");
    }
    return switch (Character.getType(c)) {
      case Character.SPACE_SEPARATOR, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR ->
          c == ' ' ? Optional.empty() : Optional.of(" ");
      case Character.FORMAT -> Optional.of("");
      case Character.CONTROL -> "\t\n\r".indexOf(c) >= 0 ? Optional.empty() : Optional.of("");
      case Character.DASH_PUNCTUATION -> c == '-' ? Optional.empty() : Optional.of("-");
      default -> c == '\u2212' ? Optional.of("-") : Optional.empty();
    };
  }

  /// A letter of another alphabet that looks like one of the Latin letters around it.
  private static Optional<Sign> mixed(String text) {
    return MIXED
        .matcher(text)
        .results()
        .flatMapToInt(word -> word.group().chars())
        .filter(c -> ALIKE.indexOf(c) >= 0)
        .mapToObj(c -> new Sign(c, LATIN.substring(ALIKE.indexOf(c), ALIKE.indexOf(c) + 1)))
        .findFirst();
  }

  /// A text in which such a character can be seen.
  static String shown(String text, Sign sign) {
    return text.replace(Character.toString(sign.codePoint()), "<" + sign.code() + ">");
  }

  /// @param what `The host's name`, …
  /// @param line as it stands there; may be empty
  static void refuseIn(String name, String what, Origin origin, String line) {
    in(name)
        .ifPresent(sign -> {
          throw refusal(sign, what + " " + shown(name, sign), origin, line);
        });
  }

  static InventoryException refusal(Sign sign, String what, Origin origin, String line) {
    return InventoryException.at(
        origin,
        line,
        what
            + " has "
            + sign.words()
            + (sign.isInvisible()
                ? ", which is invisible"
                : ", which only looks like " + sign.meant()),
        sign.mend(origin));
  }
}
