package io.kubegraft.graft.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.graft.step.Reachability;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import io.kubegraft.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What would make a member a bad one, found out before etcd is told of it: a slow disk, too little
/// room, a database that is nearly full, members that can't be reached from here, or that can't
/// reach this host ({@link InboundCheck}).
///
/// A disk counts as slow only if it stays slow: kubegraft itself may be copying programs and images
/// to it, and writes take longer until that is done.
///
/// From here to a member nothing but an open port will do. The other direction can be told less
/// surely; what it leaves open is left to etcd's own streams, without which the learner gets no
/// vote.
final class LearnerPreflight {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int WRITES = 10;
  private static final long SLOWEST_MILLIS = 100;
  private static final long DEFAULT_QUOTA = 2L << 30;

  /// etcd sets aside two logs of 64 MB.
  private static final long LOGS = 128_000_000;

  private final Host host;
  private final EtcdEnv env;
  private final String folder;
  private final InboundCheck inbound;
  private final Duration patience;

  /// @param patience how long a slow disk is tested again
  LearnerPreflight(Host host, EtcdEnv env, String folder, InboundCheck inbound, Duration patience) {
    this.host = host;
    this.env = env;
    this.folder = folder;
    this.inbound = inbound;
    this.patience = patience;
  }

  /// @return what could not be told and is left to etcd to show
  /// @throws StepException with everything that is in the way, measured and allowed
  List<String> demand(EtcdState state, Progress progress) {
    List<String> troubles = new ArrayList<>();
    long size = state.members().stream().mapToLong(EtcdMember::dbSize).max().orElse(0);
    quota(size, troubles);
    disk(size, progress, troubles);
    List<String> ways = new ArrayList<>();
    reach(state, ways);
    InboundCheck.Findings findings = inbound.look();
    ways.addAll(findings.closed());
    List<Next> next = new ArrayList<>();
    if (!troubles.isEmpty()) {
      next.add(Next.words("fix that on " + host.name()));
    }
    if (!ways.isEmpty()) {
      next.add(
          Next.on(host.name(), "iptables -S; nft list ruleset; ip route")
              .as(
                  "find what blocks the connection: on this host, on the other one, or"
                      + " between them"));
    }
    troubles.addAll(ways);
    if (!troubles.isEmpty()) {
      throw new StepException(
          Code.ETCD_PREFLIGHT,
          "%s can't become an etcd member:\n  %s\nNothing was added; etcd is unchanged."
              .formatted(host.name(), String.join("\n  ", troubles)),
          Next.all(next.stream()).thenApply());
    }
    return findings.untold();
  }

  private void quota(long size, List<String> troubles) {
    long quota =
        env.value("ETCD_QUOTA_BACKEND_BYTES")
            .filter(value -> value.matches("-?[0-9]{1,18}"))
            .map(Long::parseLong)
            .filter(value -> value != 0)
            .orElse(DEFAULT_QUOTA);
    if (quota > 0 && size > quota / 10 * 9) {
      troubles.add(
          "etcd's database is "
              + Sizes.inWords(size)
              + ", more than 90 % of its quota of "
              + Sizes.inWords(quota)
              + " (compact and defragment it, or raise ETCD_QUOTA_BACKEND_BYTES)");
    }
  }

  /// @param exit of dd
  /// @param millis one write takes, on average
  /// @param free bytes
  private record Disk(int exit, long millis, long free) {}

  private Disk measured() {
    String[] told =
        host.must(
                Script.of("test the disk", "graft/etcd/disk-test.sh")
                    .with("d", folder)
                    .with("writes", WRITES),
                LIMIT)
            .strip()
            .split(" ");
    return new Disk(
        Integer.parseInt(told[0]),
        Long.parseLong(told[1]) / WRITES,
        Long.parseLong(told[2]) * 1024);
  }

  private void disk(long size, Progress progress, List<String> troubles) {
    Deadline end = Deadline.in(patience);
    Disk disk = measured();
    while (disk.millis() > SLOWEST_MILLIS && !end.passed()) {
      progress.at("the disk is busy (%d ms per write); testing it again".formatted(disk.millis()));
      Waiting.pause(PAUSE, host.name() + ": interrupted while its disk was tested", Next.apply());
      disk = measured();
    }
    if (disk.millis() > SLOWEST_MILLIS) {
      troubles.add(
          "a write to "
              + folder
              + " takes "
              + disk.millis()
              + " ms (average of "
              + WRITES
              + "; never less than "
              + SLOWEST_MILLIS
              + " ms within "
              + patience.toSeconds()
              + " s), expected at most "
              + SLOWEST_MILLIS
              + " ms");
    } else if (disk.exit() != 0) {
      troubles.add("writing to " + folder + " fails (dd, exit status " + disk.exit() + ")");
    }
    long needed = 3 * size + LOGS;
    if (disk.free() < needed) {
      troubles.add(
          "free space for %s: found %s, expected %s (three times the database, and its logs)"
              .formatted(folder, Sizes.inWords(disk.free()), Sizes.inWords(needed)));
    }
  }

  private static Set<String> endpoints(List<EtcdMember> members) {
    return members.stream()
        .flatMap(member -> Stream.concat(member.peerUrls().stream(), member.clientUrls().stream()))
        .map(Reachability::endpoint)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void reach(EtcdState state, List<String> troubles) {
    Set<String> voters =
        endpoints(state.voters().stream().filter(member -> !member.name().isEmpty()).toList());
    Set<String> endpoints = endpoints(state.members());
    Map<String, Reach> reaches = Reachability.tried(host, List.copyOf(endpoints));
    for (String endpoint : endpoints) {
      Reach reach = reaches.get(endpoint);
      if (reach == Reach.REFUSED && !voters.contains(endpoint)) {
        // One that was added before, and is yet to be started.
        continue;
      }
      if (reach == null) {
        troubles.add(
            "could not check whether %s can reach %s: it has none of bash, curl, nc and openssl"
                .formatted(host.name(), endpoint));
      } else if (reach != Reach.OPEN) {
        troubles.add(Reachability.closed(endpoint, host.name(), reach));
      }
    }
  }
}
