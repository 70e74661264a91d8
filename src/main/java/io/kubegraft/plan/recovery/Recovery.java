package io.kubegraft.plan.recovery;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.etcd.EtcdRemains;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.etcd.EtcdSurvey;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Which way is open for a cluster whose etcd has lost its quorum for good.
///
/// 1. None, while there is a quorum, or while there may be one: a member sees a leader; a host is
///    up and can't be looked at; enough members have their data and only have to be started.
/// 2. One voter whose data are there goes on alone: the one with the newest write. All others that
///    can be reached are stopped and their data moved aside, so that no two of them ever make the
///    old cluster again.
/// 3. Where no voter's data are left, the newest snapshot that is in order is restored.
/// 4. Then every API server that can be reached follows. A run that was cut after 2 or 3 has only
///    this left.
///
/// Hosts from which nothing comes may still run. Nobody can see that from here, so whoever confirms
/// is told which they are, and what happens if one comes back.
///
/// @param refusals why nothing is done; then there are no steps
/// @param home the host on which etcd will live; empty where nothing is done
/// @param found what is left, a line for each host
/// @param gone hosts of the inventory from which nothing comes
public record Recovery(
    List<Step> steps,
    List<Refusal> refusals,
    Optional<String> home,
    List<String> found,
    List<String> gone,
    List<Note> notes) {
  public Recovery {
    steps = List.copyOf(steps);
    refusals = List.copyOf(refusals);
    found = List.copyOf(found);
    gone = List.copyOf(gone);
    notes = List.copyOf(notes);
  }

  /// Members whose certificates have expired can't reach each other, and have lost nothing.
  public static Optional<Refusal> despite(CertificateSurvey certificates) {
    List<String> expired = certificates.expired(use -> use.isVital() && use.isOfEtcd());
    return expired.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.CERTIFICATES_EXPIRED,
                "etcd's certificates have expired, which looks like a lost quorum:"
                    + Many.lines(expired),
                Next.kubegraft("certs renew").as("recovers all members that are powered on")));
  }

  public static Recovery of(ClusterSpec spec, EtcdSurvey survey) {
    return of(spec, survey, Optional.empty());
  }

  /// @param backup taken in the place of the hosts' snapshots
  public static Recovery of(ClusterSpec spec, EtcdSurvey survey, Optional<BackupContents> backup) {
    return new Judge(spec, survey).judge(backup);
  }

  /// Whether the way leads through a snapshot, so that they have to be opened first.
  public static boolean needsSnapshots(ClusterSpec spec, EtcdSurvey survey) {
    Judge judge = new Judge(spec, survey);
    return judge.certain().isEmpty() && !judge.voters.served() && judge.voters.alive().isEmpty();
  }

  /// What goes on from there.
  public Next then() {
    return (gone.isEmpty()
            ? Next.none()
            : Next.kubegraft("remove " + String.join(" ", gone) + " --offline")
                .as("in a minute, when the lost nodes are NotReady"))
        .then(Next.kubegraft("apply").as("adds members and control planes again"));
  }

  private static final class Judge {
    private final ClusterSpec spec;
    private final EtcdSurvey survey;
    private final Voters voters;

    Judge(ClusterSpec spec, EtcdSurvey survey) {
      this.spec = spec;
      this.survey = survey;
      this.voters = Voters.of(survey);
    }

    Recovery judge(Optional<BackupContents> backup) {
      Optional<Refusal> refusal = certain();
      if (refusal.isPresent()) {
        return refused(refusal.get());
      }
      Optional<Refusal> blank = blank();
      if (blank.isPresent()) {
        return refused(blank.get());
      }
      if (voters.served()) {
        return served(backup);
      }
      Map<String, EtcdRemains> alive = voters.alive();
      if (alive.size() >= voters.quorum()) {
        return refused(startThem(List.copyOf(alive.keySet())));
      }
      return alive.isEmpty()
          ? backup.flatMap(this::fromBackup).orElseGet(this::fromSnapshot)
          : fromMember(alive, backup);
    }

    /// What must be known before anything else is asked.
    Optional<Refusal> certain() {
      if (survey.read().isEmpty() && survey.shut().findAny().isEmpty()) {
        return Optional.of(
            new Refusal(
                Code.CLUSTER_UNREACHABLE,
                "no control plane or etcd host in the inventory responds, so the state is unknown",
                Next.words("power on " + String.join(", ", survey.hosts().keySet()))));
      }
      List<Map.Entry<String, EtcdSurvey.Found.Shut>> shut = survey.shut().toList();
      if (!shut.isEmpty()) {
        return Optional.of(
            new Refusal(
                Code.RECOVERY,
                Many.names(shut.stream().map(Map.Entry::getKey).toList())
                    + (shut.size() == 1 ? " is" : " are")
                    + " up, but can't be inspected. A member with all the data may be running there: "
                    + shut.getFirst().getValue().why(),
                Next.all(shut.stream().map(entry -> entry.getValue().toLogIn()))
                    .then(Next.kubegraft("recover"))));
      }
      Optional<Refusal> log =
          survey.read().entrySet().stream()
              .flatMap(entry ->
                  entry.getValue().member().flatMap(EtcdRemains.Member::separateLog).stream()
                      .map(wal -> separateLog(entry.getKey(), wal)))
              .findFirst();
      if (log.isPresent()) {
        return log;
      }
      return survey.read().entrySet().stream()
          .filter(entry -> entry.getValue().otherwise().isPresent())
          .findFirst()
          .map(entry ->
              new Refusal(
                  Code.ETCD_STACKED,
                  "etcd runs %s on %s; kubegraft can only recover an etcd that runs as a systemd service"
                      .formatted(entry.getValue().otherwise().orElseThrow(), entry.getKey()),
                  Next.words(
                      "follow https://etcd.io/docs/latest/op-guide/recovery/ and"
                          + " https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/")));
    }

    private static Refusal separateLog(String host, String wal) {
      return new Refusal(
          Code.RECOVERY,
          host
              + ": etcd's write-ahead log is in a separate directory, "
              + wal
              + "; kubegraft can't recover that",
          Next.words("follow https://etcd.io/docs/latest/op-guide/recovery/"));
    }

    /// A new etcd, as an installer leaves it: it has a quorum of its own, and nothing of the
    /// cluster.
    private Optional<Refusal> blank() {
      return survey.read().entrySet().stream()
          .filter(entry ->
              entry.getValue().data().filter(data -> data.leads() && data.blank()).isPresent())
          .findFirst()
          .map(entry -> {
            String folder = entry.getValue().member().orElseThrow().folder();
            return new Refusal(
                Code.RECOVERY,
                "etcd on "
                    + entry.getKey()
                    + " is running, but it is empty: it is a new one, without the cluster's data",
                Next.on(
                        entry.getKey(),
                        "systemctl stop etcd && mv %s/member %s/member.empty"
                            .formatted(folder, folder))
                    .then(Next.kubegraft("recover")));
          });
    }

    /// There is a quorum. If it is one of a single member, API servers may still have to learn
    /// that.
    private Recovery served(Optional<BackupContents> backup) {
      Optional<Map.Entry<String, EtcdRemains>> only =
          voters.count() == 1
              ? voters.alive().entrySet().stream()
                  .filter(
                      entry -> entry.getValue().data().filter(EtcdRemains.Data::leads).isPresent())
                  .findFirst()
              : Optional.empty();
      List<Step> steps =
          only.map(entry -> new RecoverySteps(spec, survey, entry.getKey()).follow(List.of(), true))
              .orElse(List.of());
      if (steps.isEmpty()) {
        return refused(
            new Refusal(
                Code.RECOVERY,
                "etcd has quorum, so there is nothing to recover",
                Next.kubegraft("status")
                    .as("shows what is wrong")
                    .then(
                        backup
                            .map(it ->
                                Next.kubegraft("restore " + Shell.word(it.file()))
                                    .as("restores the cluster from that backup"))
                            .orElse(Next.none()))));
      }
      return new Recovery(
          steps, List.of(), only.map(Map.Entry::getKey), found(), survey.silent(), List.of());
    }

    private Refusal startThem(List<String> hosts) {
      return new Refusal(
          Code.RECOVERY,
          "quorum can be regained without data loss: "
              + Many.names(hosts)
              + (hosts.size() == 1 ? " has its data" : " have their data")
              + ", and etcd needs "
              + voters.quorum()
              + " of "
              + voters.count()
              + " members",
          Next.all(
                  hosts.stream()
                      .map(host ->
                          Next.on(
                              host,
                              survey.on(host).filter(EtcdRemains::isStacked).isPresent()
                                  ? "systemctl restart kubelet; crictl ps -a --name etcd"
                                  : "systemctl start etcd; journalctl -u etcd -n 50")))
              .then(Next.kubegraft("status").as("check again afterwards")));
    }

    private Recovery fromMember(Map<String, EtcdRemains> alive, Optional<BackupContents> backup) {
      List<String> unknown =
          alive.entrySet().stream()
              .filter(
                  entry -> entry.getValue().data().flatMap(EtcdRemains.Data::revision).isEmpty())
              .map(Map.Entry::getKey)
              .toList();
      if (alive.size() > 1 && !unknown.isEmpty()) {
        return refused(
            new Refusal(
                Code.RECOVERY,
                "it is not known which of %s has the newest data: %s can't report its revision"
                    .formatted(Many.names(List.copyOf(alive.keySet())), Many.names(unknown)),
                Next.all(unknown.stream().map(host -> toTellItsRevision(host, alive)))
                    .then(Next.kubegraft("recover"))));
      }
      Map.Entry<String, EtcdRemains> best =
          alive.entrySet().stream()
              .max(
                  Comparator.comparing((Map.Entry<String, EtcdRemains> entry) ->
                          entry.getValue().data().flatMap(EtcdRemains.Data::revision).orElse(0L))
                      .thenComparing(
                          entry -> entry.getValue().data().map(EtcdRemains.Data::index).orElse(0L))
                      .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
              .orElseThrow();
      EtcdRemains.Data data = best.getValue().data().orElseThrow();
      EtcdRemains.Member member = best.getValue().member().orElseThrow();
      if (data.bytes() >= data.room()) {
        return refused(
            RecoverySteps.noRoom(best.getKey(), member.folder(), data.bytes(), data.room()));
      }
      List<Note> notes = new ArrayList<>();
      backup.ifPresent(it ->
          notes.add(
              new Note(
                  it.file()
                      + " is not used, because a member has its data. To restore it, use `kubegraft restore`"
                      + " afterwards")));
      notes.add(
          new Note(
              "the last writes are lost if they reached only the lost members; all others are kept"));
      return open(
          new RecoverySteps(spec, survey, best.getKey()).alone(),
          best.getKey(),
          notes,
          member.signs());
    }

    /// A member that answers nobody is read from a copy of its database.
    private static Next toTellItsRevision(String host, Map<String, EtcdRemains> alive) {
      Optional<EtcdRemains.Member> member =
          Optional.ofNullable(alive.get(host)).flatMap(EtcdRemains::member);
      return member.filter(EtcdRemains.Member::opensSnapshots).isPresent()
          ? Next.on(host, "df -h " + member.map(EtcdRemains.Member::folder).orElseThrow())
              .as("there must be space for a second copy of etcd's database")
          : Next.words(
              "install etcdutl from the matching etcd release in /usr/local/bin on " + host);
    }

    private Recovery fromSnapshot() {
      record Kept(String host, EtcdRemains.Member member, EtcdRemains.Snapshot snapshot) {}
      List<Kept> all =
          survey.read().entrySet().stream()
              .flatMap(entry ->
                  entry.getValue().member().stream()
                      .flatMap(member ->
                          entry.getValue().snapshots().stream()
                              .map(snapshot -> new Kept(entry.getKey(), member, snapshot))))
              .toList();
      Optional<Kept> best =
          all.stream()
              .filter(kept -> kept.snapshot().revision().isPresent())
              .max(
                  Comparator.comparing((Kept kept) -> kept.snapshot().revision().orElse(0L))
                      .thenComparing(kept -> kept.snapshot().taken())
                      .thenComparing(Kept::host, Comparator.reverseOrder()));
      Optional<Refusal> newer = newerAside(best.map(kept -> kept.snapshot().taken()).orElse(""));
      if (newer.isPresent()) {
        return refused(newer.get());
      }
      Optional<Refusal> salvage =
          Salvage.of(survey, best.flatMap(kept -> kept.snapshot().revision()).orElse(0L));
      if (salvage.isPresent()) {
        return refused(salvage.get());
      }
      if (best.isEmpty()) {
        return refused(nothingLeft(all.stream().map(Kept::host).distinct().toList()));
      }
      Kept kept = best.get();
      return open(
          new RecoverySteps(spec, survey, kept.host()).restored(kept.snapshot()),
          kept.host(),
          lostSince(kept.snapshot().taken(), kept.snapshot().revision().orElse(0L)),
          kept.member().signs());
    }

    private static List<Note> lostSince(String taken, long revision) {
      return List.of(
          new Note(
              "everything that was written after %s (revision %s) is lost"
                  .formatted(taken, revision)),
          new Note(
              "after the run, restart the kubelet on every node, so that it relists: systemctl"
                  + " restart kubelet"));
    }

    private Optional<Recovery> fromBackup(BackupContents backup) {
      String taken = backup.manifest().taken().replace('T', ' ').replace("Z", " UTC");
      List<Note> notes = new ArrayList<>(lostSince(taken, backup.manifest().revision()));
      notes.add(BackupFit.REVISION_UNKNOWN);
      survey
          .read()
          .forEach((host, remains) ->
              remains.snapshots().stream()
                  .limit(1)
                  .filter(it -> it.taken().compareTo(taken) > 0)
                  .forEach(it ->
                      notes.add(
                          new Note(
                              "%s has a newer snapshot, from %s: without --backup it is used"
                                  .formatted(host, it.taken())))));
      return newerAside(taken)
          .map(this::refused)
          .or(() ->
              survey.read().entrySet().stream()
                  .filter(host -> host.getValue().member().isPresent())
                  .min(
                      Comparator.comparing(
                          host -> !host.getValue().member().orElseThrow().opensSnapshots()))
                  .map(host ->
                      open(
                          new RecoverySteps(spec, survey, host.getKey()).restored(backup),
                          host.getKey(),
                          notes,
                          host.getValue().member().orElseThrow().signs())));
    }

    /// Data that an earlier recovery has moved aside, and that did not come to its end.
    ///
    /// @param than when the snapshot was taken that would be restored; empty for none
    private Optional<Refusal> newerAside(String than) {
      return survey.read().entrySet().stream()
          .flatMap(entry ->
              entry.getValue().aside().stream().map(aside -> Map.entry(entry.getKey(), aside)))
          .filter(entry -> entry.getValue().written().compareTo(than) > 0)
          .max(Comparator.comparing(entry -> entry.getValue().written()))
          .map(entry -> {
            String folder =
                survey
                    .on(entry.getKey())
                    .flatMap(EtcdRemains::member)
                    .map(EtcdRemains.Member::folder)
                    .orElse("/var/lib/etcd");
            String aside = entry.getValue().folder();
            return new Refusal(
                Code.RECOVERY,
                entry.getKey()
                    + " has newer data than any snapshot: an earlier recovery kept it in "
                    + aside
                    + " (last written "
                    + entry.getValue().written()
                    + ")",
                Next.on(entry.getKey(), "cp -a " + aside + "/member " + folder + "/")
                    .then(Next.kubegraft("recover").as("uses it"))
                    .then(
                        Next.on(entry.getKey(), "mv " + aside + " " + folder + ".damaged")
                            .as("alternatively, if it is corrupt")));
          });
    }

    private Refusal nothingLeft(List<String> withSnapshots) {
      boolean learner =
          survey.read().values().stream()
              .anyMatch(remains -> remains.data().filter(EtcdRemains.Data::learner).isPresent());
      String lead =
          learner
              ? "the only surviving member is a learner, which does not vote and may lack data"
              : "no reachable member has usable data";
      if (!withSnapshots.isEmpty()) {
        return new Refusal(
            Code.RECOVERY,
            lead
                + ", and no snapshot on "
                + Many.names(withSnapshots)
                + " could be opened: each is corrupt, or etcdutl is missing there",
            Next.on(
                    withSnapshots.getFirst(),
                    "etcdutl snapshot status $(ls -t /var/backups/kubegraft/*.db"
                        + " /var/backups/etcd-*/snapshot.db | head -n 1)")
                .then(Next.kubegraft("recover")));
      }
      return new Refusal(
          Code.RECOVERY,
          lead
              + ", and there is no snapshot in /var/backups/kubegraft or /var/backups/etcd-*: the"
              + " cluster can't be recovered from these hosts",
          (survey.silent().isEmpty()
                  ? Next.none()
                  : Next.words(
                      "recover the disk of one of " + Many.names(survey.silent()) + ", or"))
              .then(
                  Next.words(
                      "copy a snapshot from elsewhere to /var/backups/kubegraft/etcd-old.db on a"
                          + " host that has /etc/etcd.env"))
              .then(Next.kubegraft("recover")));
    }

    private Recovery open(List<Step> steps, String home, List<Note> notes, boolean signs) {
      List<Note> all = new ArrayList<>(notes);
      List<String> away = Stream.concat(survey.silent().stream(), elsewhere()).toList();
      if (!away.isEmpty()) {
        all.addFirst(
            new Note(
                Many.names(away)
                    + " must stay off permanently. If the members there ever start together while they can't reach "
                    + home
                    + ", they form the old cluster again, with the old data, and their clients won't"
                    + " notice. Erase their disks before you power them on"));
      }
      if (!signs) {
        all.add(
            new Note(
                "the etcd CA key (ca-key.pem) is not on "
                    + home
                    + ". The cluster can be recovered without it, but no etcd member and no control"
                    + " plane can be added until the key is back"));
      }
      return new Recovery(steps, List.of(), Optional.of(home), found(), survey.silent(), all);
    }

    /// Members that no host of the inventory has.
    private Stream<String> elsewhere() {
      return survey.etcd().members().stream()
          .filter(member -> EtcdHosts.hostOf(member, spec).isEmpty())
          .map(member -> String.join(", ", member.peerUrls()))
          .filter(url -> survey.read().values().stream().noneMatch(remains -> has(remains, url)));
    }

    private static boolean has(EtcdRemains remains, String peerUrl) {
      return remains.member().filter(member -> member.peerUrl().equals(peerUrl)).isPresent();
    }

    private Recovery refused(Refusal refusal) {
      return new Recovery(
          List.of(), List.of(refusal), Optional.empty(), found(), survey.silent(), List.of());
    }

    private List<String> found() {
      return survey.hosts().entrySet().stream()
          .map(entry -> entry.getKey() + ": " + Findings.inWords(entry.getValue()))
          .toList();
    }
  }

  /// For whoever judges how many it takes.
  static int quorum(int voters) {
    return EtcdState.quorum(voters);
  }

  /// @param survey that it was made from
  public Plan plan(EtcdSurvey survey) {
    return new Plan(steps(), refusals(), List.of(), notes(), new TreeSet<>(survey.read().keySet()));
  }
}
