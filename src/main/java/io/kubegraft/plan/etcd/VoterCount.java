package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Whether the number of voters that stay is worth its cost. An even number bears no more failures
/// than one voter less would, so no healthy voter leaves for it unless the operator says so. A dead
/// one may always leave: it bears nothing, and etcd is never less safe without it.
public final class VoterCount {
  private final BeforeAndAfter beforeAndAfter;
  private final RemovalRequest leavers;
  private final LeavingPath path;

  public VoterCount(BeforeAndAfter beforeAndAfter, RemovalRequest leavers, LeavingPath path) {
    this.beforeAndAfter = beforeAndAfter;
    this.leavers = leavers;
    this.path = path;
  }

  /// @param leftOut hosts that were to leave, too, and can't
  public Optional<Refusal> refusal(List<LeftOut> leftOut) {
    List<EtcdMember> healthy = path.healthyToEven();
    if (healthy.isEmpty() || leavers.accepted().evenVoters()) {
      return Optional.empty();
    }
    List<LeftOut> members = leftOut.stream().filter(this::hasVoter).toList();
    return Optional.of(
        new Refusal(
            Code.ETCD_EVEN,
            path.end().noSaferInWords()
                + members.stream()
                    .map(out -> ". Skipped: " + Problem.on(out.host(), out.what()))
                    .collect(Collectors.joining()),
            (members.isEmpty() ? odd(healthy) : Next.all(members.stream().map(LeftOut::next)))
                .then(
                    Next.applyWith("--accept-even")
                        .as("if that is what you want, for example until you add another one"))));
  }

  private boolean hasVoter(LeftOut out) {
    return leavers
        .find(out.host(), beforeAndAfter.spec(), beforeAndAfter.before())
        .flatMap(RemovedHost::member)
        .filter(member -> !member.learner())
        .isPresent();
  }

  /// How an odd number would stay.
  private Next odd(List<EtcdMember> healthy) {
    int voters = path.end().voters();
    Next fewer =
        healthy.size() > 1
            ? Next.words(
                "name one host fewer, for example omit %s: etcd keeps %s voters"
                    .formatted(host(healthy.getLast()), voters + 1))
            : leavers.part() != RemovalRequest.Part.ALL
                ? Next.none()
                : Next.kubegraft("replace " + host(healthy.getFirst()) + " NEW")
                    .as(
                        "adds NEW, a host of the group "
                            + EtcdHosts.group(beforeAndAfter.before())
                            + ", before the old one is removed");
    // One voter bears no failure, and there would be no second copy of the data.
    return voters > 2
        ? fewer.then(
            Next.words(
                "or remove one more member: %s voters tolerate as many failures as %s"
                    .formatted(voters - 1, voters)))
        : fewer;
  }

  private String host(EtcdMember member) {
    return beforeAndAfter.going().stream()
        .filter(leaver -> leaver.member().filter(member::equals).isPresent())
        .map(RemovedHost::host)
        .findFirst()
        .orElse(member.name());
  }

  /// What is to be done about it afterwards, where one that is dead leaves.
  public Optional<Note> note() {
    boolean followed = leavers.successor().isPresent() && leavers.accepted().evenVoters();
    if (!path.deadToEven() || followed) {
      return Optional.empty();
    }
    EtcdShape end = path.end();
    return Optional.of(
        new Note(
            "etcd then has "
                + end.inWords()
                + ". Add another member soon: list a new host in the group "
                + EtcdHosts.group(beforeAndAfter.before())
                + " of the inventory, then: kubegraft apply"));
  }
}
