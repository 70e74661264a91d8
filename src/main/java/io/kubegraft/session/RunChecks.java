package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.graft.checks.BaselineStore;
import io.kubegraft.graft.checks.ClusterChecks;
import io.kubegraft.graft.checks.LiveChecks;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.rolling.CheckSchedule;
import io.kubegraft.plan.step.WorkloadPolicy;
import io.kubegraft.plan.step.WorkloadTerms;
import io.kubegraft.problem.Operator;
import io.kubegraft.time.Clock;
import java.util.function.Function;

/// The cluster checks of one run, and the connections that they use.
record RunChecks(ClusterChecks checks, LiveChecks probes) implements AutoCloseable {
  static RunChecks of(
      Session session,
      Plan plan,
      ClusterState state,
      WorkloadPolicy policy,
      EndpointSurvey endpoint,
      Operator operator) {
    KubeApi api = session.cluster().api();
    Function<String, String> nodeNames = Applications.nodeNames(session.spec());
    WorkloadTerms workloads = WorkloadTerms.of(policy, plan.impacts(), plan.steps());
    LiveChecks probes =
        new LiveChecks(
            session.cluster(),
            session.fleet(),
            nodeNames,
            state,
            endpoint.node(),
            name -> workloads.announced().contains(name) || workloads.accepted().contains(name));
    ClusterChecks.Terms terms =
        new ClusterChecks.Terms(
            command(operator), new CheckSchedule(plan, state, nodeNames), workloads);
    return new RunChecks(
        new ClusterChecks(probes, BaselineStore.in(api), terms, api.time(), Clock.SYSTEM), probes);
  }

  static String command(Operator operator) {
    return operator.change().split(" ", 2)[0];
  }

  @Override
  public void close() {
    try (probes) {
      checks.close();
    }
  }
}
