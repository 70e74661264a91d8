package io.kubegraft.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.diagram.Machine;
import io.kubegraft.diagram.State;
import io.kubegraft.diagram.Svg;
import io.kubegraft.plan.step.EtcdShape;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// The cluster before the run and after it. After it, each host is drawn as its steps ended.
final class Pictures {
  private static final Pattern VERSION = Pattern.compile("v\\d+\\.\\d+\\.\\d+");

  private Pictures() {}

  static void write(HtmlWriter html, KeptRun run) {
    run.setting()
        .ifPresent(setting -> {
          html.put("h2", "The cluster");
          html.in(
              "div",
              () -> {
                picture(html, "Before", setting.before());
                picture(
                    html,
                    run.ending() == Ending.RUNNING ? "Now" : "After",
                    setting
                        .seen()
                        .orElseGet(() -> after(run, setting.before(), setting.planned())));
              },
              "class",
              "pictures");
        });
  }

  private static void picture(HtmlWriter html, String caption, Diagram diagram) {
    html.in(
        "figure",
        () -> {
          html.put("figcaption", caption);
          html.own(Svg.render(diagram));
        });
  }

  static Diagram after(KeptRun run, Diagram before, Diagram planned) {
    Map<String, JsonNode> proven = provenNodes(run);
    return new Diagram(
        run.ending() == Ending.RUNNING ? "Now" : "After the run",
        planned.cluster(),
        reached(run.steps(), "control-plane").orElse(before.version()),
        etcd(run, planned),
        planned.access(),
        planned.machines().stream()
            .filter(machine -> !isOut(run, machine))
            .map(machine -> kubelet(run, before, machine))
            .map(machine ->
                state(run, machine)
                    .map(state -> asProven(machine.with(state), proven))
                    .orElse(machine))
            .toList());
  }

  /// The nodes as they were read after the run, by name and by address.
  private static Map<String, JsonNode> provenNodes(KeptRun run) {
    Map<String, JsonNode> nodes = new HashMap<>();
    for (JsonNode node : run.proof().path("nodes")) {
      nodes.put(node.path("name").asText(), node);
      node.path("addresses").forEach(address -> nodes.putIfAbsent(address.asText(), node));
    }
    return nodes;
  }

  /// A finished node with the status and the version that the table of nodes has for it.
  private static Machine asProven(Machine machine, Map<String, JsonNode> proven) {
    return machine
        .address()
        .map(proven::get)
        .or(() -> Optional.ofNullable(proven.get(machine.host())))
        .filter(_ -> machine.state() == State.SERVING)
        .map(node ->
            new Machine(
                machine.host(),
                machine
                    .address()
                    .or(() -> Optional.ofNullable(node.path("internalIp").textValue())),
                node.path("version").asText(),
                Proven.isReady(node) ? State.SERVING : State.FAILED,
                node.path("status").asText(),
                machine.parts()))
        .orElse(machine);
  }

  /// With the kubelet that an upgrade has brought it by now, not the one that it is to end with.
  private static Machine kubelet(KeptRun run, Diagram before, Machine machine) {
    List<KeptStep> own =
        run.steps().stream().filter(step -> step.host().equals(machine.host())).toList();
    return reached(own, "new-kubelet")
        .or(() ->
            before.machines().stream()
                .filter(was -> was.host().equals(machine.host()))
                .map(Machine::version)
                .findFirst())
        .map(machine::at)
        .orElse(machine);
  }

  /// The version that the last step of this kind names, of those that are done.
  private static Optional<String> reached(List<KeptStep> steps, String kind) {
    return steps.stream()
        .filter(step -> step.kind().equals(kind) && step.ended())
        .flatMap(step -> VERSION.matcher(step.what()).results().limit(1))
        .map(MatchResult::group)
        .reduce((_, last) -> last);
  }

  /// A plan that was to change nothing of it has left it as it was.
  private static String etcd(KeptRun run, Diagram planned) {
    return run.plan().path("etcd").isEmpty()
        ? planned.etcd()
        : run.etcd().map(EtcdShape::inWords).orElse("not read after the run");
  }

  /// Empty where the run has left a machine as it was.
  private static Optional<State> state(KeptRun run, Machine machine) {
    List<KeptStep> steps =
        run.steps().stream().filter(step -> step.host().equals(machine.host())).toList();
    // Who could not be removed is still to be removed, and may be as healthy as before.
    if (machine.state() == State.LEAVING) {
      return Optional.empty();
    }
    if (steps.stream().anyMatch(KeptStep::failed)) {
      return Optional.of(State.FAILED);
    }
    if (steps.isEmpty() || !isPlanned(machine)) {
      return Optional.empty();
    }
    if (run.added().contains(machine.host()) || steps.stream().allMatch(KeptStep::ended)) {
      return Optional.of(State.SERVING);
    }
    return Optional.of(steps.stream().anyMatch(KeptStep::ran) ? State.WORKING : State.PLANNED);
  }

  /// Whether its node is deleted by now.
  private static boolean isOut(KeptRun run, Machine machine) {
    return run.steps().stream()
        .anyMatch(step ->
            step.host().equals(machine.host())
                && List.of("delete", "forget").contains(step.kind())
                && step.ended());
  }

  private static boolean isPlanned(Machine machine) {
    return machine.state() == State.PLANNED
        || machine.parts().stream().anyMatch(part -> part.state() == State.PLANNED);
  }
}
