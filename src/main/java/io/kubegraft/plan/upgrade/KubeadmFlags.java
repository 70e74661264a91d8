package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Minor;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// kubeadm reads kubeadm-flags.env when it has changed the static pods, takes a flag out, and
/// writes the rest anew. It understands only its own line: it glues a flag without a value to the
/// next one, and fails at a comment.
public final class KubeadmFlags {
  private static final String PATH = "/var/lib/kubelet/kubeadm-flags.env";
  private static final String BEGINNING = "KUBELET_KUBEADM_ARGS=";

  /// From this one on it moves the runtime's socket from there to instance-config.yaml.
  private static final Minor MOVES_SOCKET = new Minor(1, 34);

  /// From this one on it does not read the file.
  private static final Minor LEAVES_IT = new Minor(1, 37);

  private static final String DEFAULT_SOCKET = "unix:///run/containerd/containerd.sock";

  private static final Pattern UNDERSTOOD =
      Pattern.compile(BEGINNING + "\"?( *--[\\w.-]+(=| +(?=[^-\\s\"]))[^\\s\"'\\\\]*+)*+ *\"?");

  private static final Pattern VALUE = Pattern.compile(BEGINNING + "([\"']?)([^\"'\\\\]*)\\1");

  private KubeadmFlags() {}

  /// Why this version's kubeadm would fail at that file, or spoil it.
  public static Optional<Refusal> refusal(
      String host, SettingsFiles.OfKubeadm files, Minor kubeadm) {
    boolean moves =
        kubeadm.compareTo(MOVES_SOCKET) >= 0
            && kubeadm.compareTo(LEAVES_IT) < 0
            && !files.hasInstanceConfig();
    boolean drops = kubeadm.equals(UpgradePath.WITHOUT_PAUSE_FLAG);
    String text = files.flags().orElse("").strip();
    boolean fails =
        ((moves || drops) && !text.startsWith(BEGINNING))
            || (moves && kubeadm.equals(MOVES_SOCKET) && !text.contains("--"));
    boolean writes =
        (moves && text.contains("--container-runtime-endpoint"))
            || (drops && text.contains("--pod-infra-container-image"));
    if (!fails && (!writes || UNDERSTOOD.matcher(text).matches())) {
      return files
          .socket()
          .filter(_ -> moves && !text.contains("--container-runtime-endpoint"))
          .filter(
              socket -> !socket.isEmpty() && !socket.endsWith("/run/containerd/containerd.sock"))
          .map(socket -> lostSocket(host, socket, kubeadm));
    }
    return Optional.of(
        new Refusal(
            Code.UPGRADE_REFUSED,
            "%s: kubeadm %s would %s"
                .formatted(
                    host,
                    kubeadm,
                    fails
                        ? "fail at " + PATH + ", after it has changed the static pods"
                        : "write " + PATH + " again, and lose or corrupt part of it"),
            mend(host, text, moves ? socketFlag(files) : "").thenApply()));
  }

  /// Without the flag kubeadm writes an empty socket to instance-config.yaml, which wins.
  private static Refusal lostSocket(String host, String socket, Minor kubeadm) {
    String line = "containerRuntimeEndpoint: " + socket;
    return new Refusal(
        Code.UPGRADE_REFUSED,
        "%s: kubeadm %s would remove the runtime's socket %s from the kubelet's config.yaml"
            .formatted(host, kubeadm, socket),
        Next.on(host, "echo " + Shell.quote(line) + " >/var/lib/kubelet/instance-config.yaml")
            .as("kubeadm keeps the socket that is set there")
            .thenApply());
  }

  /// kubeadm 1.34 takes no file without a flag. This one says what the kubelet uses already.
  private static String socketFlag(SettingsFiles.OfKubeadm files) {
    return "--container-runtime-endpoint="
        + files.socket().filter(socket -> !socket.isEmpty()).orElse(DEFAULT_SOCKET);
  }

  private static Next mend(String host, String text, String ifNoFlag) {
    return asKubeadmWrites(text)
        .map(flags -> flags.isEmpty() ? ifNoFlag : flags)
        .map(flags ->
            Next.on(host, "echo " + Shell.quote(BEGINNING + '"' + flags + '"') + " >" + PATH)
                .as("gives the kubelet the same settings, in the form that kubeadm reads"))
        .orElseGet(() ->
            Next.on(host, "cat " + PATH)
                .as(
                    "leave one line, "
                        + BEGINNING
                        + "\"--name=value --name=value\". Other variables, and flags with quotes"
                        + " (as KUBELET_EXTRA_ARGS), belong in /etc/default/kubelet or"
                        + " /etc/sysconfig/kubelet"));
  }

  /// Empty if the file has more than comments and plain flags.
  private static Optional<String> asKubeadmWrites(String text) {
    String line = text.replaceAll("(?m)^\\h*[#;].*", "").replace("\\\n", "").strip();
    Matcher value = VALUE.matcher(line);
    if (!value.matches()) {
      return Optional.of("").filter(_ -> line.isEmpty());
    }
    String flags =
        Stream.of(value.group(2).strip().split("\\s+(?=-)"))
            .filter(flag -> !flag.isEmpty())
            .map(flag -> flag.replaceFirst("^(--[\\w.-]+)$", "$1=true"))
            .map(flag -> flag.replaceFirst("^(--[\\w.-]+)\\s+", "$1="))
            .collect(Collectors.joining(" "));
    return Optional.of(flags)
        .filter(_ -> UNDERSTOOD.matcher(BEGINNING + '"' + flags + '"').matches());
  }
}
