package io.kubegraft.graft.reboot;

import io.kubegraft.cluster.value.Reported;
import io.kubegraft.graft.step.PackageLock;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.RebootAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// `--run`. It is never killed: a package manager that is ended half way leaves a host that may not
/// boot.
public final class HostCommand implements Work {
  static final String STATE = "/run/kubegraft-run";
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int LAST_LINE = 200;
  private static final int KEPT = 1 << 20;
  private static final int SHOWN_LINES = 15;

  private final Host host;
  private final RebootAction.Run action;
  private final ProxyVariables proxy;

  public HostCommand(Host host, RebootAction.Run action, ProxyVariables proxy) {
    this.host = host;
    this.action = action;
    this.proxy = proxy;
  }

  private List<String> call(String function) {
    Output output =
        proxy.run(
            host,
            Script.of("run your command", "graft/reboot/command.sh")
                .with("command", action.command())
                .with("state", STATE)
                .then(function)
                .text(),
            LIMIT);
    if (!output.ok()) {
      throw output.failure(host.name());
    }
    return output.stdout().lines().map(Reported::line).toList();
  }

  @Override
  public String act(Progress progress) {
    // apt's own timer may be at work. A command of an earlier run holds the same lock.
    if (running().isEmpty()) {
      new PackageLock(host).awaitFree(progress);
    }
    call("begin");
    Waiting.exactly(Duration.ofSeconds(action.seconds()), Duration.ofSeconds(1), progress)
        .stillMissing(this::running, Next.apply());
    List<String> said = call("look " + KEPT);
    String log = said.get(1);
    List<String> lines = said.subList(2, said.size());
    System.getLogger(HostCommand.class.getName())
        .log(System.Logger.Level.INFO, "{0}: {1}\n{2}", host.name(), log, String.join("\n", lines));
    if (said.getFirst().equals("0")) {
      return "succeeded; its output is in " + log;
    }
    Next read = Next.on(host.name(), "cat " + Shell.word(log));
    boolean runs = said.getFirst().equals("running");
    String how =
        said.getFirst().equals("gone")
            ? "was terminated, or rebooted the host itself"
            : "exited with status " + said.getFirst();
    throw new StepException(
        Code.REBOOT,
        "%s: your command %s. The host stays drained\n%s"
            .formatted(
                host.name(),
                runs ? "is still running after " + action.seconds() + " s (--run-timeout)" : how,
                String.join(
                    "\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()))),
        (runs
                ? read.then(
                    Next.on(host.name(), "systemctl stop kubegraft-run").as("only if it hangs"))
                : read)
            .thenApply());
  }

  /// It may restart sshd, or the network.
  private Optional<String> running() {
    try {
      return Optional.of(call("look " + LAST_LINE))
          .filter(said -> said.getFirst().equals("running"))
          .map(List::getLast);
    } catch (RemoteException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  /// Its exit status is all that is known of it.
  @Override
  public void verify(Progress progress) {}

  @Override
  public boolean onlyWaits() {
    return true;
  }
}
