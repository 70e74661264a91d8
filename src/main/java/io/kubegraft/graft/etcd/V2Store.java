package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// What version 2 of etcd's API has left in a member's data, as the member's own etcdutl finds it.
/// etcd 3.6 does not start with any of it. Kubespray up to v2.30 turns that API on.
sealed interface V2Store {
  record Clean() implements V2Store {}

  /// Only requests in the log, which a snapshot makes the member forget.
  record InLog() implements V2Store {}

  /// Keys that somebody has stored.
  record HasKeys() implements V2Store {}

  record Unknown(String why) implements V2Store {}

  /// @param next how they are found
  static StepException hasKeys(String member, Next next) {
    return new StepException(
        Code.UPGRADE_ETCD,
        member
            + " has etcd v2 keys, which etcd 3.6 does not support. Kubernetes stores none there:"
            + " they belong to another application",
        next.then(CompanionAction.keep(Companion.ETCD)));
  }

  static V2Store of(Host host) {
    Output said =
        host.run(
            Script.of("look for etcd v2 data", "graft/etcd/v2-store.sh"), Duration.ofMinutes(5));
    String last = said.stdout().strip().lines().reduce((_, line) -> line).orElse("");
    if (said.ok() && last.startsWith("No custom content")) {
      return new Clean();
    }
    if (last.contains("detected custom")) {
      return last.contains("v2store") ? new HasKeys() : new InLog();
    }
    return new Unknown(last);
  }
}
