package io.kubegraft.view.plan;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdShape;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Operator;
import io.kubegraft.view.text.Json;
import io.kubegraft.view.text.Names;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// A plan for programs. docs/reference/json.md says what each field means.
public final class PlanJson {
  private PlanJson() {}

  /// @param expected how long it will take, where that is known
  public static String render(Plan plan, Operator operator, Optional<Expected> expected) {
    return Json.document(of(plan, operator, expected));
  }

  /// With every file that a host gets.
  public static String renderWithFiles(Plan plan, Operator operator, Optional<Expected> expected) {
    ObjectNode node = of(plan, operator, expected);
    ArrayNode steps = (ArrayNode) node.get("steps");
    for (int i = 0; i < plan.steps().size(); i++) {
      ArrayNode files = ((ObjectNode) steps.get(i)).putArray("files");
      plan.steps()
          .get(i)
          .action()
          .writes()
          .forEach(file -> {
            ObjectNode entry = files.addObject().put("path", file.path()).put("from", file.from());
            entry.put("how", file.how()).put("bytes", file.bytes());
          });
    }
    return Json.document(node);
  }

  public static ObjectNode of(Plan plan, Operator operator, Optional<Expected> expected) {
    ObjectNode node = Json.object();
    node.put("format", Json.FORMAT);
    PlanSummary summary = PlanSummary.of(plan);
    ObjectNode counts = node.putObject("summary");
    summary.kubernetes().ifPresent(version -> counts.put("kubernetes", version));
    counts
        .put("add", summary.add())
        .put("workers", summary.added().workers().size())
        .put("controlPlanes", summary.added().controlPlanes().size())
        .put("etcdMembers", summary.added().etcdMembers().size())
        .put("change", summary.change())
        .put("remove", summary.remove())
        .put("removeWorkers", summary.removed().workers().size())
        .put("removeControlPlanes", summary.removed().controlPlanes().size())
        .put("removeEtcdMembers", summary.removed().etcdMembers().size());
    node.set("newcomers", Json.array(Names.sorted(plan.newcomers())));
    node.set("changed", Json.array(Names.sorted(plan.changed())));
    node.set("leaving", Json.array(Names.sorted(plan.leavers())));
    ArrayNode way = node.putArray("etcd");
    Disruptions.of(plan.disruptions()).shapes().forEach(shape -> way.add(shape(shape)));
    expected.ifPresent(known -> node.put("expectedMillis", known.time().toMillis()));
    Map<String, Phase> phases = new HashMap<>();
    plan.parts().forEach((part, own) -> own.forEach(step -> phases.put(step.id(), part.phase())));
    ArrayNode steps = node.putArray("steps");
    plan.steps()
        .forEach(step ->
            steps.add(step(step).put("phase", Objects.requireNonNull(phases.get(step.id())).id())));
    ArrayNode refusals = node.putArray("refusals");
    plan.refusals()
        .forEach(refusal ->
            refusals
                .addObject()
                .put("code", refusal.code().id())
                .put("what", refusal.what())
                .put("next", refusal.next().inWords(operator)));
    ArrayNode leftOut = node.putArray("leftOut");
    plan.leftOut()
        .forEach(left ->
            leftOut
                .addObject()
                .put("host", left.host())
                .put("code", left.code().id())
                .put("what", left.what())
                .put("next", left.next().inWords(operator)));
    if (!plan.impacts().isEmpty()) {
      ArrayNode impacts = node.putArray("impacts");
      plan.impacts()
          .forEach(it ->
              impacts
                  .addObject()
                  .put("kind", it.kind().id())
                  .put("name", it.name())
                  .put("outage", it.kind().isOutage())
                  .put("what", it.what()));
    }
    node.set("notes", Json.array(plan.notes().stream().map(note -> note.text(operator)).toList()));
    node.set("opens", Json.array(Names.sorted(plan.opens())));
    return node;
  }

  private static ObjectNode step(Step step) {
    ObjectNode node = Json.object();
    node.put("id", step.id());
    node.put("host", step.host());
    node.put("kind", step.action().kind());
    node.put("what", step.action().inWords());
    node.put("why", step.why());
    node.set("after", Json.array(step.after()));
    node.set("disrupts", disruption(step.disrupts()));
    return node;
  }

  private static ObjectNode disruption(Disruption disruption) {
    return switch (disruption) {
      case Disruption.None() -> Json.object().put("kind", "none");
      case Disruption.Restarts it ->
          Json.object().put("kind", "restart").put("what", it.what()).put("host", it.host());
      case Disruption.Stops(String what, String host) ->
          Json.object().put("kind", "stop").put("what", what).put("host", host);
      case Disruption.Evicts(List<String> workloads, String host) -> {
        ObjectNode node = Json.object().put("kind", "evict").put("host", host);
        node.set("workloads", Json.array(workloads));
        yield node;
      }
      case Disruption.ChangesMembership(String what, EtcdShape before, EtcdShape after) -> {
        ObjectNode node = Json.object().put("kind", "membership").put("what", what);
        node.set("before", shape(before));
        node.set("after", shape(after));
        yield node;
      }
    };
  }

  private static ObjectNode shape(EtcdShape shape) {
    ObjectNode node =
        Json.object()
            .put("voters", shape.voters())
            .put("learners", shape.learners())
            .put("quorum", shape.quorum())
            .put("tolerates", shape.tolerance());
    return shape.down() == 0 ? node : node.put("down", shape.down());
  }
}
