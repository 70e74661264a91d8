package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One SSH server and how to get in: what remains of an {@link Access} once `~/.ssh/config` and the
/// defaults have had their say.
///
/// @param label the inventory name, or the jump host's name; for messages
/// @param host address or name to connect to
/// @param methods how to log in, as SSH calls it, in the order in which it is tried
/// @param kerberos ssh would log in by Kerberos, too
/// @param keepAliveMax unanswered probes until the connection counts as lost
/// @param sessionStart how long the server may take from letting us in to answering
record Target(
    String label,
    String host,
    int port,
    String user,
    Keys keys,
    Optional<Secret> password,
    List<String> methods,
    boolean kerberos,
    Via via,
    HostCheck check,
    Duration connectTimeout,
    Duration keepAlive,
    int keepAliveMax,
    Duration sessionStart) {

  /// The way there.
  sealed interface Via {
    record Direct() implements Via {}

    record Jump(Target through) implements Via {}

    /// A program whose standard input and output lead there.
    record Command(String line) implements Via {}

    /// The host is this machine, and SSH is not used.
    record Local() implements Via {}
  }

  Target {
    methods = List.copyOf(methods);
  }

  /// This machine, as the user who runs kubegraft. No SSH setting applies to it.
  static Target local(String label) {
    String host = "localhost";
    return new Target(
        label,
        host,
        KnownName.DEFAULT_PORT,
        System.getProperty("user.name"),
        new Keys(List.of(), List.of(), List.of(), false, Optional.empty()),
        Optional.empty(),
        List.of(),
        false,
        new Via.Local(),
        new HostCheck(
            host,
            KnownName.of(host, KnownName.DEFAULT_PORT),
            HostKeyChecking.STRICT,
            List.of(),
            Optional.empty(),
            false,
            Optional.empty(),
            List.of()),
        Duration.ZERO,
        Duration.ZERO,
        0,
        Duration.ZERO);
  }

  boolean isLocal() {
    return via instanceof Via.Local;
  }

  String address() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /// What `kubegraft trust` would be given.
  String trusted() {
    return label.replaceFirst("^.* \\(jump host (.*)\\)$", "$1");
  }

  /// User, address and port, as they tell one server from another.
  String login() {
    return user + "@" + address();
  }

  /// The same login by hand, as ssh takes it, with a command to run there or none.
  Next byHand(String command) {
    return isLocal() ? Next.here(command) : byHand(command, "ssh");
  }

  /// @param program one that takes ssh's options
  Next byHand(String command, String program) {
    List<String> words = new ArrayList<>(List.of(program));
    keys.files().stream()
        .findFirst()
        .ifPresent(key -> words.addAll(List.of("-i", Shell.word(key.toString()))));
    if (via instanceof Via.Jump(Target through)) {
      // ssh-copy-id knows no -J.
      words.addAll(
          program.equals("ssh")
              ? List.of("-J", Shell.word(through.login()))
              : List.of("-o", Shell.word("ProxyJump=" + through.login())));
    }
    if (port != KnownName.DEFAULT_PORT) {
      words.addAll(List.of("-p", Integer.toString(port)));
    }
    words.add(Shell.word(user + "@" + host));
    if (!command.isEmpty()) {
      words.add(Shell.quote(command));
    }
    return Next.here(String.join(" ", words));
  }

  RemoteException problem(RemoteException.Kind kind, String text, Next next) {
    return new RemoteException(label, kind, label + ": " + text, next);
  }

  RemoteException problem(RemoteException.Kind kind, String text, Next next, Throwable cause) {
    return new RemoteException(label, kind, label + ": " + text, next, cause);
  }
}
