package io.kubegraft.plan.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.MemberNames;
import io.kubegraft.plan.etcd.Snapshots;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The plan that adds the new host of a {@link Replacement}. The planner knows nothing of the old
/// host; this fits its plan to the removal.
final class ReplacingGrowth {
  private ReplacingGrowth() {}

  /// With its snapshot on a member that stays, if there is one: it holds every Secret, and it is
  /// needed when the old host is gone.
  static Plan withSnapshotElsewhere(Plan growth, BeforeAndAfter change) {
    Optional<Step> misplaced =
        growth.steps().stream()
            .filter(step -> step.action() instanceof EtcdAction.Snapshot)
            .filter(step -> change.going().stream().anyMatch(it -> it.host().equals(step.host())))
            .findFirst();
    return misplaced
        .flatMap(old ->
            Snapshots.add(
                    new StepList().in(old.part().phase()),
                    change.spec(),
                    change.after(),
                    old.why(),
                    List.of())
                .map(other -> replaced(growth, old, other)))
        .orElse(growth);
  }

  private static Plan replaced(Plan plan, Step old, Step other) {
    SortedSet<String> opens = new TreeSet<>(plan.opens());
    opens.add(other.host());
    return new Plan(
        plan.steps().stream()
            .map(step -> {
              Step is = step.equals(old) ? other : step;
              List<String> after =
                  step.after().stream().map(id -> id.equals(old.id()) ? other.id() : id).toList();
              return is.with(is.id(), after);
            })
            .toList(),
        plan.refusals(),
        plan.leftOut(),
        plan.notes(),
        opens);
  }

  /// With the files that a new worker gets: they name the old host wherever its donor's do.
  static HostReferences references(Plan growth, ClusterState added, HostReferences found) {
    Map<String, OnHost> hosts = new HashMap<>(found.hosts());
    for (Step step : growth.steps()) {
      if (step.action() instanceof Action.Join) {
        hosts.putIfAbsent(step.host(), filesOfWorker(growth, step.host(), added));
      }
    }
    return new HostReferences(found.clusterInfo(), found.kubeProxy(), hosts, found.endpoint());
  }

  private static OnHost filesOfWorker(Plan growth, String host, ClusterState added) {
    Set<String> written = new HashSet<>();
    Map<String, String> kubeconfigs = new HashMap<>();
    for (Step step : growth.steps()) {
      if (step.host().equals(host)) {
        step.action().writes().forEach(file -> written.add(file.path()));
        if (step.action() instanceof Action.FollowSiblings siblings) {
          kubeconfigs.put("/etc/kubernetes/kubelet.conf", siblings.server());
        }
      }
    }
    boolean haproxy = written.stream().anyMatch(path -> path.endsWith("/haproxy.cfg"));
    boolean proxy = haproxy || written.contains("/etc/nginx/nginx.conf");
    return new OnHost.Files(
        added.api().servers().stream()
            .filter(_ -> proxy)
            .flatMap(server ->
                server.address().stream().map(at -> HostPort.of(at, String.valueOf(server.port()))))
            .toList(),
        kubeconfigs,
        Map.of(),
        Map.of(),
        haproxy);
  }

  /// Without its notes on what Kubespray would call the new member: they count the old host.
  ///
  /// @param adding the inventory by which it was planned
  static Plan withoutNameNotes(Plan growth, ClusterSpec adding, ClusterState state) {
    List<String> outdated =
        MemberNames.otherwise(
            Newcomers.etcdMembers(adding, state, Scope.everything()), adding, state);
    return new Plan(
        growth.steps(),
        growth.refusals(),
        growth.leftOut(),
        growth.notes().stream().filter(note -> !outdated.contains(note.text())).toList(),
        growth.opens());
  }
}
