package io.kubegraft.observe.host;

import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reads how a host has the program of its etcd service: one script, one round trip.
public final class MemberProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private MemberProbe() {}

  public static MemberSetup read(Host host) {
    List<String> lines =
        host.must(
                Script.of(
                    "read how etcd is installed",
                    "observe/host/owners.sh",
                    "observe/host/etcd-kind.sh",
                    "observe/host/member.sh"),
                LIMIT)
            .lines()
            .toList();
    return new MemberSetup(
        fact(lines, "architecture").orElse(""),
        fact(lines, "foreign"),
        fact(lines, "free").filter(it -> it.matches("\\d{1,18}")).map(Long::parseLong).orElse(0L),
        lines.contains("v2"));
  }

  private static Optional<String> fact(List<String> lines, String name) {
    return lines.stream()
        .filter(line -> line.startsWith(name + " "))
        .map(line -> line.substring(name.length() + 1))
        .findFirst();
  }
}
