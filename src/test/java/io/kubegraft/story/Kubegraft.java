package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// `./kubegraft` in the lab's network, as an operator starts it, with a state folder of its own.
final class Kubegraft {
  private final Lab lab;
  private final Path state;
  private final Map<String, String> environment = new HashMap<>();

  /// Variables that the lab's own scripts must not see.
  private final List<String> own = new ArrayList<>();

  /// Folders of runs that were there when the last one was started.
  private final Set<Path> before = new HashSet<>();

  private String launcher = "./kubegraft";

  Kubegraft(Lab lab, Path state) {
    this.lab = lab;
    this.state = state;
    lab.states().add(state);
    environment.put("XDG_STATE_HOME", state.toString());
    environment.put("KUBEGRAFT_NO_BUILD", "1");
    environment.put("NO_COLOR", "1");
  }

  /// The same with one more environment variable.
  Kubegraft with(String variable, String value) {
    Kubegraft other = new Kubegraft(lab, state);
    other.environment.putAll(environment);
    other.environment.put(variable, value);
    other.own.addAll(own);
    other.launcher = launcher;
    return other;
  }

  /// From now on it keeps downloads there.
  Kubegraft caching(Path folder) {
    own.add("XDG_CACHE_HOME=" + folder);
    return this;
  }

  /// From now on it runs the build of another checkout.
  Kubegraft from(Path checkout) {
    launcher = checkout.resolve("kubegraft").toString();
    return this;
  }

  /// Joins two parts of a command line.
  static String[] words(List<String> first, String... more) {
    return Stream.concat(first.stream(), Stream.of(more)).toArray(String[]::new);
  }

  /// For a cluster on all six hosts. They share the processors, so a request that takes 2 s has not
  /// failed.
  static String[] onSixHosts(String inventory, String... words) {
    return words(List.of(words), "--timeout-factor=3", "-i", inventory);
  }

  LocalProgram.Running start(String... words) {
    before.clear();
    before.addAll(runs());
    // Whoever runs the tests in the background has SIGINT ignored, and so would their children.
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT"));
    command.addAll(own);
    command.add(launcher);
    command.addAll(List.of(words));
    return lab.in(environment, command);
  }

  LocalProgram.Ended run(String... words) {
    return start(words).await();
  }

  /// A run, what it left behind, and the hosts whose sshd saw it.
  record Watched(LocalProgram.Ended ended, Set<String> opened) {
    String said() {
      return ended.said();
    }

    String oneLine() {
      return ended.oneLine();
    }
  }

  /// Runs to its end with the oracle at its side, and asks all six sshd afterwards.
  Watched watched(String... words) {
    return watched(_ -> {}, words);
  }

  /// @param meanwhile done while it runs
  Watched watched(Consumer<LocalProgram.Running> meanwhile, String... words) {
    Instant begin = Instant.now();
    LocalProgram.Ended ended;
    try (Oracle _ = new Oracle(lab)) {
      LocalProgram.Running running = start(words);
      meanwhile.accept(running);
      ended = running.await();
    }
    return new Watched(ended, lab.openedSince(begin));
  }

  /// `apply --yes`, watched, and with this exit code.
  Watched apply(int exit, String... words) {
    List<String> all = new ArrayList<>(List.of("apply", "--yes"));
    all.addAll(List.of(words));
    Watched watched = watched(all.toArray(String[]::new));
    assertThat(watched.ended().exit()).as("%s", watched.ended()).isEqualTo(exit);
    return watched;
  }

  /// As soon as the member on this host has noticed that the others are gone.
  void recover(String host, String inventory) {
    Lab.until(
        "a way to recover",
        Duration.ofSeconds(90),
        () -> run("recover", "--plan", "-i", inventory).exit() == 0);
    run("recover", "--confirm", host, "-i", inventory).mustBeOk();
  }

  /// Starts a run and ends it without warning once its journal tells that such a step is at `text`.
  void killedAt(String kind, String text, String... words) {
    killed("step-" + (text.isEmpty() ? "started" : "progress"), kind, text, words);
  }

  /// The same, right after such a step is done.
  void killedAfter(String kind, String... words) {
    killed("step-done", kind, "", words);
  }

  private void killed(String event, String kind, String text, String... words) {
    LocalProgram.Running running = start(words);
    awaitEvent(running, event, kind, text);
    running.signal("KILL");
    assertThat(running.await().exit()).isEqualTo(128 + 9);
  }

  /// The journal of the run that was just started, from its first line.
  JournalTail tail() {
    return new JournalTail(() ->
        runs().stream()
            .filter(run -> !before.contains(run))
            .findFirst()
            .map(run -> run.resolve("events.jsonl")));
  }

  /// Waits until the journal of the run that was just started has such a line.
  void awaitEvent(LocalProgram.Running running, String event, String kind, String text) {
    awaitEvent(running, event, kind, line -> line.contains(text));
  }

  void awaitEvent(
      LocalProgram.Running running, String event, String kind, Predicate<String> wanted) {
    String what = event + " of " + kind;
    Optional<String> found =
        tail()
            .await(
                running.process(),
                what,
                Duration.ofMinutes(3),
                line ->
                    line.contains("\"event\":\"" + event + "\"")
                        && line.contains("\"kind\":\"" + kind + "\"")
                        && wanted.test(line));
    assertThat(found).as("%s, before it exited: %s", what, running.said()).isPresent();
  }

  /// Folders of runs that have a journal.
  private List<Path> runs() {
    Path runs = state.resolve("kubegraft/runs");
    if (!Files.isDirectory(runs)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(runs)) {
      return folders
          .filter(folder -> Files.isRegularFile(folder.resolve("events.jsonl")))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// The folder of the last run.
  Path lastRun() {
    return runs().getLast();
  }

  /// The hosts that the plan of the last run named.
  List<String> plannedToOpen() {
    List<String> hosts = new ArrayList<>();
    json(LocalProgram.read(lastRun().resolve("plan.json")))
        .path("opens")
        .forEach(host -> hosts.add(host.asText()));
    return hosts;
  }

  /// The journal of the last run, every line parsed: a line that is not whole fails here.
  List<JsonNode> journal() {
    return LocalProgram.read(lastRun().resolve("events.jsonl"))
        .lines()
        .map(Kubegraft::json)
        .toList();
  }

  static JsonNode json(String text) {
    try {
      return new ObjectMapper().readTree(text);
    } catch (JsonProcessingException e) {
      throw new AssertionError("not JSON: " + text, e);
    }
  }
}
