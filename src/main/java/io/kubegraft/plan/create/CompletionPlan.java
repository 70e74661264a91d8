package io.kubegraft.plan.create;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.inventory.Setting;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.CreateAction;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/// The second part of `create`: the plan of `apply`, and the steps that verify the cluster as a
/// whole.
public record CompletionPlan(
    Blueprint blueprint, CreationState.Stage stage, ClusterState state, boolean smokeTest) {
  public Plan plan(Plan growth) {
    String node = blueprint.firstHost().nodeName();
    if (blueprint
        .backup()
        .filter(backup -> !backup.hasCa(state.settings().caFingerprint()))
        .isPresent()) {
      return exists("a cluster other than the backup's runs on " + blueprint.first());
    }
    if (stage == CreationState.Stage.DONE) {
      return growth.steps().isEmpty()
          ? growth.with(
              new Note(
                  "the cluster exists; create neither changes its settings nor restores its data"))
          : exists("the cluster was created already, and differs from the inventory");
    }
    if (state.node(node).filter(it -> it.ready().isHealthy()).isEmpty()) {
      return Plan.refused(
          new Refusal(
              Code.NODE_NOT_READY,
              "the API is up, but no node can be joined or verified until "
                  + node
                  + " is Ready, which needs a pod network",
              Next.kubegraft("kubeconfig")
                  .as("prints a kubeconfig; install or fix the pod network with it")
                  .thenApply()));
    }
    if (!growth.refusals().isEmpty()) {
      return growth;
    }
    StepList steps = new StepList();
    StepList.Section section = steps.in(Phase.FINISH);
    List<Step> dns = blueprint.backup().isPresent() ? List.of() : addons(section, growth);
    if (smokeTest) {
      section.add(
          blueprint.first(),
          new CreateAction.SmokeTest(node, Optional.empty()),
          "the other nodes are only compared with this one",
          dns);
      if (blueprint.backup().isPresent()) {
        Newcomers.liveWorkers(blueprint.spec(), state)
            .forEach(worker ->
                section.add(
                    worker.name(),
                    new CreateAction.SmokeTest(
                        worker.nodeName(),
                        Optional.of(new NodeTrial.Sibling(blueprint.first(), node))),
                    "its pods must reach the new nodes",
                    List.of()));
      }
    }
    if (growth.leftOut().isEmpty()) {
      section.add(
          blueprint.first(),
          new CreateAction.Complete(),
          "from then on, create changes nothing",
          Stream.concat(growth.steps().stream(), steps.all().stream()).toList());
    }
    SortedSet<String> opens =
        blueprint.spec().withJumps(List.of(blueprint.first(), state.api().coordinator()));
    opens.addAll(growth.opens());
    opens.addAll(blueprint.spec().withJumps(steps.hosts()));
    return new Plan(
        Stream.concat(growth.steps().stream(), steps.all().stream()).toList(),
        List.of(),
        growth.leftOut(),
        growth.notes(),
        opens,
        growth.impacts());
  }

  /// @return the steps after which cluster DNS responds
  private List<Step> addons(StepList.Section section, Plan growth) {
    // Control planes are verified last, and no failed worker holds them up.
    List<Step> secondNode =
        growth.steps().reversed().stream()
            .filter(step -> step.action() instanceof Action.VerifyNode)
            .limit(1)
            .toList();
    List<Step> schedulable = blueprint.firstHost().taints().isEmpty() ? List.of() : secondNode;
    Step dns =
        section.add(
            blueprint.first(),
            new CreateAction.Deployment("coredns", 1),
            "pods need cluster DNS",
            schedulable);
    if (state.nodes().size() > 1 || !secondNode.isEmpty()) {
      section.add(
          blueprint.first(),
          new CreateAction.Deployment("coredns", 2),
          "the second pod can now run on another node",
          secondNode);
    }
    if (blueprint.settings().isOn(Setting.METRICS_SERVER_ENABLED)) {
      section.add(
          blueprint.first(),
          new CreateAction.Deployment("metrics-server", 1),
          "it is ready once it has read metrics",
          schedulable);
    }
    return List.of(dns);
  }

  private static Plan exists(String what) {
    return Plan.refused(
        new Refusal(
            Code.HOST_LEFTOVER, what, Next.plan().as("shows what kubegraft apply would change")));
  }
}
