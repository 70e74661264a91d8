package io.kubegraft.view.run;

import io.kubegraft.cluster.AnsweringServers;
import io.kubegraft.cluster.AnsweringServers.Server;
import io.kubegraft.cluster.AnsweringServers.State;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.view.text.Columns;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Names;
import io.kubegraft.view.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a live view says of the run as a whole: who answers, what was said to the operator, how
/// many hosts are where, and the time. The last line is the one that matters most.
final class LiveFooter {
  private final Look look;
  private final Gauges gauges;

  LiveFooter(Look look, Gauges gauges) {
    this.look = look;
    this.gauges = gauges;
  }

  private int columns() {
    return look.width() - 1;
  }

  List<String> lines(LiveModel model, Instant now) {
    List<String> lines = new ArrayList<>();
    lines.add("");
    gauges.answering().map(this::answering).ifPresent(lines::add);
    model
        .said()
        .ifPresent(said ->
            Columns.wrap(said, columns() - 2).forEach(part -> lines.add("  " + look.yellow(part))));
    lines.add(counts(model, now));
    return lines;
  }

  /// What is wrong comes first: a narrow terminal cuts the end.
  private String answering(AnsweringServers answering) {
    String apiServers = up("API servers", answering.apiServers());
    String etcd =
        up("etcd", answering.members())
            + ", quorum "
            + EtcdState.quorum(answering.members().size());
    boolean etcdFirst = allUp(answering.apiServers()) && !allUp(answering.members());
    String line = etcdFirst ? etcd + " · " + apiServers : apiServers + " · " + etcd;
    String shown = "  " + Columns.fit(line, columns() - 2);
    if (allUp(answering.apiServers()) && allUp(answering.members())) {
      return look.dim(shown);
    }
    return Stream.concat(answering.apiServers().stream(), answering.members().stream())
            .anyMatch(server -> server.state() == State.SILENT)
        ? look.red(shown)
        : look.yellow(shown);
  }

  private static boolean allUp(List<Server> servers) {
    return servers.stream().allMatch(server -> server.state() == State.ANSWERS);
  }

  /// `API servers up 2/3 (k8s-node1 restarting)`
  private static String up(String what, List<Server> servers) {
    List<String> down = new ArrayList<>();
    for (Server server : servers) {
      switch (server.state()) {
        case ANSWERS -> {}
        case RESTARTS -> down.add(server.name() + " restarting");
        case SILENT -> down.add(server.name() + " not responding");
      }
    }
    return what
        + " up "
        + (servers.size() - down.size())
        + "/"
        + servers.size()
        + (down.isEmpty() ? "" : " (" + String.join(", ", down) + ")");
  }

  private String counts(LiveModel model, Instant now) {
    List<String> parts = new ArrayList<>();
    int inService = model.in(LiveModel.Phase.IN_SERVICE).size();
    parts.add(inService + " of " + Names.count(model.lines().size(), "host") + " done");
    count(model, LiveModel.Phase.FAILED, "failed", parts);
    count(model, LiveModel.Phase.NOT_DONE, "not done", parts);
    count(model, LiveModel.Phase.WORKING, "in progress", parts);
    count(model, LiveModel.Phase.WAITING, "waiting", parts);
    String text = String.join(" · ", parts);
    String time = Times.running(Duration.between(model.started().orElse(now), now));
    Optional<Duration> left = gauges.left(now);
    String times = time + left.map(rest -> ", about " + Times.rough(rest) + " left").orElse("");
    int gap = columns() - 2 - Columns.width(text) - Columns.width(times);
    return gap < 2
        ? "  " + Columns.fit(times + " · " + text, columns() - 2)
        : "  " + text + " ".repeat(gap) + times;
  }

  private static void count(
      LiveModel model, LiveModel.Phase phase, String word, List<String> parts) {
    int count = model.in(phase).size();
    if (count > 0) {
      parts.add(count + " " + word);
    }
  }
}
