package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.Comparison;
import io.kubegraft.cluster.host.HostItem;
import io.kubegraft.cluster.host.Tools;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.plan.host.Kernel;
import io.kubegraft.plan.host.Mend;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The one note on what newcomers lack beside their siblings, and what no step brings.
public final class ComparisonNote {
  private ComparisonNote() {}

  /// @param comparisons by newcomer
  public static Optional<Note> of(
      List<Graft> grafts, Map<String, Comparison> comparisons, List<Step> steps) {
    Map<String, List<Step>> byHost = steps.stream().collect(Collectors.groupingBy(Step::host));
    Map<String, Map<String, List<HostItem>>> bySiblings = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    for (Graft graft : grafts) {
      Comparison comparison = comparisons.get(graft.name());
      List<Step> own = byHost.get(graft.name());
      if (comparison == null || own == null || graft.node().isEmpty()) {
        continue;
      }
      if (comparison.lacking().isEmpty()) {
        unknown.add(graft.name());
        continue;
      }
      Covered covered = new Covered(graft, own);
      List<HostItem> left =
          comparison.lacking().get().stream().filter(item -> !covered.has(item)).toList();
      if (!left.isEmpty()) {
        bySiblings
            .computeIfAbsent(siblings(comparison), _ -> new LinkedHashMap<>())
            .put(graft.name(), left);
      }
    }
    List<String> sentences = new ArrayList<>();
    bySiblings.forEach((siblings, lacking) -> sentences.add(sentence(siblings, lacking)));
    if (!sentences.isEmpty()) {
      sentences.add(
          "To add them, set kubegraft_extra_files, kubegraft_extra_packages or"
              + " additional_sysctl in the inventory. Later, `kubegraft status --deep` lists"
              + " everything that is missing");
    }
    if (!unknown.isEmpty()) {
      sentences.add(
          Many.names(unknown)
              + " could not be compared with other nodes; run `kubegraft status --deep` later");
    }
    return sentences.isEmpty()
        ? Optional.empty()
        : Optional.of(new Note(String.join(". ", sentences)));
  }

  private static String siblings(Comparison comparison) {
    List<String> silent = new ArrayList<>(comparison.asked());
    silent.removeAll(comparison.answered());
    return String.join(" and ", comparison.answered())
        + (comparison.answered().size() == 1 ? " has" : " both have")
        + (silent.isEmpty() ? "" : " (" + String.join(", ", silent) + " did not respond)");
  }

  private static String sentence(String siblings, Map<String, List<HostItem>> lacking) {
    Set<HostItem> all = new LinkedHashSet<>();
    lacking.values().forEach(all::addAll);
    boolean same = lacking.values().stream().allMatch(items -> items.size() == all.size());
    return Many.names(lacking.keySet())
        + (lacking.size() == 1 ? " does" : " do")
        + " not get "
        + (same ? "" : "some of ")
        + "what "
        + siblings
        + ": "
        + String.join("; ", ItemList.brief(all));
  }

  /// What a newcomer's steps bring, or another note names.
  private static final class Covered {
    private final Set<String> files = new HashSet<>();
    private final Set<String> copied = new HashSet<>();
    private final Set<String> packages = new HashSet<>(Tools.PACKAGES);
    private final Set<String> settings = new HashSet<>(Kernel.usualKeys());
    private final Set<String> modules = new HashSet<>();
    private final Set<String> hostNames = new HashSet<>();

    Covered(Graft graft, List<Step> steps) {
      NodeModel donor = graft.node().orElseThrow().model();
      files.addAll(donor.settings().stays().keySet());
      donor
          .extras(graft.host().setup().files())
          .values()
          .forEach(it -> files.addAll(it.stays().keySet()));
      packages.addAll(graft.host().setup().packages());
      settings.addAll(graft.host().setup().sysctls().keySet());
      for (Mend mend : graft.prepare().mends()) {
        if (mend instanceof Mend.LoadModule load) {
          modules.add(load.module());
        } else if (mend instanceof Mend.KeepModules keep) {
          modules.addAll(keep.modules());
        } else if (mend instanceof Mend.InstallTools tools) {
          packages.addAll(tools.packages());
        }
      }
      steps.stream().map(Step::action).forEach(this::add);
    }

    private void add(Action action) {
      action.writes().forEach(file -> files.add(file.path()));
      if (action instanceof Action.CopyNodeFiles copy) {
        copy.files().forEach(file -> copied.add(file.path()));
        copy.hostsLines().forEach(line -> hostNames.addAll(List.of(line.split("\\s+"))));
      } else if (action instanceof Action.OwnName own) {
        hostNames.addAll(own.names());
      } else if (action instanceof Action.InstallPackages install) {
        packages.addAll(install.packages().keySet());
      }
    }

    boolean has(HostItem item) {
      return switch (item.kind()) {
        case FILE -> files.contains(item.name());
        case SETTING -> settings.contains(item.name()) || copied.contains(item.source());
        case MODULE -> modules.contains(item.name()) || copied.contains(item.source());
        case UNIT -> packages.contains(item.source());
        case MOUNT_HELPER ->
            packages.contains(item.source())
                || copied.stream().anyMatch(path -> path.endsWith("bin/" + item.name()));
        case HOSTS_LINE -> hostNames.contains(item.name().substring(item.name().indexOf(' ') + 1));
        case PACKAGE -> true;
      };
    }
  }
}
