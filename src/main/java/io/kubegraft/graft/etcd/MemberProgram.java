package io.kubegraft.graft.etcd;

import io.kubegraft.problem.Next;
import java.util.Optional;

/// How a member gets another program: as a service, or in kubeadm's pod.
interface MemberProgram {
  /// Whether the new one is at hand and would run. Touches nothing that runs.
  void prepare();

  /// Restarts the member with the new one.
  ///
  /// @return why it did not start, if that is known at once
  Optional<String> change();

  /// Why waiting for the last restart is of no use any more.
  Optional<String> hopeless();

  /// Restarts it with the one that it had.
  void takeBack();

  /// Restarts it as it is, so that it forgets what version 2 of its API has left in its log.
  void shortenLog();

  /// Lets it start with its own settings again.
  void settle();

  /// The last lines of its log.
  String log();

  /// Shows more of it.
  Next look();
}
