package io.kubegraft.settings;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;

/// What components use for keys that are absent, so that none restarts only to get its default.
/// Only defaults that are the same in all supported versions, and that kubeadm does not override,
/// belong here.
final class Defaults {
  private static final Map<Subject, Map<String, String>> VALUES =
      Map.of(
          Subject.API_SERVER,
          Map.of("--event-ttl", "1h", "--service-node-port-range", "30000-32767"),
          Subject.ETCD,
          Map.of(
              "ETCD_QUOTA_BACKEND_BYTES", "2147483648",
              "ETCD_HEARTBEAT_INTERVAL", "100",
              "ETCD_ELECTION_TIMEOUT", "1000"),
          Subject.KUBELET,
          Map.ofEntries(
              entry("maxPods", "110"),
              entry("podsPerCore", "0"),
              entry("cpuManagerPolicy", "\"none\""),
              entry("memoryManagerPolicy", "\"None\""),
              entry("topologyManagerPolicy", "\"none\""),
              entry("topologyManagerScope", "\"container\""),
              entry("seccompDefault", "false"),
              entry("imageGCHighThresholdPercent", "85"),
              entry("imageGCLowThresholdPercent", "80"),
              entry("containerLogMaxFiles", "5"),
              entry("containerLogMaxSize", "\"10Mi\"")),
          Subject.KUBE_PROXY,
          Map.of(
              "ipvs/strictARP", "false",
              "ipvs/scheduler", "\"rr\"",
              "metricsBindAddress", "\"127.0.0.1:10249\"",
              "conntrack/maxPerCore", "32768"));

  private Defaults() {}

  /// The default if the key is absent or, as kubeadm writes it, an empty string.
  static Optional<String> effective(DesiredValue value, Optional<String> live) {
    String byDefault = VALUES.getOrDefault(value.subject(), Map.of()).get(value.key());
    return byDefault != null && (live.isEmpty() || live.get().equals("\"\""))
        ? Optional.of(byDefault)
        : live;
  }
}
