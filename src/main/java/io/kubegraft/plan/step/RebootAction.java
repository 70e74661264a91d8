package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.ALWAYS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.plan.step.Effect.Verifies;
import java.util.List;
import java.util.Optional;

/// What is done to a host in its turn of `reboot`.
public sealed interface RebootAction extends Action {
  @Override
  default boolean takesTurn(boolean ofSameHost) {
    return !ofSameHost;
  }

  /// What must work again when a host is back.
  ///
  /// @param member the ID of its etcd member
  /// @param spared DaemonSets that are not waited for
  /// @param seconds how long all of it may take (`--boot-timeout`)
  record Duties(
      Optional<String> node,
      boolean apiServer,
      Optional<String> member,
      List<String> spared,
      int seconds) {
    public boolean isCore() {
      return apiServer || member.isPresent();
    }

    String inWords() {
      return "wait for a new boot ID"
          + member.map(_ -> ", its etcd member").orElse("")
          + (apiServer ? ", its API server" : "")
          + node.map(_ -> ", its kubelet and its DaemonSets").orElse("");
    }
  }

  /// The operator's command, as a unit of systemd.
  record Run(String command, int seconds) implements RebootAction {
    @Override
    public Handling handling() {
      return new Handling("run", OPEN, ALWAYS, WITH_WATCH, CHANGES_HOST, List.of()).usually(60);
    }

    @Override
    public String inWords() {
      return "run on the host, for up to " + seconds + " s: " + command;
    }
  }

  /// @param round tells this command's hosts from those of another
  /// @param others control planes, of which one carries the run's connections meanwhile
  record Reboot(String round, boolean ifRequired, Duties duties, List<String> others)
      implements RebootAction {
    @Override
    public Handling handling() {
      return new Handling(
              "reboot", OPEN, IF_IT_DISRUPTS_WITH_PATIENCE, WITH_WATCH, CHANGES_HOST, List.of())
          .usually(180);
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of("reboot " + extent.hostsOfKind());
    }

    @Override
    public String inWords() {
      return "reboot" + (ifRequired ? " if it is required then" : "") + "; " + duties.inWords();
    }
  }

  /// For a host that an earlier run has told to reboot.
  record Return(String round, Duties duties) implements RebootAction {
    @Override
    public Handling handling() {
      return new Handling(
              "return", OPEN, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of(new Verifies()))
          .usually(60);
    }

    @Override
    public String inWords() {
      return duties.inWords();
    }
  }
}
