package io.kubegraft.plan.reconfigure;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.Setting;
import io.kubegraft.layout.SettingRules;
import io.kubegraft.plan.settings.SettingsDiff.OfHost;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.ApiServerRules;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.Store;
import io.kubegraft.settings.Subject;
import io.kubegraft.settings.YamlEditor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Refuses edits that would do harm, even on one host.
record HarmfulEdits(ReconfigureFindings found, SettingsScope scope) {
  /// One refusal for each reason, with all hosts that it applies to.
  List<Refusal> onHosts(List<OfHost> hosts) {
    Map<String, Set<String>> hostsByReason = new LinkedHashMap<>();
    for (OfHost host : hosts) {
      for (String reason : reasons(host)) {
        hostsByReason.computeIfAbsent(reason, _ -> new TreeSet<>()).add(host.name());
      }
    }
    List<Refusal> refusals = new ArrayList<>();
    hostsByReason.forEach(
        (reason, names) -> refusals.add(refusal(Many.names(names) + ": " + reason)));
    // The hosts' rejections would repeat those reasons.
    if (refusals.isEmpty() && !found.rejections().isEmpty()) {
      refusals.add(refusal(Many.lines(found.rejections())));
    }
    return refusals;
  }

  private static Refusal refusal(String what) {
    return new Refusal(Code.RECONFIGURE, what, Reconfigure.FIX);
  }

  private List<String> reasons(OfHost host) {
    List<String> reasons = new ArrayList<>();
    for (Edit edit : host.edits()) {
      EditRules.forbidden(edit)
          .or(() -> tooManyPods(edit, host))
          .ifPresent(why -> reasons.add(edit + " is refused: " + why));
    }
    List<Edit> ofApiServer = host.edits(Subject.API_SERVER);
    if (reasons.isEmpty() && !ofApiServer.isEmpty()) {
      ApiServerRules.harm(ofApiServer, host.files()).ifPresent(reasons::add);
    }
    return reasons;
  }

  /// Calico assigns addresses from its own blocks, so Kubespray exempts it, too.
  private Optional<String> tooManyPods(Edit edit, OfHost host) {
    String value = edit.to().value().orElse("");
    if (!edit.to().key().equals("maxPods")
        || !value.matches("\\d{1,9}")
        || scope.rollback()
        || found.state().daemonSets().stream().anyMatch(it -> it.name().equals("calico-node"))) {
      return Optional.empty();
    }
    List<String> ranges = host.settings().node().map(Node::podCidrs).orElse(List.of());
    for (Cidr range : Cidr.all(String.join(",", ranges))) {
      if (!range.isIpv6() && Long.parseLong(value) > SettingRules.podAddresses(range.prefix())) {
        return Optional.of(
            "a node's /%d pod range has only %d addresses"
                .formatted(range.prefix(), SettingRules.podAddresses(range.prefix())));
      }
    }
    return Optional.empty();
  }

  /// Kubespray's sample inventory turns it off, and MetalLB has users turn it on in the ConfigMap.
  /// kube-proxy never clears the ARP sysctls, so the harm shows only after a reboot.
  Optional<Refusal> strictArp() {
    Setting setting = Setting.KUBE_PROXY_STRICT_ARP;
    boolean turnsOff =
        found.diff().shared().getOrDefault(Store.KUBE_PROXY_MAP, List.of()).stream()
            .anyMatch(it ->
                it.to().variable().equals(setting.variable())
                    && it.from().equals(Optional.of("true")));
    if (!turnsOff || scope.rollback() || scope.only().contains(setting)) {
      return Optional.empty();
    }
    String config = found.configMaps().files().getOrDefault(Store.KUBE_PROXY_MAP.configMap(), "");
    if (!new YamlEditor(config).get("mode").asText().equals("ipvs")) {
      return Optional.empty();
    }
    return Optional.of(
        new Refusal(
            Code.RECONFIGURE,
            "the inventory would turn off kube-proxy's strictARP, which MetalLB and kube-vip need in"
                + " IPVS mode: after its next reboot, every node would respond to ARP requests for"
                + " their addresses",
            Next.edit("the inventory", setting.variable() + ": true")
                .then(
                    Next.applyWith("--only " + setting.variable()).as("or this, to turn it off"))));
  }
}
