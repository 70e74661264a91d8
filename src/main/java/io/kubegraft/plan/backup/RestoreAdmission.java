package io.kubegraft.plan.backup;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.etcd.SickMembers;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// What must hold before a restore stops anything.
record RestoreAdmission(ClusterSpec spec, RestoreFindings found, RestoreRequest wanted) {
  /// A server that is not stopped would go on with the data of today.
  List<Refusal> always() {
    Map<String, Problem> unread = new TreeMap<>(found.hosts().unread());
    unread
        .keySet()
        .removeIf(name ->
            spec.host(name)
                .filter(host -> host.is(Role.CONTROL_PLANE) || host.is(Role.ETCD))
                .isEmpty());
    unread.putAll(found.members().unread());
    unread.putAll(found.planes().unread());
    List<Refusal> refusals = new ArrayList<>();
    unread.forEach((host, why) ->
        refusals.add(
            new Refusal(
                Code.RESTORE,
                "a restore needs every control plane and every etcd member; "
                    + Problem.on(host, why.what()),
                why.next()
                    .then(
                        Next.kubegraft("remove " + host + " --offline")
                            .as("if it is dead, and the API responds"))
                    .then(
                        Next.edit(
                            "the inventory", "delete " + host + ", if it is dead and stays off"))
                    .then(
                        Next.kubegraft("recover --backup " + Shell.word(wanted.backup().file()))
                            .as("if etcd quorum is permanently lost")))));
    if (refusals.isEmpty()
        && (found.members().read().isEmpty() || found.planes().read().isEmpty())) {
      refusals.add(
          new Refusal(
              Code.RESTORE,
              "no host of the inventory has "
                  + (found.planes().read().isEmpty() ? "a control plane" : "etcd set up"),
              Next.kubegraft("create --from-backup " + Shell.word(wanted.backup().file()))
                  .as("rebuilds the cluster on blank hosts")));
    }
    List<String> expired =
        found.hosts().expired(use -> use.isVital() && use != CertificateUse.KUBELET_CLIENT);
    if (!expired.isEmpty() || found.hosts().needsRevival()) {
      refusals.add(
          new Refusal(
              Code.CERTIFICATES_EXPIRED,
              "certificates have expired, so stopped components would not start again"
                  + Many.lines(expired),
              Next.kubegraft("certs renew").thenApply()));
    }
    return refusals;
  }

  /// @param members by host, of the restored cluster
  List<Refusal> beforeBeginning(Map<String, MemberData> members) {
    List<Refusal> refusals = new ArrayList<>(wanted.fit().refusals(found.planes().read().values()));
    if (found.unlisted() && wanted.undo().isPresent()) {
      refusals.add(
          new Refusal(
              Code.RESTORE,
              "etcd has a leader, but does not list its keys, so the current state can be neither"
                  + " compared nor backed up",
              Next.kubegraft("status")
                  .then(Next.applyWith("--no-undo").as("continues without that"))));
    }
    members.forEach((host, member) ->
        SickMembers.unmounted(host, member).or(() -> unfit(host, member)).ifPresent(refusals::add));
    found
        .present()
        .ifPresent(present -> {
          int servers = present.stored().of("masterleases").size();
          if (servers > found.planes().read().size()) {
            refusals.add(
                unknown(
                    "%d API servers are running (%s), and the inventory has %d control planes"
                        .formatted(
                            servers,
                            Many.names(present.stored().names("masterleases")),
                            found.planes().read().size())));
          }
          List<String> maps = present.stored().names("configmaps");
          Stream.of(Rotated.values())
              .filter(key ->
                  maps.contains("kube-system/" + Rotation.configMap(key))
                      && !wanted.fit().accepted().contains(key))
              .forEach(key ->
                  refusals.add(
                      new Refusal(
                          Code.ROTATION,
                          "the "
                              + key.inWords()
                              + " is being rotated, and the cluster would lose the rotation's state",
                          Next.kubegraft("status")
                              .as("shows how to finish the rotation")
                              .then(
                                  Next.applyWith("--accept-rotated " + key.id())
                                      .as("if the restore can't wait")))));
          wanted
              .undo()
              .flatMap(undo -> BackupPlan.noRoom(undo.folder(), present.bytes(), found.room()))
              .ifPresent(refusals::add);
        });
    return refusals.stream().distinct().toList();
  }

  static Refusal unknown(String what) {
    return new Refusal(
        Code.RESTORE,
        what,
        Next.edit("the inventory", "list all control planes and etcd members")
            .then(Next.kubegraft("status").as("shows how to remove one that is dead")));
  }

  private Optional<Refusal> unfit(String host, MemberData member) {
    if (member.foreign().isPresent()) {
      return Optional.of(
          new Refusal(
              Code.NOT_SUPPORTED,
              host + ": etcd " + member.foreign().get(),
              Next.words("see \"Restore without kubegraft\" in docs/guides/backups.md")));
    }
    long needed = MemberData.roomFor(wanted.backup().snapshotBytes());
    if (member.freeBytes() < needed && member.restore().isEmpty()) {
      return Optional.of(
          new Refusal(
              Code.RESTORE,
              "%s: the restored data needs %s in addition to the current data, and %s are free"
                  .formatted(host, Sizes.inWords(needed), Sizes.inWords(member.freeBytes())),
              Next.on(host, "df -h; du -sh /var/lib/etcd* /var/backups/*").thenApply()));
    }
    return wanted.fit().newer("etcd", wanted.backup().manifest().etcd(), member.version());
  }
}
