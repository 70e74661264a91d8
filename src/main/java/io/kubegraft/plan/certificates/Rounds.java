package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.certificates.SharedKey;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Replaces a CA or a key, stage by stage. A gate stands before each stage, and waits for all of
/// the one before. Control planes and etcd hosts go one after the other, then workers side by side.
public final class Rounds {

  /// @param leaders host names of those whose controller manager or scheduler has the lease
  /// @param keys by control plane, if a key is rotated
  /// @param pods that ask the API, and have not been restarted for this rotation
  /// @param secrets names of those with a token, or with a certificate of the CA that goes
  public record Found(
      ClusterState state,
      CertificateSurvey certificates,
      Set<String> leaders,
      List<Rotation> rotations,
      SortedMap<String, SharedKey> keys,
      ApiPods pods,
      List<String> secrets) {

    /// A worker may answer, and still be unable to take part.
    private Found without(List<String> workers) {
      SortedMap<String, HostCertificates> read = new TreeMap<>(certificates.hosts());
      SortedMap<String, Problem> unread = new TreeMap<>(certificates.unread());
      workers.stream()
          .filter(host -> read.containsKey(host))
          .forEach(host -> {
            read.remove(host);
            unread.put(host, new Problem(Code.ROTATION, "--without names it", Next.none()));
          });
      return new Found(
          state,
          new CertificateSurvey(certificates.now(), read, unread),
          leaders,
          rotations,
          keys,
          pods,
          secrets);
    }

    Optional<Rotation> rotation(Rotated what) {
      return rotations.stream().filter(it -> it.what() == what).findFirst();
    }
  }

  private static final List<List<Phase>> PHASES =
      List.of(
          List.of(Phase.TRUST, Phase.TRUST_NODES, Phase.TRUST_PODS),
          List.of(Phase.USE, Phase.USE_NODES, Phase.USE_REST),
          List.of(Phase.DROP, Phase.DROP_NODES, Phase.DROP_REST));

  private final ClusterSpec spec;
  private final Found found;
  private final RotationRequest wanted;
  private final RotationAdmission admission;
  private final CertificateSurvey survey;
  private final String coordinator;
  private final Rotation rotation;
  private final Rotating rotating;
  private final List<Pair> holders;
  private final Workers workers;
  private final RenewalTimers timers;
  private final StepList steps = new StepList();
  private final List<Note> notes = new ArrayList<>();

  /// Workers that can't be read: those that it waits for, and those that it goes on without.
  private final List<String> awaited;

  private final List<String> absent;

  /// Hosts that have a step already: the later stages follow there, whatever their marks say.
  private final Set<String> moved = new HashSet<>();

  private List<Step> last = List.of();

  private Rounds(ClusterSpec spec, Found found, RotationRequest wanted) {
    this.spec = spec;
    this.found = found;
    this.wanted = wanted;
    this.admission = new RotationAdmission(spec, found, wanted);
    this.survey = found.certificates();
    this.coordinator = found.state().api().coordinator();
    this.rotation =
        found
            .rotation(wanted.what())
            .map(wanted::goesOnWith)
            .orElse(Rotation.begun(wanted.what(), ""));
    this.rotating =
        wanted.what().isCa()
            ? new RotatingCa(survey, rotation, core(), coordinator, found.secrets())
            : new RotatingKey(survey, rotation, found.keys(), found.secrets());
    List<String> unread =
        survey.unread().keySet().stream()
            .filter(host -> wanted.what().concernsWorkers() && takesPart(host))
            .toList();
    this.workers = Workers.of(spec, survey);
    this.timers = new RenewalTimers(survey, core(), rotation);
    this.holders = rotating.holders();
    this.awaited = unread.stream().filter(host -> !wanted.without().contains(host)).toList();
    this.absent = unread.stream().filter(wanted.without()::contains).toList();
  }

  public static Plan plan(ClusterSpec spec, Found all, RotationRequest wanted) {
    Found found =
        all.without(
            wanted.without().stream()
                .filter(host -> !new RotationAdmission(spec, all, wanted).isCore(host))
                .toList());
    Optional<Refusal> refusal = new RotationAdmission(spec, found, wanted).refusal();
    if (refusal.isPresent()) {
      return Plan.refused(refusal.get());
    }
    if (wanted.finish() && found.rotation(wanted.what()).isEmpty()) {
      return new Plan(List.of(), List.of(), List.of(), List.of(), new TreeSet<>())
          .with(new Note("no rotation of the " + wanted.what().inWords() + " is in progress"));
    }
    return new Rounds(spec, found, wanted).plan();
  }

  /// The control planes and etcd hosts that were read.
  private List<String> core() {
    return survey.hosts().keySet().stream().filter(admission::isCore).toList();
  }

  /// After the end, only those that it has ended without.
  private boolean takesPart(String host) {
    return rotation.isUnderWay()
        || (rotation.reached() == Stage.LATE && rotation.absent().contains(host));
  }

  private Plan plan() {
    List<String> deleted =
        survey.hosts().keySet().stream()
            .filter(host -> wanted.what().concernsWorkers() && takesPart(host))
            .filter(host -> workers.isDeleted(host, found.state()))
            .toList();
    if (!deleted.isEmpty()) {
      return Plan.refused(
          new Refusal(
              Code.ROTATION,
              "the Nodes of these workers were deleted, and the rotation would register them again: "
                  + Many.names(deleted),
              Next.edit("the inventory", "remove them").thenApply()));
    }
    List<String> obstacles = Stream.concat(rotating.obstacles().stream(), ofWorkers()).toList();
    if (!obstacles.isEmpty()) {
      return Plan.refused(
          new Refusal(
              Code.ROTATION,
              "the " + wanted.what().inWords() + " can't be rotated:" + Many.lines(obstacles),
              rotating.look()));
    }
    if (rotation.isUnderWay() && !rotating.hasCopies() && hasMark(source().host(), Stage.KEYS)) {
      return withoutCopies();
    }
    if (!rotation.canTurn() && !wanted.finish()) {
      notes.add(
          new Note(
              "this only finishes the rotation that started at "
                  + rotation.id()
                  + ". To start another one, run the command again afterwards"));
    }
    if (!found.rotation(wanted.what()).equals(Optional.of(rotation))) {
      once(
          Phase.TRUST,
          new TrustAction.Begin(wanted.what(), rotation.back()),
          "so that any run can resume it");
    }
    last = timers.suspend(steps.in(Phase.TRUST), last);
    keys();
    boolean finishing = wanted.finish() || !rotation.canTurn();
    for (Stage stage : rotating.stages()) {
      if (stage.round() == 3 && !finishing) {
        break;
      }
      if (stage == Stage.READY && finishing && rotation.canTurn() && isEarly()) {
        return Plan.refused(
            new Refusal(
                Code.ROTATION,
                "round 2 is not finished, so "
                    + rotation.droppedInWords()
                    + " can't be dropped yet",
                Next.kubegraft(
                    "certs rotate "
                        + wanted.what().id()
                        + (rotation.back() ? " --rollback" : ""))));
      }
      if (isAhead(stage) && stage.round() > 1 && !awaited.isEmpty()) {
        return done();
      }
      stage(stage);
    }
    if (finishing && awaited.isEmpty()) {
      end();
    }
    return done();
  }

  /// Before the first step, not in round 2.
  private Stream<String> ofWorkers() {
    if (wanted.what() != Rotated.CA) {
      return Stream.empty();
    }
    CaChange change = CaChange.among(rotation, core().stream().map(survey::of).toList());
    return survey.hosts().keySet().stream()
        .filter(host -> !admission.isCore(host) && takesPart(host))
        .flatMap(host ->
            change.toReplace(survey.of(host)).stream()
                .flatMap(it -> workers.on(host).flatMap(worker -> worker.objection(it)).stream())
                .map(why ->
                    "%s: %s. Replace it, or continue with --without %1$s".formatted(host, why)));
  }

  /// A snapshot of etcd brings back the ConfigMap of a rotation that the hosts have finished.
  private Plan withoutCopies() {
    String dropped = rotation.marks() + Stage.DROP.id();
    if (holders.stream()
        .allMatch(it ->
            survey.of(it.host()).trust().marks().stream()
                .anyMatch(mark -> mark.startsWith(dropped)))) {
      once(
          Phase.DROP_REST,
          new TrustAction.End(wanted.what()),
          "the hosts have finished this rotation; a restored snapshot brought its ConfigMap back");
      return new Plan(steps.all(), List.of(), List.of(), List.of(), spec.withJumps(steps.hosts()));
    }
    return Plan.refused(
        new Refusal(
            Code.ROTATION,
            "no host has the copies *%s and *%s any more, and this rotation needs them"
                .formatted(wanted.what().from(), wanted.what().to()),
            Next.on(source().host(), "ls -l " + Shell.word(source().key()) + "*")
                .as("restore them")
                .thenApply()));
  }

  /// This run's own connections would end with what is dropped, if it has only just replaced it.
  private boolean isEarly() {
    return isAhead(Stage.READY) || moved.stream().anyMatch(admission::isCore);
  }

  private boolean isAhead(Stage stage) {
    return rotation.reached().isBefore(stage);
  }

  private boolean hasMark(String host, Stage stage) {
    return survey.of(host).trust().marks().contains(rotation.mark(stage));
  }

  /// Who has both keys already, or else makes the new one.
  private Pair source() {
    return holders.stream()
        .min(Comparator.comparing(it -> !hasMark(it.host(), Stage.KEYS)))
        .orElseThrow();
  }

  private void keys() {
    Pair source = source();
    for (Pair holder : holders) {
      if (rotation.canTurn() && !hasMark(holder.host(), Stage.KEYS)) {
        last =
            List.of(
                steps
                    .in(Phase.TRUST)
                    .add(
                        holder.host(),
                        new TrustAction.Keys(wanted.what(), holder, source),
                        "nothing uses it yet",
                        last));
      }
    }
  }

  private void stage(Stage stage) {
    Map<String, Rotating.Task> ofCore = tasks(stage, true);
    Map<String, Rotating.Task> ofWorkers = tasks(stage, false);
    boolean any = !ofCore.isEmpty() || !ofWorkers.isEmpty();
    // What drops is checked again whenever it is taken up.
    if (isAhead(stage) || (any && stage == rotation.reached() && !stage.isBefore(Stage.DROP))) {
      gate(stage);
    }
    ofCore.forEach((host, task) -> last = List.of(turn(host, stage, task)));
    List<Step> turns = new ArrayList<>();
    ofWorkers.forEach((host, task) -> turns.add(turn(host, stage, task)));
    last = turns.isEmpty() ? last : turns;
    moved.addAll(ofCore.keySet());
    moved.addAll(ofWorkers.keySet());
    rotating
        .podsAfter()
        .filter(after ->
            stage == after
                ? any
                    || !stage.isBefore(rotation.reached())
                    || (!found.pods().evictable().isEmpty() && rotation.canTurn())
                : stage == Stage.USE && after == Stage.TRUST && isLate(turns))
        .ifPresent(_ -> pods(stage));
  }

  /// Their pods were not there to be restarted.
  private boolean isLate(List<Step> turns) {
    return !isAhead(Stage.USE)
        && turns.stream().anyMatch(step -> !hasMark(step.host(), Stage.TRUST));
  }

  /// Those that have the key first: they sign for the others. Of these the holder of a lease last.
  private Map<String, Rotating.Task> tasks(Stage stage, boolean core) {
    Set<String> signers = holders.stream().map(Pair::host).collect(Collectors.toSet());
    Map<String, Rotating.Task> tasks = new LinkedHashMap<>();
    survey.hosts().keySet().stream()
        .filter(host -> admission.isCore(host) == core && takesPart(host))
        .sorted(
            Comparator.comparing((String host) -> !signers.contains(host))
                .thenComparing(host ->
                    found
                        .state()
                        .api()
                        .holdsVirtualIp(spec.host(host).map(HostSpec::nodeName).orElse(host)))
                .thenComparing(host -> found.leaders().contains(survey.of(host).hostname())))
        .forEach(host ->
            rotating
                .task(host, stage)
                .filter(task -> isDue(host, stage, task))
                .ifPresent(task -> tasks.put(host, task)));
    return tasks;
  }

  private boolean isDue(String host, Stage stage, Rotating.Task task) {
    boolean passed = stage.isBefore(rotation.reached());
    if (admission.isCore(host) && passed && !rotation.canTurn()) {
      // An earlier stage would bring back what is dropped.
      return stage == Stage.SERVE;
    }
    // A worker that comes late learns of both in the step that replaces its certificates.
    boolean merged = !admission.isCore(host) && stage == Stage.TRUST && passed;
    return !merged && (task.undone() || moved.contains(host) || !hasMark(host, stage));
  }

  private Step turn(String host, Stage stage, Rotating.Task task) {
    boolean core = admission.isCore(host);
    return steps
        .in(phase(stage, core ? 0 : 1))
        .add(
            host,
            new TrustAction.Turn(
                wanted.what(),
                stage,
                task.headline() + task.readers().inWords(),
                source(),
                holders.stream().filter(it -> it.host().equals(host)).findFirst(),
                workers.on(host),
                task.files(),
                task.items(),
                task.readers(),
                List.of(coordinator)),
            task.readers().disruption(host),
            "round " + stage.round() + " of 3",
            last);
  }

  /// @param part of the round: servers, workers, the rest
  private static Phase phase(Stage stage, int part) {
    return PHASES.get(stage.round() - 1).get(part);
  }

  private void gate(Stage stage) {
    Phase phase = phase(stage, stage == Stage.READY || !stage.isBefore(Stage.LATE) ? 2 : 0);
    for (TrustAction action : rotating.before(stage, source())) {
      once(
          stage == Stage.USE ? Phase.TRUST_PODS : phase,
          action,
          "round " + (stage == Stage.USE ? 1 : stage.round()) + " of 3");
    }
    once(
        phase,
        new TrustAction.Gate(
            wanted.what(),
            stage,
            source(),
            survey.hosts().keySet().stream()
                .filter(host -> wanted.what().isCa() && rotating.task(host, Stage.DROP).isPresent())
                .toList(),
            absent),
        "checked on live state");
  }

  private void pods(Stage stage) {
    last =
        List.of(
            PodRestarts.step(
                steps.in(phase(stage, 2)),
                coordinator,
                new TrustAction.RestartPods(
                    Optional.of(wanted.what()),
                    wanted.what().isCa() ? survey.of(coordinator).trust().rootCa() : "",
                    wanted.eviction()),
                found.pods(),
                last));
  }

  /// A worker that was off has no token that lasts; but it has certificates.
  private void end() {
    if (!absent.isEmpty() && wanted.what().isCa()) {
      if (isAhead(Stage.LATE)) {
        gate(Stage.LATE);
      }
      last = timers.resume(steps.in(Phase.DROP_REST), last);
      notes.add(
          new Note(
              "locked out until they are up again and this updates them: " + Many.names(absent),
              List.of(),
              Next.kubegraft("certs rotate " + wanted.what().id() + " --finish")));
      return;
    }
    if (isAhead(Stage.FORGET)) {
      gate(Stage.FORGET);
    }
    List<Step> before = last;
    last =
        holders.stream()
            .map(holder ->
                steps
                    .in(Phase.DROP_REST)
                    .add(
                        holder.host(),
                        new TrustAction.Forget(wanted.what(), holder),
                        "nothing needs them",
                        before))
            .toList();
    last = timers.resume(steps.in(Phase.DROP_REST), last);
    once(Phase.DROP_REST, new TrustAction.End(wanted.what()), "the rotation is complete");
  }

  private void once(Phase phase, TrustAction action, String why) {
    last = List.of(steps.in(phase).add(coordinator, action, why, last));
  }

  private Plan done() {
    Set<String> without =
        wanted.without().stream()
            .map(name -> spec.host(name).map(HostSpec::nodeName).orElse(name))
            .collect(Collectors.toSet());
    Optional<Refusal> held =
        PodRestarts.refusal(steps.all(), found.pods(), wanted.eviction())
            .or(() ->
                rotating
                    .holdsTheEnd()
                    .or(() ->
                        PodRestarts.beforeTheDrop(found.pods(), node -> !without.contains(node))
                            .filter(_ -> !rotation.back() && !wanted.oldPods()))
                    .filter(_ -> wanted.finish() && rotation.reached() == Stage.READY));
    if (held.isPresent()) {
      return Plan.refused(held.get());
    }
    List<LeftOut> leftOut = new ArrayList<>();
    survey
        .unread()
        .forEach((host, why) -> {
          if (awaited.contains(host)) {
            leftOut.add(
                new LeftOut(
                    host,
                    why.code(),
                    "no round can finish without it, and it can't be read: " + why.what(),
                    why.next()
                        .thenApply()
                        .then(
                            Next.applyWith("--without " + String.join(",", awaited))
                                .as("if it stays off"))));
          }
        });
    if (rotation.canTurn()) {
      notes.addAll(rotating.beforeTheEnd());
      if (rotating.podsAfter().isPresent()) {
        notes.addAll(PodRestarts.notes(found.pods(), "between round 2 and --finish"));
      }
    }
    if (rotation.canTurn() && !wanted.finish()) {
      notes.add(
          new Note(
              "%s works until --finish; until then %s. Do not run Kubespray or kubeadm meanwhile"
                  .formatted(
                      rotation.droppedInWords(),
                      rotation.back()
                          ? "the same command without --rollback uses it again"
                          : "--rollback returns to it"),
              List.of(),
              Next.kubegraft("certs rotate " + wanted.what().id() + " --finish")));
    }
    CertificateRestarts.alone(steps.all(), found.state()).ifPresent(notes::add);
    return new Plan(steps.all(), List.of(), leftOut, notes, spec.withJumps(steps.hosts()));
  }
}
