package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.plan.step.EtcdShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Whether etcd's membership may be changed *now*, by a state that was read just before. The one
/// place that says so.
///
/// Promises:
/// 1. Nothing is added or promoted unless every member is seen to be healthy, they answer with one
///    cluster ID and see one leader. Unknown is not healthy.
/// 2. One change at a time: while somebody learns, nobody is added; a learner or an unstarted
///    member that isn't the one in question stops everything, and is named by its ID.
/// 3. After a promotion the voters that were healthy before it are a quorum by themselves, the
///    newcomer counted as down. From one voter to two that can't be: quorum is then both. It is
///    allowed, because there is no other way to three, but only with the one voter healthy.
/// 4. Taken back is only who has no vote, or never started, and has the peer URL that is ours.
/// 5. Removed is only who is meant by ID, name and peer URL alike; only while the voters that are
///    healthy are a quorum, and the others of them still are without it. One that is healthy stays
///    while another is not: the sick one goes first.
///
/// 6. A worker joins while etcd serves: one cluster ID, one leader, a quorum of healthy voters. Who
///    else is down makes no difference to it.
/// 7. A member is restarted only while every member is healthy and has a vote.
/// 8. A member is built anew only while all others are healthy voters, and a quorum without it.
///
/// Each question is answered by what is in the way, empty if nothing is.
public final class QuorumRule {
  private QuorumRule() {}

  /// @param name what the newcomer will be called
  public static Optional<String> mayAddLearner(EtcdState state, String name, String peerUrl) {
    for (EtcdMember member : state.members()) {
      if (member.peerUrls().contains(peerUrl)) {
        return Optional.of(named(member) + " already has the peer URL " + peerUrl);
      }
      if (member.name().equals(name)) {
        return Optional.of(
            "there is already a member " + name + " at " + String.join(", ", member.peerUrls()));
      }
    }
    return sound(state, Optional.empty())
        .or(() -> tooOld(state))
        .or(() -> quorumLacks(state, EtcdShape.of(state)));
  }

  public static Optional<String> mayPromote(EtcdState state, String memberId) {
    Optional<EtcdMember> found = byId(state, memberId);
    if (found.isEmpty()) {
      return Optional.of("there is no member " + memberId);
    }
    EtcdMember newcomer = found.get();
    if (!newcomer.learner()) {
      return Optional.of(named(newcomer) + " is not a learner: it is already a voter");
    }
    if (isUnstarted(newcomer)) {
      return Optional.of(named(newcomer) + " has never started");
    }
    EtcdShape after = EtcdShape.of(state).promoted();
    boolean first = after.voters() == 2;
    return sound(state, found)
        .or(() -> first ? quorumLacks(state, EtcdShape.of(state)) : quorumLacks(state, after));
  }

  /// Other members may be unhealthy, as long as there is a quorum of voters to carry it out.
  public static Optional<String> mayTakeBack(EtcdState state, String memberId, String peerUrl) {
    Optional<EtcdMember> found = byId(state, memberId);
    if (found.isEmpty()) {
      return Optional.of("there is no member " + memberId);
    }
    EtcdMember newcomer = found.get();
    if (!newcomer.peerUrls().contains(peerUrl)) {
      return Optional.of(
          "%s is at %s, not at %s: it is another member"
              .formatted(named(newcomer), String.join(", ", newcomer.peerUrls()), peerUrl));
    }
    if (!newcomer.learner() && !isUnstarted(newcomer)) {
      return Optional.of(named(newcomer) + " is a voter: kubegraft does not remove it");
    }
    return oneClusterAndLeader(state).or(() -> quorumLacks(state, EtcdShape.of(state)));
  }

  /// Whether a member may be removed that the operator wants to be without.
  ///
  /// @param name empty if it never started
  public static Optional<String> mayRemove(
      EtcdState state, String memberId, String name, String peerUrl) {
    Optional<EtcdMember> found = byId(state, memberId);
    if (found.isEmpty()) {
      return Optional.of("there is no member " + memberId);
    }
    EtcdMember leaver = found.get();
    if (!leaver.name().equals(name) || !leaver.peerUrls().contains(peerUrl)) {
      return Optional.of(
          "member "
              + memberId
              + " is "
              + (leaver.name().isEmpty() ? "without a name" : leaver.name())
              + " at "
              + String.join(", ", leaver.peerUrls())
              + ", not "
              + (name.isEmpty() ? "one without a name" : name)
              + " at "
              + peerUrl);
    }
    Optional<String> divided = oneClusterAndLeader(state);
    if (divided.isPresent()) {
      return divided;
    }
    EtcdState others = state.without(Set.of(memberId));
    if (others.voters().isEmpty()) {
      return Optional.of(named(leaver) + " is the only voter");
    }
    boolean healthy = !leaver.learner() && leaver.health().isHealthy();
    return quorumLacks(state, EtcdShape.of(state))
        .or(() -> quorumLacks(others, EtcdShape.of(others)))
        .or(() ->
            healthy && !others.votersHealth().isHealthy()
                ? Optional.of(others.votersHealth().inWords())
                : Optional.empty());
  }

  /// With one or two voters etcd is away meanwhile; the plan says so.
  public static Optional<String> mayRestart(EtcdState state, String memberId) {
    return byId(state, memberId).isEmpty()
        ? Optional.of("there is no member " + memberId)
        : sound(state, Optional.empty());
  }

  /// Whether a member may be stopped and lose its data.
  public static Optional<String> mayRebuild(EtcdState state, String memberId) {
    EtcdState others = state.without(Set.of(memberId));
    return oneClusterAndLeader(state)
        .or(() -> sound(state.afterRemovalOf(Set.of(memberId)), Optional.empty()))
        .or(() -> quorumLacks(others, EtcdShape.of(state)));
  }

  /// Whether etcd serves well enough for a worker to be added.
  public static Optional<String> mayRelyOn(EtcdState state) {
    boolean explained = state.members().stream().anyMatch(member -> !member.health().isHealthy());
    if (!explained && !state.health().isHealthy()) {
      return Optional.of(state.health().inWords());
    }
    return oneClusterAndLeader(state).or(() -> quorumLacks(state, EtcdShape.of(state)));
  }

  /// @param ours the member in question, which may learn
  private static Optional<String> sound(EtcdState state, Optional<EtcdMember> ours) {
    List<String> troubles = new ArrayList<>();
    for (EtcdMember member : state.members()) {
      boolean other = !ours.equals(Optional.of(member));
      if (isUnstarted(member)) {
        troubles.add(named(member) + " was added and has never started");
      } else if (member.learner() && other) {
        troubles.add(
            named(member) + " (" + member.id() + ") is a learner, and etcd allows only one");
      } else if (!member.health().isHealthy()) {
        troubles.add(named(member) + " is " + member.health().inWords());
      }
    }
    troubles.addAll(twice("name", state, member -> List.of(member.name())));
    troubles.addAll(twice("peer URL", state, EtcdMember::peerUrls));
    if (!troubles.isEmpty()) {
      return Optional.of(String.join("; ", troubles));
    }
    return oneClusterAndLeader(state)
        .or(() ->
            state.health().isHealthy()
                ? Optional.empty()
                : Optional.of("etcd is " + state.health().inWords()));
  }

  private static Optional<String> oneClusterAndLeader(EtcdState state) {
    if (state.clusterIds().size() != 1) {
      return Optional.of(
          state.clusterIds().isEmpty()
              ? "no member reports a cluster ID"
              : "members report several cluster IDs: "
                  + state.clusterIds().stream().sorted().collect(Collectors.joining(", ")));
    }
    long leaders = state.voters().stream().filter(EtcdMember::leader).count();
    return leaders == 1
        ? Optional.empty()
        : Optional.of("found " + leaders + " leaders, expected 1");
  }

  /// @param shape in which the voters that are healthy now must be a quorum
  private static Optional<String> quorumLacks(EtcdState state, EtcdShape shape) {
    long healthy =
        state.voters().stream()
            .filter(member -> member.health().isHealthy() && !isUnstarted(member))
            .count();
    return healthy >= shape.quorum()
        ? Optional.empty()
        : Optional.of(
            "of "
                + shape.voters()
                + (shape.voters() == 1 ? " voter " : " voters ")
                + healthy
                + (healthy == 1 ? " is" : " are")
                + " known to be healthy, and quorum is "
                + shape.quorum());
  }

  private static List<String> twice(
      String what, EtcdState state, Function<EtcdMember, List<String>> values) {
    Map<String, List<String>> ids = new TreeMap<>();
    for (EtcdMember member : state.members()) {
      for (String value : values.apply(member)) {
        ids.computeIfAbsent(value, _ -> new ArrayList<>()).add(member.id());
      }
    }
    return ids.entrySet().stream()
        .filter(entry -> !entry.getKey().isEmpty() && entry.getValue().size() > 1)
        .map(entry ->
            "members %s have the same %s, %s"
                .formatted(String.join(" and ", entry.getValue()), what, entry.getKey()))
        .toList();
  }

  private static Optional<EtcdMember> byId(EtcdState state, String id) {
    return state.members().stream().filter(member -> member.id().equals(id)).findFirst();
  }

  private static boolean isUnstarted(EtcdMember member) {
    return member.name().isEmpty();
  }

  /// An older etcd would take the newcomer for a voter at once.
  private static Optional<String> tooOld(EtcdState state) {
    return state.members().stream()
        .filter(member -> !knowsLearners(member.version()))
        .map(member ->
            named(member)
                + " runs etcd "
                + (member.version().isEmpty() ? "of an unknown version" : member.version())
                + ", but learners need 3.4 or later")
        .findFirst();
  }

  private static boolean knowsLearners(String version) {
    String[] numbers = version.split("\\.");
    try {
      int major = Integer.parseInt(numbers[0]);
      return major > 3 || (major == 3 && numbers.length > 1 && Integer.parseInt(numbers[1]) >= 4);
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private static String named(EtcdMember member) {
    return isUnstarted(member) ? "member " + member.id() : member.name();
  }
}
