package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.MemberSetup;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What of etcd stands in the way of an upgrade. All members go along, or none.
public record EtcdObstacles(UpgradeFindings found, LiveHosts hosts, CompanionWay way) {
  private static final int KIB_IN_MIB = 1024;

  /// Two archives, their programs, and those that they replace.
  private static final long MIB_NEEDED = 300;

  public List<Refusal> refusals(Version target) {
    return Stream.concat(way.members().stream().map(this::unfit), Stream.of(tooOld(target)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Refusal> unfit(EtcdMember member) {
    Optional<HostSpec> host = hosts.of(member);
    if (host.isEmpty()) {
      return refusal(
          Code.UPGRADE_REFUSED,
          "the host of etcd member %s (%s) is not in the inventory"
              .formatted(member.name(), String.join(", ", member.peerUrls())),
          Next.edit("the inventory", "add it to " + EtcdHosts.group(found.state())));
    }
    String name = host.get().name();
    Optional<MemberSetup> setup = Optional.ofNullable(found.members().get(name));
    return Optional.ofNullable(found.silent().get(name))
        .flatMap(why -> refusal(why.code(), Problem.on(name, why.what()), why.next()))
        .or(() ->
            setup
                .flatMap(MemberSetup::foreign)
                .or(() ->
                    hosts.architecture(host.get()).isEmpty()
                        ? Optional.of("runs on neither amd64 nor arm64")
                        : Optional.empty())
                .flatMap(why ->
                    refusal(
                        Code.NOT_SUPPORTED,
                        "kubegraft can't upgrade etcd on " + name + ": it " + why,
                        Next.none())))
        .or(() ->
            setup
                .filter(it -> it.freeKib() / KIB_IN_MIB < MIB_NEEDED)
                .flatMap(_ ->
                    refusal(
                        Code.HOST_DISK,
                        "less than %d MB are free in /var/lib on %s".formatted(MIB_NEEDED, name),
                        Next.on(name, "df -h /var/lib").thenApply())));
  }

  private static Optional<Refusal> refusal(Code code, String what, Next next) {
    return Optional.of(new Refusal(code, what, next.then(CompanionAction.keep(Companion.ETCD))));
  }

  /// The oldest etcd beside which Kubernetes is supported, from its own kubeadm: it looks at that
  /// only when a cluster is made. Before 1.31, every etcd 3.5 is supported.
  private Optional<Refusal> tooOld(Version target) {
    int minor = target.minor().minor();
    Version least = new Version(new Minor(3, 5), minor < 34 ? 11 : minor < 35 ? 21 : 24);
    List<String> old =
        found.state().etcd().members().stream()
            .filter(member -> !way.members().contains(member))
            .filter(member ->
                Version.parse(member.version()).filter(it -> it.compareTo(least) < 0).isPresent())
            .map(member -> member.name() + " (" + member.version() + ")")
            .toList();
    return old.isEmpty() || minor < 31 || !new LiveVersions(found).isNewMinor(target)
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "Kubernetes %s needs etcd %s or newer, and these members are older: %s"
                    .formatted(target.minor(), least.numbers(), Many.names(old)),
                Next.words("omit --keep etcd, or upgrade etcd yourself first")));
  }
}
