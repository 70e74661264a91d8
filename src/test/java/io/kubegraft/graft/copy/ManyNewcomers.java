package io.kubegraft.graft.copy;

import io.kubegraft.graft.ShellHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Host;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.Runner;
import io.kubegraft.view.Samples;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// How long many new workers take at once, for bench/figures: kubegraft's own order of steps, its
/// limits and its choice of sources, with steps that only last as long as they were measured. A
/// copy takes longer where the network does. Time runs twenty times as fast.
public final class ManyNewcomers {
  private static final int FASTER = 20;
  private static final Map<String, Long> BYTES =
      Map.of("files", 122_000_000L, "node-programs", 209_000_000L, "images", 45_000_000L);

  private final Map<String, Double> seconds;
  private final double bytesPerSecond;
  private final Sources sources = new Sources(CopyLimit.HALF);
  private final Host donor = new ShellHost("k8s-node4");

  private ManyNewcomers(Map<String, Double> seconds, double bytesPerSecond) {
    this.seconds = seconds;
    this.bytesPerSecond = bytesPerSecond;
  }

  /// @param args the network cards' Mbit/s, numbers of hosts with commas between them, and the
  ///   folder of runs that have added one worker
  public static void main(String[] args) {
    double half = Double.parseDouble(args[0]) * 1e6 / 8 / 2;
    Map<String, Double> seconds =
        PastTimes.in(Path.of(args[2])).byKind().entrySet().stream()
            .collect(
                Collectors.toMap(Map.Entry::getKey, kind -> kind.getValue().toMillis() / 1000.0));

    for (String hosts : args[1].split(",")) {
      double took = new ManyNewcomers(seconds, half).take(Integer.parseInt(hosts));
      System.out.printf("%s new: %.0f s%n", hosts, took);
    }
  }

  private double take(int hosts) {
    Plan plan = Samples.alike(1001, 1000 + hosts);
    Runner runner =
        new Runner(
            this::work,
            new Lanes(() -> Duration.ZERO),
            Integer.getInteger("forks", 20),
            Optional::empty,
            _ -> {},
            _ -> {});
    long begin = System.nanoTime();
    runner.run(plan);
    return (System.nanoTime() - begin) / 1e9 * FASTER;
  }

  private Work work(Step step) {
    String kind = step.action().kind();
    return new Work() {
      @Override
      public String act(Progress progress) {
        try {
          if (BYTES.containsKey(kind)) {
            copy(kind, step.host());
          } else {
            last(seconds.getOrDefault(kind, 0.0));
          }
        } catch (InterruptedException e) {
          throw new IllegalStateException(e);
        }
        return "";
      }

      @Override
      public void verify(Progress progress) {}
    };
  }

  private void copy(String goods, String host) throws InterruptedException {
    try (var _ = sources.borrow(goods, donor, false)) {
      last(
          Math.max(
              seconds.getOrDefault(goods, 0.0), BYTES.getOrDefault(goods, 0L) / bytesPerSecond));
    }
    sources.add(goods, new ShellHost(host));
  }

  private static void last(double seconds) throws InterruptedException {
    Thread.sleep(Math.round(seconds * 1000 / FASTER));
  }
}
