package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.Staged;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.host.StageProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.role.StagedHosts;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.time.TimeLimits;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the staged hosts, for a plan and for a status.
public final class StageSurvey {
  /// A spare machine may be switched off, and nothing depends on its answer.
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private StageSurvey() {}

  /// With a note on those that it brings programs to.
  static Plan noted(Plan plan, Session session, ClusterState state) {
    Map<String, Staged> staged = new ConcurrentHashMap<>();
    read(
        session,
        state,
        plan.steps().stream()
            .filter(step ->
                step.action().has(Effect.PreparesHost.class)
                    || step.part().phase() == Phase.RELEASE)
            .map(Step::host)
            .distinct()
            .toList(),
        staged);
    return staged.isEmpty()
        ? plan
        : plan.with(
            new Note(
                String.join("; ", StagedHosts.inWords(staged))
                    + ". Binaries and images are compared again; only what differs is copied"));
  }

  /// Of these hosts, the coordinator, and those outside the cluster that answer at once.
  public static Map<String, Staged> of(Session session, ClusterState state, List<String> open) {
    Map<String, Staged> staged = new ConcurrentHashMap<>();
    List<String> outside =
        session.spec().hosts().stream()
            .filter(host ->
                !host.roles().isEmpty()
                    && !StagedHosts.isInCluster(host, state)
                    && !open.contains(host.name()))
            .map(HostSpec::name)
            .toList();
    Thread asking = Thread.startVirtualThread(() -> read(session, state, outside, staged));
    read(session, state, open.isEmpty() ? List.of(state.api().coordinator()) : open, staged);
    try {
      asking.join(TimeLimits.stretched(PATIENCE));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      asking.interrupt();
    }
    return Map.copyOf(staged);
  }

  private static void read(
      Session session, ClusterState state, List<String> hosts, Map<String, Staged> into) {
    session
        .fleet()
        .each(
            hosts,
            session.forks(),
            host -> {
              Optional<Staged> found =
                  StageProbe.read(host)
                      .filter(it ->
                          StagedHosts.waits(
                              session.spec().host(host.name()).orElseThrow(), it, state));
              found.ifPresent(it -> into.put(host.name(), it));
              return found;
            });
  }
}
