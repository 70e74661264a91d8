package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.cluster.upgrade.ApiUse;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.node.DrainObstacles;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What would break somewhere on the way, and concerns the cluster as a whole. All of it is told at
/// once, before the first version is touched.
///
/// @param from the minor version of the oldest API server
/// @param drained names of the nodes that are emptied on the way
public record Obstacles(
    UpgradeFindings found,
    UpgradeRequest wanted,
    LiveHosts live,
    Minor from,
    List<Pass> passes,
    Set<String> drained) {
  public List<Refusal> refusals() {
    return Stream.of(
            removedApis(),
            storedAlpha(),
            unread(),
            settings(),
            cgroups(),
            kubeadmFlags(),
            drains().deadWebhooks(Code.UPGRADE_REFUSED))
        .flatMap(List::stream)
        .toList();
  }

  /// No release promises to read what an alpha API of the one before has stored.
  private List<Refusal> storedAlpha() {
    return found.surroundings().alpha().stream()
        .filter(it -> isOnTheWay(from.next()) && !wanted.removedApis().contains(it.groupVersion()))
        .map(it ->
            new Refusal(
                Code.REMOVED_API,
                "there are %s of the alpha API %s, and the next minor version may not read them"
                    .formatted(it.resource(), it.groupVersion()),
                Next.kubectl(
                        "get -A -o yaml "
                            + Shell.word(it.resource() + "." + it.groupVersion().split("/")[0]))
                    .as("save them, then delete them")
                    .then(
                        Next.applyWith("--accept-removed-api " + Shell.word(it.groupVersion()))
                            .as("if the release notes say that they remain readable"))))
        .toList();
  }

  private List<Refusal> kubeadmFlags() {
    return found
        .losses()
        .refusals(
            found.controlPlanes().keySet(),
            passes.stream()
                .filter(Pass::controlPlanes)
                .map(pass -> pass.version().minor())
                .toList());
  }

  /// A kubelet whose configuration kubeadm writes from the ConfigMap would not start.
  private List<Refusal> cgroups() {
    List<String> hosts =
        live.inTurn(live.all()).stream()
            .filter(live::isControlPlane)
            .map(HostSpec::name)
            .filter(host ->
                Optional.ofNullable(found.kubelets().get(host))
                    .filter(kubelet -> kubelet.isOfKubeadm() && kubelet.cgroupVersion() == 1)
                    .isPresent())
            .sorted()
            .toList();
    return hosts.isEmpty()
            || found.surroundings().acceptsCgroup1()
            || wanted.to().minor().compareTo(UpgradePath.ENDS_ON_CGROUP_1) < 0
        ? List.of()
        : List.of(
            new Refusal(
                Code.HOST_KUBELET,
                ("%s: the host uses cgroup v1, on which a kubelet from %s on starts only if it is"
                        + " configured to. A host that joins later gets its kubelet configuration from"
                        + " ConfigMap kubelet-config, which does not allow it")
                    .formatted(Many.names(hosts), UpgradePath.ENDS_ON_CGROUP_1),
                Next.kubectl("-n kube-system edit configmap kubelet-config")
                    .as("add failCgroupV1: false; moving to cgroup v2 is better")
                    .thenApply()));
  }

  private boolean isOnTheWay(Minor minor) {
    return minor.compareTo(from) > 0 && minor.compareTo(wanted.to().minor()) <= 0;
  }

  private List<Refusal> removedApis() {
    List<ApiUse.DeprecatedApi> used =
        found.use().deprecated().stream()
            .filter(api -> Minor.parse(api.removedIn()).filter(this::isOnTheWay).isPresent())
            .filter(api -> !wanted.removedApis().contains(api.groupVersion()))
            .toList();
    return used.isEmpty()
        ? List.of()
        : List.of(
            new Refusal(
                Code.REMOVED_API,
                "since the API servers started, clients have used APIs that will be removed:\n"
                    + used.stream()
                        .map(api ->
                            "%s %s: removed in %s"
                                .formatted(api.groupVersion(), api.resource(), api.removedIn()))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining("\n")),
                Next.words("update these clients; an audit log names them (k8s.io/removed-release)")
                    .then(
                        Next.applyWith(
                                used.stream()
                                    .map(api ->
                                        "--accept-removed-api " + Shell.word(api.groupVersion()))
                                    .distinct()
                                    .sorted()
                                    .collect(Collectors.joining(" ")))
                            .as("afterwards: an API server remembers the use until it restarts"))));
  }

  private List<Refusal> unread() {
    return new TreeMap<>(found.use().unread())
        .entrySet().stream()
            .filter(_ -> isOnTheWay(from.next()))
            .map(server ->
                new Refusal(
                    Code.REMOVED_API,
                    "the API server on %s does not report which APIs are in use (/metrics): %s"
                        .formatted(server.getKey(), server.getValue()),
                    Next.kubegraft("status").thenApply()))
            .toList();
  }

  /// Only kubeadm-config counts: the new static pods are made from it.
  private List<Refusal> settings() {
    Map<String, Version> first = new LinkedHashMap<>();
    found.verdicts().components().stream()
        .filter(this::isConfigured)
        .forEach(it ->
            first.putIfAbsent(
                it.component().section() + ".extraArgs: " + it.setting().words(), it.version()));
    return first.isEmpty()
        ? List.of()
        : List.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "a newer control plane would not start with these settings of ConfigMap kubeadm-config:\n"
                    + first.entrySet().stream()
                        .map(it -> it.getKey() + " (" + it.getValue() + ")")
                        .collect(Collectors.joining("\n")),
                Next.kubectl("-n kube-system edit configmap kubeadm-config")
                    .as("remove them, also from the inventory's variables")
                    .thenApply()));
  }

  private boolean isConfigured(Verdicts.OfComponent verdict) {
    String flag = verdict.setting().flag();
    return configured(verdict.component(), flag).stream()
        .anyMatch(value -> verdict.setting().isIn(flag, value));
  }

  private List<String> configured(Component.Name name, String flag) {
    return Optional.ofNullable(found.state().settings().components().get(name))
        .map(component -> component.flags().getOrDefault(flag, List.of()))
        .orElse(List.of());
  }

  private DrainObstacles drains() {
    return new DrainObstacles(found.state(), found.use().webhooks(), drained);
  }

  /// What may be in the way, and only the operator can tell.
  public List<Note> notes() {
    List<Note> notes = new ArrayList<>(drains().notes());
    if (isOnTheWay(from.next())
        && configured(Component.Name.API_SERVER, "runtime-config").stream()
            .anyMatch(value -> value.matches(".*(alpha|beta|api/all).*"))) {
      notes.add(
          new Note(
              "--runtime-config may enable beta or alpha APIs. Their use is reported only once they"
                  + " are deprecated: check the release notes for whether this upgrade removes them, and"
                  + " whether their objects must be deleted first"));
    }
    notes.addAll(found.losses().ofNewPrograms());
    if (!passes.isEmpty()) {
      notes.addAll(
          found
              .losses()
              .ofOwnSettings(
                  found.kubelets().entrySet().stream()
                      .filter(it -> it.getValue().isOfKubeadm() && wanted.covers(it.getKey()))
                      .map(Map.Entry::getKey)
                      .toList()));
    }
    if (passes.stream().anyMatch(Pass::controlPlanes)) {
      notes.addAll(found.losses().ofPermissions(found.state().settings()));
    }
    if (!found.verdicts().unasked().isEmpty()) {
      notes.add(
          new Note(
              "it is not known whether these accept the cluster's settings, because they can't be"
                  + " run on this machine: "
                  + Many.names(found.verdicts().unasked())));
    }
    return notes;
  }
}
