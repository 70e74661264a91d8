package io.kubegraft.cli.login;

import io.kubegraft.inventory.AnsibleConfig;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.LoginVariable;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.Access;
import io.kubegraft.remote.HostKeyChecking;
import io.kubegraft.remote.Secret;
import io.kubegraft.remote.SshFleet;
import io.kubegraft.remote.SshSettings;
import io.kubegraft.session.Consoles;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.InputException;
import io.kubegraft.time.TimeLimits;
import java.io.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// How to log in: Ansible's flags and Ansible's variables, which win as they win there.
public final class SshOptions implements HostLogins {
  @Option(
      names = {"-u", "--user"},
      paramLabel = "USER",
      description = "Log in as this user (ansible_user in the inventory takes precedence).")
  private @Nullable String user;

  @Option(
      names = {"--private-key", "--key-file"},
      paramLabel = "FILE",
      description = "Private key to log in with.")
  private @Nullable Path privateKey;

  @Option(
      names = {"-k", "--ask-pass"},
      description = "Prompt for the SSH password (or read KUBEGRAFT_SSH_PASSWORD).")
  private boolean askPassword;

  @Option(
      names = {"-b", "--become"},
      description = "Become root with sudo.")
  private boolean become;

  @Option(
      names = {"-K", "--ask-become-pass"},
      description = "Prompt for the sudo password (or read KUBEGRAFT_BECOME_PASSWORD).")
  private boolean askBecomePassword;

  @Option(
      names = {"-f", "--forks"},
      paramLabel = "N",
      defaultValue = "20",
      converter = WholeNumber.class,
      description = "Number of hosts to work on in parallel (default: ${DEFAULT-VALUE}).")
  private int forks;

  @Option(
      names = {"-T", "--timeout"},
      paramLabel = "SECONDS",
      converter = WholeNumber.class,
      description = "Connection timeout in seconds (default: 10).")
  private @Nullable Integer timeoutSeconds;

  @Option(
      names = "--timeout-factor",
      paramLabel = "N",
      defaultValue = "1",
      converter = WholeNumber.class,
      description =
          "For slow hosts: multiply the timeouts of steps, scripts, the API and etcd by N"
              + " (default: ${DEFAULT-VALUE}).")
  private int timeoutFactor = 1;

  /// What was asked for, by the variable that could have given it: nobody is asked twice.
  private final Map<String, Optional<Secret>> secrets = new HashMap<>();

  /// Says what is expected in words; picocli's own converter names the Java type.
  public static final class WholeNumber implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
      try {
        return Integer.valueOf(value);
      } catch (NumberFormatException e) {
        throw new TypeConversionException("found " + value + ", expected a whole number");
      }
    }
  }

  @Override
  public int forks() {
    if (forks < 1) {
      throw new InputException(
          "--forks is " + forks + "; it must be 1 or more", Next.words("omit it"));
    }
    return forks;
  }

  /// Whether somebody logs in by password, as for the first time.
  public boolean byPassword() {
    return askPassword;
  }

  private Duration timeout(Inventory inventory) {
    Integer given = timeoutSeconds;
    if (given == null) {
      return Logins.configuredTimeout(inventory.config());
    }
    if (given < 1) {
      throw new InputException(
          "--timeout is " + given + "; it must be 1 or more", Next.words("omit it"));
    }
    return Duration.ofSeconds(given);
  }

  @Override
  public SshFleet fleet(Inventory inventory, Collection<String> needed) {
    if (timeoutFactor < 1 || timeoutFactor > TimeLimits.LARGEST_FACTOR) {
      throw new InputException(
          "--timeout-factor is %d; it must be from 1 to %d"
              .formatted(timeoutFactor, TimeLimits.LARGEST_FACTOR),
          Next.words("omit it"));
    }
    TimeLimits.stretchBy(timeoutFactor);
    AnsibleConfig config = inventory.config();
    Optional<Secret> password =
        askPassword
            ? secret("KUBEGRAFT_SSH_PASSWORD", "SSH password: ")
            : PasswordFile.read(config, AnsibleConfig.Setting.CONNECTION_PASSWORD_FILE);
    Optional<Secret> sudoPassword =
        askBecomePassword
            ? secret("KUBEGRAFT_BECOME_PASSWORD", "sudo password: ").or(() -> password)
            : PasswordFile.read(config, AnsibleConfig.Setting.BECOME_PASSWORD_FILE);
    Logins logins = logins(inventory, password, sudoPassword);
    List<Access> hosts = new ArrayList<>();
    Map<String, Problem> unusable = new LinkedHashMap<>();
    for (String name : inventory.hosts()) {
      try {
        hosts.add(logins.to(name));
      } catch (InventoryException e) {
        if (needed.contains(name)) {
          throw e;
        }
        unusable.put(name, e.told());
      }
    }
    if (askPassword) {
      logins
          .overridden(LoginVariable.PASSWORD, needed, "-k")
          .ifPresent(note -> System.err.println("Note: " + note));
    }
    if (askBecomePassword) {
      logins
          .overridden(LoginVariable.BECOME_PASSWORD, needed, "-K")
          .ifPresent(note -> System.err.println("Note: " + note));
    }
    return SshFleet.of(
        hosts,
        unusable,
        SshSettings.ofUser(System.getenv())
            .withHostKeyChecking(
                logins.areUnchecked(hosts.stream().map(Access::name).toList())
                    ? HostKeyChecking.OFF
                    : HostKeyChecking.STRICT));
  }

  @Override
  public Map<String, InventoryException> unusable(Inventory inventory) {
    Logins logins = logins(inventory, Optional.empty(), Optional.empty());
    Map<String, InventoryException> unusable = new LinkedHashMap<>();
    for (String name : inventory.hosts()) {
      try {
        logins.to(name);
      } catch (InventoryException e) {
        unusable.put(name, e);
      }
    }
    return unusable;
  }

  private Logins logins(
      Inventory inventory, Optional<Secret> password, Optional<Secret> sudoPassword) {
    return new Logins(
        inventory,
        new Logins.Flags(
            Optional.ofNullable(user),
            Optional.ofNullable(privateKey),
            password,
            become || askBecomePassword,
            sudoPassword,
            timeout(inventory)));
  }

  /// How each host is logged in to by hand, by name; without those of whom that can't be read,
  /// which is then what is being told.
  public Map<String, Operator.Login> byHand(Inventory inventory) {
    Map<String, Operator.Login> byHand = new HashMap<>();
    for (String name : inventory.hosts()) {
      login(inventory, name).ifPresent(login -> byHand.put(name, login));
    }
    return byHand;
  }

  private Optional<Operator.Login> login(Inventory inventory, String name) {
    try {
      Access access = logins(inventory, Optional.empty(), Optional.empty()).to(name);
      if (access.local()) {
        return Optional.of(Operator.Login.local(access.become().wanted()));
      }
      return Optional.of(
          new Operator.Login(
              Optional.of(access.address()).filter(address -> !address.equals(name)),
              access.keyFiles().stream().findFirst().map(Path::toString),
              access.user(),
              access.port(),
              access.become().wanted(),
              access.jump().map(SshOptions::way),
              SshArguments.way(access)));
    } catch (InputException | InventoryException _) {
      return Optional.empty();
    }
  }

  private static String way(Access.Jump jump) {
    String address = jump.address().contains(":") ? "[" + jump.address() + "]" : jump.address();
    return jump.user().map(name -> name + "@").orElse("")
        + address
        + (jump.port() == 22 ? "" : ":" + jump.port());
  }

  /// The same login, as it is written on a command line; what is to be asked for is asked again.
  public List<String> asTyped() {
    List<String> words = new ArrayList<>();
    Optional.ofNullable(user).ifPresent(name -> words.addAll(List.of("-u", name)));
    Optional.ofNullable(privateKey)
        .ifPresent(file -> words.addAll(List.of("--private-key", file.toString())));
    if (askPassword) {
      words.add("-k");
    }
    if (become) {
      words.add("-b");
    }
    if (askBecomePassword) {
      words.add("-K");
    }
    if (timeoutFactor != 1) {
      words.addAll(List.of("--timeout-factor", Integer.toString(timeoutFactor)));
    }
    return words;
  }

  private Optional<Secret> secret(String variable, String prompt) {
    return secrets.computeIfAbsent(variable, _ -> asked(variable, prompt));
  }

  private static Optional<Secret> asked(String variable, String prompt) {
    String given = System.getenv(variable);
    if (given != null) {
      return Optional.of(new Secret(given));
    }
    Console console =
        Consoles.terminal()
            .orElseThrow(() ->
                new InputException(
                    "a password must be entered, but there is no terminal",
                    Next.here("export " + variable + "=…")
                        .as("in the environment of the caller, not on the command line")));
    return Consoles.password(console, prompt)
        .filter(typed -> typed.length > 0)
        .map(typed -> new Secret(new String(typed)));
  }
}
