package io.kubegraft.session;

import io.kubegraft.cluster.AnsweringServers;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.UpgradeWay;
import io.kubegraft.run.Forecast;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.run.Watch;
import io.kubegraft.view.plan.Expected;
import io.kubegraft.view.run.Gauges;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What is expected of a plan, from the runs that this machine has kept.
public final class Forecasts {
  private Forecasts() {}

  /// Nothing where no run can be kept: that is for `apply` to complain of.
  public static PastTimes past() {
    try {
      return PastTimes.in(RunFolder.root(System.getenv()));
    } catch (RunFolder.UnusableException e) {
      return PastTimes.none();
    }
  }

  public static Optional<Expected> expected(Plan plan, PastTimes past) {
    return new Forecast(plan, past)
        .left(Instant.EPOCH)
        .map(time -> new Expected(time, past.runs()))
        .or(() ->
            UpgradeWay.of(plan).versions().isEmpty()
                ? Optional.empty()
                : new Forecast(plan, past.orOfTheLab(plan))
                    .left(Instant.EPOCH)
                    .map(time -> new Expected(time, 0)));
  }

  /// What a view of this run can ask.
  static Gauges gauges(Forecast forecast, Optional<Watch> watch) {
    return new Gauges() {
      @Override
      public Optional<AnsweringServers> answering() {
        return watch
            .map(Watch::answering)
            .filter(now -> !now.apiServers().isEmpty() && !now.members().isEmpty());
      }

      @Override
      public Optional<Duration> left(Instant now) {
        return forecast.left(now);
      }
    };
  }
}
