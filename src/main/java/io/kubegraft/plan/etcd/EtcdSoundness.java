package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Whether etcd is sound enough for the cluster to be changed. Unknown is not healthy. The one
/// thing that may be unfinished is what a run of ours began: a member that has no vote yet, at the
/// address of a host that this plan makes a member.
public final class EtcdSoundness {
  private static final Minor WITH_LEARNERS = new Minor(3, 4);

  private final ClusterSpec spec;
  private final ClusterState state;
  private final List<HostSpec> newMembers;

  public EtcdSoundness(ClusterSpec spec, ClusterState state, List<HostSpec> newMembers) {
    this.spec = spec;
    this.state = state;
    this.newMembers = newMembers;
  }

  public Optional<Refusal> always() {
    Health health = state.etcd().health();
    if (health.isHealthy()) {
      return Optional.empty();
    }
    List<EtcdMember> ours = state.etcd().members().stream().filter(this::isOurs).toList();
    boolean explained =
        ours.stream().anyMatch(member -> !member.health().isHealthy())
            && state.etcd().clusterIds().size() == 1
            && state.etcd().members().stream().filter(EtcdMember::leader).count() == 1
            && state.etcd().members().stream()
                .allMatch(member -> member.health().isHealthy() || ours.contains(member));
    return explained ? Optional.empty() : Optional.of(refusal(health.inWords()));
  }

  /// What must hold for workers to be added: etcd serves. A member that is down keeps no worker
  /// out.
  public Optional<Refusal> serving() {
    return QuorumRule.mayRelyOn(state.etcd())
        .map(why -> refusal(why.matches("(unhealthy|unknown).*") ? why : "unhealthy: " + why));
  }

  /// @param why where no single member is to blame
  private Refusal refusal(String why) {
    List<SickMembers.Sick> sick = new SickMembers(spec, state).all();
    return sick.isEmpty()
        ? new Refusal(
            Code.ETCD_UNHEALTHY,
            "etcd is " + why,
            new EtcdCommands(state).ctl("endpoint health --cluster"))
        : new Refusal(
            Code.ETCD_UNHEALTHY,
            sick.stream().map(SickMembers.Sick::what).collect(Collectors.joining("; ")),
            Next.all(sick.stream().map(SickMembers.Sick::next)));
  }

  /// What a plan may touch. While a member is down, and etcd has its quorum, that is new workers
  /// alone: nothing in service is restarted then.
  public static Scope within(ClusterSpec spec, ClusterState state, Scope scope) {
    boolean grows =
        !Newcomers.etcdMembers(spec, state, scope).isEmpty()
            || !Newcomers.controlPlanes(spec, state, scope).isEmpty();
    return grows || state.etcd().health().isHealthy()
        ? scope
        : new Scope(
            Optional.of(
                Newcomers.workers(spec, state, scope).stream()
                    .map(HostSpec::name)
                    .collect(Collectors.toSet())),
            scope.donor(),
            scope.accepted());
  }

  /// What must hold before the membership of etcd changes.
  public List<Refusal> beforeMembership() {
    List<Refusal> refusals = new ArrayList<>();
    if (state.etcd().clusterIds().size() > 1) {
      refusals.add(
          new Refusal(
              Code.ETCD_SEVERAL_CLUSTERS,
              "the etcd members report several cluster IDs: "
                  + String.join(", ", new TreeSet<>(state.etcd().clusterIds())),
              new EtcdCommands(state).ctl("endpoint status --cluster -w table")));
    }
    Optional<Refusal> loopback = onLoopback();
    if (loopback.isPresent()) {
      refusals.add(loopback.get());
      return refusals;
    }
    foreign(refusals);
    sameNames(refusals);
    tooOld(refusals);
    if (EtcdHosts.ofVoters(spec, state).stream()
        .noneMatch(host -> host.is(EtcdHosts.role(state)))) {
      refusals.add(
          new Refusal(
              Code.ETCD_OTHER,
              "no host of the inventory's group "
                  + EtcdHosts.group(state)
                  + " is a member of the live etcd ("
                  + peers()
                  + "): this would create a second etcd cluster",
              Next.edit(
                  "the inventory",
                  "list the live members' hosts in the group "
                      + EtcdHosts.group(state)
                      + ", with their addresses as ip")));
    }
    return refusals;
  }

  /// As kubeadm up to 1.12 made the first one.
  private Optional<Refusal> onLoopback() {
    return state.etcd().members().stream()
        .filter(member ->
            member.peerUrls().stream()
                .map(HostPort::hostOfUrl)
                .anyMatch(host -> !Addresses.isOwn(host) && Addresses.isAddress(host)))
        .findFirst()
        .map(member ->
            new Refusal(
                Code.ETCD_STACKED,
                "etcd member "
                    + member.name()
                    + " has the peer URL "
                    + String.join(", ", member.peerUrls())
                    + ", at which no other member can reach it",
                new EtcdCommands(state)
                    .ctl(
                        "member update "
                            + member.id()
                            + " --peer-urls=https://"
                            + state.node(member.name()).flatMap(Node::internalIp).orElse("ADDRESS")
                            + ":2380")
                    .thenPlan()));
  }

  private String peers() {
    return state.etcd().members().stream()
        .map(member -> member.name() + " at " + String.join(", ", member.peerUrls()))
        .sorted()
        .collect(Collectors.joining("; "));
  }

  /// A learner or a member that never started, of whom this plan knows nothing.
  private void foreign(List<Refusal> refusals) {
    for (EtcdMember member : state.etcd().members()) {
      if (EtcdHosts.isStartedVoter(member) || isOurs(member)) {
        continue;
      }
      Optional<HostSpec> host =
          EtcdHosts.hostOf(member, spec, state).filter(known -> known.is(EtcdHosts.role(state)));
      refusals.add(
          new Refusal(
              Code.ETCD_UNFINISHED_MEMBER,
              "etcd has a member that "
                  + (member.name().isEmpty() ? "was added and never started" : "is still a learner")
                  + ", ID "
                  + member.id()
                  + " at "
                  + String.join(", ", member.peerUrls())
                  + (host.isPresent()
                      ? ", which is " + host.get().name() + ", excluded by --limit"
                      : ", and no host of the inventory's group "
                          + EtcdHosts.group(state)
                          + " has this address"),
              host.isPresent()
                  ? Next.planWithoutLimit().as("without --limit: it finishes " + host.get().name())
                  : new EtcdCommands(state)
                      .ctl("member remove " + member.id())
                      .as("only if no one is about to start this member")));
    }
  }

  private void sameNames(List<Refusal> refusals) {
    TreeMap<String, List<String>> ids = new TreeMap<>();
    state.etcd().members().stream()
        .filter(member -> !member.name().isEmpty())
        .forEach(
            member -> ids.computeIfAbsent(member.name(), _ -> new ArrayList<>()).add(member.id()));
    ids.forEach((name, all) -> {
      if (all.size() > 1) {
        refusals.add(
            new Refusal(
                Code.ETCD_NAME_TAKEN,
                "several etcd members have the name %s: %s"
                    .formatted(name, String.join(", ", all.stream().sorted().toList())),
                Next.words(
                    "set a different ETCD_NAME in /etc/etcd.env on each host, and restart the"
                        + " members one at a time")));
      }
    });
    for (HostSpec host : newMembers) {
      host.etcdMemberName()
          .flatMap(name -> named(name).filter(member -> !at(member, host)))
          .ifPresent(member ->
              refusals.add(
                  new Refusal(
                      Code.ETCD_NAME_TAKEN,
                      "%s would become etcd member %s (%s), but the live member at %s has that name"
                          .formatted(
                              host.name(),
                              member.name(),
                              host.origin(),
                              String.join(", ", member.peerUrls())),
                      Next.edit(
                          host.origin().fileName(),
                          "set another etcd_member_name for " + host.name()))));
    }
  }

  /// An older etcd would take a learner for a voter at once.
  private void tooOld(List<Refusal> refusals) {
    for (EtcdMember member : state.etcd().voters()) {
      boolean known =
          Minor.in(member.version()).filter(it -> it.compareTo(WITH_LEARNERS) >= 0).isPresent();
      if (EtcdHosts.isStartedVoter(member) && !known) {
        refusals.add(
            new Refusal(
                Code.ETCD_TOO_OLD,
                "etcd member "
                    + member.name()
                    + " runs version "
                    + (member.version().isEmpty() ? "unknown" : member.version())
                    + ", but adding members safely needs 3.4 or later",
                Next.words("upgrade etcd to 3.4 or later first")));
      }
    }
  }

  private Optional<EtcdMember> named(String name) {
    return state.etcd().members().stream().filter(it -> it.name().equals(name)).findFirst();
  }

  private boolean at(EtcdMember member, HostSpec host) {
    return EtcdHosts.memberAt(host, state).map(EtcdMember::id).equals(Optional.of(member.id()));
  }

  private boolean isOurs(EtcdMember member) {
    return !EtcdHosts.isStartedVoter(member)
        && newMembers.stream().anyMatch(host -> at(member, host));
  }
}
