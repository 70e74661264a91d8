package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.join.BootstrapToken;
import io.kubegraft.graft.join.JoinFile;
import io.kubegraft.graft.join.KubeadmOutput;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.host.RuntimeKind;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.time.Duration;

/// `kubeadm join` on a control plane's host, whole or one phase of it, with what lies there as
/// {@link JoinFile}.
///
/// @param token never shown
/// @param exports lines of shell that give kubeadm variables; never shown
record KubeadmJoin(Host host, BootstrapToken token, String exports) {
  /// kubeadm itself waits five minutes for a kubelet, and after that four for the control plane's
  /// components; it is ended only then, and before our own deadline, so that its words are there to
  /// be shown.
  private static final Duration KUBEADM_LIMIT = Duration.ofMinutes(10);

  private static final Duration LIMIT = KUBEADM_LIMIT.plusMinutes(1);
  private static final Duration HELP_LIMIT = Duration.ofSeconds(60);
  private static final System.Logger LOG = System.getLogger(KubeadmJoin.class.getName());

  /// @param phase such as ` phase kubelet-start`, or nothing
  /// @param options such as ` --ignore-preflight-errors=…`, or nothing
  void run(String phase, String options) {
    String command = "kubeadm join" + phase;
    Output output =
        host.run(
            """
            # kubeadm join
            PATH=/usr/local/bin:/opt/bin:$PATH
            %s
            timeout %d "$(kubeadm_program)" join%s --config %s%s 2>&1
            code=$?
            if [ $code -ne 0 ]; then
              %s
            fi
            exit $code
            """
                .formatted(
                    RuntimeKind.functions() + exports,
                    KUBEADM_LIMIT.toSeconds(),
                    phase,
                    JoinFile.PATH,
                    options,
                    JoinControlPlaneNode.LOGS),
            LIMIT);
    String said = token.maskedIn(output.stdout());
    LOG.log(System.Logger.Level.INFO, "{0}: {1}{2}\n{3}", host.name(), command, options, said);
    if (!output.ok()) {
      throw new StepException(
          Code.JOIN,
          "%s: `%s` failed (exit status %s)\n%s"
              .formatted(host.name(), command, output.exit(), KubeadmOutput.reasonFirst(said)),
          Next.words("fix what it reports").thenApply());
    }
  }

  /// Whether this kubeadm lets the phase be called by itself.
  boolean knows(String phase) {
    return host.must(
            "# kubeadm join phase --help\nPATH=/usr/local/bin:/opt/bin:$PATH\n"
                + RuntimeKind.functions()
                + "\"$(kubeadm_program)\" join phase --help 2>&1 || true",
            HELP_LIMIT)
        .lines()
        .anyMatch(line -> line.strip().startsWith(phase));
  }
}
