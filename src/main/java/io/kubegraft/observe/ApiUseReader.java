package io.kubegraft.observe;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.upgrade.ApiUse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads which deprecated APIs are in use. Each API server knows only what was asked of itself.
public final class ApiUseReader {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String METRIC = "apiserver_requested_deprecated_apis{";

  private ApiUseReader() {}

  public static ApiUse read(LiveCluster cluster, ClusterState state) {
    List<ApiUse.DeprecatedApi> deprecated = new ArrayList<>();
    Map<String, String> unread = new TreeMap<>();
    try (ServerProbes probes = cluster.probes()) {
      for (ApiServer server : state.api().servers()) {
        Reply reply =
            server
                .address()
                .or(() -> state.node(server.node()).flatMap(Node::internalIp))
                .filter(_ -> server.ready().isHealthy())
                .map(address -> probes.api(address, server.port()).metrics(LIMIT))
                .orElseGet(() -> new Reply.Unknown("it is not ready, or its address is not known"));
        switch (reply) {
          case Reply.Answered(String text) -> deprecated.addAll(deprecated(text));
          case Reply.Failed(String why) -> unread.put(server.node(), why);
          case Reply.Unknown(String why) -> unread.put(server.node(), why);
        }
      }
    }
    return new ApiUse(deprecated, unread, cluster.api().webhooks().ofPods());
  }

  static List<ApiUse.DeprecatedApi> deprecated(String metrics) {
    return metrics
        .lines()
        .filter(line -> line.startsWith(METRIC))
        .map(line ->
            new ApiUse.DeprecatedApi(
                (label(line, "group") + "/" + label(line, "version")).replaceFirst("^/", ""),
                label(line, "resource"),
                label(line, "removed_release")))
        .toList();
  }

  private static String label(String line, String name) {
    Matcher label = Pattern.compile("[{,]" + name + "=\"([\\w.-]*)\"").matcher(line);
    return label.find() ? label.group(1) : "";
  }
}
