package io.kubegraft.problem;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// How an operator gets to hosts, to the API and to kubegraft itself: what turns a [Hint] into a
/// line that can be copied.
///
/// @param hosts by inventory name; a host that is not among them is logged in to as ssh does it
/// @param controlPlane on which kubectl finds an administrator's kubeconfig
/// @param options of kubegraft that name the inventory, such as `-i hosts.ini`
/// @param limit `--limit`, which `plan` and `apply` know
/// @param change the command that changes the cluster and goes on where it stopped: `apply`, or
///   `remove k8s-node6`
public record Operator(
    Map<String, Login> hosts,
    Optional<String> controlPlane,
    String options,
    Optional<String> limit,
    String change) {
  private static final String APPLY = "apply";
  private static final String STAGE = " --stage";

  private static final Operator UNKNOWN =
      new Operator(Map.of(), Optional.empty(), "", Optional.empty());
  private static final Pattern LIMITED = Pattern.compile("(?:plan|apply|upgrade)\\b.*");
  private static final String KUBECONFIG = "--kubeconfig /etc/kubernetes/admin.conf";

  /// What in a line means that a shell must read it.
  private static final String SHELL = "(?s).*[;&|<>(){}$`\\n].*";

  /// A call of a binary in /usr/local/bin, which sudo's `secure_path` lacks on the Red Hat family.
  /// A daemon's name counts only where a command begins, since it is also the name of its unit.
  private static final Pattern LOCAL_BINARY =
      Pattern.compile(
          "(?<![\\w./-])(kubectl|kubeadm|crictl|ctr|etcdctl|etcdutl|helm) "
              + "|(^|[;&|(] *)(kubelet|containerd|runc|etcd) ");

  /// @param address to connect to, where it is not the host's name, which may be known nowhere
  /// @param key file of the private key, where the inventory or a flag names one
  /// @param user to log in as, where the inventory says
  /// @param sudo whether that user becomes root by sudo
  /// @param jump the jump host, as `ssh -J` takes it
  /// @param way words of the inventory's ssh arguments without which the host is not reached
  /// @param local whether the host is this machine, so that a command needs no ssh
  public record Login(
      Optional<String> address,
      Optional<String> key,
      Optional<String> user,
      Optional<Integer> port,
      boolean sudo,
      Optional<String> jump,
      List<String> way,
      boolean local) {
    public static final Login PLAIN =
        new Login(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            List.of());

    public Login {
      way = List.copyOf(way);
    }

    /// A login over SSH.
    public Login(
        Optional<String> address,
        Optional<String> key,
        Optional<String> user,
        Optional<Integer> port,
        boolean sudo,
        Optional<String> jump,
        List<String> way) {
      this(address, key, user, port, sudo, jump, way, false);
    }

    public static Login local(boolean sudo) {
      return new Login(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          sudo,
          Optional.empty(),
          List.of(),
          true);
    }

    /// Everything of it that goes before the host.
    private String options() {
      return way.stream().map(word -> Shell.word(word) + " ").collect(Collectors.joining())
          + jump.map(host -> "-J " + Shell.word(host) + " ").orElse("")
          + key.map(file -> "-i " + Shell.word(file) + " ").orElse("")
          + port.map(number -> "-p " + number + " ").orElse("");
    }
  }

  public Operator {
    hosts = Map.copyOf(hosts);
  }

  public Operator(
      Map<String, Login> hosts,
      Optional<String> controlPlane,
      String options,
      Optional<String> limit) {
    this(hosts, controlPlane, options, limit, APPLY);
  }

  /// The same operator, who changes the cluster by another command.
  public Operator changingBy(String command) {
    return new Operator(hosts, controlPlane, options, limit, command);
  }

  /// The same operator, in the run that follows `--stage`.
  public Operator afterStaging() {
    return changingBy(change.replace(STAGE, ""));
  }

  /// Where there is no inventory, or it could not be read.
  public static Operator unknown() {
    return UNKNOWN;
  }

  /// One line, without its end.
  String line(Hint hint) {
    String line =
        switch (hint) {
          case Hint.OnHost(String host, String command, _) -> ssh(host, command);
          case Hint.Here(String command, _) -> command;
          case Hint.Kubegraft(String command, _) -> {
            String own =
                command.equals(APPLY) || command.startsWith(APPLY + " ")
                    ? change + command.substring(APPLY.length())
                    : withBackup(command);
            yield kubegraft(own, limit.filter(_ -> LIMITED.matcher(own).matches()));
          }
          case Hint.Without(String host, _) ->
              kubegraft("apply", Optional.of(without(limit.orElse("all"), host)));
          case Hint.Only(String host, String added, _) ->
              kubegraft("apply" + (added.isEmpty() ? "" : " " + added), Optional.of(host));
          case Hint.PlanWithoutLimit _ -> kubegraft("plan", Optional.empty());
          case Hint.Kubectl(String arguments, _) ->
              controlPlane
                  .map(host -> ssh(host, "kubectl " + KUBECONFIG + " " + arguments))
                  .orElse("kubectl " + arguments);
          case Hint.Etcdctl(String host, String arguments, _) ->
              ssh(
                  host,
                  "export ETCDCTL_API=3 $(grep ^ETCDCTL_ /etc/etcd.env | xargs); "
                      + Next.NO_PROXY
                      + " etcdctl "
                      + arguments);
          case Hint.Edit(String file, String change, _) -> "edit " + file + ": " + change;
          case Hint.Words(String text) -> text;
        };
    String comment =
        Stream.of(nameless(hint).map(host -> "on " + host).orElse(""), hint.comment())
            .filter(text -> !text.isEmpty())
            .collect(Collectors.joining("; "));
    // A second line of a comment would be a command.
    return comment.isEmpty() ? line : line + "   # " + comment.replaceAll("\\R", " ");
  }

  /// Without its backup, the next `recover` would take another snapshot.
  private String withBackup(String command) {
    return change.startsWith("recover ") && command.startsWith("recover")
        ? change + command.substring("recover".length())
        : command;
  }

  /// The host, where the line has only its address.
  private Optional<String> nameless(Hint hint) {
    Optional<String> host =
        switch (hint) {
          case Hint.OnHost(String name, _, _) -> Optional.of(name);
          case Hint.Etcdctl(String name, _, _) -> Optional.of(name);
          case Hint.Kubectl _ -> controlPlane;
          case Hint.Here _,
              Hint.Kubegraft _,
              Hint.Without _,
              Hint.Only _,
              Hint.PlanWithoutLimit _,
              Hint.Edit _,
              Hint.Words _ ->
              Optional.empty();
        };
    return host.filter(name -> hosts.getOrDefault(name, Login.PLAIN).address().isPresent());
  }

  /// Ansible divides a pattern at commas if it has one, else at colons.
  private static String without(String pattern, String host) {
    return pattern + (pattern.contains(",") ? ",!" : ":!") + host;
  }

  private String kubegraft(String command, Optional<String> limited) {
    // Who only stages is never advised to let a host join.
    // `plan` shows what apply would do, so it is staged only where that is.
    String verbs = (change.startsWith(APPLY) ? "plan|" : "") + "apply|replace|upgrade";
    boolean stages =
        change.contains(STAGE)
            && !command.contains(STAGE)
            && command.matches("(" + verbs + ")\\b.*");
    return "kubegraft "
        + command
        + (stages ? STAGE : "")
        + limited.map(pattern -> " --limit " + Shell.quote(pattern)).orElse("")
        + (options.isEmpty() ? "" : " " + options);
  }

  private String ssh(String host, String advised) {
    Login login = hosts.getOrDefault(host, Login.PLAIN);
    String command =
        login.sudo() && LOCAL_BINARY.matcher(advised).find()
            ? "PATH=$PATH:/usr/local/bin; " + advised
            : advised;
    if (login.local()) {
      // A command may export variables, which must not stay in the operator's shell.
      String plain = command.matches(SHELL) ? "sh -c " + Shell.quote(command) : command;
      return login.sudo() ? "sudo " + plain : plain;
    }
    return "ssh %s%s %s"
        .formatted(
            login.options(),
            Shell.word(
                login.user().map(user -> user + "@").orElse("") + login.address().orElse(host)),
            Shell.quote(login.sudo() ? asRoot(command) : command));
  }

  private static String asRoot(String command) {
    return command.matches(SHELL)
        ? "sudo sh -c \"" + command.replaceAll("([\\\\\"$`])", "\\\\$1") + "\""
        : "sudo " + command;
  }
}
