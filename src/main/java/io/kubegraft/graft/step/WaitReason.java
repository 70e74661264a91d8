package io.kubegraft.graft.step;

import java.time.Duration;
import java.util.regex.Pattern;

/// The progress line of a wait. A server that is starting refuses connections and returns 403 or
/// 500 for a while; that is expected, so its response is shown only if the wait drags on.
final class WaitReason {

  private static final Duration EXPECTED = Duration.ofSeconds(30);

  private static final Pattern NOT_READY =
      Pattern.compile("(?:unhealthy|unknown) \\((?:/readyz|no endpoint responds).*");
  private static final Pattern NO_RESPONSE =
      Pattern.compile("(?:does not respond|is unreachable): .*");

  private WaitReason() {}

  static String shown(String reason, Duration waited) {
    String line = reason.lines().findFirst().orElse("");
    if (waited.compareTo(EXPECTED) >= 0) {
      return line;
    }
    return NO_RESPONSE
        .matcher(NOT_READY.matcher(line).replaceFirst("not ready yet"))
        .replaceFirst("does not respond yet");
  }
}
