package io.kubegraft.release;

import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/// A name and a password that stood in an address. Neither is ever shown.
final class Login {
  private final String userAndPassword;

  private Login(String userAndPassword) {
    this.userAndPassword = userAndPassword;
  }

  /// @throws IllegalArgumentException if a percent sign in it is no escape
  static Optional<Login> in(URI address) {
    return Optional.ofNullable(address.getRawUserInfo())
        .map(info ->
            // Only in forms does a plus sign mean a space.
            new Login(URLDecoder.decode(info.replace("+", "%2B"), StandardCharsets.UTF_8)));
  }

  /// The value of a header that logs in.
  String header() {
    return "Basic "
        + Base64.getEncoder().encodeToString(userAndPassword.getBytes(StandardCharsets.UTF_8));
  }
}
