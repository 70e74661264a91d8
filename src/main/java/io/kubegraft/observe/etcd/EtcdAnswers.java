package io.kubegraft.observe.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Reported;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the answers of etcd's JSON gateway say. It writes 64-bit numbers as decimal strings and
/// leaves out what is false, zero or empty; everywhere else IDs are hex.
final class EtcdAnswers {
  /// `memberID:10501334649042878790 alarm:NOSPACE `
  private static final Pattern ALARM = Pattern.compile("memberID:(\\d{1,20}) alarm:([A-Z]+)\\s*");

  /// Ends a peer URL that is not as etcd has it.
  private static final String ODD = "_odd";

  private EtcdAnswers() {}

  static List<EtcdMember> members(JsonNode answer) {
    List<EtcdMember> members = new ArrayList<>();
    answer.path("members").forEach(entry -> members.add(member(entry)));
    return members;
  }

  /// A member as a list tells of it; nobody has asked itself.
  ///
  /// Names and URLs go into commands and into /etc/etcd.env, which shells read. An odd one is
  /// replaced, and that is all: were the member called ill or silent for it, it could be removed or
  /// recovered from as if it were dead.
  private static EtcdMember member(JsonNode entry) {
    String id = hex(entry.path("ID").asText());
    String name = entry.path("name").asText();
    List<String> told = strings(entry.path("clientURLs"));
    List<String> usable = told.stream().filter(Reported::isUrl).toList();
    return new EtcdMember(
        id,
        name.isEmpty() || Reported.isName(name) ? name : id,
        strings(entry.path("peerURLs")).stream().map(EtcdAnswers::peerUrl).toList(),
        usable.isEmpty() && !told.isEmpty() ? List.of("https://odd-url.invalid:2379") : usable,
        entry.path("isLearner").asBoolean(),
        false,
        told.isEmpty()
            ? new Health.Unhealthy("added, but never started")
            : new Health.Unknown("not queried"),
        0,
        0,
        "");
  }

  /// An odd one keeps its host, by which the member's machine is found.
  private static String peerUrl(String told) {
    return Reported.isUrl(told)
        ? told
        : "https://" + told.replaceFirst("^[a-z]+://", "").replaceAll("[^\\w.:-]", "_") + ODD;
  }

  /// What a member's status says of itself. An alarm stands in everybody's.
  ///
  /// @param all members, for their names
  /// @param leader whom it follows, or 0
  static Health health(EtcdMember member, List<EtcdMember> all, JsonNode status, String leader) {
    List<String> errors = strings(status.path("errors"));
    Set<Health.Condition> conditions = EnumSet.noneOf(Health.Condition.class);
    if (leader.equals("0")) {
      conditions.add(Health.Condition.NO_LEADER);
    }
    if (errors.isEmpty()) {
      return conditions.isEmpty()
          ? Health.healthy()
          : new Health.Unhealthy("it sees no leader", conditions);
    }
    for (String error : errors) {
      Matcher raised = ALARM.matcher(error);
      if (raised.matches()) {
        alarm(raised.group(2)).ifPresent(alarm -> conditions.add(alarm.condition()));
      }
    }
    return new Health.Unhealthy(
        errors.stream().map(error -> error(member, all, error)).collect(Collectors.joining(", ")),
        conditions);
  }

  private static Optional<EtcdAlarm> alarm(String name) {
    return Stream.of(EtcdAlarm.values()).filter(known -> known.name().equals(name)).findFirst();
  }

  private static String error(EtcdMember member, List<EtcdMember> all, String error) {
    Matcher raised = ALARM.matcher(error);
    if (!raised.matches()) {
      return Reported.line(error);
    }
    String id = hex(raised.group(1));
    String name = raised.group(2);
    Optional<EtcdAlarm> alarm = alarm(name);
    return id.equals(member.id()) && alarm.isPresent()
        ? alarm.get().inWords()
        : "alarm "
            + name
            + " of "
            + all.stream()
                .filter(other -> other.id().equals(id) && !other.name().isEmpty())
                .map(EtcdMember::name)
                .findFirst()
                .orElse("member " + id);
  }

  /// IDs of those that lead, while most of so many members follow another one.
  static Set<String> strays(Map<String, JsonNode> statuses, int members) {
    List<String> leaders =
        statuses.values().stream().map(status -> status.path("leader").asText("0")).toList();
    return statuses.entrySet().stream()
        .filter(status -> {
          String own = status.getValue().at("/header/member_id").asText();
          return own.equals(status.getValue().path("leader").asText("0"))
              && leaders.stream()
                  .anyMatch(other ->
                      !other.equals(own)
                          && !other.equals("0")
                          && Collections.frequency(leaders, other) > members / 2);
        })
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /// Of the whole.
  static Health health(Set<String> clusterIds, Set<String> leaders, List<EtcdMember> members) {
    List<String> sick =
        members.stream()
            .filter(member -> !member.health().isHealthy())
            .map(member ->
                (member.name().isEmpty() ? "member " + member.id() : member.name())
                    + " is "
                    + member.health().inWords())
            .toList();
    if (!sick.isEmpty()) {
      return new Health.Unhealthy(String.join("; ", sick));
    }
    // A new member would be told this URL, and would not start.
    for (EtcdMember member : members) {
      if (member.peerUrls().stream().anyMatch(url -> url.endsWith(ODD))) {
        return new Health.Unhealthy(
            "the peer URL of member %s contains shell metacharacters; `etcdctl member update`"
                    .formatted(member.id())
                + " changes it");
      }
    }
    if (clusterIds.size() != 1) {
      return new Health.Unhealthy("members have different cluster IDs: " + clusterIds);
    }
    if (leaders.size() != 1) {
      return new Health.Unhealthy("members report different leaders: " + leaders);
    }
    return Health.healthy();
  }

  static String hex(String decimal) {
    return decimal.isEmpty() ? "0" : Long.toHexString(Long.parseUnsignedLong(decimal));
  }

  private static List<String> strings(JsonNode array) {
    List<String> strings = new ArrayList<>();
    array.forEach(item -> strings.add(item.asText()));
    return strings;
  }
}
