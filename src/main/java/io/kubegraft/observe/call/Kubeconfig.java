package io.kubegraft.observe.call;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a kubeconfig points, and whom it trusts; the rest of its text stays as it is.
public final class Kubeconfig {
  private static final Pattern SERVER = Pattern.compile("(?m)^(\\s*server:\\s*)(\\S+)[ \\t]*$");

  private static final Pattern CAS =
      Pattern.compile("(certificate-authority-data[\"']? *: *[\"']?)([A-Za-z0-9+/=]+)");

  private Kubeconfig() {}

  /// In base64.
  public static Optional<String> cas(String text) {
    return CAS.matcher(text).results().map(found -> found.group(2)).findFirst();
  }

  public static String trusting(String text, String cas) {
    return CAS.matcher(text).replaceFirst("$1" + Matcher.quoteReplacement(cas));
  }

  public static Optional<String> server(String text) {
    Matcher matcher = SERVER.matcher(text);
    return matcher.find() ? Optional.of(matcher.group(2).replace("\"", "")) : Optional.empty();
  }

  /// The text pointing there; empty if it names no server.
  public static Optional<String> pointedTo(String text, String server) {
    Matcher matcher = SERVER.matcher(text);
    return matcher.find()
        ? Optional.of(text.substring(0, matcher.start(2)) + server + text.substring(matcher.end(2)))
        : Optional.empty();
  }
}
