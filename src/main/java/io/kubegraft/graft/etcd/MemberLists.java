package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.observe.etcd.EtcdApi;
import java.util.List;
import java.util.Optional;

/// Whether members have the same list of members: for a moment after a change they don't.
final class MemberLists {
  private MemberLists() {}

  /// @param asked who is asked for its own list
  /// @return who has another one than the state, empty if all agree
  static Optional<String> differing(EtcdApi etcd, EtcdState state, List<EtcdMember> asked) {
    try {
      return etcd.listsOf(asked).entrySet().stream()
          .filter(list -> !roles(list.getValue()).equals(roles(state.members())))
          .map(list -> list.getKey() + " has a different member list")
          .findFirst();
    } catch (EtcdCallException e) {
      return Optional.of(e.getMessage());
    }
  }

  private static List<String> roles(List<EtcdMember> members) {
    return members.stream()
        .map(member -> member.id() + " " + member.name() + " " + member.learner())
        .sorted()
        .toList();
  }
}
