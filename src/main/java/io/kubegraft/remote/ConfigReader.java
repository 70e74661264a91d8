package io.kubegraft.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kubegraft.problem.Next;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Asks what ssh_config says about a host.
///
/// `ssh -G` is asked for the effective values where there is an ssh program, so that Include, Match
/// and whatever comes next mean what they mean there. Without one, the file is read here, without
/// Include and Match.
final class ConfigReader {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final List<String> USUAL_KEYS =
      Stream.of(
              "id_ed25519",
              "id_rsa",
              "id_ecdsa",
              "id_ed25519_sk",
              "id_ecdsa_sk",
              "id_mldsa44_ed25519")
          .map(name -> "~/.ssh/" + name)
          .toList();

  private static final Pattern SETTING =
      Pattern.compile("(?<key>[A-Za-z0-9]+)(\\s*=\\s*|\\s+)(?<value>.*)");

  private final SshSettings settings;
  private final Optional<Path> ssh;
  private volatile Optional<List<String>> usualKeys = Optional.empty();

  ConfigReader(SshSettings settings, Optional<Path> ssh) {
    this.settings = settings;
    this.ssh = ssh;
  }

  /// @param words an ssh command line, destination last
  ConfigValues read(Access access, List<String> words) {
    return ssh.isPresent() ? ask(access, ssh.get(), words) : parse(access, words);
  }

  /// The key files that ssh tries where nobody names any. Each release of OpenSSH has its own, so
  /// ssh is asked, once, and our own list is for where there is none.
  List<String> usualKeys(Access access) {
    if (ssh.isEmpty()) {
      return USUAL_KEYS;
    }
    if (usualKeys.isEmpty()) {
      List<String> line = List.of(ssh.get().toString(), "-G", "-F", "/dev/null", "--", "localhost");
      usualKeys = Optional.of(List.copyOf(answer(access, line, line).all("identityfile")));
    }
    return usualKeys.get();
  }

  private ConfigValues ask(Access access, Path program, List<String> words) {
    List<String> line = new ArrayList<>(List.of(program.toString(), "-G"));
    settings
        .configFile()
        .ifPresent(
            file -> line.addAll(List.of("-F", Files.exists(file) ? file.toString() : "/dev/null")));
    line.addAll(words.subList(0, words.size() - 1));
    line.addAll(List.of("--", words.getLast()));
    return answer(access, line, words);
  }

  /// @param words of the line, those that may hold a secret
  private static ConfigValues answer(Access access, List<String> line, List<String> words) {
    try {
      // Both streams into one: the answer is far smaller than a pipe, so nothing can block.
      Process process =
          new ProcessBuilder(line)
              .redirectErrorStream(true)
              .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
              .start();
      String text;
      try (var out = process.getInputStream()) {
        text = new String(out.readAllBytes(), UTF_8);
        if (!process.waitFor(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new IOException("no response within " + PATIENCE.toSeconds() + " s");
        }
      } finally {
        process.destroyForcibly();
      }
      if (process.exitValue() != 0) {
        throw new IOException(text.strip());
      }
      var values = ConfigValues.none();
      for (String each : text.lines().toList()) {
        int space = each.indexOf(' ');
        if (space > 0) {
          values.add(each.substring(0, space), each.substring(space + 1));
        }
      }
      return values;
    } catch (IOException e) {
      throw new RemoteException(
          access.name(),
          RemoteException.Kind.UNREACHABLE,
          access.name() + ": ssh can't read its configuration: " + withoutValues(e, words),
          Next.here("ssh -G " + words.getLast())
              .as("must exit without an error; add ansible_ssh_common_args, if they are set"),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RemoteException(
          access.name(),
          RemoteException.Kind.INTERRUPTED,
          access.name() + ": interrupted while reading ssh_config",
          Next.none(),
          e);
    }
  }

  /// ssh may repeat what it was given, and a ProxyCommand may hold a password.
  private static String withoutValues(IOException e, List<String> words) {
    String said = PlainWords.of(e);
    for (SshCommandLine.Option option :
        SshCommandLine.parse(words.subList(0, words.size() - 1)).options()) {
      String value = option.value().replaceFirst("^[A-Za-z]+\\s*[= ]\\s*", "");
      if (option.letter() == 'o' && !value.isBlank()) {
        said = said.replace(value, "…");
      }
    }
    return said;
  }

  private ConfigValues parse(Access access, List<String> words) {
    var values = ConfigValues.none();
    SshCommandLine options = SshCommandLine.parse(words.subList(0, words.size() - 1));
    Destination destination = Destination.parse(words.getLast());
    for (SshCommandLine.Option option : options.options()) {
      switch (option.letter()) {
        case 'p' -> values.add("port", option.value());
        case 'l' -> values.add("user", option.value());
        case 'J' -> values.add("proxyjump", option.value());
        case 'o' -> {
          String[] pair = option.value().strip().split("\\s*=\\s*|\\s+", 2);
          values.add(pair[0], pair.length > 1 ? pair[1].replaceAll("^\"(.*)\"$", "$1") : "");
        }
        default -> {}
      }
    }
    if (!destination.user().isEmpty()) {
      values.add("user", destination.user());
    }
    Path file =
        options.values('F').stream()
            .reduce((_, last) -> last)
            .map(settings::home)
            .or(settings::configFile)
            .orElse(settings.ssh().resolve("config"));
    if (Files.isRegularFile(file)) {
      try {
        addTo(values, Files.readAllLines(file), destination.host());
      } catch (IOException e) {
        throw new RemoteException(
            access.name(),
            RemoteException.Kind.UNREACHABLE,
            access.name() + ": can't read " + file + ": " + PlainWords.of(e),
            Next.none(),
            e);
      }
    }
    return values;
  }

  /// The lines that are for the host. The first value of a key counts, so all are kept in order.
  private static void addTo(ConfigValues values, List<String> lines, String host) {
    boolean counts = true;
    for (String line : lines) {
      var setting = SETTING.matcher(line.strip());
      if (!setting.matches()) {
        continue;
      }
      String key = setting.group("key").toLowerCase(Locale.ROOT);
      String value = setting.group("value").replaceAll("^\"(.*)\"$", "$1");
      switch (key) {
        case "host" ->
            counts =
                HostPattern.of(value.replace("\"", "").replaceAll("\\s+", ","))
                    .matches(host.toLowerCase(Locale.ROOT));
        case "match" -> counts = value.equals("all");
        default -> {
          if (counts) {
            values.add(key, value);
          }
        }
      }
    }
  }
}
