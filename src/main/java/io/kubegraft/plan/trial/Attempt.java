package io.kubegraft.plan.trial;

import java.util.Optional;

/// One thing that was tried in a trial, and what came of it.
///
/// @param from the node of the pod, or of the API server, that tried
/// @param to the node at the other end; empty where that is a Service, or nobody
/// @param failure what happened, if it did not work
public record Attempt(Kind kind, String from, String to, Optional<String> failure) {
  public enum Kind {
    /// The host or its API server can be asked at all.
    ASK("ask", "can't be smoke-tested"),
    START("start", "the pod does not start"),
    DNS("dns", "the pod can't resolve a name"),
    API_SERVICE("api-service", "the pod does not reach the API's Service"),
    API_SERVER("api-server", "the pod does not reach an API server"),
    POD("pod", "pods on two nodes do not reach each other"),
    FULL_SIZE("full-size", "a full-size packet does not arrive"),
    KUBELET("kubelet", "an API server does not reach a kubelet"),
    /// A kubelet that is reached has a certificate to serve with.
    SERVING("serving-certificate", "a kubelet has no serving certificate");

    private final String id;
    private final String failed;

    Kind(String id, String failed) {
      this.id = id;
      this.failed = failed;
    }

    public String id() {
      return id;
    }

    /// That it does not work, in words.
    public String failed() {
      return failed;
    }

    public String advice() {
      return switch (this) {
        case ASK -> "fix whatever blocks the smoke test";
        case START -> "look for the cause in the node's kubelet and containerd logs";
        case DNS, API_SERVICE, API_SERVER, POD, KUBELET ->
            "open the blocked path: in the firewalls of both hosts, and in the network between them";
        case FULL_SIZE ->
            "give the node's interfaces, and its switch port, the same MTU as its peers";
        case SERVING -> "approve the kubelet's certificate request";
      };
    }

    /// Whether its answer proves the way back, too.
    public boolean isBetweenPods() {
      return this == POD || this == FULL_SIZE;
    }
  }

  public static Attempt worked(Kind kind, String from, String to) {
    return new Attempt(kind, from, to, Optional.empty());
  }

  public static Attempt failed(Kind kind, String from, String to, String why) {
    return new Attempt(kind, from, to, Optional.of(why));
  }

  public boolean works() {
    return failure.isEmpty();
  }

  /// The end that is not this node.
  public String other(String node) {
    return from.equals(node) ? to : from;
  }
}
