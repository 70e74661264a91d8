package io.kubegraft.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.plan.backup.BackupPlan;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class LargeBackupTest {
  private final ClusterState state = new Clusters().member("etcd2", 12).member("etcd3", 13).state();

  private Plan plan(Function<EtcdMember, String> hash, int members) {
    StoreHashes hashes =
        new StoreHashes(
            7,
            state.etcd().voters().stream()
                .limit(members)
                .collect(Collectors.toMap(EtcdMember::id, hash)));
    return BackupPlan.of(
        Specs.example("4-add-etcd.ini"),
        new BackupPlan.Found(state, "id", Map.of(), Long.MAX_VALUE, false, Optional.of(hashes)),
        "backups",
        Optional.empty());
  }

  @Test
  void membersWithTheSameHashAreBackedUp() {
    Plan plan = plan(_ -> "same", 3);
    assertThat(plan.steps()).hasSize(1);
    assertThat(plan.notes()).isEmpty();
  }

  @Test
  void membersWithDifferentHashesAreRefused() {
    assertThat(plan(EtcdMember::name, 3).refusals())
        .singleElement()
        .asString()
        .contains("no quorum agrees with etcd3");
  }

  @Test
  void anotherMemberThatDiffersIsOnlyNoted() {
    Plan plan = plan(member -> member.name().equals("etcd2") ? "odd" : "same", 3);
    assertThat(plan.steps()).hasSize(1);
    assertThat(plan.notes()).singleElement().asString().contains("different data");
  }

  @Test
  void theSnapshotIsNotComparedWithTheMemberThatDiffers() {
    Plan plan = plan(member -> member.name().equals("etcd1") ? "odd" : "same", 3);

    assertThat(plan.steps())
        .singleElement()
        .asString()
        .contains("matches the data of etcd2", "10.200.70.12:2379");
  }

  @Test
  void thePlanSaysIfAHashIsMissing() {
    assertThat(plan(_ -> "same", 2).notes())
        .singleElement()
        .asString()
        .contains("only the number of keys");
  }
}
