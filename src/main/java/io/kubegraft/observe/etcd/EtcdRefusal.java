package io.kubegraft.observe.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kubegraft.observe.call.EtcdCallException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.http.HttpResponse;
import java.util.Set;

/// What an answer other than 200 means.
final class EtcdRefusal {
  private static final ObjectMapper JSON = new ObjectMapper();

  /// gRPC codes by which etcd says that it has judged and will not: invalid argument, not found,
  /// already exists, permission denied, failed precondition, unimplemented, unauthenticated.
  private static final Set<Integer> VERDICTS = Set.of(3, 5, 6, 7, 9, 12, 16);

  private EtcdRefusal() {}

  /// `{"error":"etcdserver: …","code":9,"message":"…"}`
  ///
  /// @param asked endpoint and path
  static EtcdCallException of(String asked, HttpResponse<String> answer) {
    String body = answer.body().strip();
    try {
      JsonNode told = JSON.readTree(body);
      String words = told.path("message").asText(told.path("error").asText());
      if (!words.isEmpty()) {
        return new EtcdCallException(
            asked + " responds: " + words, VERDICTS.contains(told.path("code").asInt()));
      }
    } catch (IOException e) {
      // Not etcd's own form: shown as it came.
    }
    boolean withoutV2 =
        answer.statusCode() == HttpURLConnection.HTTP_NOT_FOUND && asked.contains("/v2/");
    return new EtcdCallException(asked + words(asked, answer.statusCode(), body), withoutV2);
  }

  private static String words(String asked, int status, String body) {
    if (status == HttpURLConnection.HTTP_NOT_FOUND && asked.contains("/v3/")) {
      return " returns 404: its JSON gateway is disabled, and kubegraft needs it. Remove"
          + " ETCD_ENABLE_GRPC_GATEWAY=false from /etc/etcd.env on its host, then: `systemctl"
          + " restart etcd`, one member at a time";
    }
    if (status == HttpURLConnection.HTTP_UNSUPPORTED_TYPE) {
      return " returns 415: this port accepts only gRPC, and the JSON gateway has its own"
          + " (ETCD_LISTEN_CLIENT_HTTP_URLS in /etc/etcd.env on its host). Add that URL to"
          + " etcd.external.httpEndpoints in ConfigMap kube-system/kubeadm-config";
    }
    if (body.contains("CommonName of client")) {
      return " returns "
          + status
          + ": authentication is enabled in this etcd (`etcdctl auth enable`), so its JSON"
          + " gateway, which kubegraft needs, accepts no client certificates. Kubernetes does not"
          + " need it: API servers have client certificates. To disable it: `etcdctl --user root"
          + " auth disable`; every client with a certificate from the etcd CA then has full"
          + " access";
    }
    return " returns " + status + " " + body;
  }
}
