package io.kubegraft.graft.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LearnerJoinTest {
  @Test
  void thatNothingWasAddedIsSaidOnlyWhereItIsKnown() {
    assertThat(LearnerJoin.whatIsKnown(false)).contains("Nothing was added");
    assertThat(LearnerJoin.whatIsKnown(true))
        .contains("may still add the member")
        .doesNotContain("Nothing was added", "unchanged");
  }

  @Test
  void aVoterThatNeverStartedIsNotSaidToHaveHadNoVote() {
    assertThat(LearnerJoin.voteOf(member(true))).contains("never a voter");
    assertThat(LearnerJoin.voteOf(member(false)))
        .contains("added as a voter")
        .doesNotContain("never a voter", "quorum is unchanged");
  }

  private static EtcdMember member(boolean learner) {
    return new EtcdMember(
        "a1",
        "",
        List.of("https://10.0.0.2:2380"),
        List.of(),
        learner,
        false,
        new Health.Unhealthy("added, but never started"),
        0,
        0,
        "");
  }
}
