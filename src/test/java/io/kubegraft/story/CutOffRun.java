package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A growth of etcd during which k8s-node2 stops accepting SSH.
record CutOffRun(Lab lab, Kubegraft kubegraft, String inventory) {
  private static final String CUT = "INPUT -p tcp --dport 22 -j REJECT --reject-with tcp-reset";

  /// Runs until the journal has such a line, cuts k8s-node2 off, and holds every sentence of the
  /// report against the cluster.
  JsonNode at(String event, String kind, String moment) {
    LocalProgram.Ended ended;
    try (Oracle _ = Oracle.ofEtcd(lab)) {
      LocalProgram.Running running =
          kubegraft.start("apply", "--yes", "-o", "json", "-i", inventory);
      kubegraft.awaitEvent(running, event, kind, moment);
      lab.must("k8s-node2", "iptables -I " + CUT);
      ended = running.await();
    } finally {
      lab.sh("k8s-node2", "iptables -D " + CUT);
    }
    assertThat(ended.exit()).as("%s", ended).isEqualTo(6);
    JsonNode report = report(ended);
    Map<String, Boolean> members = members();

    assertThat(texts(report.path("failed"))).containsExactly("k8s-node2");
    assertThat(texts(report.path("unfinished"))).as("held up").contains("k8s-node3");
    assertThat(report.path("grafted")).isEmpty();
    assertThat(texts(report.path("restarts"))).as("nothing was restarted").isEmpty();
    assertThat(told(report.at("/etcd/members"))).as("members").isEqualTo(members);
    assertThat(texts(report.path("nodes")).size()).isEqualTo(lab.nodes().size());
    for (JsonNode step : report.path("steps")) {
      String text = step.path("text").asText();
      if (step.path("ending").asText().equals("failed")) {
        assertThat(step.path("host").asText()).isEqualTo("k8s-node2");
        assertThat(text)
            .contains("k8s-node2")
            .doesNotContain("Exception", "exit status", "exited with status");
        if (text.contains("othing was added") || text.contains("removed from etcd again")) {
          assertThat(members).hasSize(1);
        }
        if (text.contains("is still in etcd's member list")) {
          assertThat(members).hasSize(2);
        }
      }
      if (step.path("id").asText().equals("promote/k8s-node3")) {
        assertThat(step.path("ending").asText()).isEqualTo("skipped");
      }
    }
    assertThat(report.path("next").asText()).contains("kubegraft apply");
    return report;
  }

  /// The document after the events.
  private static JsonNode report(LocalProgram.Ended ended) {
    int last = ended.out().lastIndexOf("\"event\":\"run-finished\"");
    return Kubegraft.json(ended.out().substring(ended.out().indexOf('\n', last) + 1));
  }

  private static List<String> texts(JsonNode array) {
    List<String> texts = new ArrayList<>();
    array.forEach(item -> texts.add(item.asText()));
    return texts;
  }

  /// Peer URL to whether it has a vote, as the report tells: a member has its name only when it has
  /// started.
  private static Map<String, Boolean> told(JsonNode members) {
    Map<String, Boolean> told = new TreeMap<>();
    members.forEach(member ->
        told.put(member.path("peerUrls").path(0).asText(), !member.path("learner").asBoolean()));
    return told;
  }

  private Map<String, Boolean> members() {
    Map<String, Boolean> members = new TreeMap<>();
    new GrownCluster(lab)
        .members("k8s-node1")
        .values()
        .forEach(url -> members.put(url.replace(" learner", ""), !url.endsWith(" learner")));
    return members;
  }
}
