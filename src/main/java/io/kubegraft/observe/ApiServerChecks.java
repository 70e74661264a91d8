package io.kubegraft.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.observe.SingleServer.Exchange;
import io.kubegraft.observe.call.ApiWords;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The cluster checks that go through one particular API server.
public final class ApiServerChecks {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  /// An API server waits 10 s for a webhook by default, and then may ignore its failure.
  private static final Duration WRITE_LIMIT = Duration.ofSeconds(15);

  private static final ObjectMapper JSON = new ObjectMapper();

  /// Webhooks usually exempt kube-system, so these go to `default`.
  private static final Map<String, String> DRY_RUNS =
      Map.of(
          "configmaps",
          """
          {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "kubegraft-check-"}}
          """,
          "pods",
          """
          {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "kubegraft-check-"},
           "spec": {"securityContext": {"runAsNonRoot": true, "seccompProfile": {"type": "RuntimeDefault"}},
            "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10",
             "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}
          """);

  /// A policy that denies our object has been consulted, so admission works.
  private static final Pattern POLICY =
      Pattern.compile("denied (the )?request|(failed|exceeded) quota|does not support dry run");

  private final SingleServer server;

  ApiServerChecks(SingleServer server) {
    this.server = server;
  }

  /// Without audiences, a review applies the server's own, as it does for a pod's request.
  public Reply acceptsToken(String token) {
    ObjectNode review =
        JSON.createObjectNode()
            .put("apiVersion", "authentication.k8s.io/v1")
            .put("kind", "TokenReview");
    review.putObject("spec").put("token", token);
    Reply reply =
        reply(post("/apis/authentication.k8s.io/v1/tokenreviews", review.toString(), LIMIT));
    if (!(reply instanceof Reply.Answered(String body))) {
      return reply;
    }
    JsonNode status = parse(body).path("status");
    return status.path("authenticated").asBoolean()
        ? new Reply.Answered("")
        : new Reply.Failed(
            "a token that was issued before is rejected: " + status.path("error").asText());
  }

  /// Requests the log of a pod that does not exist. Only a kubelet that trusts this server, and
  /// serves logs, responds that it has no such pod.
  public Reply readsLogs(String node) {
    Exchange exchange =
        get("/api/v1/nodes/" + node + "/proxy/containerLogs/kube-system/kubegraft-check/none");
    if (exchange instanceof Exchange.Got(int status, String body)
        && status == HttpURLConnection.HTTP_NOT_FOUND
        && body.contains("kubegraft-check")) {
      return new Reply.Answered("");
    }
    return reply(exchange);
  }

  /// @param path of an API group's version
  public Reply serves(String path) {
    return reply(get(path));
  }

  public Reply admitsWrites() {
    for (Map.Entry<String, String> object : new TreeMap<>(DRY_RUNS).entrySet()) {
      Reply reply =
          reply(
              post(
                  "/api/v1/namespaces/default/" + object.getKey() + "?dryRun=All",
                  object.getValue(),
                  WRITE_LIMIT));
      boolean denied = reply instanceof Reply.Failed(String why) && POLICY.matcher(why).find();
      if (!reply.answered() && !denied) {
        return reply;
      }
    }
    return new Reply.Answered("");
  }

  private Exchange get(String path) {
    return server.ask("GET", path, "application/json", Optional.empty(), LIMIT);
  }

  private Exchange post(String path, String body, Duration limit) {
    return server.ask("POST", path, "application/json", Optional.of(body), limit);
  }

  private static Reply reply(Exchange exchange) {
    if (exchange instanceof Exchange.Got(int status, String body) && status > 201) {
      return new Reply.Failed(
          status + " " + ApiWords.firstLine(parse(body).path("message").asText(body)));
    }
    return SingleServer.reply(exchange, 200, 201);
  }

  private static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException _) {
      return JSON.missingNode();
    }
  }
}
