package io.kubegraft.observe.host;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.cluster.etcd.EtcdSurvey.Found;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Looks on hosts for what is left of etcd: one script each, side by side.
public final class RemainsProbe {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /// A snapshot is read as a whole, three of them on each host.
  private static final Duration VERIFYING = Duration.ofMinutes(20);

  private static final ObjectMapper JSON = new ObjectMapper();

  private RemainsProbe() {}

  /// @param etcd as its members tell
  /// @param verify whether snapshots are opened
  public static EtcdSurvey look(
      Fleet fleet, int forks, EtcdState etcd, List<String> hosts, boolean verify) {
    SequencedMap<String, Found> found = new TreeMap<>();
    fleet
        .each(hosts, forks, host -> read(host, verify))
        .forEach((name, outcome) ->
            found.put(
                name,
                switch (outcome) {
                  case Fleet.Outcome.Done<EtcdRemains>(EtcdRemains remains) ->
                      new Found.Read(remains);
                  case Fleet.Outcome.Failed<EtcdRemains>(RemoteException problem) ->
                      notRead(name, problem);
                }));
    return new EtcdSurvey(etcd, found);
  }

  /// Only a host from which nothing comes may be off. Any other may run a member.
  private static Found notRead(String host, RemoteException problem) {
    String text = String.valueOf(problem.getMessage());
    String why = text.startsWith(host + ": ") ? text.substring(host.length() + 2) : text;
    return switch (problem.kind()) {
      case SILENT -> new Found.Silent(why.lines().findFirst().orElse(""));
      case UNREACHABLE,
          NO_WAY_ON,
          HOST_KEY_UNKNOWN,
          HOST_KEY_CHANGED,
          AUTHENTICATION,
          BECOME,
          DEADLINE,
          COMMAND,
          LOST,
          INTERRUPTED ->
          new Found.Shut(why, problem.next());
    };
  }

  public static EtcdRemains read(Host host, boolean verify) {
    return parse(
        host.name(),
        host.must(
            Script.of(
                    "look for what is left of etcd",
                    "observe/host/room.sh",
                    "observe/host/etcd-corruption.sh",
                    "observe/host/remains.sh")
                .with("verify", verify ? "yes" : "no"),
            verify ? VERIFYING : LIMIT));
  }

  static EtcdRemains parse(String host, String output) {
    List<String> lines = output.lines().toList();
    if (lines.isEmpty() || !lines.getLast().equals("end")) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          host + ": looking for what is left of etcd stopped after line " + lines.size(),
          Next.on(host, "systemctl status etcd"));
    }
    Map<String, String> facts = new HashMap<>();
    List<EtcdRemains.Snapshot> snapshots = new ArrayList<>();
    for (String line : lines.subList(0, lines.size() - 1)) {
      String[] words = line.split(" ", 2);
      String value = words.length < 2 ? "" : words[1].strip();
      if (words[0].equals("snapshot")) {
        snapshots.add(snapshot(value));
      } else if (!value.isEmpty()) {
        facts.put(words[0], value);
      }
    }
    return new EtcdRemains(
        Optional.ofNullable(facts.get("kind")),
        list(facts.getOrDefault("servers", "")),
        facts.containsKey("name") && facts.containsKey("folder")
            ? Optional.of(member(facts))
            : Optional.empty(),
        facts.containsKey("size") ? Optional.of(data(facts)) : Optional.empty(),
        Optional.ofNullable(facts.get("aside")).map(RemainsProbe::aside),
        snapshots);
  }

  private static EtcdRemains.Member member(Map<String, String> facts) {
    return new EtcdRemains.Member(
        facts.getOrDefault("name", ""),
        facts.getOrDefault("peer", ""),
        // Clients elsewhere can do nothing with a loopback address.
        list(facts.getOrDefault("client", "")).stream()
            .filter(url -> !url.contains("//127.") && !url.contains("//localhost"))
            .findFirst()
            .orElse(""),
        list(facts.getOrDefault("peers", "")),
        facts.getOrDefault("folder", ""),
        Optional.ofNullable(facts.get("wal")),
        !List.of("inactive", "failed").contains(facts.getOrDefault("active", "inactive")),
        facts.containsKey("signs"),
        facts.containsKey("tool"));
  }

  private static EtcdRemains.Data data(Map<String, String> facts) {
    JsonNode said = json(facts.getOrDefault("said", ""));
    boolean answers = !said.isMissingNode();
    JsonNode status = said.path(0).path("Status");
    JsonNode revision =
        answers
            ? status.path("header").path("revision")
            : json(facts.getOrDefault("disk", "")).path("revision");
    return new EtcdRemains.Data(
        kilobytes(facts, "size"),
        kilobytes(facts, "room"),
        revision.isNumber() ? Optional.of(revision.asLong()) : Optional.empty(),
        status.path("raftIndex").asLong(),
        answers,
        // An ID may be beyond what a signed number holds.
        !status.path("leader").asText("0").equals("0"),
        status.path("isLearner").asBoolean(),
        facts.containsKey("blank"),
        Optional.ofNullable(facts.get("corrupt")).map(Reported::line));
  }

  /// `2026-12-17T18:00:05Z /var/lib/etcd.before-recovery-…`
  private static EtcdRemains.Aside aside(String text) {
    String[] fields = text.split(" ", 2);
    return new EtcdRemains.Aside(fields[1], time(fields[0]));
  }

  private static String time(String text) {
    return text.replace('T', ' ').replace("Z", " UTC");
  }

  private static long kilobytes(Map<String, String> facts, String key) {
    return Long.parseLong(facts.getOrDefault(key, "0")) * 1024;
  }

  /// `2026-12-17T18:00:05Z 3600000 /var/backups/kubegraft/etcd-….db {"revision":…}`
  private static EtcdRemains.Snapshot snapshot(String text) {
    String[] fields = text.split(" ", 4);
    JsonNode opened = json(fields[3]);
    JsonNode revision = opened.path("revision");
    return new EtcdRemains.Snapshot(
        fields[2],
        time(fields[0]),
        Long.parseLong(fields[1]),
        !fields[3].equals("{}"),
        revision.isNumber() ? Optional.of(revision.asLong()) : Optional.empty());
  }

  private static JsonNode json(String text) {
    try {
      return text.isEmpty() ? JSON.missingNode() : JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return JSON.missingNode();
    }
  }

  private static List<String> list(String text) {
    return Stream.of(text.split(",")).map(String::strip).filter(item -> !item.isEmpty()).toList();
  }
}
