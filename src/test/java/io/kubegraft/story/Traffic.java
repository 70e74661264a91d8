package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Application and DNS requests from outside the cluster, from its creation until it is closed.
/// Closing fails on an outage that no plan of the runs in between has announced.
final class Traffic implements AutoCloseable {
  private final Lab lab;
  private final Path stop;
  private final Set<Path> earlierPlans;
  private final LocalProgram.Running meter;

  Traffic(Lab lab, Path scratch) {
    this.lab = lab;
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
                "-cp",
                "target/test-classes",
                TrafficMeter.class.getName(),
                stop.toString()));
    try {
      Lab.until(
          "the shop and DNS respond",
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

  /// One failed request is no outage: the hosts share the processors, and may all be late at once.
  @Override
  public void close() {
    LocalProgram.write(stop, "");
    Set<String> announced =
        plans().stream()
            .filter(plan -> !earlierPlans.contains(plan))
            .flatMap(plan -> Kubegraft.json(LocalProgram.read(plan)).path("impacts").valueStream())
            .filter(impact -> impact.path("outage").asBoolean())
            .map(impact -> impact.path("name").asText())
            .collect(Collectors.toSet());
    List<String> outages =
        meter.await().mustBeOk().lines().filter(line -> line.contains("/")).toList();
    outages.forEach(outage -> System.out.println("failed requests: " + outage));
    assertThat(outages)
        .as("outages (service, from, until, failed requests); the plans announced %s", announced)
        .allMatch(outage -> announced.contains(outage.split(" ", 2)[0]) || outage.endsWith(" 1"));
  }
}
