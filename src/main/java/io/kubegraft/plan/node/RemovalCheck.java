package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.Optional;
import java.util.stream.Stream;

/// Why one of the hosts that are to leave can't do so now; the others go on.
public final class RemovalCheck {
  /// With its own keys, through itself: etcd has no objection as long as the others have a quorum.
  private static final String REMOVE_EVENTS_MEMBER =
      Next.exportEtcdVariables(HostFacts.EVENTS_ETCD)
          + "; export ETCDCTL_API=3; e=\"etcdctl --endpoints=${ETCD_LISTEN_CLIENT_URLS##*,}"
          + " --cacert=$ETCD_TRUSTED_CA_FILE --cert=$ETCD_CERT_FILE --key=$ETCD_KEY_FILE\";"
          + " $e member remove $($e member list | grep \", $ETCD_NAME,\" | cut -d, -f1)";

  private static final String STOP_EVENTS_MEMBER =
      "systemctl disable --now etcd-events; mv "
          + HostFacts.EVENTS_ETCD
          + " "
          + HostFacts.EVENTS_ETCD
          + ".removed";

  private final ClusterSpec spec;
  private final ClusterState state;
  private final RemovalRequest leavers;
  private final LeavingNodes nodes;

  public RemovalCheck(
      ClusterSpec spec, ClusterState state, RemovalRequest leavers, LeavingNodes nodes) {
    this.spec = spec;
    this.state = state;
    this.leavers = leavers;
    this.nodes = nodes;
  }

  public Optional<LeftOut> of(RemovedHost leaver) {
    if (leavers.offline()) {
      return alive(leaver)
          .map(what ->
              new LeftOut(
                  leaver.host(),
                  Code.REMOVAL,
                  what + ", so its host is not dead",
                  Next.words("without --offline its pods are moved first")
                      .then(
                          Next.kubegraft("status")
                              .as(
                                  "shows when the cluster has noticed, if it was just powered off"))));
    }
    Optional<HostState> seen = state.host(leaver.host());
    if (leaver.node().isEmpty()
        && leaver.member().isEmpty()
        && seen.isPresent()
        && !nodes.hasLeftovers(leaver)) {
      return Optional.empty();
    }
    if (seen.isEmpty() && spec.host(leaver.host()).isEmpty()) {
      return Optional.of(
          new LeftOut(
              leaver.host(),
              Code.REMOVAL,
              "it is no longer in the inventory, so kubegraft can't log in to it",
              Next.edit("the inventory", "restore its line until it is removed").then(offline())));
    }
    if (seen.orElse(HostState.notLookedAt()) instanceof HostState.Unreachable(var problem)) {
      return Optional.of(
          new LeftOut(
              leaver.host(), problem.code(), problem.what(), problem.next().then(offline())));
    }
    if (leavers.demotes()) {
      return Optional.empty();
    }
    if (state.facts(leaver.host()).filter(HostFacts::hasEventsEtcd).isPresent()) {
      return Optional.of(
          new LeftOut(
              leaver.host(),
              Code.ETCD_REMOVAL,
              "a member of the events etcd cluster runs there ("
                  + HostFacts.EVENTS_ETCD
                  + "). It needs the keys that would be deleted",
              Next.on(leaver.host(), REMOVE_EVENTS_MEMBER)
                  .as("removes that member")
                  .then(Next.on(leaver.host(), STOP_EVENTS_MEMBER))
                  .thenApply()));
    }
    Optional<String> keeps =
        state
            .facts(leaver.host())
            .flatMap(facts ->
                CleaningCheck.objection(
                    facts.cluster(),
                    facts.cluster().pods(),
                    state.settings().caFingerprint(),
                    leaver.member().isPresent() || facts.cluster().hasRemovedMember()));
    if (keeps.isPresent()) {
      return Optional.of(
          new LeftOut(
              leaver.host(),
              Code.REMOVAL,
              "its files are not touched: " + keeps.get(),
              Next.kubegraft("check " + leaver.host())));
    }
    return nodes.heldBack(leaver);
  }

  private static Next offline() {
    return Next.applyWith("--offline").as("if the host is dead, and will not start again as it is");
  }

  /// What shows that a host is not dead.
  private static Optional<String> alive(RemovedHost leaver) {
    return Stream.concat(
            leaver.node().stream()
                .filter(node -> node.ready().isHealthy())
                .map(_ -> "the node is Ready"),
            leaver.member().stream()
                .filter(member -> member.health().isHealthy())
                .map(_ -> "its etcd member responds"))
        .findFirst();
  }
}
