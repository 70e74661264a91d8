package io.kubegraft.plan.node;

import java.util.List;
import java.util.regex.Pattern;

/// Which of a node's files a host may have long before it joins: the container runtime, and what
/// that needs to start and to find its registries. No credential is among them.
public final class StagedFiles {
  private static final Pattern PROGRAM =
      Pattern.compile(
          ".*/s?bin/(containerd(-[\\w-]+)?|ctr|runc|crun|crictl|crio(-status)?|conmon|pinns|runsc|youki)");
  private static final Pattern SETTINGS =
      Pattern.compile(
          ".*/systemd/system/(containerd|crio)\\.service(\\.d/[^/]+\\.conf)?|/etc/crictl\\.yaml|/etc/containerd/cri-[\\w-]+\\.json|/etc/crio/.*\\.conf|.*\\.toml|.*/(certs\\.d|ca-certificates|anchors)/.*\\.(crt|pem)");

  /// A line of TOML or of a unit that sets one, with all further lines of its value.
  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "(?im)^.*?(?:username|password|auth|authorization|token|secret|[_-]key|apikey|headers?(?:\\.[^=\\n]*)?)[\"']?\\h*=\\h*(?:\\[[^]]*]|\"{3}(?s:.*?)\"{3}|'{3}(?s:.*?)'{3})?.*\\R?");

  /// A table of HTTP headers, up to the next table: any name may carry a key.
  private static final Pattern HEADERS =
      Pattern.compile("(?ms)^\\h*\\[[^\\n]*\\.\\h*[\"']?headers?[\"']?\\h*].*?(?=^\\h*\\[|\\z)");

  /// A unit's variables, unless all in that line name proxies without a login.
  private static final Pattern VARIABLES =
      Pattern.compile(
          "(?im)^\\h*Environment\\h*=(?!(?:\\h*[\"']?\\w+_proxy=[^@\\s\\\\]*+)+\\h*$)(?:.*\\\\\\R)*.*\\R?");

  /// Settings that somebody has switched off, and notes about credentials.
  private static final Pattern COMMENTED =
      Pattern.compile("(?im)^\\h*[#;](?:.*(?:=|passw|token|secret)|\\h*[\"']).*\\R?");

  private static final Pattern LOGIN = Pattern.compile("://[^/\\s\"]*@");

  private StagedFiles() {}

  public static boolean isProgram(String path) {
    return PROGRAM.matcher(path).matches();
  }

  public static boolean includes(String path) {
    return !path.startsWith("/etc/kubernetes/")
        && (isProgram(path) || SETTINGS.matcher(path).matches());
  }

  public static String withoutCredentials(String text) {
    String rest = text.contains("PRIVATE KEY") ? "" : text;
    for (Pattern secret : List.of(HEADERS, VARIABLES, CREDENTIAL, COMMENTED)) {
      rest = secret.matcher(rest).replaceAll("");
    }
    // Such a file is not staged, and the unit shall start without it.
    return LOGIN.matcher(rest).replaceAll("://").replaceAll("(?m)^(\\h*EnvironmentFile=)/", "$1-/");
  }
}
