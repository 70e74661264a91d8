package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/// For the commands in which nodes take turns.
public final class TurnOptions {
  @Option(
      names = "--max-unavailable",
      paramLabel = "N",
      defaultValue = "1",
      converter = SshOptions.WholeNumber.class,
      description =
          "Maximum number of workers in a wave; the first waves have one and two (default:"
              + " ${DEFAULT-VALUE}).")
  private int atOnce;

  @Option(
      names = "--until",
      paramLabel = "TIME",
      description =
          "Start nothing that is expected to finish after this time: 06:00,"
              + " 2027-01-31T06:00+01:00, or 1h30m from now. A node in progress is always finished.")
  private Optional<String> until = Optional.empty();

  @Option(
      names = "--accept-pending",
      description = "Continue even if the other nodes have no capacity for a drained node's pods.")
  private boolean acceptPending;

  @Option(
      names = "--accept-daemonset",
      paramLabel = "NAMESPACE/NAME",
      description =
          "Don't wait for this DaemonSet's pod on nodes that return to service. Repeatable.")
  private List<String> acceptedDaemonSets = List.of();

  public static int positive(String option, int value) {
    if (value < 1) {
      throw new InputException(
          option + " is " + value + "; it must be 1 or more", Next.words("omit it"));
    }
    return value;
  }

  public int atOnce() {
    return positive("--max-unavailable", atOnce);
  }

  public Optional<ZonedDateTime> end() {
    return until.map(text -> EndTime.of(text, ZonedDateTime.now(ZoneId.systemDefault())));
  }

  /// Said of the command that goes on after a stop.
  public String continues() {
    return until.isPresent() ? "resumes; add --until for the next window" : "continues";
  }

  public boolean acceptsPending() {
    return acceptPending;
  }

  public Set<String> daemonSets() {
    return Set.copyOf(acceptedDaemonSets);
  }
}
