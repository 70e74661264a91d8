package io.kubegraft.observe.host;

import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Looks at a member's data on its host, with the host's own tools.
public final class MemberDataProbe {
  /// On a control plane that a restore has stopped: has the name of the backup.
  public static final String RESTORING = "/var/lib/kubegraft/restoring";

  private final Map<String, List<String>> facts;

  private MemberDataProbe(String output) {
    facts =
        output
            .lines()
            .map(line -> line.split(" ", 2))
            .filter(words -> words.length == 2)
            .collect(
                Collectors.groupingBy(
                    words -> words[0],
                    Collectors.mapping(words -> Reported.line(words[1]), Collectors.toList())));
  }

  /// Empty where no etcd is set up.
  public static Optional<MemberData> read(Host host) {
    MemberDataProbe probe =
        new MemberDataProbe(
            host.must(
                Script.of("inspect etcd's data", "observe/host/member-data.sh"),
                Duration.ofMinutes(1)));
    return probe.fact("name").map(probe::member);
  }

  private MemberData member(String name) {
    return new MemberData(
        name,
        text("peer"),
        text("client"),
        text("version"),
        fact("pod").isPresent(),
        fact("foreign"),
        fact("unmounted"),
        fact("etcdutl").isPresent(),
        number("free") * 1024,
        // ID, status, name, peer URLs, client URLs, whether it is a learner.
        facts.getOrDefault("member", List.of()).stream()
            .flatMap(line -> Stream.of(line.split(", ")).skip(3).limit(1))
            .toList(),
        fact("damage"),
        fact("rebuilt"),
        Stream.of(MemberData.Stage.values())
            .filter(stage -> stage.name().equals(text("stage")))
            .findFirst()
            .map(stage ->
                new MemberData.RestoreMark(
                    text("backup"),
                    text("token"),
                    List.of(text("peers").split(",")),
                    number("revision"),
                    text("undo"),
                    stage)));
  }

  private Optional<String> fact(String name) {
    return Optional.ofNullable(facts.get(name)).map(List::getFirst);
  }

  private String text(String name) {
    return fact(name).orElse("");
  }

  private long number(String name) {
    return fact(name).filter(text -> text.matches("\\d{1,15}")).map(Long::parseLong).orElse(0L);
  }

  /// Empty if its member does not serve them.
  public static Optional<StoredKeys> keys(Host host) {
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    Script script =
        Script.of("list the keys of etcd", "observe/host/etcd-kind.sh", "observe/host/etcd-keys.sh")
            .then(
                """
                etcd_tools; etcd_client
                said=$("$etcdctl" --command-timeout=30s get / -w json) && list_keys "$(field "$said" revision)"
                """);
    return host.drain(script.text(), lines, Duration.ofMinutes(10)).ok()
        ? Optional.of(StoredKeys.parse(lines.toString(StandardCharsets.UTF_8).lines()))
        : Optional.empty();
  }

  /// The backup for whose restore one of these control planes is stopped.
  public static Optional<String> restoring(Fleet fleet, List<String> hosts, int forks) {
    return Answered.of(fleet, hosts, forks, host -> host.readText(RESTORING))
        .read()
        .values()
        .stream()
        .flatMap(Optional::stream)
        .map(Reported::line)
        .findFirst();
  }

  /// Of those of these hosts that have a member.
  public static HostAnswers<MemberData> survey(Fleet fleet, List<String> hosts, int forks) {
    HostAnswers<Optional<MemberData>> all = Answered.of(fleet, hosts, forks, MemberDataProbe::read);
    SortedMap<String, MemberData> members = new TreeMap<>();
    all.read().forEach((host, member) -> member.ifPresent(it -> members.put(host, it)));
    return new HostAnswers<>(members, all.unread());
  }
}
