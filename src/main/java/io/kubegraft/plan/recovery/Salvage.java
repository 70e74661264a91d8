package io.kubegraft.plan.recovery;

import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.Comparator;
import java.util.Optional;

/// A member that can't start often has a corrupt write-ahead log and an intact database. Restoring
/// an older snapshot would then lose writes that can be kept.
final class Salvage {
  private static final String FILE = "/var/backups/kubegraft/etcd-salvaged.db";

  private Salvage() {}

  /// @param snapshot the revision of the snapshot that would be restored; 0 for none
  static Optional<Refusal> of(EtcdSurvey survey, long snapshot) {
    return survey.read().entrySet().stream()
        .filter(
            host -> host.getValue().member().isPresent() && revision(host.getValue()) > snapshot)
        .max(Comparator.comparingLong(host -> revision(host.getValue())))
        .map(host -> refusal(host.getKey(), host.getValue()));
  }

  private static long revision(EtcdRemains remains) {
    return remains
        .data()
        .filter(data -> data.corruption().isPresent())
        .flatMap(EtcdRemains.Data::revision)
        .orElse(0L);
  }

  /// A snapshot is a database followed by its SHA-256.
  private static Refusal refusal(String host, EtcdRemains remains) {
    String database = Shell.word(remains.member().orElseThrow().folder() + "/member/snap/db");
    return new Refusal(
        Code.RECOVERY,
        "etcd on %s can't start, but its database is intact, and newer than any snapshot (revision %d)"
            .formatted(host, revision(remains)),
        Next.on(
                host,
                "install -D -m 600 %1$s %2$s && openssl dgst -sha256 -binary %2$s >>%2$s"
                    .formatted(database, FILE))
            .as("saves it as a snapshot")
            .then(Next.kubegraft("recover")));
  }
}
