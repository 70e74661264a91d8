package io.kubegraft.cluster.host;

import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Whether a host asks for a reboot, and would come back from one.
///
/// @param now seconds since 1970, by its clock
/// @param going whether it was told to reboot, and has not yet
/// @param busy whether a command of `--run` still runs
/// @param obstacles why it would not come back as it is
/// @param cautions what only the operator can judge
/// @param unheld packages of the cluster's programs that an upgrade of all packages would change
public record BootFacts(
    String bootId,
    long now,
    boolean going,
    boolean busy,
    Optional<String> required,
    List<Problem> obstacles,
    List<String> cautions,
    List<String> unheld) {
  /// All obstacles as one problem.
  public Optional<Problem> obstacle() {
    return obstacles.stream()
        .findFirst()
        .map(first ->
            new Problem(
                first.code(),
                obstacles.stream()
                    .map(Problem::what)
                    .collect(Collectors.joining("; ", "a reboot is not safe:  ", "")),
                Next.all(obstacles.stream().map(Problem::next)).thenApply()));
  }
}
