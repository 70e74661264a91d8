package io.kubegraft.plan.backup;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.etcd.MemberData.RestoreMark;
import io.kubegraft.cluster.etcd.MemberData.Stage;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.plan.rolling.ApiImpact;
import io.kubegraft.plan.rolling.LastReplica;
import io.kubegraft.plan.step.BackupAction;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Takes the whole cluster back to a backup.
///
/// 1. Nothing stops before every member has its new data, and the present is in a backup.
/// 2. No data are swapped while an API server runs, and no member starts before all are swapped.
/// 3. From the first swap on, the same backup continues this restore, by the marks on the members.
///    Before it, and for any other backup, a restore begins anew; that loses nothing.
public final class RestorePlan {
  /// The revision is raised in such steps, so the plan stays the same while clients write.
  private static final long JUMP = 1_000_000_000;

  private final ClusterSpec spec;
  private final RestoreFindings found;
  private final RestoreRequest wanted;

  /// A restore of this backup that has stopped something; and the same if it is continued.
  private final Optional<RestoreMark> interrupted;

  private final Optional<RestoreMark> begun;

  /// By host, those of the restored cluster.
  private final SortedMap<String, MemberData> members = new TreeMap<>();

  /// Peer URLs of members that no host has.
  private final Set<String> homeless = new TreeSet<>();

  public RestorePlan(ClusterSpec spec, RestoreFindings found, RestoreRequest wanted) {
    this.spec = spec;
    this.found = found;
    this.wanted = wanted;
    List<RestoreMark> marks =
        found.members().read().values().stream()
            .flatMap(member -> member.restore().stream())
            .toList();
    boolean stopped =
        found.hosts().controlPlanes().stream()
            .anyMatch(host -> !found.hosts().of(host).started().containsKey("kubelet"));
    this.interrupted =
        marks.stream()
            .sorted(Comparator.comparing(RestoreMark::stage).reversed())
            .filter(mark ->
                (stopped || mark.stage() != Stage.STAGED)
                    && mark.backup().equals(wanted.backup().manifest().id())
                    && marks.stream().allMatch(other -> other.token().equals(mark.token())))
            .findFirst();
    List<String> known =
        found.members().read().values().stream().flatMap(member -> urls(member.peerUrl())).toList();
    // A member whose host has died meanwhile, and has left the inventory, is done without.
    this.begun =
        interrupted.filter(
            mark -> mark.stage() != Stage.STAGED && known.containsAll(peerUrls(mark)));
    // Where etcd does not tell, a member is whoever is set up as one.
    List<String> listed =
        interrupted
            .map(mark -> peerUrls(mark).stream().filter(known::contains).toList())
            .orElseGet(() -> found.listed().stream().flatMap(RestorePlan::urls).toList());
    homeless.addAll(listed);
    found
        .members()
        .read()
        .forEach((host, member) -> {
          if (listed.isEmpty() || urls(member.peerUrl()).anyMatch(listed::contains)) {
            members.put(host, member);
            urls(member.peerUrl()).forEach(homeless::remove);
          }
        });
  }

  private static List<String> peerUrls(RestoreMark mark) {
    return mark.peers().stream().map(peer -> peer.substring(peer.indexOf('=') + 1)).toList();
  }

  private static Stream<String> urls(String list) {
    return Stream.of(list.split(","));
  }

  public Plan plan() {
    RestoreAdmission admission = new RestoreAdmission(spec, found, wanted);
    List<Refusal> refusals = admission.always();
    if (refusals.isEmpty() && !homeless.isEmpty()) {
      refusals =
          List.of(
              RestoreAdmission.unknown(
                  "no host of the inventory has the etcd member at " + Many.names(homeless)));
    }
    if (refusals.isEmpty() && begun.isEmpty()) {
      refusals = admission.beforeBeginning(members);
    }
    if (!refusals.isEmpty()) {
      return Plan.refused(refusals);
    }
    StepList steps = new StepList();
    RestoreMark mark = begun.orElseGet(this::mark);
    List<Step> last = begun.isPresent() ? List.of() : prepare(steps, mark);
    if (begun.isEmpty()
        || members.values().stream()
            .flatMap(member -> member.restore().stream())
            .anyMatch(it -> it.stage() != Stage.SWAPPED)) {
      last = swap(steps, mark, last);
    }
    List<Step> restarted = nodes(steps, start(steps, mark, last));
    members
        .keySet()
        .forEach(host ->
            steps
                .in(Phase.RESTORE_END)
                .add(
                    host,
                    new BackupAction.End(),
                    "from then on, the same command starts a new restore",
                    restarted));
    List<LeftOut> leftOut =
        found.hosts().unread().entrySet().stream()
            .map(host ->
                new LeftOut(
                    host.getKey(),
                    host.getValue().code(),
                    "its kubelet and kube-proxy are not restarted: " + host.getValue().what(),
                    Next.on(host.getKey(), "systemctl reboot")
                        .as("after the restore, unless it is off now")))
            .toList();
    return new Plan(
        steps.all(),
        List.of(),
        leftOut,
        notes(),
        spec.withJumps(found.hosts().hosts().keySet()),
        impacts());
  }

  private RestoredPods pods() {
    return new RestoredPods(
        wanted.backup().stored(),
        found.present().map(RestoreFindings.Present::stored),
        found.pods());
  }

  private List<Impact> impacts() {
    if (begun.isPresent()) {
      return List.of();
    }
    return Stream.of(
            List.of(ApiImpact.impact("down until the control planes have started again")),
            pods().impacts(),
            difference().map(TimeDifference::impacts).orElse(List.of()))
        .flatMap(List::stream)
        .toList();
  }

  private long bump() {
    return (Math.max(0, found.revision() - wanted.backup().manifest().revision()) / JUMP + 2)
        * JUMP;
  }

  private RestoreMark mark() {
    BackupManifest manifest = wanted.backup().manifest();
    return new RestoreMark(
        manifest.id(),
        "restored-" + wanted.stamp(),
        members.values().stream()
            .flatMap(member -> urls(member.peerUrl()).map(url -> member.name() + "=" + url))
            .toList(),
        manifest.revision() + bump(),
        interrupted
            .filter(it -> it.stage() != Stage.STAGED || undo().isEmpty())
            .map(RestoreMark::undo)
            .or(() -> undo().map(RestoreRequest.Undo::file))
            .orElse(""),
        Stage.STAGED);
  }

  private Optional<RestoreRequest.Undo> undo() {
    return wanted.undo().filter(_ -> found.present().isPresent());
  }

  private Optional<TimeDifference> difference() {
    return found
        .present()
        .map(present -> new TimeDifference(wanted.backup().stored(), present.stored()));
  }

  private List<String> planes() {
    return List.copyOf(found.planes().read().keySet());
  }

  private List<Step> prepare(StepList steps, RestoreMark mark) {
    BackupContents backup = wanted.backup();
    Optional<String> serving = found.present().map(RestoreFindings.Present::host);
    List<Step> staged = new ArrayList<>();
    for (String host : members.keySet()) {
      Step sent =
          steps
              .in(Phase.RESTORE_STAGE)
              .add(
                  host,
                  new BackupAction.Send(
                      backup.file(), backup.manifest().id(), backup.snapshotBytes()),
                  "all members start with the same data",
                  List.of());
      List<String> kept =
          serving
              .filter(host::equals)
              .flatMap(_ -> difference())
              .map(it -> Stream.concat(it.newNodes().stream(), it.goneNodes().stream()).toList())
              .orElse(List.of());
      staged.add(
          steps
              .in(Phase.RESTORE_STAGE)
              .add(
                  host,
                  new BackupAction.Stage(mark, bump(), kept),
                  "this forces watchers that have seen newer data to relist",
                  List.of(sent)));
    }
    return undo()
        .map(undo ->
            List.of(
                steps
                    .in(Phase.BACKUP)
                    .add(
                        serving.orElseThrow(),
                        new BackupAction.Take(
                            backup.manifest().cluster(),
                            found.members().on(serving.orElseThrow()).orElseThrow().clientUrl(),
                            Stream.concat(planes().stream(), members.keySet().stream())
                                .distinct()
                                .toList(),
                            undo.folder(),
                            undo.series(),
                            Optional.of(wanted.stamp()),
                            Optional.empty()),
                        "restoring that file undoes this restore; --no-undo skips it",
                        staged)))
        .orElse(staged);
  }

  private List<Step> swap(StepList steps, RestoreMark mark, List<Step> after) {
    List<Step> stopped =
        planes().stream()
            .map(host ->
                steps
                    .in(Phase.RESTORE_STOP)
                    .add(
                        host,
                        new BackupAction.Stop(wanted.backup().file()),
                        new Restarts(List.of(Restarts.KUBELET, Restarts.CONTROL_PLANE), host),
                        "their caches hold data that etcd will no longer have. The API is unavailable from here on",
                        after))
            .toList();
    // Before any swap: afterwards nothing tells which pods are newer. And on all nodes before any
    // starts a pod of the backup, so that two instances of a StatefulSet's pod never overlap.
    List<Step> quiet = new ArrayList<>(stopped);
    Set<String> unchanged = pods().unchanged();
    for (String host : begun.isEmpty() ? nodes().keySet() : Set.<String>of()) {
      found
          .pods()
          .on(host)
          .filter(HostPods::hasCrictl)
          .ifPresent(own ->
              quiet.add(
                  steps
                      .in(Phase.RESTORE_PODS)
                      .add(
                          host,
                          new BackupAction.StopPods(RestoredPods.uids(own, unchanged)),
                          "after the restore, the kubelet would give them only one second to stop",
                          stopped)));
    }
    return members.keySet().stream()
        .map(host ->
            steps
                .in(Phase.RESTORE_ETCD)
                .add(
                    host,
                    new BackupAction.Swap(mark.token()),
                    new Restarts(Restarts.ETCD, host),
                    "kubegraft never deletes the old data",
                    quiet))
        .toList();
  }

  private List<Step> start(StepList steps, RestoreMark mark, List<Step> after) {
    List<Step> started = new ArrayList<>();
    for (String host : members.keySet()) {
      started.add(
          steps
              .in(Phase.RESTORE_ETCD)
              .add(
                  host,
                  new BackupAction.Start(),
                  "all members have the restored data by then",
                  started.isEmpty() ? after : List.of(started.getLast())));
    }
    StoredKeys stored = wanted.backup().stored();
    // A rotation of that time is of no use if the hosts have other keys by now.
    Set<String> ofRuns =
        Stream.concat(
                Stream.of("kubegraft", "kubegraft-reboot"),
                Stream.of(Rotated.values())
                    .filter(key ->
                        found.planes().read().values().stream()
                            .anyMatch(plane -> wanted.fit().differs(key, plane)))
                    .map(Rotation::configMap))
            .map("kube-system/"::concat)
            .collect(Collectors.toSet());
    List<String> locks =
        Stream.concat(
                stored.of("leases").stream(),
                stored.of("configmaps").stream().filter(key -> !key.endsWith("/kubegraft")))
            .filter(key -> ofRuns.contains(StoredKeys.name(key)))
            .toList();
    List<Step> settled =
        members.keySet().stream()
            .map(host ->
                steps
                    .in(Phase.RESTORE_ETCD)
                    .add(
                        host,
                        new BackupAction.Settle(members.size(), mark.revision(), locks),
                        "a snapshot includes the alarms that were active when it was taken",
                        started))
            .toList();
    return planes().stream()
        .map(host ->
            steps
                .in(Phase.RESTORE_START)
                .add(host, new BackupAction.Serve(false), "etcd is serving by then", settled))
        .toList();
  }

  /// By host, the nodes whose kubelets run, or are started with their control plane.
  private Map<String, String> nodes() {
    Map<String, String> nodes = new LinkedHashMap<>();
    found
        .hosts()
        .hosts()
        .forEach((host, has) ->
            has.node()
                .filter(_ ->
                    has.isControlPlane()
                        || has.started().containsKey("kubelet")
                        || has.trust().marks().contains(HostPods.KUBELET_STOPPED))
                .ifPresent(node -> nodes.put(host, node)));
    return nodes;
  }

  private List<Step> nodes(StepList steps, List<Step> serving) {
    List<Step> all = new ArrayList<>(serving);
    nodes()
        .forEach((host, node) -> {
          boolean worker = !planes().contains(host);
          all.add(
              steps
                  .in(Phase.RESTORE_NODES)
                  .add(
                      host,
                      new BackupAction.RestartNode(node, planes().getFirst(), worker),
                      new Restarts(
                          worker ? List.of(Restarts.KUBELET, "kube-proxy") : List.of("kube-proxy"),
                          host),
                      "otherwise pods and rules remain that the API no longer has",
                      serving));
        });
    // Separate steps: a wait must not take the place of a kubelet that is still stopped.
    List<String> replaced = begun.isPresent() ? List.of() : pods().replacedDaemonSets();
    Map<String, Step> own =
        all.stream().collect(Collectors.toMap(Step::host, step -> step, (_, later) -> later));
    nodes()
        .forEach((host, node) ->
            all.add(
                steps
                    .in(Phase.RESTORE_NODES)
                    .add(
                        host,
                        new BackupAction.AwaitPods(node, planes().getFirst(), replaced),
                        "the restore is not complete while DNS or the pod network is down",
                        List.of(StepList.of(own, host)))));
    return all;
  }

  private List<Note> notes() {
    if (begun.isPresent()) {
      return List.of(
          new Note(
              "this resumes the restore that started at %s. Anything written since its members started is kept"
                  .formatted(begun.get().token().replace("restored-", ""))));
    }
    BackupManifest manifest = wanted.backup().manifest();
    List<Note> notes =
        new ArrayList<>(
            List.of(
                new Note(
                    "cluster %s is restored to %s"
                        .formatted(manifest.cluster(), manifest.taken()))));
    notes.addAll(
        difference()
            .map(TimeDifference::notes)
            .orElse(
                List.of(
                    new Note(
                        "etcd is not serving, so the current state can be neither compared nor backed up; the"
                            + " members' data is only moved aside. The members will be those on "
                            + Many.names(members.keySet())
                            + ": any other must stay off"))));
    Set<String> then = new TreeSet<>(wanted.backup().stored().names("nodes"));
    difference().ifPresent(it -> it.goneNodes().forEach(key -> then.remove(StoredKeys.name(key))));
    pods().withoutCrictl().ifPresent(notes::add);
    if (LastReplica.resetsReadiness(manifest.kubernetes())) {
      notes.add(
          new Note(
              "the kubelets restart together. Before Kubernetes 1.35, their pods with a readiness probe are then not ready for a few seconds"));
    }
    Set<String> running = Set.copyOf(nodes().values());
    Set<String> now =
        new TreeSet<>(
            found
                .present()
                .<Collection<String>>map(present -> present.stored().names("nodes"))
                .orElse(running));
    named(
            then,
            node -> !now.contains(node) && !running.contains(node),
            "these nodes were removed after the backup, or are unreachable. They reappear and"
                + " become NotReady; `kubegraft remove NAME --offline` removes one again")
        .ifPresent(notes::add);
    named(
            now,
            node -> !running.contains(node),
            "the kubelets of these nodes are stopped or unreachable. Afterwards, reboot those"
                + " that are running")
        .ifPresent(notes::add);
    named(
            now,
            node -> found.present().isEmpty() && !then.contains(node),
            "these nodes joined after the backup. They register again, without the labels and"
                + " taints that were added later, and may get another pod CIDR: reboot them afterwards")
        .ifPresent(notes::add);
    if (found.revision() < manifest.revision()) {
      notes.add(BackupFit.REVISION_UNKNOWN);
    }
    notes.addAll(wanted.fit().notes(found.planes().read().values()));
    notes.add(
        new Note(
            "the pod network, operators and other pods that watch the API are forced to relist,"
                + " and are not restarted. Restart those that keep their own state"));
    return notes;
  }

  private static Optional<Note> named(Set<String> nodes, Predicate<String> which, String what) {
    return Optional.of(nodes.stream().filter(which).toList())
        .filter(names -> !names.isEmpty())
        .map(names -> new Note(what + ": " + Many.names(names)));
  }

  /// The backup that undoes it.
  public Optional<String> undoFile() {
    return Optional.of(begun.orElseGet(this::mark).undo()).filter(file -> !file.isEmpty());
  }
}
