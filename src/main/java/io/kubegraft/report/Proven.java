package io.kubegraft.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.view.text.Names;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

/// What was read of the cluster after the run: nodes, etcd's members, API servers.
final class Proven {
  /// More nodes than this are told by number; new ones and those that aren't ready come first.
  private static final int MOST_NODES = 60;

  private final HtmlWriter html;
  private final JsonNode proof;

  Proven(HtmlWriter html, KeptRun run) {
    this.html = html;
    this.proof = run.proof();
  }

  void write() {
    html.put("h2", "The cluster after the run");
    if (proof.isMissingNode()) {
      html.put(
          "p",
          "The cluster was not read, because the run did not finish. kubegraft status shows its"
              + " current state.");
      return;
    }
    proof
        .path("unread")
        .forEach(what -> html.put("p", "could not be read: " + what.asText(), "class", "bad"));
    nodes();
    members();
    servers();
    if (proof.has("snapshot")) {
      html.put("p", "etcd snapshot from before the run: " + proof.path("snapshot").asText());
    }
  }

  private void nodes() {
    List<JsonNode> nodes =
        KeptRun.stream(proof.path("nodes"))
            .sorted(Comparator.comparing(node -> !node.path("new").asBoolean() && isReady(node)))
            .toList();
    if (nodes.isEmpty()) {
      return;
    }
    table(
        List.of("Node", "Status", "Roles", "Version", "Address"),
        nodes.stream().limit(MOST_NODES).toList(),
        node -> {
          html.in(
              "td",
              () -> {
                html.put("b", node.path("name").asText());
                if (node.path("new").asBoolean()) {
                  html.blank().put("span", "new", "class", "badge done");
                }
              });
          html.put("td", node.path("status").asText(), "class", isReady(node) ? "good" : "bad");
          List<String> roles = KeptRun.texts(node.path("roles"));
          html.put("td", roles.isEmpty() ? "worker" : String.join(", ", roles));
          html.put("td", node.path("version").asText());
          html.put("td", node.path("internalIp").asText());
        });
    if (nodes.size() > MOST_NODES) {
      long ready = nodes.stream().skip(MOST_NODES).filter(Proven::isReady).count();
      html.put(
          "p",
          Names.count(nodes.size() - MOST_NODES, "more node") + ", " + ready + " of them Ready.",
          "class",
          "note");
    }
  }

  static boolean isReady(JsonNode node) {
    return isHealthy(node.path("ready"));
  }

  private static boolean isHealthy(JsonNode health) {
    return health.path("state").asText().equals("healthy");
  }

  private static String words(JsonNode health) {
    return health.path("state").asText()
        + (health.has("why") ? ": " + health.path("why").asText() : "");
  }

  private void members() {
    List<JsonNode> members = KeptRun.stream(proof.path("etcd").path("members")).toList();
    if (members.isEmpty()) {
      return;
    }
    table(
        List.of("etcd member", "Health", "Role", "Address", "Size", "Version"),
        members,
        member -> {
          html.in("td", () -> html.put("b", member.path("name").asText()));
          health(member.path("health"));
          html.put(
              "td",
              member.path("leader").asBoolean()
                  ? "leader"
                  : member.path("learner").asBoolean() ? "learner" : "voter");
          html.put("td", String.join(", ", KeptRun.texts(member.path("clientUrls"))));
          html.put("td", Sizes.inWords(member.path("dbBytes").asLong()), "class", "number");
          html.put("td", member.path("version").asText());
        });
  }

  private void servers() {
    List<JsonNode> servers = KeptRun.stream(proof.path("apiServers")).toList();
    if (servers.isEmpty()) {
      return;
    }
    table(
        List.of("API server", "Health", "--etcd-servers"),
        servers,
        server -> {
          html.in("td", () -> html.put("b", server.path("node").asText()));
          health(server.path("ready"));
          html.in(
              "td",
              () -> {
                html.text(String.join(", ", KeptRun.texts(server.path("etcdServers"))));
                KeptRun.texts(server.path("stale"))
                    .forEach(stale -> html.put("div", "out of date: " + stale, "class", "bad"));
              });
        });
  }

  private void health(JsonNode health) {
    html.put("td", words(health), "class", isHealthy(health) ? "good" : "bad");
  }

  private void table(List<String> header, List<JsonNode> rows, Consumer<JsonNode> cells) {
    html.table(header, () -> rows.forEach(row -> html.in("tr", () -> cells.accept(row))));
  }
}
