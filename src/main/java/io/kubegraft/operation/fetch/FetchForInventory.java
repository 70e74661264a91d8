package io.kubegraft.operation.fetch;

import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.layout.SettingRules;
import io.kubegraft.plan.create.CreateInput;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.release.Architecture;
import io.kubegraft.session.InputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// `kubegraft fetch -i`: everything that `create` needs for an inventory. Contacts none of its
/// hosts.
public final class FetchForInventory {
  private FetchForInventory() {}

  /// @return the lines that report it
  /// @throws RefusedException if a setting is invalid, or a file can't be downloaded
  public static List<String> fetch(
      Inventory inventory, Path directory, Set<Architecture> architectures) {
    Blueprint blueprint = Blueprint.of(inventory, Blueprint.DEFAULT_VERSION, Optional.empty());
    // Older versions than create accepts are needed for a rebuild, or for a worker.
    SettingRules.check(blueprint).stream()
        .filter(it -> it.setting().place() != SettingPlace.RELEASE)
        .findFirst()
        .map(it -> CreateInput.refusal(blueprint.settings(), it.setting(), it.why()))
        .ifPresent(refusal -> {
          throw new InputException(refusal.what(), refusal.next());
        });
    ArtifactCollector collector =
        new ArtifactCollector(new ArtifactSource(directory, ArtifactSource.Mode.FETCH), blueprint);
    List<String> lines = new ArrayList<>();
    for (Architecture architecture : architectures) {
      collector.forCluster(new TreeMap<>(Map.of(architecture, Set.of(Bundle.Use.values()))), false);
      lines.add(
          "%s for %s is complete in %s, with its add-ons"
              .formatted(blueprint.kubernetes(), architecture, directory));
      if (!collector.addStaticContainerd(architecture)) {
        lines.add(
            "containerd's static build could not be downloaded; only hosts with a glibc before 2.35 need it");
      }
    }
    return lines;
  }
}
