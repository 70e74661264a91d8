package io.kubegraft.graft.copy;

import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/// The users and groups that files belong to: made where they are missing, as system accounts with
/// the primary group, the comment, the home and the shell that they have elsewhere. A home is named
/// and not made.
public final class Owners {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private Owners() {}

  /// @param like where the accounts exist already
  public static void make(Host like, Host on, Collection<String> users, Collection<String> groups) {
    String accounts =
        like.must(
            "# read users and groups\nfor u in "
                + Shell.words(List.copyOf(new TreeSet<>(users)))
                + "; do echo \"$(id -gn \"$u\"):$(getent passwd \"$u\")\"; done",
            LIMIT);
    StringBuilder script = new StringBuilder();
    new TreeSet<>(groups)
        .forEach(group -> script.append("group ").append(Shell.quote(group)).append('\n'));
    // GROUP:NAME:x:UID:GID:COMMENT:HOME:SHELL
    accounts
        .lines()
        .map(line -> line.split(":", 8))
        .filter(fields -> fields.length == 8)
        .forEach(fields ->
            script
                .append("user ")
                .append(Shell.words(List.of(fields[1], fields[0], fields[5], fields[6], fields[7])))
                .append('\n'));
    on.must(
        Script.of("create users and groups", "graft/copy/accounts.sh").then(script.toString()),
        LIMIT);
  }
}
