package io.kubegraft.observe.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.StoreHashes;
import io.kubegraft.cluster.etcd.StoreSize;
import io.kubegraft.observe.call.EtcdCallException;
import io.kubegraft.time.Clock;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Compares the data of etcd's members. A member that does not respond is left out.
public record StoreComparison(EtcdApi etcd) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TO_HASH = Duration.ofMinutes(2);
  private static final Duration TO_COMPACT = Duration.ofMinutes(1);

  /// Metrics show a compaction's revision before they count it as started, so they must stay the
  /// same this long.
  private static final Duration SETTLED = Duration.ofSeconds(2);

  private static final int TRIES = 3;

  /// A member's status does not read its revision and its log index at the same instant.
  private static final int REVISION_SLACK = 500;

  /// Compares the members, and avoids hashing a large store on demand.
  public StoreHashes hashes(EtcdState state, Map<String, StoreSize> sizes) {
    return hashesIfLarge(state, sizes).orElseGet(() -> hashesOnDemand(state));
  }

  /// The hashes of the last compaction, from the members that have one. Empty for a store within
  /// {@link StoreHashes#ON_DEMAND_LIMIT}.
  public Optional<StoreHashes> hashesIfLarge(EtcdState state, Map<String, StoreSize> sizes) {
    if (state.voters().stream().allMatch(member -> isSmall(member, sizes))) {
      return Optional.empty();
    }
    if (hasMixedVersions(state) || state.voters().size() < 2) {
      return Optional.of(StoreHashes.UNKNOWN);
    }
    Map<String, LastCompaction> last = settledCompactions(state);
    long revision = last.values().stream().mapToLong(LastCompaction::revision).max().orElse(0);
    List<EtcdMember> hashed =
        state.voters().stream()
            .filter(member ->
                Optional.ofNullable(last.get(member.id()))
                    .filter(it -> it.revision() == revision && it.hasHash(member.version()))
                    .isPresent())
            .toList();
    return Optional.of(
        hashesAt(revision, hashed)
            .filter(it -> it.byMember().size() > 1)
            .orElseGet(() -> byRevision(state)));
  }

  /// Without a member's bytes in use, the size of its file is the upper bound.
  private static boolean isSmall(EtcdMember member, Map<String, StoreSize> sizes) {
    return Optional.ofNullable(sizes.get(member.id())).map(StoreSize::used).orElse(member.dbSize())
        <= StoreHashes.ON_DEMAND_LIMIT;
  }

  /// Empty if compactions keep running.
  private Map<String, LastCompaction> settledCompactions(EtcdState state) {
    Deadline end = Deadline.in(TO_COMPACT);
    Map<String, LastCompaction> before = Map.of();
    while (!end.passed()) {
      Map<String, LastCompaction> now =
          EtcdStore.each(state, member -> LastCompaction.of(etcd.metrics(member)));
      if (now.equals(before) && now.values().stream().noneMatch(LastCompaction::isRunning)) {
        return now;
      }
      before = now;
      try {
        Clock.SYSTEM.sleep(SETTLED);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return Map.of();
  }

  /// Up to the latest revision, whatever the size. Each member is blocked while it hashes.
  public StoreHashes hashesOnDemand(EtcdState state) {
    if (hasMixedVersions(state)) {
      return StoreHashes.UNKNOWN;
    }
    for (int i = 0; i < TRIES; i++) {
      Map<String, Long> revisions =
          EtcdStore.each(state, member -> status(member).at("/header/revision").asLong());
      Optional<StoreHashes> hashes =
          hashesAt(
              revisions.values().stream().min(Long::compare).orElse(0L),
              state.voters().stream()
                  .filter(member -> revisions.containsKey(member.id()))
                  .toList());
      if (hashes.isPresent()) {
        return hashes.get();
      }
    }
    return byRevision(state);
  }

  /// Hashes are alike only for the same revision, the same compaction, and the same version of
  /// etcd.
  private static boolean hasMixedVersions(EtcdState state) {
    return state.voters().stream()
            .filter(EtcdMember::answers)
            .map(EtcdMember::version)
            .distinct()
            .count()
        > 1;
  }

  /// Asks one member at a time, so that the others keep serving.
  private Optional<StoreHashes> hashesAt(long revision, List<EtcdMember> members) {
    Map<String, String> hashes = new TreeMap<>();
    Set<Long> compactions = new HashSet<>();
    try {
      for (EtcdMember member : members) {
        JsonNode said =
            etcd.call(
                EtcdApi.door(member),
                "/v3/maintenance/hashkv",
                JSON.createObjectNode().put("revision", revision).toString(),
                TO_HASH);
        hashes.put(member.id(), said.path("hash").asText("0"));
        compactions.add(said.path("compact_revision").asLong());
      }
    } catch (EtcdCallException e) {
      EtcdStore.log(e);
      return Optional.empty();
    }
    return Optional.of(new StoreHashes(revision, hashes)).filter(_ -> compactions.size() == 1);
  }

  /// A member that has missed much has no revision in common with the others. At the same entry of
  /// the log, all must be at about the same revision: an entry makes one at most.
  private StoreHashes byRevision(EtcdState state) {
    Map<String, JsonNode> said = EtcdStore.each(state, this::status);
    JsonNode middle =
        said.values().stream()
            .sorted(Comparator.comparingLong(it -> it.at("/header/revision").asLong()))
            .skip(said.size() / 2)
            .findFirst()
            .orElse(JSON.missingNode());
    long revision = middle.at("/header/revision").asLong();
    StoreHashes hashes =
        new StoreHashes(
            revision,
            said.entrySet().stream()
                .collect(
                    Collectors.toMap(
                        Map.Entry::getKey,
                        it ->
                            Math.abs(it.getValue().at("/header/revision").asLong() - revision)
                                    > Math.abs(
                                            it.getValue().path("raftAppliedIndex").asLong()
                                                - middle.path("raftAppliedIndex").asLong())
                                        + REVISION_SLACK
                                ? it.getKey()
                                : "")));
    return hashes.differ() ? hashes : StoreHashes.UNKNOWN;
  }

  private JsonNode status(EtcdMember member) {
    return new EtcdStore(etcd).status(member);
  }
}
