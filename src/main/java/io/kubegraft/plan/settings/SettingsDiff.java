package io.kubegraft.plan.settings;

import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.DesiredValues;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.Exemptions;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The edits that each host and each ConfigMap needs.
///
/// @param hosts all that could be read, also outside `--limit`
/// @param problems why a host's files, or a ConfigMap, can't be compared or edited
/// @param change the ID under which the edits are recorded
public record SettingsDiff(
    List<OfHost> hosts,
    Map<Store, List<Edit>> shared,
    List<String> problems,
    Set<String> notes,
    String change) {
  /// @param kubeadmFile the edits of Kubespray's kubeadm-config.yaml
  public record OfHost(
      HostSettings settings, HostConfig config, List<Edit> edits, List<Edit> kubeadmFile) {
    public String name() {
      return settings.name();
    }

    public ConfigFiles files() {
      return new ConfigFiles(Store.HOST, config);
    }

    public List<Edit> edits(Subject subject) {
      return edits.stream().filter(it -> it.to().subject() == subject).toList();
    }
  }

  /// What has been read.
  ///
  /// @param configs by host
  /// @param configMaps with the cluster's own ledger
  public record Sources(
      List<HostSettings> hosts, Map<String, HostConfig> configs, HostConfig configMaps) {}

  private record View(HostSettings settings, HostConfig config, Ledger ledger) {}

  /// By host, the files that a comparison needs besides those already read.
  public static Map<String, List<String>> missingPaths(Sources sources) {
    Map<String, List<String>> paths = new TreeMap<>();
    for (View view : views(sources, new ArrayList<>())) {
      ConfigFiles files = new ConfigFiles(Store.HOST, view.config);
      attempt(
          view.settings.name(),
          new ArrayList<>(),
          () ->
              paths.put(
                  view.settings.name(),
                  Stream.concat(
                          view.settings.desired().stream(),
                          view.ledger.entries().stream().map(it -> it.edit().to()))
                      .filter(files::holds)
                      .map(files::path)
                      .filter(path -> files.text(path).isEmpty())
                      .distinct()
                      .toList()));
    }
    paths.values().removeIf(List::isEmpty);
    return paths;
  }

  public static SettingsDiff of(Sources sources, SettingsScope scope) {
    List<String> problems = new ArrayList<>();
    List<View> views = views(sources, problems);
    List<Ledger.Entry> ofMaps = new ArrayList<>();
    attempt(
        "ConfigMap kubegraft-settings",
        problems,
        () -> ofMaps.addAll(Ledger.in(sources.configMaps).entries()));
    Optional<Ledger.Entry> latest =
        Stream.concat(views.stream().flatMap(it -> it.ledger.entries().stream()), ofMaps.stream())
            .max(Comparator.comparingLong(Ledger.Entry::time));
    Comparer comparer =
        new Comparer(scope, latest.map(Ledger.Entry::change).orElse(Ledger.ROLLBACK));

    Map<String, HostSettings> adapted =
        views.stream().collect(Collectors.toMap(it -> it.settings.name(), View::settings));
    Set<String> notes = new TreeSet<>();
    Set<String> exemptAnywhere = new HashSet<>();
    List<DesiredValue> common =
        HostSettings.common(
            sources.hosts.stream().map(it -> adapted.getOrDefault(it.name(), it)).toList());
    List<OfHost> hosts = new ArrayList<>();
    for (View view : views) {
      attempt(
          view.settings.name(),
          scope.covers(view.settings.name()) ? problems : new ArrayList<>(),
          () -> {
            List<DesiredValue> desired = view.settings.desired();
            ConfigFiles files = new ConfigFiles(Store.HOST, view.config);
            Set<String> exempt = new HashSet<>();
            desired.stream()
                .filter(scope::covers)
                .forEach(value ->
                    Exemptions.reason(value, files)
                        .ifPresent(why -> {
                          notes.add(why);
                          exempt.add(value.id());
                        }));
            exemptAnywhere.addAll(exempt);
            hosts.add(
                new OfHost(
                    view.settings,
                    view.config,
                    comparer.edits(Store.HOST, view.config, view.ledger, desired, exempt),
                    comparer.edits(Store.KUBEADM_FILE, view.config, view.ledger, desired, exempt)));
          });
    }
    // Kubespray's kubelets never read what kubeadm makes of its ConfigMap.
    boolean kubeadmKubelets =
        views.stream().anyMatch(it -> it.config.kubelet().equals("/var/lib/kubelet/config.yaml"));
    Map<Store, List<Edit>> shared = new EnumMap<>(Store.class);
    Store.configMaps().stream()
        .filter(store -> store != Store.KUBELET_MAP || kubeadmKubelets)
        .forEach(store ->
            attempt(
                "ConfigMap",
                problems,
                () ->
                    shared.put(
                        store,
                        comparer.edits(
                            store,
                            sources.configMaps,
                            new Ledger(ofMaps),
                            common,
                            exemptAnywhere))));
    return new SettingsDiff(
        hosts,
        shared,
        problems,
        notes,
        scope.rollback() ? Ledger.ROLLBACK : changeId(sources, scope, latest));
  }

  private record Comparer(SettingsScope scope, String latestChange) {
    List<Edit> edits(
        Store store,
        HostConfig config,
        Ledger ledger,
        List<DesiredValue> desired,
        Set<String> exempt) {
      ConfigFiles files = new ConfigFiles(store, config);
      // A key that has moved to a variable outside --only is still wanted, and is not reverted.
      Set<String> skipped =
          desired.stream()
              .filter(it -> !scope.covers(it) || exempt.contains(it.id()))
              .map(DesiredValue::id)
              .collect(Collectors.toSet());
      Set<String> all = desired.stream().map(DesiredValue::id).collect(Collectors.toSet());
      Ledger selected =
          ledger.only(it -> all.contains(it.id()) ? !skipped.contains(it.id()) : scope.covers(it));
      List<Edit> edits =
          scope.rollback()
              ? selected.undo(store, files, latestChange)
              : selected.editsFor(
                  store, files, desired.stream().filter(it -> !skipped.contains(it.id())).toList());
      // A dry run: it throws for a file that can't be edited.
      files.with(edits.stream().map(Edit::to).toList());
      return edits;
    }
  }

  /// A run that resumes, or that follows one with `--limit`, continues the same change.
  private static String changeId(
      Sources sources, SettingsScope scope, Optional<Ledger.Entry> latest) {
    String wanted =
        "%08x@"
            .formatted(
                sources.hosts.stream()
                    .flatMap(host ->
                        host.desired().stream()
                            .filter(scope::covers)
                            .map(it -> host.name() + it.id() + it.value()))
                    .sorted()
                    .toList()
                    .hashCode());
    return latest
        .map(it -> it.change().startsWith(wanted) ? it.change() : wanted + it.time())
        .orElse(wanted);
  }

  private static List<View> views(Sources sources, List<String> problems) {
    Map<String, Ledger> ledgers = new TreeMap<>();
    sources.configs.forEach(
        (host, config) -> attempt(host, problems, () -> ledgers.put(host, Ledger.in(config))));
    Collection<Ledger.Entry> ofPeers =
        ledgers.values().stream()
            .flatMap(it -> it.entries().stream())
            .collect(
                Collectors.toMap(
                    it -> List.of(it.store(), it.edit()),
                    it -> it,
                    (one, other) -> one.since() <= other.since() ? one : other,
                    LinkedHashMap::new))
            .values();
    List<View> views = new ArrayList<>();
    for (HostSettings host : sources.hosts) {
      Ledger own = ledgers.get(host.name());
      HostConfig read = sources.configs.get(host.name());
      if (own != null && read != null) {
        Ledger ledger =
            host.node()
                .map(node -> own.inheriting(ofPeers, node))
                .orElse(own)
                .only(it -> host.has(it.subject()));
        HostConfig config = host.node().map(node -> ConfigFiles.withNode(read, node)).orElse(read);
        attempt(
            host.name(),
            problems,
            () ->
                views.add(
                    new View(
                        host.with(
                            DesiredValues.adapted(
                                host.desired(), new ConfigFiles(Store.HOST, config), ledger)),
                        config,
                        ledger)));
      }
    }
    return views;
  }

  private static void attempt(String where, List<String> problems, Runnable read) {
    try {
      read.run();
    } catch (IllegalArgumentException e) {
      problems.add(where + ": " + e.getMessage());
    }
  }
}
