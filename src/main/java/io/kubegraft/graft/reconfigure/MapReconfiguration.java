package io.kubegraft.graft.reconfigure;

import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.graft.step.Rollback;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.api.SettingsApi;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Store;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Changes a ConfigMap, and has its pods load it. Until they have, kubegraft's own ConfigMap keeps
/// the old text, so the next run can finish or roll back.
public record MapReconfiguration(KubeApi api, Reconfigure action) {
  private static final String LEDGER = "ledger.json";
  private static final String OLD_TEXT = ".old";
  private static final String OLD_LEDGER = ".old-ledger";
  private static final String WRITTEN = ".written";

  /// These ConfigMaps and their ledger, as files.
  public static HostConfig read(KubeApi api, List<Store> stores) {
    SettingsApi settings = api.settingsApi();
    Map<String, String> files =
        new HashMap<>(Map.of(Ledger.PATH, settings.record().getOrDefault(LEDGER, "[]")));
    stores.forEach(store ->
        settings
            .entry(store.configMap(), store.entry())
            .ifPresent(text -> files.put(store.configMap(), text)));
    return HostConfig.EMPTY.with(files);
  }

  /// The ConfigMaps whose change was interrupted.
  public static Set<Store> unloaded(KubeApi api) {
    Map<String, String> record = api.settingsApi().record();
    return Store.configMaps().stream()
        .filter(store -> record.containsKey(store.configMap() + OLD_TEXT))
        .collect(Collectors.toSet());
  }

  /// @param coordinator the node from which the cluster checks use the network
  String apply(String coordinator, Consumer<Work.Progress> checks, Work.Progress progress) {
    String name = action.store().configMap();
    SettingsApi settings = api.settingsApi();
    ConfigFiles original = new ConfigFiles(action.store(), read(api, List.of(action.store())));
    original.requireUnchanged(action.edits());
    String before =
        original
            .text(name)
            .orElseThrow(
                () -> new IllegalArgumentException("ConfigMap " + name + " no longer exists"));
    String after = original.with(action.values()).text(name).orElseThrow();
    Ledger ledger = Ledger.in(original.config());
    Instant now = api.time().instant();
    settings.changeRecord(data -> {
      data.putIfAbsent(name + OLD_TEXT, before);
      data.putIfAbsent(name + OLD_LEDGER, ledger.text());
      data.merge(
          name + WRITTEN,
          now.toString(),
          (earlier, time) -> action.edits().isEmpty() ? earlier : time);
      data.put(
          LEDGER,
          ledger
              .with(action.store(), action.edits(), action.change(), now.getEpochSecond())
              .text());
    });
    Map<String, String> record = settings.record();
    Instant written = Instant.parse(record.getOrDefault(name + WRITTEN, now.toString()));
    String old = record.getOrDefault(name + OLD_TEXT, before);
    replace(before, after);
    AddonPods pods = new AddonPods(api, action.store(), coordinator, progress);
    Optional<String> failure =
        Rollback.failureOf(() -> {
          pods.tryOut(written, after.equals(old));
          checks.accept(progress);
        });
    if (failure.isPresent()) {
      String result =
          Rollback.to(
              "the old text",
              () -> {
                replace(after, old);
                Ledger restored =
                    ledger.restoring(
                        action.store(),
                        Ledger.in(
                            HostConfig.EMPTY.with(
                                Map.of(
                                    Ledger.PATH, record.getOrDefault(name + OLD_LEDGER, "[]")))));
                settings.changeRecord(data -> data.put(LEDGER, restored.text()));
                Optional<String> again =
                    Rollback.failureOf(() -> pods.tryOut(api.time().instant(), true));
                finish();
                return again.or(() -> Rollback.failureOf(() -> checks.accept(progress)));
              });
      throw new StepException(
          Code.RECONFIGURE,
          Edit.mask(
              "the change of ConfigMap " + name + " failed: " + failure.get() + "\n" + result,
              action.edits()),
          Reconfigure.FIX);
    }
    List<String> notes = pods.rollOut(written);
    finish();
    return Step.withNotes("updated ConfigMap " + name, notes);
  }

  private void replace(String expected, String text) {
    api.configMaps()
        .changeText(
            "kube-system",
            action.store().configMap(),
            action.store().entry(),
            current -> {
              if (!current.equals(expected) && !current.equals(text)) {
                throw new IllegalArgumentException(
                    "someone else has just changed ConfigMap " + action.store().configMap());
              }
              return text;
            });
  }

  private void finish() {
    api.settingsApi()
        .changeRecord(data ->
            data.keySet().removeIf(key -> key.startsWith(action.store().configMap() + ".")));
  }
}
