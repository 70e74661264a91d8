package io.kubegraft.report;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kubegraft.cluster.Availability.Change;
import io.kubegraft.cluster.Availability.Figures;
import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.run.RunFolder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Reads a run's folder, line by line of its journal. What a killed run has left half written is
/// passed over, and so is what a later version may write. For one thread.
public final class RunReader {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;
  private final Map<String, KeptStep> steps = new LinkedHashMap<>();
  private final Map<String, List<ClientAvailability.Moment>> moments = new LinkedHashMap<>();
  private final Map<String, Change> changes = new HashMap<>();
  private final Set<String> clients = new HashSet<>();
  private final Set<String> endpoints = new HashSet<>();
  private Instant began;
  private Instant last;
  private JsonNode plan = MissingNode.getInstance();
  private JsonNode result = MissingNode.getInstance();

  /// How much of the journal has been read, in bytes.
  private long read;

  public RunReader(Path folder) {
    this.folder = folder;
    this.began = RunFolder.created(folder);
    this.last = began;
  }

  /// @throws RunFolder.UnusableException if its journal can't be read
  public static KeptRun read(Path folder) {
    return new RunReader(folder).now();
  }

  /// The run as it is now. Of its journal only what was added since the last time is read.
  ///
  /// @throws RunFolder.UnusableException if its journal can't be read
  public KeptRun now() {
    // Asked first: a run that ends in between has then written its end.
    boolean atWork = RunFolder.isAtWork(folder);
    try {
      readOn(atWork);
      return new KeptRun(
          folder,
          ending(atWork),
          Optional.of(document(RunFolder.SETTING)).filter(JsonNode::isObject).map(RunContext::of),
          began,
          last,
          plan,
          steps.values().stream().map(this::soFar).toList(),
          felt(),
          result,
          document(RunFolder.PROOF));
    } catch (IOException e) {
      throw RunFolder.unusable("the run in " + folder + " can't be read", e);
    }
  }

  /// @param atWork then what comes after the last whole line is still being written
  private void readOn(boolean atWork) throws IOException {
    Path journal = folder.resolve(RunFolder.JOURNAL);
    if (!Files.exists(journal)) {
      return;
    }
    try (InputStream in = Files.newInputStream(journal)) {
      in.skipNBytes(read);
      byte[] more = in.readAllBytes();
      int end = more.length;
      while (atWork && end > 0 && more[end - 1] != '\n') {
        end--;
      }
      read += end;
      new String(more, 0, end, StandardCharsets.UTF_8).lines().forEach(line -> event(tree(line)));
    }
  }

  /// What was at work when the last was heard was so until then.
  private KeptStep soFar(KeptStep step) {
    return step.state() == KeptStep.State.AT_WORK ? step.at(step.text(), last) : step;
  }

  private Ending ending(boolean atWork) {
    Optional<Ending> told = Ending.of(result.path("outcome").asText());
    if (told.isPresent()) {
      return told.get();
    }
    if (atWork) {
      return Ending.RUNNING;
    }
    return plan.isMissingNode() ? Ending.NOTHING : Ending.CUT_OFF;
  }

  private JsonNode document(String name) throws IOException {
    Path file = folder.resolve(name);
    return Files.exists(file) ? tree(Files.readString(file)) : MissingNode.getInstance();
  }

  private static JsonNode tree(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return MissingNode.getInstance();
    }
  }

  private void event(JsonNode event) {
    Optional<Instant> at = instant(event.path("at").asText());
    if (at.isEmpty()) {
      return;
    }
    last = at.get();
    switch (event.path("event").asText()) {
      case "run-started" -> {
        began = last;
        plan = event.path("plan");
        plan.path("steps").forEach(this::planned);
      }
      case "run-finished" -> result = event;
      case "felt" -> felt(event);
      default ->
          steps.computeIfPresent(event.path("step").asText(), (_, step) -> told(step, event));
    }
  }

  static Optional<Instant> instant(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (java.time.format.DateTimeParseException e) {
      return Optional.empty();
    }
  }

  private void planned(JsonNode step) {
    steps.put(
        step.path("id").asText(),
        new KeptStep(
            step.path("id").asText(),
            step.path("host").asText(),
            step.path("kind").asText(),
            step.path("what").asText(),
            step.path("why").asText(),
            disrupts(step.path("disrupts")),
            KeptStep.State.PLANNED,
            began,
            began,
            "",
            "",
            ""));
  }

  private static String disrupts(JsonNode disruption) {
    String what = disruption.path("what").asText();
    return switch (disruption.path("kind").asText()) {
      case "restart" -> "restarts " + what + " on " + disruption.path("host").asText();
      case "evict" ->
          "evicts pods of " + String.join(", ", KeptRun.texts(disruption.path("workloads")));
      case "membership" -> "changes etcd: " + what;
      default -> "";
    };
  }

  private KeptStep told(KeptStep step, JsonNode event) {
    return switch (event.path("event").asText()) {
      case "step-started" -> step.started(last);
      case "step-progress" -> step.at(event.path("text").asText(), last);
      case "step-done" ->
          event.path("changed").asBoolean()
              ? step.ended(KeptStep.State.DONE, last, event.path("detail").asText())
              : step.ended(KeptStep.State.UNCHANGED, last, event.path("detail").asText());
      case "step-failed" ->
          step.failed(
              last,
              event.path("problem").asText(),
              event.path("code").asText(),
              event.path("next").asText());
      case "step-skipped" ->
          step.ended(KeptStep.State.SKIPPED, last, event.path("because").asText());
      default -> step;
    };
  }

  /// API servers, etcd's members, then clients.
  private List<ClientAvailability> felt() {
    return moments.entrySet().stream()
        .map(each ->
            new ClientAvailability(
                each.getKey(),
                clients.contains(each.getKey()),
                changes.getOrDefault(each.getKey(), Change.NONE),
                each.getValue()))
        .sorted(
            Comparator.comparing((ClientAvailability it) -> !endpoints.contains(it.name()))
                .thenComparing(ClientAvailability::client)
                .thenComparing(ClientAvailability::name, NameOrder.COUNTED))
        .toList();
  }

  private void felt(JsonNode event) {
    event.path("clients").forEach(client -> clients.add(client.path("name").asText()));
    event.path("controlPlaneEndpoint").forEach(it -> endpoints.add(it.path("name").asText()));
    clients.addAll(endpoints);
    felt(event, event.path("controlPlaneEndpoint"));
    felt(event, event.path("servers"));
    felt(event, event.path("clients"));
  }

  private void felt(JsonNode event, JsonNode all) {
    Instant from = last.minusMillis(event.path("lastedMillis").asLong());
    for (JsonNode server : all) {
      String name = server.path("name").asText();
      for (Change change : Change.values()) {
        if (server.path(change.word()).asBoolean()) {
          changes.put(name, change);
        }
      }
      moments
          .computeIfAbsent(name, _ -> new ArrayList<>())
          .add(
              new ClientAvailability.Moment(
                  from, last, figures(server.path("reads")), figures(server.path("writes"))));
    }
  }

  private static Figures figures(JsonNode figures) {
    return new Figures(
        figures.path(0).asLong(),
        figures.path(1).asLong(),
        figures.path(2).asLong(),
        Duration.ofMillis(figures.path(3).asLong()));
  }
}
