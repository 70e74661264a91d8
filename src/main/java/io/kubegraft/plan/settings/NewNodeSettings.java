package io.kubegraft.plan.settings;

import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.Settings;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.Step;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.DesiredValues;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// A new node starts with its donor's files. Before it takes pods, it gets the kubelet and mirror
/// settings that the inventory does not give to all nodes alike. Its labels and taints are recorded
/// in its ledger, so that `reconfigure` removes them when the inventory does.
public final class NewNodeSettings {
  private NewNodeSettings() {}

  public static Plan addTo(Plan plan, ClusterSpec spec, Inventory inventory) {
    Set<String> joining =
        plan.steps().stream()
            .filter(step -> step.action() instanceof Action.CopyNodeFiles)
            .map(Step::host)
            .collect(Collectors.toSet());
    List<Step> steps = new ArrayList<>();
    Set<String> skipped = new TreeSet<>();
    for (Step step : plan.steps()) {
      List<String> after = step.after();
      if (step.action() instanceof Action.VerifyNode && joining.contains(step.host())) {
        HostSpec host = spec.host(step.host()).orElseThrow();
        List<Edit> edits = edits(inventory, host, skipped::add);

        for (Subject subject : List.of(Subject.MIRRORS, Subject.KUBELET, Subject.NODE)) {
          List<Edit> own = edits.stream().filter(it -> it.to().subject() == subject).toList();
          if (!own.isEmpty()) {
            Reconfigure action =
                new Reconfigure(
                    Store.HOST, host.nodeName(), own, Ledger.ROLLBACK, Reconfigure.Mode.NEW_NODE);
            String id = action.kind() + "/" + host.name() + (subject == Subject.NODE ? "/2" : "");
            steps.add(
                new Step(
                    id,
                    step.part(),
                    host.name(),
                    after,
                    Disruption.none(),
                    subject == Subject.NODE
                        ? "they are only recorded, so that reconfigure can remove them later"
                        : "the inventory does not give all nodes the same values",
                    action));
            after = List.of(id);
          }
        }
      }
      steps.add(step.with(step.id(), after));
    }
    return skipped.isEmpty()
        ? plan.withSteps(steps)
        : plan.withSteps(steps)
            .with(new Note("new nodes keep their donor's value of " + String.join(", ", skipped)));
  }

  private static List<Edit> edits(Inventory inventory, HostSpec host, Consumer<String> skipped) {
    Settings settings =
        Settings.ofHost(
            inventory,
            host.name(),
            (setting, _) -> {
              if (host.settings().containsKey(setting.variable())) {
                skipped.accept(setting.variable() + " (it can't be read)");
              }
            });
    List<Edit> edits = new ArrayList<>();
    for (DesiredValue value : DesiredValues.of(settings, host)) {
      Edit edit = new Edit(value, Optional.empty(), Optional.empty());
      if (value.subject() == Subject.NODE) {
        edits.add(edit);
        continue;
      }
      // The join sets the provider ID, which can't change afterwards.
      if (host.settings().containsKey(value.variable()) && !value.key().equals("providerID")) {
        EditRules.forbidden(edit)
            .ifPresentOrElse(_ -> skipped.accept(value.key()), () -> edits.add(edit));
      }
    }
    return edits;
  }
}
