package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Making a first acquaintance: a host's key is looked at, shown to the operator, and pinned; then
/// the operator's public key is put in place, over a password login.
final class Trust {
  private static final Duration DEADLINE = Duration.ofSeconds(30);
  private static final Pattern PUBLIC_KEY =
      Pattern.compile("(?<key>[a-z0-9@.-]+ [A-Za-z0-9+/]+={0,3})( [^\\p{Cntrl}]*)?");

  private Trust() {}

  static ShownKey scan(Connector connector, Target target) {
    HostKey key = connector.scan(target);
    KnownHosts known = KnownHostsCommand.with(target, KnownHosts.read(target.check().knownHosts()));
    KnownHosts.Verdict verdict = known.check(target.check().called(), key);
    return new ShownKey(
        key,
        target.check().called().name(),
        switch (verdict) {
          case KnownHosts.Verdict.Known _ -> ShownKey.Standing.KNOWN;
          case KnownHosts.Verdict.Unknown _ -> ShownKey.Standing.UNKNOWN;
          case KnownHosts.Verdict.Changed _ -> ShownKey.Standing.CHANGED;
          case KnownHosts.Verdict.Revoked _ -> ShownKey.Standing.REVOKED;
        },
        switch (verdict) {
          case KnownHosts.Verdict.Changed(var entry) -> Optional.of(entry.place());
          case KnownHosts.Verdict.Revoked(var entry) -> Optional.of(entry.place());
          case KnownHosts.Verdict.Known _, KnownHosts.Verdict.Unknown _ -> Optional.empty();
        });
  }

  static Path pin(Target target, HostKey key) {
    KnownHosts known = KnownHostsCommand.with(target, KnownHosts.read(target.check().knownHosts()));
    RevokedKeys.refuse(target, List.of(key))
        .ifPresent(refusal -> {
          throw refusal;
        });
    Path file =
        target
            .check()
            .writable()
            .orElseThrow(() ->
                target.problem(
                    RemoteException.Kind.HOST_KEY_UNKNOWN,
                    "its key can't be saved, because ssh_config says UserKnownHostsFile none",
                    Next.edit(
                        "~/.ssh/config", "name a file: UserKnownHostsFile ~/.ssh/known_hosts")));
    switch (known.check(target.check().called(), key)) {
      case KnownHosts.Verdict.Known _ -> {
        return file;
      }
      case KnownHosts.Verdict.Changed(var entry) -> throw replaced(target, entry);
      case KnownHosts.Verdict.Revoked(var entry) -> throw replaced(target, entry);
      case KnownHosts.Verdict.Unknown _ -> {}
    }
    try {
      KnownHosts.append(file, target.check(), key);
    } catch (IOException e) {
      throw target.problem(
          RemoteException.Kind.HOST_KEY_UNKNOWN,
          "its key can't be added to " + file + ": " + PlainWords.of(e),
          Next.here("ls -l " + Shell.quote(file.toString())).as("must be writable"),
          e);
    }
    return file;
  }

  private static RemoteException replaced(Target target, KnownHosts.Entry entry) {
    return target.problem(
        RemoteException.Kind.HOST_KEY_CHANGED,
        entry.place() + " has another key for it",
        forget(target, entry));
  }

  static Next forget(Target target, KnownHosts.Entry entry) {
    if (!target.check().knownHosts().contains(entry.file())) {
      return Next.words(
          "only if the machine was reinstalled: change what " + entry.file() + " says");
    }
    return Next.here(
            "ssh-keygen -f %s -R %s"
                .formatted(
                    Shell.quote(entry.file().toString()),
                    Shell.quote(target.check().called().name())))
        .as("only if the machine was reinstalled")
        .then(Next.kubegraft("trust " + target.trusted()));
  }

  static boolean installKey(SshHost host, String publicKey) {
    var parsed = PUBLIC_KEY.matcher(publicKey.strip());
    if (!parsed.matches()) {
      throw new IllegalArgumentException("not a public key in OpenSSH's form: " + publicKey);
    }
    String script =
        """
        # put the public key into ~/.ssh/authorized_keys
        set -eu
        umask 077
        cd
        mkdir -p .ssh
        chmod 700 .ssh
        f=.ssh/authorized_keys
        if [ -e $f ] && grep -qF -- %s $f; then
          chmod 600 $f
          echo there
          exit
        fi
        t=$(mktemp .ssh/.kubegraft.XXXXXXXX)
        trap 'rm -f -- "$t"' EXIT
        trap 'exit 143' TERM HUP INT
        if [ -e $f ]; then cat $f > "$t"; fi
        if [ -s "$t" ] && [ -n "$(tail -c 1 "$t")" ]; then echo >> "$t"; fi
        printf '%%s\\n' %s >> "$t"
        chmod 600 "$t"
        if command -v restorecon >/dev/null; then restorecon .ssh "$t" || true; fi
        sync "$t" 2>/dev/null || sync
        mv -f -- "$t" $f
        if command -v restorecon >/dev/null; then restorecon $f || true; fi
        echo added
        """
            .formatted(Shell.quote(parsed.group("key")), Shell.quote(publicKey.strip()));
    Output output = host.runAsLogin(script, DEADLINE);
    if (!output.ok()) {
      throw output.failure(host.name());
    }
    return output.stdout().strip().equals("added");
  }
}
