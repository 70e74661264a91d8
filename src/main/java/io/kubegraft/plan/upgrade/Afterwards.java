package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.host.Installed;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// What other tools must be told after an upgrade, or they would take it back.
public record Afterwards(UpgradeFindings found, List<Step> steps, Version target) {
  public List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    if (found.kubelets().values().stream().anyMatch(KubeletSetup::isOfKubespray)) {
      notes.addAll(new KubesprayLines(found, target, versions()).notes());
    }
    newerDns().ifPresent(notes::add);
    toPush().ifPresent(notes::add);
    packages().ifPresent(notes::add);
    otherKubeadms().ifPresent(notes::add);
    if (steps.stream()
        .anyMatch(step -> step.action() instanceof UpgradeAction.ControlPlane it && it.stacked())) {
      notes.add(
          new Note(
              "kubeadm-config gets the running etcd version (etcd.local.imageTag), so that new"
                  + " control planes get the same. Remove it before you upgrade with kubeadm alone"));
    }
    return notes;
  }

  /// Also what this run does not change: one that was interrupted may have done it.
  private Map<Companion, Version> versions() {
    Map<Companion, Version> versions = new EnumMap<>(Companion.class);
    for (Companion companion : Companion.values()) {
      Stream.concat(running(companion), planned(companion))
          .flatMap(version -> Version.parse(version).stream())
          .max(Version::compareTo)
          .ifPresent(version -> versions.put(companion, version));
    }
    return versions;
  }

  private Optional<Note> newerDns() {
    return Optional.ofNullable(versions().get(Companion.COREDNS))
        .flatMap(runs ->
            Companions.newestDnsOfKubeadm(target.minor())
                .filter(usual -> runs.compareTo(usual) > 0)
                .map(usual ->
                    new Note(
                        ("CoreDNS %s is newer than the %s of kubeadm %s. A kubeadm that does not know it"
                                + " upgrades only with this option (in Kubespray: kubeadm_ignore_preflight_errors):")
                            .formatted(runs, usual, target.minor()),
                        List.of(
                            "--ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration"))));
  }

  /// Those of the last pass that has them, unless they are Kubernetes' own.
  private Optional<Note> toPush() {
    Map<String, String> byRepository = new TreeMap<>();
    steps.stream()
        .flatMap(step ->
            step.action() instanceof UpgradeAction.SendRelease it
                ? it.files().stream()
                : Stream.empty())
        .flatMap(file -> file.image().stream())
        .filter(image -> !image.startsWith(Sites.REGISTRY + "/"))
        .forEach(image -> byRepository.put(image.substring(0, image.lastIndexOf(':')), image));
    return byRepository.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "kubegraft loads these images on the hosts, and pushes them to no registry. Push"
                    + " those that yours lacks: a node that another tool adds must pull them",
                List.copyOf(byRepository.values())));
  }

  private Stream<String> planned(Companion companion) {
    return steps.stream()
        .flatMap(step ->
            step.action() instanceof CompanionAction action && action.companion() == companion
                ? Stream.of(action.to())
                : Stream.empty());
  }

  private Stream<String> running(Companion companion) {
    return switch (companion) {
      case ETCD -> found.state().etcd().members().stream().map(EtcdMember::version);
      case CONTAINERD -> installed(KubeletSetup::containerd);
      case RUNC -> installed(KubeletSetup::runc);
      case COREDNS ->
          found.surroundings().dns().stream()
              .filter(dns -> dns.manager().isEmpty())
              .flatMap(dns -> dns.images().stream())
              .map(image -> image.substring(image.lastIndexOf(':') + 1));
    };
  }

  /// Kubespray installs no package of these.
  private Stream<String> installed(Function<KubeletSetup, Optional<Installed>> program) {
    return found.kubelets().values().stream()
        .flatMap(setup -> program.apply(setup).stream())
        .filter(it -> it.owner().isEmpty())
        .map(Installed::version);
  }

  private Optional<Note> otherKubeadms() {
    List<String> others =
        new TreeMap<>(found.kubelets())
            .entrySet().stream()
                .flatMap(host ->
                    host.getValue().otherKubeadms().stream()
                        .map(path -> host.getKey() + ":" + path))
                .toList();
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "only the kubeadm next to the kubelet is upgraded. Another one keeps its version, and"
                    + " your shell may find it first: "
                    + Many.names(others)));
  }

  private Optional<Note> packages() {
    List<String> hosts =
        steps.stream()
            .filter(step -> step.action() instanceof UpgradeAction.Kubelet)
            .map(Step::host)
            .distinct()
            .filter(host ->
                Optional.ofNullable(found.kubelets().get(host))
                    .flatMap(KubeletSetup::owner)
                    .isPresent())
            .toList();
    return hosts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                ("the kubelet on %s is from a package. Its binaries are replaced, and apt holds it;"
                        + " the package manager keeps showing the old version until you install %s from the"
                        + " repository of %s. Do not let it install another one")
                    .formatted(Many.names(hosts), target.numbers(), target.minor())));
  }
}
