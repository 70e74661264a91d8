package io.kubegraft.report;

import io.kubegraft.cluster.Availability;
import io.kubegraft.cluster.Availability.Change;
import io.kubegraft.cluster.Availability.Felt;
import io.kubegraft.cluster.Availability.Figures;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.plan.PlannedStory;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Handling;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.run.Event;
import io.kubegraft.run.RunFolder;
import io.kubegraft.view.cluster.ControlPlaneProof;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.cluster.ProofText;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.run.JsonView;
import io.kubegraft.view.run.RunLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// A run that is played by a fixed clock, and leaves the files that a real one leaves, written by
/// the same writers.
public final class Played {
  public static final Instant START = Instant.parse("2026-03-01T10:00:00Z");
  public static final String ID = "20260301-100000-9330";

  private final PlannedStory story;
  private final Map<String, Problem> failing = new HashMap<>();
  private final RunLog log = new RunLog();
  private final List<Event> events = new ArrayList<>();
  private final Map<String, Instant> ends = new HashMap<>();
  private final Set<String> undone = new TreeSet<>();
  private String by = "root@deploy";
  private Optional<Duration> cut = Optional.empty();
  private Optional<Diagram> seen = Optional.empty();
  private Instant alone = START;

  private Played(PlannedStory story) {
    this.story = story;
  }

  public static Played of(PlannedStory story) {
    return new Played(story);
  }

  Played by(String user) {
    by = user;
    return this;
  }

  public Played failing(String step, Problem problem) {
    failing.put(step, problem);
    return this;
  }

  /// What the cluster looked like after it.
  Played seen(Diagram after) {
    seen = Optional.of(after);
    return this;
  }

  /// Nothing is written any more from then on.
  Played cutAfter(Duration time) {
    cut = Optional.of(time);
    return this;
  }

  /// @return the run's folder
  public Path in(Path root) throws IOException {
    Path folder = Files.createDirectories(root.resolve(ID));
    play();
    Diagram before = Diagram.of(story.spec(), story.state(), Optional.of("https://localhost:6443"));
    RunContext setting =
        new RunContext(
            by,
            "-i examples/4-add-etcd.ini",
            "kubegraft 1.0",
            "apply --inventory examples/4-add-etcd.ini --accept-even",
            "kubegraft apply -i examples/4-add-etcd.ini   # goes on",
            before,
            before.after(story.spec(), story.plan()),
            seen);
    Files.writeString(folder.resolve(RunFolder.SETTING), setting.json());
    Files.writeString(
        folder.resolve(RunFolder.PLAN),
        PlanJson.render(story.plan(), Operator.unknown(), Optional.empty()));
    Instant end = events.getLast().at();
    Instant last = cut.map(START::plus).orElse(end);
    List<Line> lines = new ArrayList<>();
    events.forEach(
        event -> lines.add(new Line(event.at(), JsonView.line(event, Operator.unknown()))));
    if (watches()) {
      for (Instant at = START.plusSeconds(1); !at.isAfter(end); at = at.plusSeconds(1)) {
        lines.add(new Line(at, JsonView.line(at, moment(at))));
      }
    }
    StringBuilder journal = new StringBuilder();
    lines.stream()
        .filter(line -> !line.at().isAfter(last))
        .sorted(Comparator.comparing(Line::at))
        .forEach(line -> journal.append(line.text()).append('\n'));
    if (cut.isPresent()) {
      journal.append("{\"event\":\"step-pro");
    } else {
      Files.writeString(
          folder.resolve(RunFolder.PROOF), ProofText.json(proof(end), Operator.unknown()));
    }
    Files.writeString(folder.resolve(RunFolder.JOURNAL), journal);
    return folder;
  }

  private record Line(Instant at, String text) {}

  private boolean watches() {
    return story.plan().steps().stream().anyMatch(step -> step.action() instanceof EtcdAction);
  }

  private void play() {
    events.add(new Event.RunStarted(START, ID, story.plan()));
    story.plan().steps().forEach(this::step);
    events.sort(Comparator.comparing(Event::at));
    events.forEach(log);
    Instant end = events.getLast().at();
    List<String> newcomers = story.plan().newcomers();
    List<String> failed =
        failing.keySet().stream().map(id -> id.substring(id.indexOf('/') + 1)).toList();
    List<String> good =
        newcomers.stream()
            .filter(host ->
                story.plan().steps().stream()
                    .filter(step ->
                        step.host().equals(host)
                            && step.action().handling().purpose() == Handling.Purpose.CHANGES_HOST)
                    .noneMatch(step -> undone.contains(step.id())))
            .toList();
    events.add(
        new Event.RunFinished(
            end,
            new Event.RunResult(
                failing.isEmpty()
                    ? Event.Outcome.DONE
                    : good.isEmpty() ? Event.Outcome.FAILED : Event.Outcome.PARTIAL,
                good,
                story.plan().leavers().stream().filter(host -> !failed.contains(host)).toList(),
                failed,
                newcomers.stream()
                    .filter(host -> !good.contains(host) && !failed.contains(host))
                    .toList(),
                List.of(),
                List.copyOf(story.plan().opens()),
                Duration.between(START, end))));
  }

  private void step(Step step) {
    Instant begin =
        step.after().stream()
            .map(id -> ends.getOrDefault(id, START))
            .max(Comparator.naturalOrder())
            .orElse(START);
    Optional<String> without = step.after().stream().filter(undone::contains).findFirst();
    if (without.isPresent()) {
      undone.add(step.id());
      ends.put(step.id(), begin);
      events.add(new Event.StepSkipped(begin, step, without.get() + " was not done"));
      return;
    }
    boolean goesAlone = !(step.disrupts() instanceof Disruption.None);
    begin = goesAlone && alone.isAfter(begin) ? alone : begin;
    Duration took = took(step);
    Instant end = begin.plus(took);
    alone = goesAlone ? end : alone;
    ends.put(step.id(), end);
    events.add(new Event.StepStarted(begin, step));
    events.add(new Event.StepProgress(begin.plus(took.dividedBy(2)), step, "half of it", 0, 0));
    if (failing.containsKey(step.id())) {
      undone.add(step.id());
      events.add(new Event.StepFailed(end, step, failing.get(step.id()), took));
    } else {
      boolean changed = !step.action().kind().equals("proxy");
      events.add(new Event.StepDone(end, step, changed, changed ? "all of it" : "", took));
    }
  }

  private static Duration took(Step step) {
    return Duration.ofMillis(
        switch (step.action().kind()) {
          case "files" -> 8_000;
          case "etcd-files" -> 4_900;
          case "etcd-certificates" -> 4_600;
          case "images" -> 6_700;
          case "learner" -> 6_800;
          case "join" -> step.action() instanceof ControlPlaneAction ? 10_100 : 1_300;
          case "apiserver" -> 7_800;
          case "kubelet" -> 2_900;
          default -> 450;
        });
  }

  private Availability moment(Instant at) {
    List<Felt> servers = new ArrayList<>();
    servers.add(felt("API server of k8s-node1", at, isAt(at, "apiserver/k8s-node1")));
    for (String host : List.of("k8s-node2", "k8s-node3")) {
      if (isDone("join/" + host) && ends.getOrDefault("join/" + host, START).isBefore(at)) {
        servers.add(felt("API server of " + host, at, false));
      }
    }
    servers.add(felt("etcd member etcd1", at, false));
    return new Availability(
        Duration.ofSeconds(1),
        servers,
        List.of(
            felt("API client that tries the next", at, false),
            felt("etcd client that tries the next", at, false)),
        0);
  }

  private boolean isDone(String step) {
    return ends.containsKey(step) && !undone.contains(step);
  }

  private boolean isAt(Instant at, String step) {
    Instant end = ends.getOrDefault(step, START);
    return isDone(step) && at.isAfter(end.minusSeconds(6)) && !at.isAfter(end.minusSeconds(1));
  }

  private static Felt felt(String name, Instant at, boolean down) {
    long millis = 2 + (at.getEpochSecond() * 7 + name.length() * 3L) % 23;
    return new Felt(
        name,
        down ? Change.RESTARTED : Change.NONE,
        new Figures(5, down ? 4 : 0, 0, Duration.ofMillis(down ? 1_900 : millis)),
        new Figures(5, down ? 5 : 0, 0, Duration.ofMillis(down ? 2_400 : 3 * millis)));
  }

  private Proof proof(Instant end) {
    Event.RunResult result = ((Event.RunFinished) events.getLast()).result();
    List<Node> nodes = new ArrayList<>(story.state().nodes());
    result.grafted().forEach(host -> nodes.add(node(host, end)));
    Optional<ControlPlaneProof> controlPlaneProof =
        watches()
            ? Optional.of(
                new ControlPlaneProof(
                    Optional.of(etcd()),
                    Map.of(),
                    Optional.of(story.state().api().servers()),
                    Optional.empty()))
            : Optional.empty();
    return new Proof(
        result,
        log.entries(),
        nodes,
        result.grafted(),
        controlPlaneProof,
        List.of(),
        end,
        failing.isEmpty() ? Next.none() : Next.apply());
  }

  private EtcdState etcd() {
    List<EtcdMember> members = new ArrayList<>(story.state().etcd().members());
    EtcdMember first = members.getFirst();
    for (String host : story.plan().newcomers()) {
      if (isDone("promote/" + host)) {
        String number = host.substring(host.length() - 1);
        members.add(
            new EtcdMember(
                "id" + number,
                "etcd" + number,
                List.of("https://10.200.70.1" + number + ":2380"),
                List.of("https://10.200.70.1" + number + ":2379"),
                false,
                false,
                first.health(),
                first.dbSize(),
                first.raftIndex(),
                first.version()));
      }
    }
    return new EtcdState(story.state().etcd().clusterIds(), members, first.health());
  }

  private Node node(String host, Instant now) {
    Node like = story.state().nodes().getLast();
    return new Node(
        host,
        Set.of(host),
        Optional.empty(),
        like.ready(),
        false,
        Map.of(),
        List.of(),
        like.kubeletVersion(),
        like.containerRuntime(),
        like.architecture(),
        like.osImage(),
        like.kernel(),
        "machine-" + host,
        "uuid-" + host,
        now);
  }
}
