package io.kubegraft.plan.create;

import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.upgrade.KubesprayLines;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the plan of a new cluster says besides its steps.
///
/// @param inventory as it was written, without the addresses that the hosts have reported
record CreateNotes(ClusterSpec inventory, CreateFindings found, CreateArtifacts artifacts) {
  String summary() {
    Blueprint blueprint = found.blueprint();
    int hosts = blueprint.hosts().size();
    return "%s the cluster %s, Kubernetes %s, on %d %s"
        .formatted(
            blueprint.backup().isPresent() ? "rebuild" : "create",
            blueprint.settings().text(Setting.CLUSTER_NAME),
            blueprint.kubernetes(),
            hosts,
            hosts == 1 ? "host" : "hosts");
  }

  List<Note> all() {
    List<Note> notes = new ArrayList<>();
    Map<String, List<String>> joining =
        found.newHosts().stream()
            .skip(1)
            .filter(HostSpec::isNode)
            .collect(
                Collectors.groupingBy(
                    host -> host.is(Role.CONTROL_PLANE) ? "control planes" : "workers",
                    TreeMap::new,
                    Collectors.mapping(HostSpec::name, Collectors.toList())));
    if (!joining.isEmpty()) {
      notes.add(
          new Note(
              "after these steps the other nodes join, as with kubegraft apply. Their steps are planned from the running cluster and printed first, and your confirmation covers them:",
              joining.entrySet().stream()
                  .map(it -> it.getKey() + ": " + Many.names(it.getValue()))
                  .toList()));
    }
    if (found.blueprint().backup().isEmpty()
        && found.blueprint().settings().network().equals("none")) {
      notes.add(
          new Note(
              "no pod network is installed, so the run stops once the API is up. Install one then, and run the same command to join and verify the nodes"));
    }
    if (!found.first().facts().firewalls().isEmpty()) {
      notes.add(
          new Note(
              "the hosts' firewalls stay enabled. They must also allow the pod network's traffic (UDP 4789 for Calico, 8472 for Flannel and Cilium) and node ports"));
    }
    notes.addAll(kubespray());
    Set<String> withoutIp =
        inventory.hosts().stream()
            .filter(host -> host.ip().isEmpty())
            .map(HostSpec::name)
            .collect(Collectors.toSet());
    List<String> addresses =
        found.newHosts().stream()
            .filter(host ->
                withoutIp.contains(host.name())
                    && !found
                        .on(host)
                        .facts()
                        .network()
                        .byDefault()
                        .contains(host.ip().orElseThrow()))
            .map(host -> host.name() + " ip=" + host.ip().orElseThrow())
            .toList();
    if (!addresses.isEmpty()) {
      notes.add(
          new Note(
              "also set these host variables; otherwise Kubespray moves the hosts to the addresses of their default routes, which breaks etcd:",
              addresses));
    }
    return notes;
  }

  /// Kubespray must not install a second pod network, nor apply its defaults where ours differ.
  private List<Note> kubespray() {
    Blueprint blueprint = found.blueprint();
    Settings settings = blueprint.settings();
    List<String> lines = new ArrayList<>();
    if (blueprint.backup().isEmpty()) {
      lines.addAll(
          List.of(
              "kube_network_plugin: cni",
              "kubegraft_network_plugin: " + settings.network(),
              "kube_owner: root",
              "resolvconf_mode: none"));
      if (settings.isOn(Setting.METRICS_SERVER_ENABLED)) {
        lines.add(
            "metrics_server_enabled: false   # it is installed; Kubespray's own would break its Service");
      }
      if (settings.isOn(Setting.KUBE_VIP_ENABLED)) {
        lines.add("kube_vip_arp_enabled: true");
      }
      if (!blueprint.hasKubeProxy()) {
        lines.add("kube_proxy_remove: true");
      }
      Stream.concat(
              Stream.of(Setting.KUBE_PROXY_MODE, Setting.ENABLE_NODELOCALDNS),
              settings.implied().stream())
          .forEach(setting -> lines.add(setting.variable() + ": " + settings.value(setting)));
    }
    Map<Companion, Version> versions = new EnumMap<>(Companion.class);
    Stream.of(Companion.values())
        .forEach(companion -> versions.put(companion, blueprint.version(companion)));
    return new KubesprayLines(
            blueprint.kubernetes(),
            versions,
            artifacts.releases(),
            artifacts.companions(),
            artifacts.bundles().keySet(),
            artifacts.companions().stream().anyMatch(it -> it.file().isStatic()))
        .notes("before Kubespray runs on this cluster", lines);
  }
}
