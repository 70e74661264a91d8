package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.join.BootstrapToken;
import io.kubegraft.graft.join.JoinFile;
import io.kubegraft.graft.join.KubeadmOutput;
import io.kubegraft.graft.step.Diagnosis;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// `kubeadm join` on a control plane's host, whole or one phase of it, with what lies there as
/// {@link JoinFile}.
///
/// @param token never shown
/// @param exports lines of shell that give kubeadm variables; never shown
record KubeadmJoin(Host host, BootstrapToken token, String exports, Progress progress) {
  /// kubeadm itself waits five minutes for a kubelet, and after that four for the control plane's
  /// components; it is ended only then, and before our own deadline, so that its words are there to
  /// be shown.
  private static final Duration KUBEADM_LIMIT = Duration.ofMinutes(10);

  private static final Duration LIMIT = KUBEADM_LIMIT.plusMinutes(1);
  private static final Duration HELP_LIMIT = Duration.ofSeconds(60);
  private static final System.Logger LOG = System.getLogger(KubeadmJoin.class.getName());

  /// @param phase such as `phase kubelet-start`, or nothing
  void run(List<String> phase, String... options) {
    run(phase, Optional::empty, options);
  }

  /// @param detail for the progress line; called every few seconds
  void run(List<String> phase, Supplier<Optional<String>> detail, String... options) {
    List<String> words =
        Stream.of(phase, List.of("--config", JoinFile.PATH), List.of(options))
            .flatMap(List::stream)
            .toList();
    String command = ("kubeadm join " + String.join(" ", phase)).strip();
    Diagnosis diagnosis = Diagnosis.of(host, Scope.STATIC_PODS).require(Diagnosis.CONTROL_PLANE);
    Output output =
        diagnosis.runKubeadm(
            Script.of("kubeadm join")
                .with("seconds", KUBEADM_LIMIT)
                .with("heading", KubeadmOutput.LOGS)
                .arguments(words)
                .then(exports)
                .file("graft/controlplane/join.sh"),
            LIMIT,
            () -> command + detail.get().map(": "::concat).orElse(""),
            progress);
    String said = token.maskedIn(output.stdout());
    LOG.log(System.Logger.Level.INFO, "{0}: kubeadm join {1}\n{2}", host.name(), words, said);
    if (!output.ok()) {
      throw new StepException(
          Code.JOIN,
          "%s: `%s` failed (exit status %s)%s\n%s"
              .formatted(
                  host.name(),
                  command,
                  output.exit(),
                  token.maskedIn(diagnosis.explanation()),
                  KubeadmOutput.reasonFirst(said)),
          Next.words("fix what it reports").thenApply());
    }
  }

  /// Whether this kubeadm lets the phase be called by itself.
  boolean knows(String phase) {
    return host.must(
            Script.of("kubeadm join phase --help", "observe/host/runtime-kind.sh")
                .then("\"$(kubeadm_program)\" join phase --help 2>&1 || true"),
            HELP_LIMIT)
        .lines()
        .anyMatch(line -> line.strip().startsWith(phase));
  }
}
