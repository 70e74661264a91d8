package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kubegraft.cluster.rolling.Downtime.Interval;
import io.kubegraft.cluster.rolling.EndpointSlice;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutageLogTest {
  private static final Step DRAIN =
      new StepList()
          .in(Phase.DRAIN)
          .add("w1", new RemovalAction.Drain("w1", new Eviction(false, false, 1)), "", List.of());

  private Instant now = Instant.EPOCH;
  private final OutageLog log =
      new OutageLog(
          () -> now,
          WorkloadTerms.of(
              WorkloadPolicy.DEFAULT,
              List.of(new Impact(Impact.Kind.SINGLE_REPLICA, "a/cache", "")),
              List.of()),
          host -> host);

  @BeforeEach
  void aDrain() {
    log.listed(
        List.of(slice("shop", "w1"), slice("cache", "w1"), slice("other", "w9"), slice("empty")));
    log.accept(new Event.RunStarted(now, "run", SmallPlans.of(DRAIN)));
    log.accept(new Event.StepStarted(now, DRAIN));
  }

  private static EndpointSlice slice(String service, String... nodes) {
    return new EndpointSlice(
        service + "-x",
        "a/" + service,
        Stream.of(nodes)
            .map(node -> new EndpointSlice.Endpoint(node, service + "-5d-abcde"))
            .toList());
  }

  private void at(int second) {
    now = Instant.ofEpochSecond(second);
  }

  private List<Interval> outages() {
    return log.downtime(List.of("http://shop")).outages();
  }

  @Test
  void anOutageHasItsServiceItsLengthAndItsStep() {
    at(3);
    log.changed(slice("shop"));
    at(14);
    log.changed(slice("shop", "w2"));

    assertThat(outages())
        .containsExactly(
            new Interval(
                "a/shop", Instant.ofEpochSecond(3), now, true, true, false, List.of("drain/w1")));
    assertThat(log.downtime(List.of()).services()).isEqualTo(3);
    assertThat(log.downtime(List.of()).unmeasured()).isEmpty();
  }

  @Test
  void onlyAnUnannouncedOutageOnANodeOfTheRunHoldsOtherNodes() {
    Stream.of("shop", "cache", "other", "empty").forEach(service -> log.changed(slice(service)));

    assertThat(log.holding("w2")).containsExactly("a/shop");
    assertThat(log.holding("w1")).isEmpty();
    assertThat(outages())
        .extracting(Interval::name)
        .containsExactly("a/cache", "a/other", "a/shop");

    log.changed(slice("shop", "w2"));
    assertThat(log.holding("w2")).isEmpty();
  }

  @Test
  void aServiceThatIsDeletedHasNoOutage() {
    log.deleted(slice("shop", "w1"));
    at(9);

    assertThat(outages()).isEmpty();
  }

  @Test
  void aServiceIsUpWhileAnyOfItsSlicesHasAnEndpoint() {
    log.changed(new EndpointSlice("shop-y", "a/shop", slice("shop", "w2").serving()));
    log.changed(slice("shop"));
    at(9);

    assertThat(outages()).isEmpty();
  }

  @Test
  void aGapBeginsAtTheLastConfirmationAndMakesOutagesInexact() {
    at(2);
    log.changed(slice("cache"));
    at(5);
    log.confirmed();
    at(12);
    log.lost();
    at(30);
    log.listed(List.of(slice("shop"), slice("cache", "w2")));

    assertThat(log.downtime(List.of()).unmeasured())
        .extracting(Interval::length)
        .containsExactly(Duration.ofSeconds(25));
    assertThat(outages())
        .extracting(Interval::name, Interval::length, Interval::exact)
        .containsExactly(
            tuple("a/cache", Duration.ofSeconds(3), false), tuple("a/shop", Duration.ZERO, false));
    assertThat(log.holding("w2")).containsExactly("a/shop");
  }

  @Test
  void aProbeIsDownFromItsFirstFailureToItsNextSuccessAndHoldsNothing() {
    log.probed("http://shop", false, Instant.ofEpochSecond(1));
    log.probed("http://shop", false, Instant.ofEpochSecond(2));
    assertThat(log.holding("w2")).isEmpty();
    log.probed("http://shop", true, Instant.ofEpochSecond(4));

    assertThat(outages()).extracting(Interval::length).containsExactly(Duration.ofSeconds(3));
  }
}
