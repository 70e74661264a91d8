package io.kubegraft.observe.host;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads from a host what follows from who is control plane and who is etcd member, and whether its
/// services will be there after the next boot: one script, one round trip, no key.
public final class DiskProbe {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private static final Set<String> RUNNING = Set.of("active", "activating", "reloading");
  private static final Set<String> NOT_AT_BOOT = Set.of("disabled", "masked");

  private DiskProbe() {}

  public static OnHost read(Host host) {
    return parse(host, host.must(script(), LIMIT));
  }

  private static String script() {
    return Script.of(
            "read the configuration files", "observe/host/front.sh", "observe/host/disk.sh")
        .text();
  }

  static OnHost parse(Host host, String output) {
    List<String> lines = output.lines().toList();
    if (lines.isEmpty() || !lines.getLast().equals("end")) {
      return new OnHost.NotSeen("reading its configuration files stopped early");
    }
    List<String> upstreams = new ArrayList<>();
    Map<String, String> kubeconfigs = new LinkedHashMap<>();
    Map<String, String> peers = new LinkedHashMap<>();
    Map<String, Instant> ends = new LinkedHashMap<>();
    List<Derived.Service> services = new ArrayList<>();
    for (String line : lines) {
      String[] words = line.split(" ", 3);
      switch (words[0]) {
        case "upstream" -> upstreams.add(words[1]);
        case "kubeconfig" -> kubeconfigs.put(words[1], words[2]);
        case "peer" -> {
          String[] peer = words[1].split("=", 2);
          peers.put(peer[0], peer.length > 1 ? peer[1] : "");
        }
        case "service" -> services.add(service(words[1], words[2].split(" ", 2)));
        case "certificate" -> end(words[2]).ifPresent(end -> ends.put(words[1], end));
        default -> {}
      }
    }
    ApiFront front = FrontProbe.read(host, lines);
    boolean haproxy = upstreams.isEmpty() && !front.servers().isEmpty();
    return new OnHost.Files(
        haproxy ? front.servers() : upstreams, kubeconfigs, peers, ends, haproxy, services, front);
  }

  /// @param words as `systemctl is-active` and `systemctl is-enabled` say it
  private static Derived.Service service(String name, String[] words) {
    return new Derived.Service(
        name, RUNNING.contains(words[0]), !NOT_AT_BOOT.contains(words[words.length - 1]));
  }

  /// A file that holds no certificate has no end.
  private static Optional<Instant> end(String base64) {
    try {
      X509Certificate certificate =
          (X509Certificate)
              CertificateFactory.getInstance("X.509")
                  .generateCertificate(
                      new ByteArrayInputStream(Base64.getDecoder().decode(base64)));
      return Optional.of(certificate.getNotAfter().toInstant());
    } catch (CertificateException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
