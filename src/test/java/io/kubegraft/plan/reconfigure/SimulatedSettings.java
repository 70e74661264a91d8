package io.kubegraft.plan.reconfigure;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.operation.reconfigure.ReconfigureCluster;
import io.kubegraft.plan.settings.HostSettings;
import io.kubegraft.plan.settings.SettingsDiff;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.Eviction;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.Ledger;
import io.kubegraft.settings.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The configuration files and ConfigMaps of a kubeadm cluster, in memory.
public final class SimulatedSettings {
  static final String KUBELET = "/var/lib/kubelet/config.yaml";
  private static final String POD =
      """
      kind: Pod
      spec:
        containers:
        - command:
          - NAME
          # Added by hand.
          - --feature-gates=Mine=true
          - --enable-admission-plugins=NodeRestriction
          - --v=2
          name: NAME
      """;
  private static final HostConfig HOST =
      new HostConfig(
              Map.of(
                  KUBELET,
                  "kind: KubeletConfiguration\ncgroupDriver: systemd\nmaxPods: 110 # enough\nsyncFrequency: 1m0s\n",
                  "/etc/containerd/config.toml",
                  "version = 2\n",
                  "/proc/sys/kernel/panic",
                  "10\n",
                  "/proc/sys/vm/swappiness",
                  "60\n"),
              KUBELET,
              "/etc/containerd/config.toml",
              false)
          .with(
              Stream.of(Subject.values())
                  .filter(Subject::isServer)
                  .collect(
                      Collectors.toMap(Subject::manifest, it -> POD.replace("NAME", it.title()))));

  final Map<String, HostConfig> hosts = new HashMap<>();
  final List<PodInfo> pods = new ArrayList<>();
  HostConfig maps =
      HostConfig.EMPTY.with(
          Map.of(
              "kubeadm-config",
              "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n",
              "kubelet-config",
              "kind: KubeletConfiguration\n",
              "kube-proxy",
              "mode: ''\n",
              "coredns",
              "corp:53 {\n forward . 10.9.9.9\n}\n.:53 {\n health {\n }\n forward . /etc/resolv.conf {\n }\n reload\n}\n"));

  /// Later than any node was created.
  long time = 4_000_000_000L;

  HostConfig of(String host) {
    return hosts.getOrDefault(host, HOST);
  }

  public static ReconfigureCluster operation(Inventory inventory, SettingsScope scope) {
    return new ReconfigureCluster(
        new ReconfigureRequest(inventory, scope, new Eviction(false, false, 300)));
  }

  public ReconfigureFindings survey(
      ReconfigureCluster operation, ClusterSpec spec, ClusterState state) {
    List<HostSettings> all = HostSettings.all(spec, state, operation::desired);
    SettingsDiff.Sources sources =
        new SettingsDiff.Sources(
            all,
            all.stream().map(HostSettings::name).collect(Collectors.toMap(it -> it, this::of)),
            maps);
    return new ReconfigureFindings(
        state,
        SettingsDiff.of(sources, operation.request().scope()),
        maps,
        Map.of(),
        Set.of(),
        Map.of(),
        List.of(),
        new Occupancy(pods, Map.of(), List.of()));
  }

  /// A host's change is whole or absent, because of its rollback timer. The Node is left alone.
  public void apply(String host, Reconfigure action) {
    HostConfig before = action.store().isConfigMap() ? maps : of(host);
    HostConfig after =
        new ConfigFiles(action.store(), before)
            .with(action.values().stream().filter(it -> it.subject() != Subject.NODE).toList())
            .config()
            .with(
                Map.of(
                    Ledger.PATH,
                    Ledger.in(before)
                        .with(action.store(), action.edits(), action.change(), time++)
                        .text()));
    if (action.store().isConfigMap()) {
      maps = after;
    } else {
      hosts.put(host, after);
    }
  }

  /// Of a host's file or a ConfigMap, by the end of its name, on one line.
  public String text(String host, String name) {
    return of(host).with(maps.files()).files().entrySet().stream()
        .filter(it -> it.getKey().endsWith(name))
        .map(it -> it.getValue().replaceAll("\\s+", " "))
        .collect(Collectors.joining());
  }
}
