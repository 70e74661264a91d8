package io.kubegraft.observe.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.observe.call.Digests;
import io.kubegraft.problem.Next;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Tokens of service accounts, by the ID of the key that has signed them.
public final class AccountTokens {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final KubernetesClient client;
  private final Writes writes;
  private final Patches patches;

  AccountTokens(KubernetesClient client, Writes writes, Patches patches) {
    this.client = client;
    this.writes = writes;
    this.patches = patches;
  }

  /// A Secret with a token that has no end.
  ///
  /// @param key empty if it does not say
  /// @param filled whether it has a token
  public record Stored(String namespace, String name, String key, boolean filled) {
    public String fullName() {
      return namespace + "/" + name;
    }
  }

  /// The ID that Kubernetes gives to this public key.
  public static String keyId(byte[] der) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(HexFormat.of().parseHex(Digests.sha256(der)));
  }

  /// The keys whose tokens this API server accepts.
  public List<String> accepted() {
    return json(Objects.requireNonNullElse(client.raw("/openid/v1/jwks"), ""))
        .findValuesAsText("kid");
  }

  /// The key with which this API server signs.
  public String signing() {
    return keyOf(request(List.of("kubegraft"), Duration.ofMinutes(10)));
  }

  /// A token that is only kept in memory.
  public record Issued(String value, List<String> audiences, Instant expires) {
    @Override
    public String toString() {
      return "a token for " + audiences;
    }
  }

  /// @param audiences empty for the API server's own, which pods get
  public Issued issue(List<String> audiences) {
    String token = request(audiences, Duration.ofHours(1));
    JsonNode claims = part(token, 1);
    return new Issued(
        token,
        claims.path("aud").valueStream().map(JsonNode::asText).toList(),
        Instant.ofEpochSecond(claims.path("exp").asLong()));
  }

  private String request(List<String> audiences, Duration lifetime) {
    String answer =
        client.raw(
            "/api/v1/namespaces/kube-system/serviceaccounts/default/token",
            "POST",
            Map.of(
                "apiVersion", "authentication.k8s.io/v1",
                "kind", "TokenRequest",
                "spec", Map.of("audiences", audiences, "expirationSeconds", lifetime.toSeconds())));
    return json(Objects.requireNonNullElse(answer, "")).at("/status/token").asText();
  }

  public List<Stored> stored() {
    return Pages.of(
        client.secrets().inAnyNamespace().withField("type", "kubernetes.io/service-account-token"),
        AccountTokens::stored);
  }

  private static Stored stored(Secret secret) {
    String token = decoded(FromApi.orEmpty(secret.getData()).getOrDefault("token", ""));
    return new Stored(
        secret.getMetadata().getNamespace(),
        secret.getMetadata().getName(),
        keyOf(token),
        !token.isEmpty());
  }

  /// The controller manager then puts a new token in.
  public void empty(Stored secret) {
    writes.to(
        "Secret " + secret.fullName(),
        Next.kubectl("-n " + secret.namespace() + " describe secret " + secret.name()),
        () ->
            patches.mergeIfThere(
                client.secrets().inNamespace(secret.namespace()).withName(secret.name()),
                Map.of("data", Collections.singletonMap("token", null))));
  }

  private static String keyOf(String token) {
    return part(token, 0).path("kid").asText();
  }

  private static JsonNode part(String token, int index) {
    String[] parts = token.split("\\.", -1);
    return json(
        index < parts.length ? decoded(parts[index].replace('-', '+').replace('_', '/')) : "");
  }

  private static String decoded(String base64) {
    try {
      return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return "";
    }
  }

  private static JsonNode json(String text) {
    try {
      return JSON.readTree(text);
    } catch (IOException _) {
      return JSON.missingNode();
    }
  }
}
