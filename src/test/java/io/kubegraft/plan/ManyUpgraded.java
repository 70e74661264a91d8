package io.kubegraft.plan;

import io.kubegraft.cluster.host.Installed;
import io.kubegraft.run.Forecast;
import io.kubegraft.run.PastTimes;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// How long an upgrade of many workers takes, for bench/figures: kubegraft's own plan, played with
/// the times that such steps took in real runs.
public final class ManyUpgraded {
  private ManyUpgraded() {}

  /// @param args the folder of runs, then pairs such as `100/10`: workers, and how many at once
  public static void main(String[] args) {
    Map<String, Duration> times = new HashMap<>(PastTimes.in(Path.of(args[0])).byKind());
    // The runs were staged, so these had nothing to do.
    List.of("release", "programs", "images")
        .forEach(kind -> times.putIfAbsent(kind, Duration.ZERO));
    PastTimes past = new PastTimes(times, 1);
    for (int i = 1; i < args.length; i++) {
      String[] numbers = args[i].split("/", 2);
      UpgradeWorld world =
          new UpgradeWorld("v1.35.4", Integer.parseInt(numbers[0]))
              .has("v1.36.3")
              .withOldCompanions();
      // As on the lab, where these two have their versions already.
      world.etcd.replaceAll((_, _) -> "3.6.16");
      for (String host : world.kubelets.keySet()) {
        world.setup(host).runc = new Installed("1.4.3", Optional.empty());
      }
      // The bench keeps CoreDNS.
      world.dns = Optional.empty();
      world.atOnce = Integer.parseInt(numbers[1]);
      System.out.printf(
          "%5s workers, %s at once: %d min%n",
          numbers[0],
          numbers[1],
          new Forecast(world.plan("1.36"), past).left(Instant.EPOCH).orElseThrow().toMinutes());
    }
  }
}
