package io.kubegraft.cli.login;

import io.kubegraft.remote.Access;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Splits a line of ssh arguments as Ansible does, by the rules of Python's `shlex.split`: blanks
/// separate, quotes hold together, and within double quotes a backslash stands for itself unless a
/// quote or another backslash follows.
public final class SshArguments {
  private static final String FILES = "-[Fi].+|-o(?i:IdentityFile[= ].+)";

  /// Not a ProxyCommand of another program: it may have a password in it.
  private static final String PROXY =
      "|-J.+|-o(?i:ProxyJump[= ].+|ProxyCommand[= ]+(/\\S*/)?ssh .+)";

  private SshArguments() {}

  /// Those of a host's ssh arguments that say how it is reached, where nothing else says so.
  static List<String> way(Access access) {
    List<String> words =
        Stream.concat(access.firstArgs().stream(), access.commonArgs().stream()).toList();
    String wanted =
        FILES
            + (access.jump().isEmpty() ? PROXY : "")
            + (access.port().isEmpty() ? "|-p.+|-o(?i:Port[= ].+)" : "")
            + (access.user().isEmpty() ? "|-l.+|-o(?i:User[= ].+)" : "");
    List<String> way = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      boolean apart = words.get(i).matches("-[FJilop]") && i + 1 < words.size();
      List<String> option = apart ? List.of(words.get(i), words.get(++i)) : List.of(words.get(i));
      if (String.join("", option).matches(wanted)) {
        way.addAll(option);
      }
    }
    return way;
  }

  /// @throws IllegalArgumentException when a quote or an escape is left open; the message says
  ///   which
  public static List<String> split(String line) {
    List<String> words = new ArrayList<>();
    StringBuilder word = new StringBuilder();
    boolean inWord = false;
    char quote = 0;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      if (quote != 0) {
        if (c == quote) {
          quote = 0;
        } else if (c == '\\' && quote == '"' && escapes(line, i + 1)) {
          word.append(line.charAt(++i));
        } else {
          word.append(c);
        }
      } else if (c == '\'' || c == '"') {
        quote = c;
        inWord = true;
      } else if (c == '\\') {
        if (i + 1 == line.length()) {
          throw new IllegalArgumentException("nothing follows the last backslash");
        }
        word.append(line.charAt(++i));
        inWord = true;
      } else if (Character.isWhitespace(c)) {
        if (inWord) {
          words.add(word.toString());
          word.setLength(0);
          inWord = false;
        }
      } else {
        word.append(c);
        inWord = true;
      }
    }
    if (quote != 0) {
      throw new IllegalArgumentException("a quote is not closed");
    }
    if (inWord) {
      words.add(word.toString());
    }
    return words;
  }

  private static boolean escapes(String line, int next) {
    return next < line.length() && (line.charAt(next) == '"' || line.charAt(next) == '\\');
  }
}
