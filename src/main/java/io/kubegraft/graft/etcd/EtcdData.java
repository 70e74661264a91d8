package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Optional;

/// A member's data folder, and whose it is.
///
/// Before a learner is started for the first time a mark with its member ID is put there. So what
/// that start leaves can be told from anybody else's data, also by a run that comes after this one
/// was killed; and only what is marked is ever cleared. etcd itself warns of the file and goes on.
/// The mark goes when the member votes.
///
/// A member that is about to be removed gets another mark, also with its ID: its data may be
/// deleted once it is no member any more, and not before.
final class EtcdData {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String MARK = ".kubegraft-learner";
  private static final String REMOVING = ".kubegraft-removing";

  private final Host host;
  private final String folder;

  EtcdData(Host host, String folder) {
    if (!folder.matches("/[^/]+/.*[^/]")) {
      throw new StepException(
          Code.ETCD_LEFTOVER,
          host.name() + ": ETCD_DATA_DIR is " + folder + ", which is not a data directory",
          Next.on(host.name(), "grep ETCD_DATA_DIR " + EtcdEnv.PATH));
    }
    this.host = host;
    this.folder = folder;
  }

  static EtcdData of(Host host, EtcdEnv env) {
    return new EtcdData(
        host,
        env.value("ETCD_DATA_DIR")
            .orElseThrow(() ->
                new StepException(
                    Code.ETCD_LEFTOVER,
                    host.name() + ": " + EtcdEnv.PATH + " has no ETCD_DATA_DIR",
                    Next.apply())));
  }

  /// What is there.
  sealed interface Content {
    record Empty() implements Content {}

    /// @param id of the member that it was marked for
    record Marked(String id) implements Content {}

    record Other() implements Content {}
  }

  String folder() {
    return folder;
  }

  Content look() {
    String told = host.must(script("check", MARK).then("look"), LIMIT).strip();
    return switch (told) {
      case "empty" -> new Content.Empty();
      case "other" -> new Content.Other();
      case String marked -> new Content.Marked(marked.substring("marked".length()).strip());
    };
  }

  /// Why it can't be started upon, if it isn't empty, marked, or that of a member that runs.
  Optional<StepException> obstacle(boolean startedMember) {
    if (startedMember || !(look() instanceof Content.Other)) {
      return Optional.empty();
    }
    return Optional.of(
        new StepException(
            Code.ETCD_LEFTOVER,
            host.name()
                + ": "
                + folder
                + " has the data of an etcd that is not a member of this cluster;"
                + " nothing was changed",
            Next.on(host.name(), "mv %1$s %1$s.$(date +%%F-%%H%%M%%S)".formatted(folder))
                .as("if it is not needed")
                .thenApply()));
  }

  void mark(String memberId) {
    mark(memberId, MARK);
  }

  void markRemoving(String memberId) {
    mark(memberId, REMOVING);
  }

  /// The member that was about to be removed when it was marked.
  Optional<String> removing() {
    return host.readText(folder + "/" + REMOVING).map(String::strip).filter(id -> !id.isEmpty());
  }

  private void mark(String memberId, String mark) {
    host.must(script("mark", mark).with("id", memberId).then("mark_as \"$id\""), LIMIT);
  }

  void unmark() {
    host.must("rm -f " + Shell.quote(folder + "/" + MARK), LIMIT);
  }

  /// Takes away what a marked start has left; the mark last, so that a kill in between leaves it
  /// marked. Without a mark nothing is touched.
  void clear() {
    clear(MARK);
  }

  /// The same for a member that was removed: it must not be one any more.
  void clearRemoved() {
    clear(REMOVING);
  }

  private Script script(String verb, String mark) {
    return Script.of(verb + " the etcd data directory", "graft/etcd/data.sh")
        .with("d", folder)
        .with("mark", mark);
  }

  private void clear(String mark) {
    host.must(script("clear", mark).then("clear_marked"), LIMIT);
  }
}
