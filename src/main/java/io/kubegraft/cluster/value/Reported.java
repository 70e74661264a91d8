package io.kubegraft.cluster.value;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What nodes, members and hosts say of themselves. Nobody else has checked it, and it goes into
/// inventories, commands and files: so it passes here where it is read.
public final class Reported {
  private static final Pattern STEERING = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
  private static final Pattern NOT_OF_A_WORD = Pattern.compile("^[-~]|[^\\w.+:/~@-]");
  private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,252}");
  private static final Pattern ADDRESS =
      Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f]*:[0-9A-Fa-f:.]+");
  private static final Pattern URL = Pattern.compile("[a-z]+://[\\w.:/%\\[\\]-]+");

  private Reported() {}

  /// For people: one line, without what steers a terminal.
  public static String line(@Nullable String text) {
    return text == null ? "" : STEERING.matcher(text).replaceAll(" ").strip();
  }

  /// A version or the like: one word that means nothing to a shell. Other signs become `_`.
  public static String word(@Nullable String text) {
    return NOT_OF_A_WORD.matcher(line(text)).replaceAll("_");
  }

  /// Whether it can be the name of a host.
  public static boolean isName(String text) {
    return NAME.matcher(text).matches();
  }

  public static boolean isAddress(String text) {
    try {
      return ADDRESS.matcher(text).matches() && InetAddress.ofLiteral(text) != null;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  public static boolean isUrl(String text) {
    try {
      return URL.matcher(text).matches() && new URI(text).isAbsolute();
    } catch (URISyntaxException _) {
      return false;
    }
  }
}
