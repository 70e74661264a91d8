package io.kubegraft.inventory;

import java.util.Map;
import java.util.TreeMap;

/// The proxy behind which a host's package manager finds its repositories. Its address may have a
/// password in it, so it is no part of any plan.
///
/// @param variables `http_proxy`, `https_proxy` and `no_proxy`, as far as they are set
public record PackageProxy(Map<String, String> variables) {
  public static final PackageProxy NONE = new PackageProxy(Map.of());

  public PackageProxy {
    variables = Map.copyOf(variables);
  }

  /// What a program has printed, without the logins of these addresses.
  public String masked(String text) {
    String masked = text;
    for (String address : variables.values()) {
      String login = SecretText.loginIn(address);
      if (!login.isEmpty()) {
        masked = masked.replace(login, "***");
      }
      // A program that takes the address apart may print the password alone.
      int colon = login.indexOf(':');
      if (colon >= 0 && colon + 1 < login.length()) {
        masked = masked.replace(login.substring(colon + 1), "***");
      }
    }
    return masked;
  }

  @Override
  public String toString() {
    return masked(new TreeMap<>(variables).toString());
  }
}
