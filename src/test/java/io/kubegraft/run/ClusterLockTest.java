package io.kubegraft.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.kubegraft.run.ClusterLock.Holder;
import io.kubegraft.run.ClusterLock.LockedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The lock's rules against a Lease in memory and clocks that are set by hand.
class ClusterLockTest {
  private static final Duration TICK = Duration.ofMillis(1);
  private static final Duration LEFT = ClusterLock.LIFETIME.plus(ClusterLock.LEEWAY);

  private final Api api = new Api();

  /// What the API server's clock says, and what a clock says that nobody sets.
  private Instant now = Instant.parse("2026-03-01T10:00:00Z");

  private Duration steady = Duration.ZERO;
  private final ClusterLock.Time time = new ClusterLock.Time(() -> now, () -> steady.toNanos());

  @Test
  void aLockIsRefusedWhileAnotherHoldsIt() {
    acquire("one");
    pass(LEFT.minus(TICK));

    assertThatThrownBy(() -> acquire("two"))
        .isInstanceOf(LockedException.class)
        .hasMessage(
            "another run is active on this cluster: one, started 64 s ago, last seen 64 s ago");
    assertThat(api.holder()).isEqualTo("one");
  }

  @Test
  void aLockWhoseHolderHasNotRenewedItForItsLifetimeIsTakenOver() {
    ClusterLock one = acquire("one");
    pass(LEFT);

    ClusterLock two = acquire("two");

    assertThat(two.held()).isTrue();
    assertThat(one.held()).isFalse();
    assertThat(api.holder()).isEqualTo("two");
  }

  @Test
  void aHolderHasGivenUpBeforeAnotherMayTakeOver() {
    ClusterLock one = acquire("one");
    pass(ClusterLock.LIFETIME);

    assertThat(one.held()).isFalse();
    assertThatThrownBy(() -> acquire("two")).isInstanceOf(LockedException.class);
  }

  @Test
  void aHolderThatFindsAnotherInItsPlaceHasLostTheLock() {
    ClusterLock one = acquire("one");
    api.hand("two");
    assertThat(one.held()).as("it can't know yet").isTrue();

    one.renew();

    assertThat(one.held()).isFalse();
    one.close();
    assertThat(api.holder()).as("another's lock is not given back").isEqualTo("two");
  }

  @Test
  void whoWasShownTheHolderMayTakeItsLockAndTheHolderKnowsBeforeItsNextStep() {
    ClusterLock one = acquire("one");
    pass(ClusterLock.RENEWAL);
    one.renew();
    Holder shown = catchThrowableOfType(LockedException.class, () -> acquire("two")).holder().get();
    pass(ClusterLock.FRESH);

    ClusterLock two = ClusterLock.acquire(api, time, "two", Optional.of(shown));

    assertThat(two.lost()).isEmpty();
    assertThat(one.lost()).contains("another run has taken over the cluster lock: two");
  }

  @Test
  void whoWasShownOneHolderMayNotTakeTheLockOfAnother() {
    acquire("one");
    Holder shown = catchThrowableOfType(LockedException.class, () -> acquire("two")).holder().get();
    api.hand("three");

    assertThatThrownBy(() -> ClusterLock.acquire(api, time, "two", Optional.of(shown)))
        .isInstanceOf(LockedException.class)
        .hasMessageContaining(": three, ");
    assertThat(api.holder()).isEqualTo("three");
  }

  @Test
  void aLockThatIsRenewedWhileItIsTakenIsTakenAllTheSame() {
    ClusterLock one = acquire("one");
    Holder shown = catchThrowableOfType(LockedException.class, () -> acquire("two")).holder().get();
    api.before(one::renew);

    ClusterLock.acquire(api, time, "two", Optional.of(shown));

    assertThat(api.holder()).isEqualTo("two");
    assertThat(one.renew()).isFalse();
    assertThat(one.held()).isFalse();
  }

  @Test
  void aLockThatSomebodyDeletedIsLost() {
    ClusterLock one = acquire("one");
    api.kept = null;
    pass(ClusterLock.FRESH);

    assertThat(one.lost()).hasValueSatisfying(why -> assertThat(why).contains("was deleted"));
  }

  @Test
  void aClusterWhoseClockIsSetTakesNoLockFromItsHolder() {
    ClusterLock one = acquire("one");
    now = now.plus(Duration.ofHours(1));
    pass(ClusterLock.FRESH);

    assertThat(one.lost()).isEmpty();
    assertThatThrownBy(() -> acquire("two")).isInstanceOf(LockedException.class);
  }

  @Test
  void aLockIsNotHeldOnceItsLifetimeIsOverWithoutARenewal() {
    ClusterLock lock = acquire("one");
    pass(ClusterLock.LIFETIME.minus(TICK));
    assertThat(lock.held()).isTrue();

    pass(TICK);

    assertThat(lock.held()).isFalse();
  }

  @Test
  void aRenewalGivesAWholeLifetimeMore() {
    ClusterLock lock = acquire("one");
    pass(ClusterLock.LIFETIME.minus(TICK));

    lock.renew();

    pass(ClusterLock.LIFETIME.minus(TICK));
    assertThat(lock.held()).isTrue();
    assertThatThrownBy(() -> acquire("two")).isInstanceOf(LockedException.class);
  }

  @Test
  void aRenewalThatFailsInWhateverWayLeavesTheLockHeldUntilItsTimeIsOver() {
    ClusterLock lock = acquire("one");
    api.dead = new IllegalStateException("the tunnel is shut");
    pass(ClusterLock.RENEWAL);

    assertThatCode(lock::renew).doesNotThrowAnyException();

    assertThat(lock.lost()).isEmpty();
    pass(ClusterLock.LIFETIME.minus(ClusterLock.RENEWAL));
    assertThat(lock.lost())
        .contains("the cluster lock could not be renewed for 60 s: another run may be active");
  }

  @Test
  void aRenewalAfterAFailedOneSavesTheLock() {
    ClusterLock lock = acquire("one");
    api.dead = new IllegalStateException("the tunnel is shut");
    pass(ClusterLock.RENEWAL);
    lock.renew();
    api.dead = null;
    pass(ClusterLock.RENEWAL);
    lock.renew();

    pass(ClusterLock.LIFETIME.minus(TICK));

    assertThat(lock.held()).isTrue();
  }

  @Test
  void givingTheLockBackToADeadApiThrowsNothing() {
    ClusterLock lock = acquire("one");
    api.dead = new IllegalStateException("connection refused");

    assertThatCode(lock::close).doesNotThrowAnyException();

    assertThat(lock.held()).isFalse();
  }

  @Test
  void onlyALockThatADeadRunHasLeftIsTakenByWhoeverClearsUp() {
    assertThat(ClusterLock.takeLeft(api, time, "two")).as("there is none").isEmpty();
    acquire("one");
    assertThat(ClusterLock.takeLeft(api, time, "two")).as("it is at work").isEmpty();
    assertThat(api.holder()).isEqualTo("one");
    pass(LEFT);

    ClusterLock.takeLeft(api, time, "two").orElseThrow().close();

    assertThat(api.get()).isEmpty();
  }

  @Test
  void aLockThatIsGivenBackIsFreeForTheNext() {
    acquire("one").close();

    assertThat(acquire("two").held()).isTrue();
  }

  private void pass(Duration time) {
    now = now.plus(time);
    steady = steady.plus(time);
  }

  private ClusterLock acquire(String holder) {
    return ClusterLock.acquire(api, time, holder, Optional.empty());
  }

  /// Keeps one Lease as the API does: an update of what is no longer there as read is refused.
  private static final class Api implements LeaseStore {
    private @Nullable Lease kept;
    private int version;
    private @Nullable RuntimeException dead;
    private Runnable before = () -> {};

    String holder() {
      return Objects.requireNonNull(kept).getSpec().getHolderIdentity();
    }

    void hand(String holder) {
      put(new LeaseBuilder(kept).editSpec().withHolderIdentity(holder).endSpec().build());
    }

    /// Done once, between the next look at the Lease and its update.
    void before(Runnable update) {
      before = update;
    }

    @Override
    public boolean create(Lease lease) {
      answer();
      if (kept != null) {
        return false;
      }
      put(lease);
      return true;
    }

    @Override
    public Optional<Lease> get() {
      answer();
      return Optional.ofNullable(kept);
    }

    @Override
    public boolean update(Lease lease) {
      answer();
      Runnable first = before;
      before = () -> {};
      first.run();
      if (kept == null
          || !Objects.equals(
              kept.getMetadata().getResourceVersion(), lease.getMetadata().getResourceVersion())) {
        return false;
      }
      put(lease);
      return true;
    }

    @Override
    public void delete(Lease lease) {
      answer();
      kept = null;
    }

    private void put(Lease lease) {
      version++;
      kept =
          new LeaseBuilder(lease)
              .editMetadata()
              .withResourceVersion(Integer.toString(version))
              .endMetadata()
              .build();
    }

    private void answer() {
      if (dead != null) {
        throw dead;
      }
    }
  }
}
