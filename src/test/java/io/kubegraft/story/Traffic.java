package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.story.Outages.Endpoint;
import io.kubegraft.story.Outages.Outage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Requests from outside the cluster to an application, DNS and the control plane endpoint, from
/// its creation until it is closed. Closing fails on an outage that [Outages] does not expect.
final class Traffic implements AutoCloseable {
  private final Lab lab;
  private final Endpoint endpoint;
  private final Path stop;
  private final Set<Path> earlierPlans;
  private final LocalProgram.Running meter;

  /// For a cluster without a load balancer, where kubectl uses the first control plane.
  Traffic(Lab lab, Path scratch) {
    this(
        lab,
        scratch,
        new Endpoint.OfHost(
            Lab.HOSTS.stream()
                .filter(host -> lab.sh(host, "test -e /etc/kubernetes/admin.conf").exit() == 0)
                .findFirst()
                .orElseThrow()));
  }

  Traffic(Lab lab, Path scratch, Endpoint endpoint) {
    this(lab, scratch, endpoint, 1);
  }

  /// For hosts with their own kernel. They share a CPU, and a response can take seconds.
  static Traffic onSlowHosts(Lab lab, Path scratch) {
    return new Traffic(lab, scratch, new Endpoint.OfHost(Lab.CONTROL_PLANE), 8);
  }

  private Traffic(Lab lab, Path scratch, Endpoint endpoint, int slowdown) {
    this.lab = lab;
    this.endpoint = endpoint;
    this.stop = scratch.resolve("stop-" + System.nanoTime());
    this.earlierPlans = plans();
    this.meter =
        lab.in(
            Map.of(),
            List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx32m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dslowdown=" + slowdown,
                "-cp",
                "target/test-classes",
                TrafficMeter.class.getName(),
                stop.toString(),
                endpoint.address()));
    try {
      Lab.until(
          "the shop, DNS and the endpoint respond",
          Duration.ofMinutes(2),
          () -> meter.said().contains(TrafficMeter.READY));
    } catch (RuntimeException | AssertionError e) {
      LocalProgram.write(stop, "");
      throw e;
    }
  }

  /// Two replicas without a PodDisruptionBudget, and a node port for cluster DNS.
  ///
  /// @param node where both replicas start
  static void deploy(Lab lab, String node) {
    lab.spreadImages();
    deployWithoutImages(lab, node);
  }

  /// The same, where the nodes already have busybox.
  static void deployWithoutImages(Lab lab, String node) {
    lab.kubectl("cordon", "-l", "kubernetes.io/hostname!=" + node);
    lab.create(LocalProgram.read(Path.of("src/test/resources/shop.yaml")));
    lab.must(Lab.CONTROL_PLANE, "kubectl rollout status deployment shop --timeout=2m");
    lab.kubectl("uncordon", "-l", "kubernetes.io/hostname!=" + node);
  }

  private Set<Path> plans() {
    return lab.states().stream()
        .flatMap(state -> Stream.ofNullable(state.resolve("kubegraft/runs").toFile().listFiles()))
        .flatMap(Stream::of)
        .map(run -> run.toPath().resolve("plan.json"))
        .filter(Files::exists)
        .collect(Collectors.toSet());
  }

  @Override
  public void close() {
    LocalProgram.write(stop, "");
    Outages outages =
        new Outages(
            plans().stream()
                .filter(plan -> !earlierPlans.contains(plan))
                .map(plan -> Kubegraft.json(LocalProgram.read(plan)))
                .toList(),
            endpoint);
    List<Outage> measured =
        meter
            .await()
            .mustBeOk()
            .lines()
            .filter(line -> line.contains("/"))
            .map(Outage::parse)
            .toList();
    for (Outage outage : measured) {
      System.out.println((outages.isExpected(outage) ? "expected outage: " : "OUTAGE: ") + outage);
    }
    assertThat(measured)
        .as("outages that no plan announced, with the endpoint %s", endpoint)
        .allMatch(outages::isExpected);
  }
}
