package io.kubegraft.story;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;

/// Decides which outages of the [TrafficMeter] fail a story.
///
/// @param plans of the runs during the measurement
record Outages(List<JsonNode> plans, Endpoint endpoint) {
  /// The address in an operator's kubeconfig.
  sealed interface Endpoint {
    String address();

    /// The API server of one host. It may be down if a plan disrupts that host or etcd.
    record OfHost(String host) implements Endpoint {
      @Override
      public String address() {
        return LabInventories.address(host) + ":6443";
      }
    }

    /// An address that moves between control planes. Users expect it to stay up, whatever the plan.
    record VirtualIp(String address) implements Endpoint {}
  }

  record Outage(String service, Duration length, int failedRequests) {
    /// @param line `SERVICE FROM UNTIL FAILED`
    static Outage parse(String line) {
      String[] fields = line.split(" ");
      return new Outage(
          fields[0],
          Duration.ofMillis(Long.parseLong(fields[2]) - Long.parseLong(fields[1])),
          Integer.parseInt(fields[3]));
    }

    @Override
    public String toString() {
      return "%s for %.1f s (%d failed)"
          .formatted(service, length.toMillis() / 1000.0, failedRequests);
    }
  }

  boolean isExpected(Outage outage) {
    // One failed request is no outage: the hosts share the processors, and may all be late at once.
    boolean single = outage.failedRequests() == 1;
    if (!outage.service().equals(TrafficMeter.ENDPOINT)) {
      return single || isAnnounced(outage.service());
    }
    return switch (endpoint) {
      // A connection that is open while the address moves is reset.
      case Endpoint.VirtualIp _ -> single;
      case Endpoint.OfHost(String host) ->
          single || entries("steps").stream().anyMatch(step -> disruptsHostOrEtcd(step, host));
    };
  }

  private boolean isAnnounced(String service) {
    return entries("impacts").stream()
        .anyMatch(impact ->
            impact.path("outage").asBoolean() && impact.path("name").asText().equals(service));
  }

  private static boolean disruptsHostOrEtcd(JsonNode step, String host) {
    JsonNode disruption = step.path("disrupts");
    return switch (disruption.path("kind").asText()) {
      case "membership" -> true;
      case "restart", "stop" ->
          disruption.path("host").asText().equals(host)
              || disruption.path("what").asText().contains("etcd");
      default -> false;
    };
  }

  private List<JsonNode> entries(String field) {
    return plans.stream().flatMap(plan -> plan.path(field).valueStream()).toList();
  }
}
