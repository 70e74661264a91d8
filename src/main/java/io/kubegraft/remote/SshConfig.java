package io.kubegraft.remote;

import io.kubegraft.problem.Next;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds out how OpenSSH would get to a host: what inventory and flags leave open is taken from
/// ssh_config, then from OpenSSH's defaults.
final class SshConfig {
  private static final int MOST_JUMPS = 10;

  /// What a login may use here, in the order in which it is tried.
  private static final List<String> METHODS =
      List.of("publickey", "password", "keyboard-interactive");

  private final SshSettings settings;
  private final ConfigReader reader;

  SshConfig(SshSettings settings, Optional<Path> ssh) {
    this.settings = settings;
    this.reader = new ConfigReader(settings, ssh);
  }

  /// The ssh program on the search path.
  static Optional<Path> findSsh(String searchPath) {
    for (String folder : searchPath.split(File.pathSeparator)) {
      Path candidate = Path.of(folder.isEmpty() ? "." : folder, "ssh");
      if (Files.isExecutable(candidate)) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }

  Target resolve(Access access) {
    if (access.local()) {
      return Target.local(access.name());
    }
    List<String> words = new ArrayList<>(access.firstArgs());
    access.port().ifPresent(port -> words.addAll(List.of("-p", port.toString())));
    access.user().ifPresent(user -> words.addAll(List.of("-l", user)));
    words.addAll(access.commonArgs());
    words.add(access.address());
    return resolve(access, access.name(), words, access.keyFiles(), access.password(), 0);
  }

  /// A jump host that only ssh_config or arguments name.
  private Target jump(Access access, List<String> words, int depth) {
    String label = access.name() + " (jump host " + words.getLast() + ")";
    return resolve(access, label, words, List.of(), Optional.empty(), depth);
  }

  private Target resolve(
      Access access,
      String label,
      List<String> line,
      List<Path> keys,
      Optional<Secret> password,
      int depth) {
    List<String> words = plain(line);
    ConfigValues values = reader.read(access, words);
    String typed = Destination.parse(words.getLast()).host();
    String host = values.one("hostname").orElse(typed);
    int port = number(access, values, "port", KnownName.DEFAULT_PORT);
    String user = values.one("user").orElse(System.getProperty("user.name"));
    Optional<String> alias = values.one("hostkeyalias");
    String jump = values.one("proxyjump").filter(j -> !j.equals("none")).orElse("");
    var tokens = new Tokens(settings, typed, host, port, user, alias, jump);
    Duration timeout = access.connectTimeout();
    if (timeout.equals(Access.DEFAULT_CONNECT_TIMEOUT)) {
      timeout = seconds(values, "connecttimeout").orElse(timeout);
    }
    return new Target(
        label,
        host,
        port,
        user,
        keys(access, keys, values, tokens),
        password,
        methods(values),
        yes(values, "gssapiauthentication"),
        via(access, values, new Destination(user, host, port), tokens, depth),
        check(values, tokens, host, port, alias),
        timeout,
        seconds(values, "serveraliveinterval").orElse(settings.keepAlive()),
        number(access, values, "serveralivecountmax", 3),
        settings.sessionStart());
  }

  private Keys keys(Access access, List<Path> named, ConfigValues values, Tokens tokens) {
    List<Path> files =
        new ArrayList<>(named.stream().map(file -> tokens.path(file.toString())).toList());
    List<String> configured = values.all("identityfile");
    List<String> usual = reader.usualKeys(access);
    boolean asUsual = configured.isEmpty() || configured.equals(usual);
    if (!asUsual) {
      configured.stream()
          .filter(SshConfig::given)
          .map(tokens::path)
          .filter(file -> !files.contains(file))
          .forEach(files::add);
    }
    return new Keys(
        files,
        asUsual ? usual.stream().map(tokens::path).toList() : List.of(),
        values.all("certificatefile").stream().filter(SshConfig::given).map(tokens::path).toList(),
        yes(values, "identitiesonly"),
        agent(values, tokens));
  }

  private static List<String> methods(ConfigValues values) {
    Predicate<String> allowed =
        method ->
            !no(
                values,
                switch (method) {
                  case "publickey" -> "pubkeyauthentication";
                  case "password" -> "passwordauthentication";
                  default -> "kbdinteractiveauthentication";
                });
    return values
        .one("preferredauthentications")
        .map(preferred -> Stream.of(preferred.split(",")).filter(METHODS::contains).toList())
        .orElse(METHODS)
        .stream()
        .filter(allowed)
        .toList();
  }

  private static boolean given(String value) {
    return !value.isBlank() && !value.equals("none");
  }

  /// The same words, but so that ssh doesn't drop key files which aren't there (they are worth a
  /// word in the message later), and with `~` meaning our home.
  private List<String> plain(List<String> line) {
    List<String> words = new ArrayList<>();
    for (SshCommandLine.Option option :
        SshCommandLine.parse(line.subList(0, line.size() - 1)).options()) {
      switch (option.letter()) {
        case 'i' ->
            words.addAll(List.of("-o", "IdentityFile=\"" + settings.home(option.value()) + "\""));
        case 'F' -> words.addAll(List.of("-F", settings.home(option.value()).toString()));
        default -> {
          words.add("-" + option.letter());
          if (!option.value().isEmpty()) {
            words.add(option.value());
          }
        }
      }
    }
    words.add(line.getLast());
    return words;
  }

  private Target.Via via(
      Access access, ConfigValues values, Destination self, Tokens tokens, int depth) {
    if (depth == 0 && access.jump().isPresent()) {
      Access.Jump jump = access.jump().get();
      return new Target.Via.Jump(
          resolve(access, jump.name(), jump.words(), jump.keyFiles(), jump.password(), 1));
    }
    Optional<String> jump = values.one("proxyjump").filter(j -> !j.equals("none"));
    Optional<String> command = values.one("proxycommand").filter(c -> !c.equals("none"));
    if (jump.isEmpty() && command.isEmpty()) {
      return new Target.Via.Direct();
    }
    if (depth == MOST_JUMPS) {
      throw new RemoteException(
          access.name(),
          RemoteException.Kind.UNREACHABLE,
          access.name() + ": more than " + MOST_JUMPS + " jump hosts in a row",
          Next.here("ssh -G " + self.host()).as("shows the next ProxyJump; check for a loop"));
    }
    // What was said about configuration files for the host holds for its jump hosts as well.
    List<String> inherited = new ArrayList<>();
    for (List<String> args : List.of(access.firstArgs(), access.commonArgs())) {
      for (String file : SshCommandLine.parse(args).values('F')) {
        inherited.addAll(List.of("-F", file));
      }
    }
    if (jump.isPresent()) {
      List<String> hops = List.of(jump.get().split(","));
      Destination last = Destination.parse(hops.getLast());
      if (self.sameServer(last)) {
        throw new RemoteException(
            access.name(),
            RemoteException.Kind.UNREACHABLE,
            "%s: jumphost loop: ssh_config makes %s its own ProxyJump"
                .formatted(access.name(), last.host()),
            Next.edit(
                "~/.ssh/config", "exclude it from its own ProxyJump: Host * !" + last.host()));
      }
      List<String> words = new ArrayList<>(inherited);
      if (hops.size() > 1) {
        words.addAll(List.of("-J", String.join(",", hops.subList(0, hops.size() - 1))));
      }
      words.addAll(last.words());
      return new Target.Via.Jump(jump(access, words, depth + 1));
    }
    String line = command.orElseThrow();
    return SshCommandLine.asJump(line)
        .<Target.Via>map(words -> new Target.Via.Jump(jump(access, words, depth + 1)))
        .orElseGet(() -> new Target.Via.Command(tokens.in(line)));
  }

  private Optional<Path> agent(ConfigValues values, Tokens tokens) {
    String said = values.one("identityagent").orElse("SSH_AUTH_SOCK");
    if (said.equals("SSH_AUTH_SOCK") || said.equals("$SSH_AUTH_SOCK")) {
      return settings.agentSocket();
    }
    if (said.startsWith("$") && !said.startsWith("${")) {
      return Optional.ofNullable(System.getenv(said.substring(1))).map(Path::of);
    }
    return Optional.of(said).filter(SshConfig::given).map(tokens::path);
  }

  private HostCheck check(
      ConfigValues values, Tokens tokens, String host, int port, Optional<String> alias) {
    List<Path> users = settings.knownHosts();
    List<Path> all = users;
    if (users.isEmpty()) {
      users =
          files(
              values
                  .one("userknownhostsfile")
                  .filter(files -> !usersOwn(files))
                  .orElse("~/.ssh/known_hosts ~/.ssh/known_hosts2"),
              tokens);
      String global =
          values
              .one("globalknownhostsfile")
              .orElse("/etc/ssh/ssh_known_hosts /etc/ssh/ssh_known_hosts2");
      all = Stream.concat(users.stream(), files(global, tokens).stream()).toList();
    }
    KnownName called =
        alias.map(name -> KnownName.ofAlias(name, port)).orElseGet(() -> KnownName.of(host, port));
    return new HostCheck(
        alias.orElse(host).toLowerCase(Locale.ROOT),
        called,
        weaker(settings.hostKeyChecking(), values.one("stricthostkeychecking").orElse("yes")),
        all,
        users.stream().findFirst(),
        values.one("hashknownhosts").filter("yes"::equals).isPresent(),
        values
            .one("knownhostscommand")
            .filter(SshConfig::given)
            .map(command -> tokens.in(searched(command, called))),
        values.all("revokedhostkeys").stream().filter(SshConfig::given).map(tokens::path).toList());
  }

  /// KnownHostsCommand has tokens of its own. It is run before the host has shown a key.
  private static String searched(String command, KnownName called) {
    return command.replace("%H", called.name()).replace("%I", "ORDER").replaceAll("%[fKt]", "NONE");
  }

  private static List<Path> files(String said, Tokens tokens) {
    return Stream.of(said.split("\\s+"))
        .filter(SshConfig::given)
        .map(file -> tokens.path(file.replace("\"", "")))
        .toList();
  }

  /// `ssh -G` writes its default out with the home of the passwd file, which need not be ours.
  private static boolean usersOwn(String files) {
    String home = System.getProperty("user.home");
    return files.equals(home + "/.ssh/known_hosts " + home + "/.ssh/known_hosts2");
  }

  private static HostKeyChecking weaker(HostKeyChecking wanted, String said) {
    HostKeyChecking configured =
        switch (said.toLowerCase(Locale.ROOT)) {
          case "no", "off", "false" -> HostKeyChecking.OFF;
          case "accept-new" -> HostKeyChecking.ACCEPT_NEW;
          default -> HostKeyChecking.STRICT;
        };
    return wanted.compareTo(configured) > 0 ? wanted : configured;
  }

  private static boolean yes(ConfigValues values, String key) {
    return values.one(key).filter(said -> said.matches("(?i)yes|true")).isPresent();
  }

  private static boolean no(ConfigValues values, String key) {
    return values.one(key).filter(said -> said.matches("(?i)no|false")).isPresent();
  }

  private static int number(Access access, ConfigValues values, String key, int otherwise) {
    try {
      return values.one(key).map(Integer::parseInt).orElse(otherwise);
    } catch (NumberFormatException e) {
      throw new RemoteException(
          access.name(),
          RemoteException.Kind.UNREACHABLE,
          "%s: ssh_config says %s %s: not a number"
              .formatted(access.name(), key, values.one(key).orElse("")),
          Next.none(),
          e);
    }
  }

  private static Optional<Duration> seconds(ConfigValues values, String key) {
    return values
        .one(key)
        .filter(v -> v.matches("[1-9][0-9]{0,8}"))
        .map(v -> Duration.ofSeconds(Long.parseLong(v)));
  }
}
