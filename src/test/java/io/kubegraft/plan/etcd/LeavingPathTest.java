package io.kubegraft.plan.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.value.Health;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The order in which members leave, and when there is none that keeps the quorum.
class LeavingPathTest {
  private static final Health DOWN = new Health.Unhealthy("no answer");

  @Test
  void theLeaderLeavesLast() {
    List<EtcdMember> all = List.of(voter(1, true), voter(2, true), voter(3, true));

    assertThat(names(path(all, 1, 2))).containsExactly("etcd2", "etcd1");
  }

  @Test
  void whoIsDownLeavesFirst() {
    List<EtcdMember> all =
        List.of(voter(1, true), voter(2, true), voter(3, true), voter(4, true), voter(5, false));

    LeavingPath path = path(all, 2, 5);

    assertThat(path.refusal()).isEmpty();
    assertThat(names(path)).containsExactly("etcd5", "etcd2");
    assertThat(path.end().inWords()).isEqualTo("3 voters, quorum 2, tolerates 1 failure");
  }

  @Test
  void threeOfWhichOneIsDownMayLoseOnlyThatOne() {
    List<EtcdMember> all = List.of(voter(1, true), voter(2, true), voter(3, false));

    assertThat(path(all, 3).refusal()).isEmpty();
    assertThat(path(all, 2).refusal().orElse(""))
        .contains("without etcd2 etcd would have 2 voters (quorum: 2), but only 1 of them is up");
    assertThat(path(all, 2, 3).refusal()).isEmpty();
  }

  @Test
  void whoIsDownHasUsedUpAFailureAlready() {
    List<EtcdMember> all = List.of(voter(1, true), voter(2, true), voter(3, false));

    LeavingPath path = path(all, 3);

    assertThat(path.start().inWords())
        .isEqualTo("3 voters, 1 down, quorum 2, tolerates no failure");
    assertThat(path.end().inWords()).isEqualTo("2 voters, quorum 2, tolerates no failure");
  }

  /// However many leave: without the dead ones etcd bears as many failures as before, or more.
  @Test
  void noDeadVoterMakesEtcdLessSafeByLeaving() {
    for (int up = 1; up < 8; up++) {
      for (int down = 1; down < up; down++) {
        List<EtcdMember> all = new ArrayList<>();
        for (int i = 1; i <= up + down; i++) {
          all.add(voter(i, i <= up));
        }
        LeavingPath path = LeavingPath.of(state(all), all.subList(up, up + 1));

        assertThat(path.end().tolerance()).isGreaterThanOrEqualTo(path.start().tolerance());
        assertThat(path.healthyToEven()).isEmpty();
      }
    }
  }

  @Test
  void theLastMemberNeverLeaves() {
    assertThat(path(List.of(voter(1, true), voter(2, true)), 1, 2).refusal().orElse(""))
        .contains("no member left");
  }

  @Test
  void withoutAQuorumThereIsNoWay() {
    List<EtcdMember> all = List.of(voter(1, true), voter(2, false), voter(3, false));

    assertThat(path(all, 2, 3).refusal().orElse("")).contains("1 of 3 voters is up");
  }

  /// Whatever the cluster and whoever leaves: no change is planned that could not be agreed on, and
  /// after none are those that are up no quorum.
  @Test
  void noWayPassesThroughAStateWithoutQuorum() {
    for (long seed = 0; seed < 5_000; seed++) {
      Random random = new Random(seed);
      List<EtcdMember> all = new ArrayList<>();
      int size = 1 + random.nextInt(7);
      for (int i = 1; i <= size; i++) {
        all.add(voter(i, random.nextInt(4) > 0));
      }
      List<EtcdMember> leaving = new ArrayList<>(all);
      Collections.shuffle(leaving, random);
      leaving = leaving.subList(0, random.nextInt(size + 1));

      LeavingPath path = LeavingPath.of(state(all), leaving);

      if (path.refusal().isEmpty()) {
        List<EtcdMember> left = new ArrayList<>(all);
        for (LeavingPath.Change change : path.changes()) {
          assertThat(up(left)).as("seed %d", seed).isGreaterThanOrEqualTo(left.size() / 2 + 1);
          left.remove(change.member());
          assertThat(up(left)).as("seed %d", seed).isGreaterThanOrEqualTo(left.size() / 2 + 1);
        }
        assertThat(left).as("seed %d", seed).hasSize(path.end().voters()).isNotEmpty();
      }
    }
  }

  private static long up(List<EtcdMember> members) {
    return members.stream().filter(member -> member.health().isHealthy()).count();
  }

  private static List<String> names(LeavingPath path) {
    return path.changes().stream().map(change -> change.member().name()).toList();
  }

  private static LeavingPath path(List<EtcdMember> all, int... leaving) {
    return LeavingPath.of(
        state(all), Arrays.stream(leaving).mapToObj(number -> all.get(number - 1)).toList());
  }

  private static EtcdState state(List<EtcdMember> members) {
    return new EtcdState(Set.of("c1"), members, Health.healthy());
  }

  private static EtcdMember voter(int number, boolean up) {
    return new EtcdMember(
        "a" + number,
        "etcd" + number,
        List.of("https://10.0.0." + number + ":2380"),
        List.of("https://10.0.0." + number + ":2379"),
        false,
        number == 1,
        up ? Health.healthy() : DOWN,
        1,
        1,
        "3.6.16");
  }
}
