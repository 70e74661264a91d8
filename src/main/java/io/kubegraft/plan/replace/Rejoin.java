package io.kubegraft.plan.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.grow.NodeDiagnosis;
import io.kubegraft.plan.remove.Removal;
import io.kubegraft.plan.remove.RemovalFindings;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Joins reinstalled hosts again: their old Nodes and etcd members are removed, and then the hosts
/// are added like any other new host of the inventory.
///
/// @param hosts those that were reinstalled
public record Rejoin(ClusterSpec spec, List<HostSpec> hosts) {
  public static Rejoin of(ClusterSpec spec, List<NodeDiagnosis> diagnoses) {
    return new Rejoin(
        spec,
        diagnoses.stream()
            .filter(it -> it.kind() == NodeDiagnosis.Kind.REINSTALLED)
            .flatMap(it -> spec.host(it.host()).stream())
            .toList());
  }

  /// It accepts what ends when the hosts are back: pods without room, and an even number of voters.
  public RemovalRequest removal() {
    return new RemovalRequest(
        hosts.stream().map(HostSpec::nodeName).toList(),
        RemovalRequest.Part.ALL,
        new Eviction(true, true, 0),
        RemovalRequest.Accepted.NOTHING.with(true, true),
        true,
        Optional.of(hosts.getFirst().name()));
  }

  private ClusterSpec others() {
    return spec.only(host -> !hosts.contains(host));
  }

  /// The cluster that the hosts join.
  public ClusterState without(RemovalFindings found) {
    return BeforeAndAfter.of(
            spec, found.state(), found.references(), removal().known(others(), found.state()))
        .after();
  }

  /// @param growth the plan for the cluster {@link #without} them
  /// @return empty unless the hosts can be both removed and added
  public Optional<Plan> plan(RemovalFindings found, Plan growth) {
    Plan removal = Removal.plan(others(), found, removal());
    Plan first =
        new Plan(
            membersFirst(removal.steps()),
            removal.refusals(),
            removal.leftOut(),
            List.of(
                new Note(
                    Many.names(hosts.stream().map(HostSpec::name).toList())
                        + ": reinstalled. The old Node is deleted, with any labels and taints that are not in the inventory, and the host joins again")),
            removal.opens());
    return Optional.of(JoinedPlans.of(first, growth, found.state()))
        .filter(plan -> !plan.steps().isEmpty());
  }

  /// Only its Node shows that a host was reinstalled, so an interrupted run must leave the Node for
  /// as long as the dead member exists.
  private static List<Step> membersFirst(List<Step> steps) {
    List<Step> members =
        steps.stream().filter(step -> step.part().phase() == Phase.ETCD_REMOVAL).toList();
    return Stream.concat(
            members.stream(),
            steps.stream()
                .filter(step -> !members.contains(step))
                .map(step ->
                    step.action() instanceof RemovalAction.ForgetNode
                        ? step.with(step.id(), members.stream().map(Step::id).toList())
                        : step))
        .toList();
  }
}
