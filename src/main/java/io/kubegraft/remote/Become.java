package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import java.util.Locale;

/// Says why a script never started: almost always, why we did not become root.
final class Become {
  private static final String IN_THE_INVENTORY =
      "if the inventory sets ansible_become_password, that one is used: -e"
          + " ansible_become_password=… overrides it";

  private Become() {}

  static RemoteException wrongPassword(Target target) {
    return target.problem(
        RemoteException.Kind.BECOME,
        "sudo rejected the password of " + target.user(),
        Next.words("use the right one with -K; " + IN_THE_INVENTORY));
  }

  static RemoteException passwordWithheld(Target target, Passwords.Turn turn) {
    return target.problem(
        RemoteException.Kind.BECOME,
        "the sudo password of " + target.user() + " was not tried: " + Passwords.why(turn),
        Next.words(
            "use the right one with -K; if it is right for this host alone, set it for the host in"
                + " the inventory; "
                + IN_THE_INVENTORY));
  }

  static boolean isWrongPassword(String said) {
    String lower = said.toLowerCase(Locale.ROOT);
    return lower.contains("incorrect password") || lower.contains("try again");
  }

  /// @param said what came on standard error before the script would have started
  static RemoteException refused(Target target, Launch.As as, int exit, String said) {
    return switch (as) {
      case Launch.As.Sudo _ -> sudo(target, said.strip());
      case Launch.As.Root _ when said.contains(Launch.NOT_ROOT) ->
          target.problem(
              RemoteException.Kind.BECOME,
              "this needs root, but the login user is " + target.user(),
              Next.words("use sudo with -b (ansible_become=true), or log in with -u root"));
      case Launch.As.Root _, Launch.As.LoginUser _ ->
          target.problem(
              RemoteException.Kind.COMMAND,
              "the login shell of "
                  + target.user()
                  + " does not run commands (exit status "
                  + exit
                  + ")"
                  + (said.isBlank() ? "" : ": " + said.strip()),
              target.byHand("id").as("must print an id"));
    };
  }

  private static RemoteException sudo(Target target, String said) {
    String lower = said.toLowerCase(Locale.ROOT);
    String user = target.user();
    String why;
    Next next;
    if (lower.contains("password is required") || lower.contains("authentication is required")) {
      why = "sudo needs a password for " + user;
      next = Next.words("set it with -K (ansible_become_password)");
    } else if (lower.contains("must have a tty") || lower.contains("terminal is required")) {
      why = "sudo needs a terminal there (requiretty)";
      next =
          Next.words(
              "as root on the host: `echo 'Defaults:"
                  + user
                  + " !requiretty' > /etc/sudoers.d/kubegraft && chmod 440"
                  + " /etc/sudoers.d/kubegraft`");
    } else if (lower.contains("not in the sudoers")
        || lower.contains("not allowed to")
        || lower.contains("may not run sudo")) {
      why = "sudo does not allow " + user + " to become root";
      next =
          Next.words("as root on the host: `usermod -aG sudo " + user + "` (wheel on Red Hat)")
              .then(Next.words("or log in as another user, with -u"));
    } else if (isWrongPassword(said)) {
      return wrongPassword(target);
    } else if (lower.contains("sudo: not found") || lower.contains("no such file")) {
      why = "there is no sudo on the host";
      next = Next.words("install it there, or log in as root, with -u root");
    } else {
      why = "sudo failed for " + user;
      next = target.byHand("sudo id").as("must print uid=0");
    }
    return target.problem(
        RemoteException.Kind.BECOME, why + (said.isEmpty() ? "" : ". sudo reports: " + said), next);
  }
}
