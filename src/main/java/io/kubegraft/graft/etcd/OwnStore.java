package io.kubegraft.graft.etcd;

import io.kubegraft.graft.step.DetachedScript;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;

/// The database of a host's member, by the host's own tools.
public record OwnStore(Host host) {
  private static final Duration EACH = Duration.ofMinutes(20);
  private static final Duration LIMIT = EACH.plusMinutes(5);

  private static Script script(String title, String call) {
    return Script.of(title, "graft/etcd/store.sh").with("seconds", EACH).then(call);
  }

  private String must(String title, String call) {
    return new OwnEtcd(host, Code.DEFRAG).must(script(title, call), LIMIT).strip();
  }

  public String compact() {
    return "compacted at revision " + must("compact etcd", "compact");
  }

  /// @param stopped then it is starting when this returns
  public String defragment(boolean stopped) {
    long before = Long.parseLong(must("check the free space", "before"));
    if (stopped) {
      new DetachedScript(host, "etcd", script("defragment etcd", "stopped")).run(LIMIT);
    } else {
      must("defragment etcd", "slowly defrag");
    }
    return Sizes.inWords(before)
        + " → "
        + Sizes.inWords(Long.parseLong(must("measure etcd's database", "after")));
  }

  public String disarm(StoreAction.Disarm action) {
    long largest = Long.parseLong(must("query the members", "largest"));
    if (largest > action.mostBytes()) {
      throw new StepException(
          Code.DEFRAG,
          "live objects fill etcd's quota: a member is still at %s, and the alarm is cleared only below %s"
              .formatted(Sizes.inWords(largest), Sizes.inWords(action.mostBytes())),
          Next.kubegraft("status")
              .as("lists the largest kinds of objects")
              .then(
                  Next.words(
                      "delete some with kubectl, or raise the quota: see docs/guides/etcd.md"))
              .thenApply());
    }
    must("clear the alarm", "disarm");
    return "etcd accepts writes again";
  }
}
