package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.plan.step.EtcdShape;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The way that etcd's membership goes when members leave, simulated before anything is done.
///
/// One leaves after the other. First those without a vote, then those that are down: each makes the
/// rest safer. Then those that are up, the leader last, so that leadership moves once.
///
/// Promises: no way is given out on which a change could not be agreed on by a quorum of the voters
/// before it, or after which those that are up are no quorum of the voters that are left.
public record LeavingPath(EtcdShape start, List<Change> changes, Optional<String> refusal) {
  public LeavingPath {
    changes = List.copyOf(changes);
  }

  public record Change(EtcdMember member, EtcdShape before, EtcdShape after) {}

  public static LeavingPath of(EtcdState state, Collection<EtcdMember> leaving) {
    EtcdShape start = EtcdShape.of(state);
    EtcdShape shape = start;
    List<Change> changes = new ArrayList<>();
    Optional<String> refusal = Optional.empty();
    for (EtcdMember member : inOrder(leaving)) {
      EtcdShape after = shape.without(member);
      if (refusal.isEmpty()) {
        refusal = inTheWay(member, shape, after);
      }
      changes.add(new Change(member, shape, after));
      shape = after;
    }
    return new LeavingPath(start, changes, refusal);
  }

  private static List<EtcdMember> inOrder(Collection<EtcdMember> leaving) {
    return leaving.stream()
        .sorted(
            Comparator.comparing((EtcdMember member) -> !member.learner())
                .thenComparing(EtcdShape::isUp)
                .thenComparing(EtcdMember::leader)
                .thenComparing(EtcdMember::name)
                .thenComparing(EtcdMember::id))
        .toList();
  }

  private static Optional<String> inTheWay(EtcdMember member, EtcdShape before, EtcdShape after) {
    if (after.voters() < 1) {
      return Optional.of("etcd would have no member left: the cluster's data would be lost");
    }
    int up = before.up();
    if (up < before.quorum()) {
      return Optional.of(
          "etcd can't remove a member without quorum: "
              + up
              + " of "
              + before.voters()
              + " voters "
              + (up == 1 ? "is" : "are")
              + " up, and quorum is "
              + before.quorum());
    }
    int upThen = after.up();
    return upThen >= after.quorum()
        ? Optional.empty()
        : Optional.of(
            "without "
                + (member.name().isEmpty() ? "member " + member.id() : member.name())
                + " etcd would have "
                + after.voters()
                + (after.voters() == 1 ? " voter" : " voters")
                + " (quorum: "
                + after.quorum()
                + "), but only "
                + upThen
                + " of them "
                + (upThen == 1 ? "is" : "are")
                + " up");
  }

  /// The healthy voters that leave though an even number stays, which bears no more failures than
  /// one voter less would. Whoever is down bears nothing: without him etcd is never less safe.
  public List<EtcdMember> healthyToEven() {
    return end().voters() % 2 == 1
        ? List.of()
        : changes.stream()
            .map(Change::member)
            .filter(member -> !member.learner() && EtcdShape.isUp(member))
            .toList();
  }

  /// Whether a voter that is down leaves, and an even number stays.
  public boolean deadToEven() {
    return end().voters() % 2 == 0
        && changes.stream()
            .map(Change::member)
            .anyMatch(member -> !member.learner() && !EtcdShape.isUp(member));
  }

  public EtcdShape end() {
    return changes.isEmpty() ? start : changes.getLast().after();
  }
}
