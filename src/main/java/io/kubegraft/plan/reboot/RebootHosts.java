package io.kubegraft.plan.reboot;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.host.BootFacts;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.controlplane.SingleEndpoint;
import io.kubegraft.plan.node.Evictions;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.TurnAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Where each host stands in a reboot, and whether the cluster can do without it.
public record RebootHosts(RebootFindings found, RebootRequest wanted) {
  /// Nodes and members that are asked for, and those that an earlier run has not finished.
  public static List<HostSpec> concerned(
      ClusterSpec spec, ClusterState state, RebootRequest wanted, Map<String, RebootMark> marks) {
    return spec.hosts().stream()
        .filter(host -> Newcomers.isLiveNode(host, state) || EtcdHosts.hasVoter(host, state))
        .filter(host ->
            wanted.covers(host.name())
                || isInItsTurn(host, state)
                || Optional.ofNullable(marks.get(host.name()))
                    .filter(mark -> !mark.back())
                    .isPresent())
        .toList();
  }

  static boolean isInItsTurn(HostSpec host, ClusterState state) {
    return state
        .node(host.nodeName())
        .filter(node ->
            node.labels().containsKey(TurnAction.LABEL)
                || node.labels().containsKey(TurnAction.DRAINED))
        .isPresent();
  }

  Optional<Node> node(HostSpec host) {
    return found.state().node(host.nodeName());
  }

  Optional<EtcdMember> member(HostSpec host) {
    return EtcdHosts.memberAt(host, found.state());
  }

  Optional<BootFacts> facts(HostSpec host) {
    return found.hosts().on(host.name());
  }

  boolean isControlPlane(HostSpec host) {
    return node(host).filter(Node::controlPlane).isPresent();
  }

  boolean isCore(HostSpec host) {
    return isControlPlane(host) || member(host).isPresent();
  }

  private Optional<RebootMark> mark(HostSpec host) {
    return Optional.ofNullable(found.marks().get(host.name()));
  }

  /// It was told to reboot, has obeyed as far as can be seen, and was not proven afterwards.
  boolean isReturning(HostSpec host) {
    return mark(host)
        .filter(mark ->
            !mark.back()
                && facts(host)
                    .map(it -> it.going() || !it.bootId().equals(mark.bootId()))
                    .orElse(true))
        .isPresent();
  }

  /// Whether the same command has rebooted it. One that is just returning needs no second boot for
  /// any command that runs nothing.
  boolean isDone(HostSpec host) {
    return mark(host)
        .filter(mark ->
            facts(host).filter(it -> mark.isStale(it.now()) || asksAgain(it, mark)).isEmpty())
        .filter(mark ->
            mark.round().equals(wanted.round())
                ? mark.back() || isReturning(host)
                : isReturning(host) && wanted.covers(host.name()) && wanted.command().isEmpty())
        .isPresent();
  }

  /// A round in which some host was left out never ends, and must not hide the next night's kernel.
  private boolean asksAgain(BootFacts facts, RebootMark mark) {
    return wanted.ifRequired()
        && (wanted.command().isPresent() || facts.required().isPresent())
        && facts.now() - mark.at() > HostCertificate.DAY / 2;
  }

  /// For which command its reboot counts.
  String round(HostSpec host) {
    return isDone(host) ? wanted.round() : mark(host).orElseThrow().round();
  }

  /// Of a host that does not answer, that is not known: it is left out.
  boolean isDue(HostSpec host) {
    return wanted.covers(host.name())
        && !isDone(host)
        && (!wanted.ifRequired()
            || wanted.command().isPresent()
            || facts(host).map(it -> it.required().isPresent()).orElse(true));
  }

  Optional<LeftOut> leftOut(HostSpec host) {
    return Optional.ofNullable(found.hosts().unread().get(host.name()))
        .or(() ->
            facts(host)
                .filter(it -> it.bootId().equals(found.ownBootId()))
                .map(_ ->
                    new Problem(
                        Code.REBOOT,
                        "kubegraft itself runs on it",
                        Next.kubegraft("reboot " + host.name())
                            .as("from another machine")
                            .then(
                                Next.words(
                                    "here, exclude it with a pattern such as 'all:!"
                                        + host.name()
                                        + "'")))))
        .or(() ->
            node(host)
                .filter(it -> !it.ready().isHealthy() && !isInItsTurn(host, found.state()))
                .map(it ->
                    new Problem(
                        Code.NODE_NOT_READY,
                        "it can't be drained, because it is " + it.readiness(),
                        Next.kubectl("describe node " + Shell.word(it.name()))
                            .as("shows why; when it is Ready:")
                            .thenApply())))
        .or(() -> facts(host).flatMap(BootFacts::obstacle))
        .or(() ->
            outage(host)
                .filter(_ -> !wanted.outage())
                .map(why ->
                    new Problem(
                        Code.REBOOT,
                        why,
                        Next.applyWith("--accept-outage").as("pods on other nodes keep running"))))
        .map(why -> new LeftOut(host.name(), why.code(), why.what(), why.next()))
        .or(() ->
            Evictions.heldBack(
                host.name(), found.occupancy().on(host.nodeName()), wanted.eviction()));
  }

  /// Why the API is away while it reboots.
  Optional<String> outage(HostSpec host) {
    int voters = found.state().etcd().voters().size();
    if (isControlPlane(host) && found.state().api().servers().size() < 2) {
      return Optional.of("the API is unavailable while it reboots: it is the only control plane");
    }
    return member(host)
        .filter(_ -> voters - 1 < EtcdState.quorum(voters))
        .map(_ -> "the API is unavailable while it reboots: etcd has no quorum without it")
        .or(() ->
            found
                .endpoint()
                .filter(use ->
                    isControlPlane(host)
                        && SingleEndpoint.node(found.state(), use).equals(node(host)))
                .flatMap(use -> SingleEndpoint.trouble(found.state(), use))
                .map(why -> "the workers may become NotReady while it reboots. " + why));
  }
}
