package io.kubegraft.graft.trial;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.graft.trial.Probes.Party;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.TrialPods;
import io.kubegraft.plan.trial.Attempt;
import io.kubegraft.plan.trial.Attempt.Kind;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Starts and deletes the pods of trials. Trials at the same time share their sibling's pod, so
/// there are never more pods than nodes.
final class SharedPods {
  private static final Duration PAUSE = Duration.ofMillis(150);

  /// An older pod could reach the end of its lifetime in the middle of a trial.
  private static final Duration SHARED_FOR = TrialPods.LIFETIME.minusMinutes(5);

  private final KubeApi api;
  private final Duration starting;
  private final Function<Host, String> pauseImage;
  private final Map<String, Shared> byParty = new HashMap<>();
  private int open;

  /// @param starting how long a pod may take to start
  SharedPods(KubeApi api, Duration starting, Function<Host, String> pauseImage) {
    this.pauseImage = pauseImage;
    this.api = api;
    this.starting = starting;
  }

  Probes.Pod start(Party party, Optional<String> image, Progress progress) {
    Shared shared = share(party.name());
    try {
      return new Used(party, shared.started(party, image, progress), () -> release(shared));
    } catch (RuntimeException e) {
      release(shared);
      throw e;
    }
  }

  private synchronized Shared share(String party) {
    Shared shared = byParty.get(party);
    if (shared == null || shared.users == 0 || shared.isOld()) {
      shared = new Shared();
      byParty.put(party, shared);
    }
    shared.users++;
    open++;
    return shared;
  }

  private void release(Shared shared) {
    synchronized (this) {
      open--;
      if (--shared.users > 0) {
        return;
      }
    }
    // The pod goes also when its trial was broken off.
    boolean interrupted = Thread.interrupted();
    try {
      api.trialPods().delete(shared.name);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private record Started(Attempt start, String uid, String address, String image) {}

  private record Used(Party party, Started started, Runnable release) implements Probes.Pod {
    @Override
    public Attempt start() {
      return started.start();
    }

    @Override
    public String uid() {
      return started.uid();
    }

    @Override
    public String address() {
      return started.address();
    }

    @Override
    public String image() {
      return started.image();
    }

    @Override
    public void close() {
      release.run();
    }
  }

  static StepException refusal(String why) {
    return new StepException(
        Code.TRIAL_REFUSED,
        "the cluster rejects the smoke test pod in kube-system: " + why,
        Next.words("allow pods with the label " + TrialPods.SELECTOR + " in kube-system"));
  }

  private final class Shared {
    private final String name = TrialPods.newName();
    private final long born = Clock.SYSTEM.nanos();
    private int users;
    private Optional<Started> started = Optional.empty();
    private Optional<StepException> refused = Optional.empty();
    private TrialPods.State state = new TrialPods.State("", "", Optional.empty(), false);

    boolean isOld() {
      return Clock.SYSTEM.nanos() - born > SHARED_FOR.toNanos();
    }

    synchronized Started started(Party party, Optional<String> image, Progress progress) {
      if (started.isEmpty() && refused.isEmpty()) {
        try {
          started =
              Optional.of(
                  start(
                      party,
                      image.orElseGet(() -> pauseImage.apply(party.host().orElseThrow())),
                      progress));
        } catch (RemoteException e) {
          Attempt failed =
              Attempt.failed(Kind.ASK, party.name(), "", String.valueOf(e.getMessage()));
          started = Optional.of(new Started(failed, "", "", ""));
        } catch (StepException e) {
          refused = Optional.of(e);
        }
      }
      return started.orElseThrow(() -> refused.orElseThrow());
    }

    private Started start(Party party, String image, Progress progress) {
      // A drain may have evicted a webhook's pod a moment ago.
      new Waiting(starting.dividedBy(3), PAUSE.multipliedBy(6), progress)
          .timeout(() -> create(party, image), Next.apply())
          .ifPresent(why -> {
            throw refusal(why);
          });
      Optional<String> failure =
          new Waiting(starting, pause(), progress)
              .timeout(this::missing, Next.apply())
              .map(why -> why + warning())
              .or(() -> state.waiting().filter(_ -> state.over()))
              .map(why -> "on " + party.node() + ": " + why);
      // A kubelet without room has not tried: that excuses no other node whose pod does not start.
      boolean full = state.waiting().filter(why -> why.matches("(OutOf|Evicted).*")).isPresent();
      return new Started(
          new Attempt(full ? Kind.ASK : Kind.START, party.name(), "", failure),
          state.uid(),
          state.address(),
          image);
    }

    /// @return a refusal that may pass
    private Optional<String> create(Party party, String image) {
      Optional<String> why = api.trialPods().create(name, party.node(), image);
      if (why.isPresent() && !why.get().contains("failed calling webhook")) {
        throw refusal(why.get());
      }
      return why;
    }

    /// With AlwaysPullImages and no registry the container never runs. Its sandbox does, and has
    /// the pod's network.
    private Optional<String> missing() {
      state = api.trialPods().state(name);
      Optional<String> waiting = state.waiting().filter(why -> !why.matches("(Err)?ImagePull.*"));
      return state.over()
          ? Optional.empty()
          : waiting.or(
              () -> Optional.of("it has no address").filter(_ -> state.address().isEmpty()));
    }

    private String warning() {
      return api.warnings()
          .newest("kube-system", "Pod", name, Instant.MIN)
          .map(warning -> "; " + warning.inWords())
          .orElse("");
    }
  }

  /// All pods together are looked at no more than some 100 times a second.
  private synchronized Duration pause() {
    return Duration.ofMillis(Math.max(PAUSE.toMillis(), 10L * open));
  }
}
