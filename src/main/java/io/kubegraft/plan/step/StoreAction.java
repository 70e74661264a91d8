package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.ALWAYS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.plan.step.Effect.Repairs;
import io.kubegraft.plan.step.Effect.RevivesApiServer;
import io.kubegraft.plan.step.Effect.StopsComponents;
import java.util.List;
import java.util.Optional;

/// Steps that look after the data of etcd's members.
public sealed interface StoreAction extends Action {
  /// Those that need only their host: with a full store there may be no API.
  sealed interface OnHost extends StoreAction {}

  record Compact() implements OnHost {
    @Override
    public Handling handling() {
      return new Handling("compact", OPEN, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of("defragment etcd");
    }

    @Override
    public String inWords() {
      return "compact the history of all keys";
    }
  }

  /// @param stopped whether the member is stopped meanwhile; else it answers nobody until it is
  ///   done
  record Defrag(String id, String name, boolean stopped) implements StoreAction {
    @Override
    public Handling handling() {
      return new Handling("defrag", ALONE, ALWAYS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "defragment "
          + name
          + (stopped ? " while it is stopped" : " while it runs")
          + "; if it is the leader, another member takes over first";
    }
  }

  /// etcd takes no writes, so nobody is spared by a stop.
  record DefragFull(String name) implements OnHost {
    @Override
    public Handling handling() {
      return new Handling(
          "defrag-full", ALONE, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "defragment " + name;
    }
  }

  /// @param mostBytes that a member's database may have for it
  record Disarm(long mostBytes) implements OnHost {
    @Override
    public Handling handling() {
      return new Handling("disarm", OPEN, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "clear the NOSPACE alarm if there is space now, and verify it with a write";
    }
  }

  /// Stops a member whose data are of no use.
  record SetAside(String id, String name) implements StoreAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-aside",
          ALONE,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(new StopsComponents(), new Repairs()));
    }

    @Override
    public String inWords() {
      return "stop " + name + ", and move its data aside";
    }
  }

  /// Adds the member of kubeadm's pod again, as {@link EtcdAction.AddLearner} does for a service.
  record PodLearner(String name, String peerUrl) implements StoreAction {
    @Override
    public Handling handling() {
      return new Handling(
          "pod-learner", ALONE, IF_IT_DISRUPTS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "add "
          + name
          + " ("
          + peerUrl
          + ") to etcd as a learner, start its pod, wait until it has caught up";
    }
  }

  /// @param apiServer the node whose API server asks only this member, and is down until then
  record Rebuilt(Optional<String> apiServer) implements StoreAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-rebuilt",
          OPEN,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          apiServer.<Effect>map(RevivesApiServer::new).stream().toList());
    }

    @Override
    public Optional<String> planSummary(Extent extent) {
      return Optional.of("rebuild the etcd member on " + extent.host());
    }

    @Override
    public String inWords() {
      return "check that all members have the same data";
    }
  }
}
