package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.SettingsFiles;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.Optional;
import java.util.regex.Pattern;

/// kubeadm reads kubeadm-flags.env when it has changed the static pods, takes a flag out, and
/// writes the rest anew. It understands only its own line: it glues a flag without a value to the
/// next one, and fails at a comment.
public final class KubeadmFlags {
  private static final String PATH = "/var/lib/kubelet/kubeadm-flags.env";
  private static final String BEGINNING = "KUBELET_KUBEADM_ARGS=";

  /// From this one on it moves the runtime's socket from there to instance-config.yaml.
  private static final Minor MOVES_SOCKET = new Minor(1, 34);

  private static final Pattern UNDERSTOOD =
      Pattern.compile(BEGINNING + "\"?( *--[\\w.-]+(=| +(?=[^-\\s\"]))[^\\s\"'\\\\]*+)*+ *\"?");

  private KubeadmFlags() {}

  /// Why this version's kubeadm would fail at that file, or spoil it.
  public static Optional<Refusal> refusal(
      String host, SettingsFiles.OfKubeadm files, Minor kubeadm) {
    boolean moves = kubeadm.compareTo(MOVES_SOCKET) >= 0 && !files.hasInstanceConfig();
    boolean drops = kubeadm.equals(UpgradePath.WITHOUT_PAUSE_FLAG);
    String text = files.flags().orElse("").strip();
    boolean fails =
        ((moves || drops) && !text.startsWith(BEGINNING))
            || (moves && kubeadm.equals(MOVES_SOCKET) && !text.contains("--"));
    boolean writes =
        (moves && text.contains("--container-runtime-endpoint"))
            || (drops && text.contains("--pod-infra-container-image"));
    if (!fails && (!writes || UNDERSTOOD.matcher(text).matches())) {
      return Optional.empty();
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
                        : "write " + PATH + " anew, and lose or garble a part of it"),
            Next.on(host, "cat " + PATH)
                .as(
                    "make it one line, and give each flag a value: "
                        + BEGINNING
                        + "\"--v=2 --a=true\"")
                .thenApply()));
  }
}
