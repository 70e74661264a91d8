package io.kubegraft.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.plan.step.EtcdShape;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// One run as its folder has it: all that was written until it ended or was cut off.
///
/// @param setting empty for a run that ended before its plan was settled
/// @param until when it ended, or when the last was heard of it
/// @param plan the document that docs/reference/json.md describes; missing if there was none
/// @param steps all of the plan, in its order
/// @param felt what clients felt, server by server; empty where nothing was watched
/// @param result how it ended, as the journal has it; missing if it didn't say
/// @param proof the document that docs/reference/json.md describes; missing if there is none
public record KeptRun(
    Path folder,
    Ending ending,
    Optional<RunContext> setting,
    Instant began,
    Instant until,
    JsonNode plan,
    List<KeptStep> steps,
    List<ClientAvailability> felt,
    JsonNode result,
    JsonNode proof) {
  public KeptRun {
    steps = List.copyOf(steps);
    felt = List.copyOf(felt);
  }

  public String id() {
    return folder.getFileName().toString();
  }

  public Duration took() {
    return result.has("tookMillis")
        ? Duration.ofMillis(result.path("tookMillis").asLong())
        : Duration.between(began, until);
  }

  /// What it was to do, and on which hosts: `add 1 worker: k8s-node6`.
  public String what() {
    return Task.of(plan).withHosts();
  }

  /// What it was to do, as a headline.
  String title() {
    String what = Task.of(plan).inWords();
    return what.substring(0, 1).toUpperCase(Locale.ROOT) + what.substring(1);
  }

  /// Hosts that the run brought into service.
  List<String> added() {
    return texts(result.path("grafted"));
  }

  /// Hosts that it took out of the cluster.
  List<String> removed() {
    return texts(result.path("removed"));
  }

  List<KeptStep> failures() {
    return steps.stream().filter(KeptStep::failed).toList();
  }

  /// Steps that had not ended when the run was cut off, or now.
  List<KeptStep> atWork() {
    return steps.stream().filter(step -> step.state() == KeptStep.State.AT_WORK).toList();
  }

  /// Who voted in etcd after the run, if that was read.
  Optional<EtcdShape> etcd() {
    JsonNode members = proof.path("etcd").path("members");
    if (members.isEmpty()) {
      return Optional.empty();
    }
    long learners = stream(members).filter(member -> member.path("learner").asBoolean()).count();
    long down =
        stream(members)
            .filter(member -> !member.path("learner").asBoolean())
            .filter(member -> !member.at("/health/state").asText("healthy").equals("healthy"))
            .count();
    return Optional.of(new EtcdShape(members.size() - (int) learners, (int) learners, (int) down));
  }

  /// Commands that go on from here, one on each line; empty where nothing is left to do.
  String next() {
    return switch (ending) {
      case DONE, RUNNING -> "";
      case PARTIAL, FAILED, INTERRUPTED, STOPPED, CUT_OFF, NOTHING ->
          proof.has("next")
              ? proof.path("next").asText()
              : setting.map(RunContext::again).orElse("kubegraft apply");
    };
  }

  static List<String> texts(JsonNode array) {
    return stream(array).map(JsonNode::asText).toList();
  }

  static Stream<JsonNode> stream(JsonNode array) {
    return java.util.stream.StreamSupport.stream(array.spliterator(), false);
  }
}
