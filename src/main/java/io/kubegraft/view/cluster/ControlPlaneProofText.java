package io.kubegraft.view.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.cluster.Availability;
import io.kubegraft.cluster.Availability.Change;
import io.kubegraft.cluster.Availability.Felt;
import io.kubegraft.cluster.Availability.Figures;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.plan.controlplane.Drift;
import io.kubegraft.plan.controlplane.Drifts;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Page;
import io.kubegraft.view.text.Table;
import io.kubegraft.view.text.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The part of a proof that is about etcd, the API servers and their clients.
final class ControlPlaneProofText {
  private final Look look;
  private final Page page;

  ControlPlaneProofText(Look look, Page page) {
    this.look = look;
    this.page = page;
  }

  /// @param details whether healthy API servers and the request counts are listed
  void show(ControlPlaneProof controlPlaneProof, boolean details) {
    controlPlaneProof
        .etcd()
        .ifPresent(etcd -> {
          page.gap();
          members(etcd, controlPlaneProof.took());
        });
    controlPlaneProof
        .servers()
        .filter(servers -> details || !areFine(servers, controlPlaneProof.etcd()))
        .ifPresent(servers -> {
          page.gap();
          servers(servers, controlPlaneProof.etcd());
        });
    controlPlaneProof
        .felt()
        .filter(_ -> details)
        .ifPresent(felt -> {
          page.gap();
          felt(felt);
        });
  }

  private static boolean areFine(List<ApiServer> servers, Optional<EtcdState> etcd) {
    return servers.stream()
        .allMatch(server ->
            server.ready().isHealthy()
                && etcd.map(state -> Drifts.etcdServers(server, state).isEmpty()).orElse(true));
  }

  /// One line for the control plane endpoint, the clients with failover, and any server that failed
  /// without a restart.
  static String requests(Availability felt) {
    Stream<String> endpoint =
        felt.controlPlaneEndpoint().stream()
            .map(it ->
                failed(it) + (failures(it) == 0 ? "" : ", longest gap " + stall(it.longestGap())));
    Stream<Felt> others =
        Stream.concat(
            felt.clients().stream(),
            felt.endpoints().stream().filter(it -> it.change() == Change.NONE && failures(it) > 0));
    return Stream.concat(endpoint, others.map(ControlPlaneProofText::failed))
        .collect(Collectors.joining("; "));
  }

  private static String failed(Felt felt) {
    return "%s: %d of %d failed"
        .formatted(felt.name(), failures(felt), felt.reads().requests() + felt.writes().requests());
  }

  private static long failures(Felt felt) {
    return felt.reads().failures() + felt.writes().failures();
  }

  private void members(EtcdState etcd, Map<String, Duration> took) {
    List<EtcdMember> members = sorted(etcd);
    Table table =
        new Table(
            List.of(3, 5), "ETCD", "ENDPOINT", "HEALTH", "TOOK", "ROLE", "DB SIZE", "VERSION");
    for (EtcdMember member : members) {
      table.row(
          member.name().isEmpty() ? "<not started>" : member.name(),
          member.clientUrls().stream().findFirst().orElse("<none>"),
          StatusText.word(member.health()),
          Optional.ofNullable(took.get(member.id())).map(ControlPlaneProofText::stall).orElse("–"),
          StatusText.role(member),
          member.dbSize() == 0 ? "unknown" : Sizes.inWords(member.dbSize()),
          member.version().isEmpty() ? "unknown" : member.version());
    }
    List<String> lines = table.within(look.width());
    page.line(look.bold(lines.getFirst()));
    for (int i = 0; i < members.size(); i++) {
      String line = lines.get(i + 1);
      page.line(members.get(i).health().isHealthy() ? line : look.red(line));
    }
    if (!etcd.health().isHealthy()) {
      page.problem(look.red("✘"), "etcd is " + etcd.health().inWords());
    }
  }

  private void servers(List<ApiServer> servers, Optional<EtcdState> etcd) {
    List<ApiServer> sorted =
        servers.stream()
            .sorted((left, right) -> Names.COUNTED.compare(left.node(), right.node()))
            .toList();
    int columns = sorted.stream().mapToInt(server -> Columns.width(server.node())).max().orElse(0);
    columns = Math.max(columns, "API SERVER".length());
    page.line(look.bold(Columns.padRight("API SERVER", columns) + "   --etcd-servers"));
    for (ApiServer server : sorted) {
      List<Drift> stale = etcd.map(state -> Drifts.etcdServers(server, state)).orElse(List.of());
      String lead = Columns.padRight(server.node(), columns) + "   ";
      page.hanging(
          lead,
          " ".repeat(Columns.width(lead)),
          String.join(", ", server.etcdServers()),
          line -> stale.isEmpty() && server.ready().isHealthy() ? line : look.red(line));
      if (!server.ready().isHealthy()) {
        page.problem(
            look.red("✘"),
            "the API server of " + server.node() + " is " + server.ready().inWords());
      }
      stale.forEach(drift -> page.problem(look.red("✘"), "stale: " + drift.what()));
    }
  }

  private void felt(Availability felt) {
    Table table =
        new Table(
            List.of(1, 2, 3, 4, 5, 6),
            "CLIENT REQUESTS",
            "READS",
            "FAILED",
            "STALL",
            "WRITES",
            "FAILED",
            "STALL");
    List<Felt> rows = new ArrayList<>(felt.controlPlaneEndpoint().stream().toList());
    rows.addAll(felt.endpoints());
    rows.addAll(felt.clients());
    rows.forEach(each -> row(table, each));
    List<String> lines = table.within(look.width());
    page.line(look.bold(lines.getFirst()));
    int number = 1;
    for (Felt each : rows) {
      page.line(painted(each, lines.get(number++)));
    }
    page.paragraph(
        "",
        "",
        "Measured for "
            + Times.took(felt.watched())
            + ". STALL is the longest time without a response. etcd's leader "
            + (felt.leaderChanges() == 0
                ? "did not change."
                : "changed " + Names.count(felt.leaderChanges(), "time") + "."));
    long unknown = unknown(felt);
    if (unknown > 0) {
      page.problem(
          look.yellow("–"),
          Names.count(unknown, "request")
              + " could not be sent, because kubegraft's own connection was down; they"
              + " are not counted as failed");
    }
  }

  private static void row(Table table, Felt felt) {
    table.row(
        felt.name() + (felt.change() == Change.NONE ? "" : " (" + felt.change().word() + ")"),
        Long.toString(felt.reads().requests()),
        Long.toString(felt.reads().failures()),
        stall(felt.reads().longestStall()),
        Long.toString(felt.writes().requests()),
        Long.toString(felt.writes().failures()),
        stall(felt.writes().longestStall()));
  }

  /// What was planned to fail for a while is worth a look, nothing more.
  private String painted(Felt felt, String line) {
    if (failures(felt) == 0) {
      return line;
    }
    return felt.change() == Change.NONE ? look.red(line) : look.yellow(line);
  }

  private static long unknown(Availability felt) {
    return Stream.concat(felt.endpoints().stream(), felt.clients().stream())
        .mapToLong(each -> each.reads().unknown() + each.writes().unknown())
        .sum();
  }

  private static String stall(Duration stall) {
    return stall.toMillis() < 1000 ? stall.toMillis() + " ms" : Times.took(stall);
  }

  /// By name; those that have none yet come last.
  static List<EtcdMember> sorted(EtcdState etcd) {
    return etcd.members().stream()
        .sorted(
            Comparator.comparing((EtcdMember member) -> member.name().isEmpty())
                .thenComparing(EtcdMember::name, Names.COUNTED))
        .toList();
  }

  static void json(ObjectNode node, Proof proof, ControlPlaneProof controlPlaneProof) {
    controlPlaneProof
        .etcd()
        .ifPresent(etcd -> {
          ObjectNode into = node.putObject("etcd");
          into.set("clusterIds", Json.array(Names.sorted(etcd.clusterIds())));
          into.set("health", Json.health(etcd.health()));
          ArrayNode members = into.putArray("members");
          for (EtcdMember member : sorted(etcd)) {
            ObjectNode each = StatusJson.member(member);
            Optional.ofNullable(controlPlaneProof.took().get(member.id()))
                .ifPresent(took -> each.put("tookMillis", took.toMillis()));
            members.add(each);
          }
        });
    controlPlaneProof
        .servers()
        .ifPresent(servers -> {
          ArrayNode into = node.putArray("apiServers");
          for (ApiServer server : servers) {
            ObjectNode each = into.addObject().put("node", server.node());
            each.set("ready", Json.health(server.ready()));
            each.set("etcdServers", Json.array(server.etcdServers()));
            each.set(
                "stale",
                Json.array(
                    controlPlaneProof
                        .etcd()
                        .map(state ->
                            Drifts.etcdServers(server, state).stream()
                                .map(Drift::what)
                                .collect(Collectors.toList()))
                        .orElse(List.of())));
          }
        });
    controlPlaneProof
        .felt()
        .ifPresent(felt -> {
          ObjectNode into = node.putObject("felt");
          felt.controlPlaneEndpoint()
              .ifPresent(it ->
                  into.set(
                      "controlPlaneEndpoint",
                      felt(it).put("longestGapMillis", it.longestGap().toMillis())));
          into.put("watchedMillis", felt.watched().toMillis());
          ArrayNode endpoints = into.putArray("endpoints");
          felt.endpoints()
              .forEach(each ->
                  endpoints.add(
                      felt(each)
                          .put("restarted", each.change() == Change.RESTARTED)
                          .put("removed", each.change() == Change.REMOVED)));
          ArrayNode clients = into.putArray("clients");
          felt.clients().forEach(each -> clients.add(felt(each)));
          into.put("leaderChanges", felt.leaderChanges());
        });
    ControlPlaneProof.snapshot(proof).ifPresent(snapshot -> node.put("snapshot", snapshot));
  }

  private static ObjectNode felt(Felt felt) {
    ObjectNode node = Json.object().put("name", felt.name());
    node.set("reads", figures(felt.reads()));
    node.set("writes", figures(felt.writes()));
    return node;
  }

  private static ObjectNode figures(Figures figures) {
    return Json.object()
        .put("requests", figures.requests())
        .put("failures", figures.failures())
        .put("unknown", figures.unknown())
        .put("longestStallMillis", figures.longestStall().toMillis());
  }
}
