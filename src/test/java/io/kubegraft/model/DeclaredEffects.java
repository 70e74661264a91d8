package io.kubegraft.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.TurnAction;

/// Compares what a step did to the model with the effects that its action declares.
final class DeclaredEffects {
  private DeclaredEffects() {}

  private record HostState(
      boolean registered,
      boolean controlPlane,
      boolean serverRuns,
      boolean inTurn,
      boolean drained,
      boolean member,
      boolean voter,
      int snapshots,
      String kubelet,
      int boots) {
    static HostState of(ModelCluster cluster, Machine host) {
      return new HostState(
          host.registered,
          host.isControlPlane(),
          host.serverRuns,
          host.labels.containsKey(TurnAction.LABEL),
          host.drained,
          cluster.memberOn(host).isPresent(),
          cluster.memberOn(host).filter(it -> !it.learner).isPresent(),
          cluster.snapshots,
          host.kubelet,
          host.boots);
    }
  }

  static void verify(ModelCluster cluster, Step step, Runnable change) {
    Machine host = cluster.machine(step.host());
    HostState before = HostState.of(cluster, host);
    change.run();
    HostState after = HostState.of(cluster, host);
    Action action = step.action();
    boolean joinsControlPlane = action.has(Effect.JoinsControlPlane.class);
    boolean joinsWithMember =
        action
            .effect(Effect.JoinsControlPlane.class)
            .filter(Effect.JoinsControlPlane::addsMember)
            .isPresent();
    boolean joins = joinsControlPlane || action.has(Effect.JoinsWorker.class);
    require(step, "adds a node", !before.registered && after.registered, joins);
    require(
        step,
        "adds a control plane",
        !before.controlPlane && after.controlPlane,
        joinsControlPlane);
    require(
        step,
        "deletes a node",
        before.registered && !after.registered,
        action.has(Effect.DeletesNode.class));
    require(
        step,
        "stops an API server",
        before.serverRuns && !after.serverRuns,
        action.has(Effect.StopsComponents.class)
            || action.has(Effect.StopsApi.class)
            || step.restartsComponents());
    require(
        step, "begins a turn", !before.inTurn && after.inTurn, action.has(Effect.BeginsTurn.class));
    require(
        step,
        "ends a turn",
        before.inTurn && !after.inTurn && after.registered,
        action.has(Effect.EndsTurn.class));
    require(step, "drains", !before.drained && after.drained, step.drains());
    require(
        step,
        "adds a member",
        !before.member && after.member,
        action.has(Effect.AddsLearner.class)
            || joinsWithMember
            || step.disrupts() instanceof Disruption.ChangesMembership);
    require(
        step,
        "promotes a learner",
        before.member && !before.voter && after.voter,
        action.has(Effect.PromotesLearner.class) || joinsWithMember);
    require(
        step,
        "removes a voter",
        before.voter && !after.member,
        action.has(Effect.RemovesMember.class));
    require(
        step,
        "takes a snapshot",
        after.snapshots > before.snapshots,
        action.has(Effect.TakesSnapshot.class) || action.has(Effect.WritesBackup.class));
    require(
        step,
        "replaces the kubelet",
        !joins && !before.kubelet.equals(after.kubelet),
        step.restartsKubelet());
    require(step, "reboots", after.boots > before.boots, step.restartsComponents());
    require(
        step, "changes its host", !before.equals(after), !action.has(Effect.ChangesNothing.class));
  }

  private static void require(Step step, String effect, boolean happened, boolean declared) {
    assertThat(declared || !happened).as("%s %s, and declares it", step.id(), effect).isTrue();
  }
}
