package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.Optional;

/// Whether a member of etcd may get another version *now*. The one place that says so.
///
/// Promises:
/// 1. No member is more than one minor version ahead of what all have agreed on, or behind it.
/// 2. No member gets 3.6 while one is older than etcd's makers ask for.
/// 3. No member goes back to a minor version that the others have left, and none that serves with
///    its new version is restarted for another one's sake.
///
/// Each question is answered by what is in the way, empty if nothing is.
public final class VersionRule {
  private VersionRule() {}

  /// @param agreed etcd's cluster version: that of its oldest member, some seconds later
  public static Optional<String> mayRun(EtcdState state, Optional<Minor> agreed, Version to) {
    if (agreed.isEmpty()) {
      return Optional.of("etcd does not report its cluster version");
    }
    if (!to.minor().equals(agreed.get()) && !to.minor().equals(agreed.get().next())) {
      return Optional.of(
          "the members have agreed on version %s, and %s can't join them"
              .formatted(agreed.get(), to.minor()));
    }
    Version least = Companions.ETCD_BEFORE_3_6;
    if (to.minor().compareTo(least.minor()) <= 0) {
      return Optional.empty();
    }
    return state.members().stream()
        .filter(member ->
            Version.parse(member.version()).filter(it -> it.compareTo(least) >= 0).isEmpty())
        .findFirst()
        .map(member ->
            "%s runs %s, and all must be at %s or newer before the first one gets %s"
                .formatted(member.name(), member.version(), least.numbers(), to.minor()));
  }

  /// After a member has not come up as it should.
  ///
  /// @param agreed empty if nobody tells
  public static Optional<String> mayGoBack(
      EtcdState state, String memberId, Optional<Minor> agreed, Version old, Version tried) {
    if (agreed.filter(minor -> minor.compareTo(old.minor()) > 0).isPresent()) {
      return Optional.of(
          "the members have agreed on version %s, and %s would refuse to start"
              .formatted(agreed.get(), old.numbers()));
    }
    return state.members().stream()
        .filter(member -> member.id().equals(memberId))
        .filter(member -> member.health().isHealthy() && member.version().equals(tried.numbers()))
        .map(EtcdMember::name)
        .findFirst()
        .map(name -> name + " itself is healthy");
  }
}
