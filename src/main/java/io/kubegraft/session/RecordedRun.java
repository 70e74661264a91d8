package io.kubegraft.session;

import io.kubegraft.cluster.Availability;
import io.kubegraft.cluster.rolling.Downtime;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.graft.step.Work;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.remote.Fleet;
import io.kubegraft.run.ApplicationWatch;
import io.kubegraft.run.Brake;
import io.kubegraft.run.Event;
import io.kubegraft.run.Forecast;
import io.kubegraft.run.Lanes;
import io.kubegraft.run.PastTimes;
import io.kubegraft.run.RunFolder;
import io.kubegraft.run.Runner;
import io.kubegraft.run.TimeWindow;
import io.kubegraft.run.Watch;
import io.kubegraft.view.cluster.Proof;
import io.kubegraft.view.cluster.ProofText;
import io.kubegraft.view.plan.PlanJson;
import io.kubegraft.view.run.Progress;
import io.kubegraft.view.run.RunLog;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// One run, from its folder to its exit code: who does the steps, who is told, and what is kept.
public final class RecordedRun implements AutoCloseable {
  private final OutputFormat output;
  private final Operator operator;
  private final Interruption interruption;
  private final RunFolder folder;
  private final Logs.Kept logs;
  private final Reporting reporting;
  private final Journal journal;
  private final RunLog log = new RunLog();
  private Optional<Downtime> downtime = Optional.empty();

  /// What steps are done with, and what holds them back.
  ///
  /// @param inTheWay asked before each step; once it names something, no further step is started
  /// @param guard looks at the cluster right before a step changes anything
  /// @param watch what clients feel meanwhile, where that is watched
  public record Means(
      Fleet fleet,
      int forks,
      Function<Step, Work> works,
      Lanes lanes,
      Supplier<Optional<String>> inTheWay,
      Consumer<Step> guard,
      Optional<Watch> watch,
      Optional<ApplicationWatch> applications) {}

  /// @param root where runs are kept
  public RecordedRun(Path root, OutputFormat output, Operator operator) {
    this.output = output;
    this.operator = operator;
    this.folder = RunFolder.create(root, Instant.now());
    this.logs = Logs.keepIn(folder.path().resolve(RunFolder.LOG));
    this.reporting = new Reporting(folder, operator);
    this.journal = new Journal(folder, operator);
    this.interruption = new Interruption();
  }

  public String id() {
    return folder.id();
  }

  /// @param before draws the cluster as it is, if that can be done
  public void begin(ClusterSpec spec, Plan plan, Optional<Supplier<Diagram>> before) {
    folder.write(RunFolder.PLAN, PlanJson.renderWithFiles(plan, operator, Optional.empty()));
    before.ifPresent(drawn -> reporting.begin(spec, drawn, plan));
  }

  public Event.RunResult carryOut(Plan plan, PastTimes past, Means means, Stops stops) {
    Instant begin = Instant.now();
    Optional<Watch> watch = means.watch();
    watch.ifPresent(open -> open.tell(journal::felt));
    Forecast forecast = new Forecast(plan, past);
    Optional<TimeWindow> window =
        stops
            .until()
            .map(end -> new TimeWindow(plan, past, end.toInstant(), InstantSource.system()));
    try (Progress view =
        Views.choose(
            output.format(), System.getenv(), operator, Forecasts.gauges(forecast, watch))) {
      Consumer<Event> watching =
          event -> {
            watch.ifPresent(open -> open.accept(event));
            window.ifPresent(open -> open.accept(event));
            means.applications().ifPresent(open -> open.accept(event));
          };
      Consumer<Event> events =
          journal.andThen(log).andThen(watching).andThen(forecast).andThen(view);
      Supplier<Optional<String>> inTheWay = () -> journal.trouble().or(means.inTheWay());
      Runner runner =
          new Runner(means.works(), means.lanes(), means.forks(), inTheWay, means.guard(), events);
      interruption.stops(runner, view::say);
      events.accept(new Event.RunStarted(begin, id(), plan));
      Brake brake =
          step -> window.flatMap(open -> open.before(step)).or(() -> new Pauses(view).before(step));
      Map<String, Runner.HostEnd> ends =
          runner.run(plan, brake, Executors.newVirtualThreadPerTaskExecutor());
      downtime = means.applications().map(ApplicationWatch::downtime);
      Duration took = Duration.between(begin, Instant.now());
      Event.RunResult result = Results.of(ends, plan, log.undone(), means.fleet().opened(), took);
      events.accept(new Event.RunFinished(Instant.now(), result));
      return result;
    }
  }

  boolean did(Step step) {
    return !log.undone().contains(step.id());
  }

  /// Reads the cluster once more.
  ///
  /// @param goesOn what is next
  Proof prove(Session session, Event.RunResult result, Optional<Availability> felt, Next goesOn) {
    return new Proving(session).prove(log, result, felt, goesOn);
  }

  /// The same for a cluster that was down when the run began, and may still be.
  ///
  /// @param next what goes on from there
  Proof proveFromAnOutage(Supplier<Session> opening, Event.RunResult result, Next next) {
    try (Session session = opening.get()) {
      reporting.seen(session);
      return new Proving(session).proveRecovery(log, result, next);
    } catch (DownException e) {
      return withoutCluster(result, List.of("the cluster: " + e.advice().headline()), next);
    }
  }

  Proof withoutCluster(Event.RunResult result, List<String> unread, Next next) {
    return new Proof(
        result, log.entries(), List.of(), List.of(), Optional.empty(), unread, Instant.now(), next);
  }

  /// Shows the proof, and writes the report.
  ///
  /// @param reader for whom its commands are written
  /// @param lost why the cluster's lock is no longer ours
  /// @return the exit code
  public int end(Proof read, Operator reader, boolean verbose, Supplier<Optional<String>> lost) {
    Event.RunResult result = read.result();
    Proof proof = read.with(downtime);
    output.print(format ->
        switch (format) {
          case TEXT ->
              ProofText.render(
                  proof, Views.look(Terminal.Stream.OUT, System.getenv(), reader), verbose);
          case JSON -> ProofText.json(proof, reader);
        });
    StoppedException.ifNotWritten(journal, result);
    reporting.end(proof, output.people());
    StoppedException.ifLost(lost, result);
    return Results.exitCode(result);
  }

  /// The interruption last: an interrupted run still gets to say what it did.
  @Override
  public void close() {
    try (interruption;
        folder) {
      logs.close();
    }
  }
}
