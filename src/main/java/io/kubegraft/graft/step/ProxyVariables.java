package io.kubegraft.graft.step;

import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Gives the inventory's proxy to a host's package manager, for one call. A password in it is in no
/// file, on no command line, and in nothing that comes back.
public final class ProxyVariables {
  public static final ProxyVariables NONE = new ProxyVariables(Map.of());

  private static final Pattern PASSWORD = Pattern.compile("(?:\\w+://)?+[^:]*:(.+)@[^@]*");

  private final Map<String, String> variables;

  /// @param variables `http_proxy` and its like
  public ProxyVariables(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  /// Runs a script that has the function `with_proxy COMMAND…`: the command gets the login's
  /// variables, and these over them.
  public Output run(Host host, String script, Duration limit) {
    // The first line names the script in messages.
    int body = script.indexOf('\n') + 1;
    Output output =
        host.run(script.substring(0, body) + function() + script.substring(body), limit);
    return new Output(
        output.script(), output.exit(), masked(output.stdout()), masked(output.stderr()));
  }

  /// apt reads the names in lower case, zypper and some of dnf's plugins in upper case.
  private String function() {
    return variables.entrySet().stream()
        .map(it ->
            "export %s=%s %s=%2$s; "
                .formatted(
                    it.getKey(), Shell.quote(it.getValue()), it.getKey().toUpperCase(Locale.ROOT)))
        .collect(
            Collectors.joining(
                "", "proxied() { ", "\"$@\"; }\nwith_proxy() { with_login proxied \"$@\"; }\n"));
  }

  private String masked(String text) {
    String masked = text;
    for (String address : variables.values()) {
      Matcher password = PASSWORD.matcher(address);
      if (password.matches()) {
        masked = masked.replace(":" + password.group(1) + "@", ":***@");
      }
    }
    return masked;
  }
}
