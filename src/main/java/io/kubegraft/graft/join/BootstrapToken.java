package io.kubegraft.graft.join;

import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.time.TimeLimits;
import java.security.SecureRandom;
import java.time.Duration;

/// A bootstrap token with which one host joins. It lives ten minutes, and is deleted when it is
/// closed, whatever happened before; one that a killed run left dies by itself, or goes with the
/// next token for the same node, whichever is sooner.
public final class BootstrapToken implements AutoCloseable {
  private static final Duration LIFETIME = Duration.ofMinutes(10);
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789";

  private final KubeApi api;
  private final String id;
  private final String secret;

  private BootstrapToken(KubeApi api, String id, String secret) {
    this.api = api;
    this.id = id;
    this.secret = secret;
  }

  public static BootstrapToken create(KubeApi api, String nodeName) {
    BootstrapToken token = new BootstrapToken(api, random(6), random(16));
    api.tokens().deleteThoseOf(description(nodeName));
    api.tokens()
        .create(token.id, token.secret, TimeLimits.stretched(LIFETIME), description(nodeName));
    return token;
  }

  /// By which a token that a killed run left is found again.
  public static String description(String nodeName) {
    return "kubegraft: " + nodeName + " joins";
  }

  /// As kubeadm wants it. A secret.
  public String text() {
    return id + "." + secret;
  }

  /// For who has this token and nothing else: one API server, or what stands before them, and the
  /// CAs by which it is known. A secret.
  ///
  /// @param endpoint host:port
  String kubeconfig(String endpoint) {
    return """
    apiVersion: v1
    kind: Config
    clusters:
    - name: kubernetes
      cluster:
        server: https://%s
        certificate-authority-data: %s
    users:
    - name: joining
      user:
        token: %s
    contexts:
    - name: joining
      context:
        cluster: kubernetes
        user: joining
    current-context: joining
    """
        .formatted(endpoint, api.trusted(), text());
  }

  /// What was said while it was in use, without it.
  public String maskedIn(String said) {
    return said.replace(secret, "***");
  }

  @Override
  public void close() {
    api.tokens().delete(id);
  }

  @Override
  public String toString() {
    return id + ".***";
  }

  private static String random(int length) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < length; i++) {
      text.append(ALPHABET.charAt(RANDOM.nextInt(ALPHABET.length())));
    }
    return text.toString();
  }
}
