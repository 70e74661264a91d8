package io.kubegraft.plan.create;

import io.kubegraft.inventory.Origin;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.inventory.UnsupportedVariable;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.SettingRules;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What is wrong with the inventory of a new cluster, whatever its hosts are like.
public record CreateInput(Blueprint blueprint, List<UnsupportedVariable> unsupported) {
  public CreateInput {
    unsupported =
        unsupported.stream()
            .filter(it -> blueprint.backup().isEmpty() || it.concernsHosts())
            .toList();
  }

  public List<Refusal> refusals() {
    List<Refusal> refusals = new ArrayList<>();
    int members = blueprint.members().size();
    if (members % 2 == 0) {
      refusals.add(
          new Refusal(
              Code.ETCD_EVEN,
              members == 0
                  ? "the group etcd has no host"
                  : "%d etcd members tolerate no more failures than %d"
                      .formatted(members, members - 1),
              Next.edit("the inventory", "put 1, 3 or 5 hosts in the group etcd")));
    }
    for (SettingRules.Violation violation : SettingRules.check(blueprint)) {
      refusals.add(refusal(blueprint.settings(), violation.setting(), violation.why()));
    }
    for (UnsupportedVariable variable : unsupported) {
      if (variable.consequence() != UnsupportedVariable.Consequence.MISSING_FEATURE) {
        refusals.add(
            new Refusal(
                Code.NOT_SUPPORTED,
                "%s: kubegraft does not support this value of %s, and %s"
                    .formatted(
                        variable.origin(),
                        variable.name(),
                        variable.consequence() == UnsupportedVariable.Consequence.PERMANENT
                            ? "it can't be changed later"
                            : "ignoring it would weaken security"),
                Next.edit(
                    variable.origin().fileName(),
                    "remove " + variable.name() + ", or create this cluster with Kubespray")));
      }
    }
    return refusals;
  }

  /// @param why the rest of a sentence that begins with the variable
  public static Refusal refusal(Settings settings, Setting setting, String why) {
    Optional<Origin> origin = settings.origin(setting);
    return new Refusal(
        Code.INVENTORY,
        origin.map(it -> it + ": ").orElse("") + setting.variable() + " " + why,
        Next.edit(
            origin.map(Origin::fileName).orElse("the inventory"),
            (origin.isPresent() ? "fix " : "set ") + setting.variable()));
  }

  List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    if (!unsupported.isEmpty()) {
      notes.add(
          new Note(
              "these variables ask for something that kubegraft does not set up, and are ignored:",
              unsupported.stream().map(it -> it.name() + "   # " + it.origin()).toList()));
    }
    List<String> varying =
        blueprint.settings().varying().stream()
            .filter(it -> !it.isPerNode())
            .map(Setting::variable)
            .toList();
    if (!varying.isEmpty()) {
      notes.add(
          new Note(
              "these variables differ between hosts, but all hosts get the value of the first control plane or etcd host: "
                  + String.join(", ", varying)));
    }
    return notes;
  }
}
