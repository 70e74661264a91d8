package io.kubegraft.plan.store;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.etcd.StoreSize;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.etcd.EtcdSoundness;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.etcd.Snapshots;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.StoreAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Snapshot, compaction, then member by member, the leader last.
///
/// A member that defragments itself answers nobody, and API servers keep asking it. So a large one
/// is stopped for it, where the others are a quorum: clients of a stopped member go elsewhere.
public final class DefragPlan {
  /// Up to so much data in use, a member is done in a second or two: less than its restart takes.
  static final long BRIEF = 100_000_000;

  private DefragPlan() {}

  /// All of it can be read without the API. Members go by their IDs.
  ///
  /// @param planes hosts of the control planes
  public record Found(
      EtcdState etcd,
      Map<String, String> hosts,
      Map<String, StoreSize> sizes,
      HostAnswers<MemberData> onHosts,
      List<String> planes) {
    String host(EtcdMember member) {
      return hosts.getOrDefault(member.id(), "");
    }

    StoreSize size(EtcdMember member) {
      return Objects.requireNonNull(sizes.get(member.id()));
    }

    MemberData data(EtcdMember member) {
      return onHosts.on(host(member)).orElseThrow();
    }
  }

  /// For a cluster whose API answers.
  public static Plan of(ClusterSpec spec, ClusterState state, Found found) {
    List<Refusal> refusals =
        state.etcd().isFull()
            ? List.of()
            : Stream.concat(
                    new EtcdSoundness(spec, state, List.of()).always().stream(),
                    new ApiSoundness(spec, state, List.of()).beforeGrowing().stream())
                .toList();
    return refusals.isEmpty() ? of(spec, found) : Plan.refused(refusals);
  }

  public static Plan of(ClusterSpec spec, Found found) {
    // A full store must not wait for a member that can only be mended when it takes writes again.
    boolean full = found.etcd().isFull();
    List<EtcdMember> down =
        found.etcd().members().stream()
            .filter(member -> full && found.etcd().hasQuorum() && !member.answers())
            .toList();
    List<EtcdMember> members =
        found.etcd().members().stream()
            .filter(member -> !down.contains(member))
            .sorted(Comparator.comparing(EtcdMember::leader).thenComparing(EtcdMember::name))
            .toList();
    List<Refusal> refusals =
        members.stream().flatMap(member -> unfit(found, member).stream()).toList();
    if (!refusals.isEmpty()) {
      return Plan.refused(refusals);
    }
    StepList steps = new StepList();
    StepList.Section section = steps.in(Phase.ETCD);
    EtcdMember first = Collections.min(members, Comparator.comparing(EtcdMember::name));
    Step last =
        section.add(
            found.host(first),
            Snapshots.of(first),
            "every member's database is rewritten",
            List.of());
    last =
        section.add(
            found.host(first),
            new StoreAction.Compact(),
            "old revisions of objects take space, too",
            List.of(last));
    Set<Note> notes = new LinkedHashSet<>();
    if (!full && found.sizes().values().stream().anyMatch(StoreSize::nearsQuota)) {
      notes.add(
          new Note(
              "a compaction writes before it frees space, so near the quota it can raise the"
                  + " NOSPACE alarm. If it does, this run stops: run it again immediately"));
    }
    down.forEach(member ->
        notes.add(
            new Note(
                member.name()
                    + " is down, and is not defragmented. It may raise the alarm again when it is back: then run this again")));
    for (EtcdMember member : members) {
      MemberData data = found.data(member);
      boolean large = !full && found.size(member).used() > BRIEF;
      boolean stopped =
          large && members.size() > 2 && data.hasEtcdutl() && data.foreign().isEmpty();
      last =
          section.add(
              found.host(member),
              full
                  ? new StoreAction.DefragFull(member.name())
                  : new StoreAction.Defrag(member.id(), member.name(), stopped),
              stopped
                  ? new Restarts(
                      data.inPod()
                          ? List.of(Restarts.ETCD, Restarts.KUBELET, Restarts.CONTROL_PLANE)
                          : List.of(Restarts.ETCD),
                      found.host(member))
                  : Disruption.none(),
              "its size is " + Sizes.inWords(found.size(member)),
              List.of(last));
      if (large && !stopped) {
        notes.add(
            new Note(
                "requests block while a member is defragmented, for about 10 s per GB, and"
                    + " controllers may restart. A member is stopped instead only if there are three or"
                    + " more, and its host has etcdutl"));
      } else if (stopped && data.inPod()) {
        notes.add(
            new Note(
                "a control plane uses only its local member, and stops with it: the controller"
                    + " manager and scheduler leases move to another host. If that takes over 40 s, its"
                    + " node is NotReady in the meantime"));
      }
    }
    if (full) {
      long quota =
          members.stream()
              .mapToLong(member -> found.size(member).quota())
              .filter(it -> it > 0)
              .min()
              .orElse(Long.MAX_VALUE);
      last =
          section.add(
              found.host(first),
              new StoreAction.Disarm(quota / 100 * 95),
              "until then every write fails",
              List.of(last));
      for (String plane :
          found.planes().stream()
              .filter(host -> down.stream().map(found::host).noneMatch(host::equals))
              .toList()) {
        last =
            steps
                .in(Phase.CONTROL_PLANES)
                .add(
                    plane,
                    new BackupAction.Serve(true),
                    new Restarts(Restarts.KUBELET, plane),
                    "controllers have crashed repeatedly, and it would restart them only after a back-off"
                        + " of minutes",
                    List.of(last));
      }
    }
    return new Plan(
        steps.all(),
        List.of(),
        List.of(),
        List.copyOf(notes),
        spec.withJumps(
            Stream.concat(steps.hosts().stream(), found.planes().stream().limit(1)).toList()));
  }

  private static Optional<Refusal> unfit(Found found, EtcdMember member) {
    String host = found.host(member);
    if (member.learner() || !member.isReadable() || !found.sizes().containsKey(member.id())) {
      return Optional.of(
          new Refusal(
              Code.ETCD_UNHEALTHY,
              "every member must be a responding voter, and %s is %s"
                  .formatted(
                      member.name().isEmpty() ? member.id() : member.name(),
                      member.learner() ? "a learner" : member.health().inWords()),
              SickMembers.DEEP));
    }
    if (found.onHosts().on(host).isEmpty()) {
      return Optional.of(
          Optional.ofNullable(found.onHosts().unread().get(host))
              .map(why -> new Refusal(why.code(), Problem.on(host, why.what()), why.next()))
              .orElse(
                  new Refusal(
                      Code.DEFRAG,
                      "no host of the inventory has the etcd member "
                          + member.name()
                          + ", with /etc/etcd.env or in kubeadm's pod",
                      Next.edit("the inventory", "add its host"))));
    }
    // Of a full store the compaction may leave little; the step looks again.
    long needed = MemberData.roomFor(found.etcd().isFull() ? 0 : found.size(member).used());
    long free = found.data(member).freeBytes();
    return free >= needed
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.DEFRAG,
                "%s: a second copy of etcd's database needs %s, and %s are free"
                    .formatted(host, Sizes.inWords(needed), Sizes.inWords(free)),
                Next.on(host, "df -h; du -sh /var/lib/etcd* /var/backups/*").thenApply()));
  }
}
