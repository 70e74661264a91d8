package io.kubegraft.web;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/// Who is let in: the browser that comes first with the token of the printed address. It gets a
/// cookie; after that the token opens nothing to others.
///
/// Other pages in the same browser are kept out, too: they can neither ask in its name (`Origin`,
/// `Sec-Fetch-Site`) nor come under a name of their own that leads to this machine (`Host`).
final class BrowserAccess {
  private static final Set<String> HERE = Set.of("127.0.0.1", "localhost", "[::1]");

  private final String token = secret();
  private final String session = secret();
  private final String cookie = "kubegraft-" + secret().substring(0, 8);
  private boolean used;

  /// What is answered.
  sealed interface Answer {
    record Welcome() implements Answer {}

    /// Let in for the first time: the cookie to keep, and the same address without its token.
    record Enter(String cookie, String location) implements Answer {}

    record Refused(int status, String title, String why) implements Answer {}
  }

  private static String secret() {
    byte[] bytes = new byte[16];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  String token() {
    return token;
  }

  Answer ask(Request request) {
    if (!request.method().equals("GET")) {
      return new Answer.Refused(
          405, "Read-only", "These pages are read-only: kubegraft accepts only GET.");
    }
    if (request.headers().apply("Host").filter(BrowserAccess::isHere).isEmpty()) {
      return new Answer.Refused(
          403, "Wrong address", "kubegraft responds only at 127.0.0.1 and localhost.");
    }
    if (isFromElsewhere(request)) {
      return new Answer.Refused(
          403, "Refused", "This was requested by a page of another site, not by kubegraft's own.");
    }
    if (request.cookie(cookie).filter(given -> same(given, session)).isPresent()) {
      return request.parameter("token").isPresent() ? enter(request) : new Answer.Welcome();
    }
    return request.parameter("token").filter(given -> same(given, token)).isPresent() && use()
        ? enter(request)
        : new Answer.Refused(
            403,
            "No access",
            "Open the full URL that kubegraft printed in the terminal, including its token. It"
                + " works in one browser only. To use another browser, run kubegraft serve.");
  }

  private Answer enter(Request request) {
    return new Answer.Enter(
        cookie + "=" + session + "; HttpOnly; SameSite=Lax; Path=/", request.address().getPath());
  }

  private synchronized boolean use() {
    boolean first = !used;
    used = true;
    return first;
  }

  /// With any port: it may be forwarded.
  private static boolean isHere(String host) {
    return HERE.contains(host.replaceFirst(":[0-9]+$", ""));
  }

  private static boolean isFromElsewhere(Request request) {
    Optional<String> own = request.headers().apply("Host").map(name -> "http://" + name);
    Optional<String> origin = request.headers().apply("Origin");
    if (origin.isPresent() && !origin.equals(own)) {
      return true;
    }
    // A link that somebody follows is no request of the page that has it.
    boolean followed = request.headers().apply("Sec-Fetch-Mode").equals(Optional.of("navigate"));
    String site = request.headers().apply("Sec-Fetch-Site").orElse("");
    return !followed && (site.equals("cross-site") || site.equals("same-site"));
  }

  private static boolean same(String given, String known) {
    return MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8), known.getBytes(StandardCharsets.UTF_8));
  }
}
