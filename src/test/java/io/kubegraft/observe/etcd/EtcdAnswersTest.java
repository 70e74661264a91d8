package io.kubegraft.observe.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Reported;
import io.kubegraft.plan.role.HostPort;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EtcdAnswersTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @Test
  void anAlarmIsToldInWordsOfTheMemberThatRaisedItAndByNameOfItAtTheOthers() throws Exception {
    List<EtcdMember> members =
        EtcdAnswers.members(
            JSON.readTree(
                """
                {"members":[
                  {"ID":"17","name":"etcd1","clientURLs":["https://10.0.0.1:2379"]},
                  {"ID":"10501334649042878790","name":"etcd2","clientURLs":["https://10.0.0.2:2379"]}]}
                """));
    JsonNode status =
        JSON.readTree(
            "{\"leader\":\"17\",\"errors\":[\"memberID:10501334649042878790 alarm:NOSPACE \"]}");

    Health other = EtcdAnswers.health(members.getFirst(), members, status, "11");
    Health full = EtcdAnswers.health(members.getLast(), members, status, "11");

    assertThat(other.inWords()).isEqualTo("unhealthy (alarm NOSPACE of etcd2)");
    assertThat(full.inWords()).contains("its database has reached its quota", "no writes");
    assertThat(EtcdAlarm.in(other)).contains(EtcdAlarm.NOSPACE);
    assertThat(EtcdAlarm.in(full)).contains(EtcdAlarm.NOSPACE);
    assertThat(EtcdAlarm.in(Health.healthy())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "etcd1, 10.0.0.1",
    "cp-1.example.org, cp-1.example.org",
    "Etcd_2, [2001:db8::1]",
    "default, [fe80::1%25eth0]",
    "3, db_3"
  })
  void usualNamesAndUrlsAreReadAsTheyAre(String name, String host) {
    String peer = "https://" + host + ":2380";
    String client = "http://" + host + ":2379/";

    EtcdMember member = ListedMembers.one(17, name, peer, client);

    assertThat(member.name()).isEqualTo(name);
    assertThat(member.peerUrls()).containsExactly(peer);
    assertThat(member.clientUrls()).containsExactly(client);
  }

  @Test
  void aMemberWithAnOddPeerUrlIsStillAskedAndFoundOnItsHostAndNobodyJoins() {
    EtcdMember listed =
        ListedMembers.one(17, " ", "https://10.0.0.1:2380?$(id)", "https://10.0.0.1:2379");
    List<EtcdMember> well = List.of(listed.with(Health.healthy()));

    assertThat(listed.name()).as("it has started").isEqualTo("11");
    assertThat(listed.health()).isEqualTo(new Health.Unknown("not queried"));
    assertThat(listed.clientUrls()).containsExactly("https://10.0.0.1:2379");
    assertThat(listed.peerUrls()).allMatch(Reported::isUrl);
    assertThat(HostPort.hostOfUrl(listed.peerUrls().getFirst())).isEqualTo("10.0.0.1");
    assertThat(EtcdAnswers.health(Set.of("c"), Set.of("11"), well).inWords())
        .contains("unhealthy", "peer URL of member 11");
  }

  @Test
  void aMemberWithOnlyAnOddClientUrlStillCountsAsOneThatMustAnswer() {
    assertThat(
            ListedMembers.one(17, "etcd1", "https://10.0.0.1:2380", "https://$(id):2379")
                .clientUrls())
        .containsExactly("https://odd-url.invalid:2379");
  }

  @ParameterizedTest
  @CsvSource({"1 2 2, 1", "2 2 2, ''", "1 0 0, ''", "1 2, ''", "3 2 2, ''"})
  void whoLeadsAloneAgainstAMajorityIsAStray(String leaders, String strays) throws Exception {
    Map<String, JsonNode> said = new TreeMap<>();
    for (String leader : leaders.split(" ")) {
      String id = Integer.toString(said.size() + 1);
      said.put(
          id, JSON.readTree("{\"header\":{\"member_id\":%s},\"leader\":%s}".formatted(id, leader)));
    }
    assertThat(String.join(" ", EtcdAnswers.strays(said, 3))).isEqualTo(strays);
  }
}
