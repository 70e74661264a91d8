package io.kubegraft.graft.node;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// Puts a new runc in the place of the old one, once it has run there. No process of it lasts, so
/// nothing is restarted.
public record RuncUpgrade(Host host, CompanionAction.Runc action) implements Work {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private String version(String program) {
    return "v"
        + host.must(
                Script.of("read runc's version", "observe/host/runtime-kind.sh")
                    .then("runc_version " + program),
                LIMIT)
            .strip();
  }

  @Override
  public boolean check() {
    return version("\"$(runc_program)\"").equals(action.to());
  }

  @Override
  public String act(Progress progress) {
    if (!version(Shell.quote(action.source())).equals(action.to())) {
      throw failure(action.source() + " does not run there, so nothing was changed");
    }
    host.must(
        Script.of("replace runc", "observe/host/runtime-kind.sh", "graft/step/replace.sh")
            .with("new", action.source())
            .then("set -eu; replace \"$new\" \"$(runc_program)\""),
        LIMIT);
    return action.to();
  }

  @Override
  public void verify(Progress progress) {
    if (!check()) {
      throw failure("runc is not " + action.to() + " after it was replaced");
    }
  }

  private StepException failure(String what) {
    return new StepException(
        Code.UPGRADE,
        host.name() + ": " + what,
        Next.on(host.name(), Shell.word(action.source()) + " --version")
            .then(Next.applyWith("--keep runc").as("keeps the current version")));
  }
}
