package io.kubegraft.session;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.inventory.Settings;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.plan.settings.HostSettings;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.DesiredValues;
import io.kubegraft.settings.Exemptions;
import io.kubegraft.settings.KubeletConfigz;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// For `plan` and `status`: which variables differ from what the API shows. It logs in to no host,
/// and reads nothing unless the inventory has settings.
public final class SettingsSurvey {
  /// One kubelet is asked for each set of values, up to this many.
  private static final int KUBELETS = 3;

  private static final System.Logger LOG = System.getLogger(SettingsSurvey.class.getName());

  private SettingsSurvey() {}

  public static List<String> differing(Session session, ClusterState state) {
    KubeApi api = session.cluster().api();
    List<HostSettings> hosts =
        HostSettings.all(
            session.spec(),
            state,
            host ->
                DesiredValues.of(
                    Settings.ofHost(session.inventory(), host.name(), (_, _) -> {}), host));
    Set<String> variables = new TreeSet<>();
    BiConsumer<ConfigFiles, List<DesiredValue>> compare =
        (files, values) ->
            values.stream()
                .filter(it ->
                    files.holds(it)
                        && Exemptions.reason(it, files).isEmpty()
                        && !it.isMetBy(files.get(it)))
                .forEach(it -> variables.add(it.variable()));
    hosts.forEach(host ->
        host.node()
            .ifPresent(node ->
                compare.accept(
                    new ConfigFiles(Store.HOST, ConfigFiles.withNode(HostConfig.EMPTY, node)),
                    host.desired(Subject.NODE))));
    if (!state.etcd().hasQuorum()) {
      return List.copyOf(variables);
    }
    try {
      List<DesiredValue> common =
          HostSettings.common(hosts).stream()
              .filter(it -> it.subject() != Subject.KUBELET && !it.isFile())
              .toList();
      for (Store store : Store.configMaps()) {
        List<DesiredValue> values = common.stream().filter(store::holds).toList();
        if (!values.isEmpty()) {
          api.settingsApi()
              .entry(store.configMap(), store.entry())
              .map(text ->
                  new ConfigFiles(store, HostConfig.EMPTY.with(Map.of(store.configMap(), text))))
              .ifPresent(files ->
                  compare.accept(
                      files, DesiredValues.adapted(values, files, new Ledger(List.of()))));
        }
      }
      Set<List<DesiredValue>> asked = new HashSet<>();
      for (HostSettings host : hosts) {
        List<DesiredValue> values =
            host.desired(Subject.KUBELET).stream()
                .filter(it -> !Exemptions.isReservation(it))
                .toList();
        if (!values.isEmpty()
            && host.node().filter(it -> it.ready().isHealthy()).isPresent()
            && asked.size() < KUBELETS
            && asked.add(values)) {
          KubeletConfigz live =
              new KubeletConfigz(api.settingsApi().configz(host.host().nodeName()));
          values.stream().filter(it -> !live.has(it)).forEach(it -> variables.add(it.variable()));
        }
      }
    } catch (KubernetesClientException | IllegalArgumentException e) {
      // A hint must not stop a plan. `reconfigure` reports what it can't read.
      LOG.log(System.Logger.Level.INFO, "not all settings were compared: {0}", e.getMessage());
    }
    return List.copyOf(variables);
  }
}
