package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.CompanionFolder;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The steps that bring each host what it needs of a release. Nothing that runs is touched.
public record ReleaseSteps(
    StepList steps,
    UpgradeFindings found,
    UpgradeRequest wanted,
    LiveHosts hosts,
    LiveVersions versions,
    CompanionWay companions) {
  private static final Set<ReleaseFile> OF_CONTROL_PLANES =
      EnumSet.of(
          ReleaseFile.KUBE_APISERVER,
          ReleaseFile.KUBE_CONTROLLER_MANAGER,
          ReleaseFile.KUBE_SCHEDULER);

  /// What a host needs of a release, and hasn't.
  private List<ReleasedFile> needs(
      HostSpec host, Pass pass, Version kubeadm, Architecture machine, boolean goes) {
    List<ReleasedFile> all = new ArrayList<>();
    if (hosts.isReached(host)) {
      all.addAll(ofKubernetes(host, pass, kubeadm, machine, goes));
    }
    for (CompanionFile file : companions.needs(pass.version(), host)) {
      StoredCompanion stored = found.stored(file, machine).orElseThrow();
      all.add(
          new ReleasedFile(
              file.fileName(),
              CompanionFolder.place(file, machine),
              stored.sha256().toString(),
              stored.size(),
              file.isImage()
                  ? Optional.of(companions.image(pass.version(), file))
                  : Optional.empty()));
    }
    return all;
  }

  private List<ReleasedFile> ofKubernetes(
      HostSpec host, Pass pass, Version kubeadm, Architecture machine, boolean goes) {
    Set<ReleaseFile> files = EnumSet.noneOf(ReleaseFile.class);
    Set<ReleasedFile> all = new LinkedHashSet<>();
    if (pass.controlPlanes() && versions.changesKubeProxy(pass.version())) {
      files.add(ReleaseFile.KUBE_PROXY);
    }
    if (pass.controlPlanes() && hosts.isControlPlane(host)) {
      if (!versions.isControlPlaneAt(host.nodeName(), pass.version())) {
        files.addAll(OF_CONTROL_PLANES);
      }
      if (kubeadm.equals(pass.version())) {
        files.add(ReleaseFile.KUBEADM);
      } else {
        all.add(borrowedKubeadm(pass.version(), release(kubeadm, machine)));
      }
    }
    if (pass.kubelets()
        && goes
        && versions.changesKubelet(host.nodeName(), pass.version(), wanted.to())) {
      files.addAll(EnumSet.of(ReleaseFile.KUBELET, ReleaseFile.KUBEADM, ReleaseFile.KUBECTL));
    }
    all.addAll(files(release(pass.version(), machine), files));
    return List.copyOf(all);
  }

  private static ReleasedFile borrowedKubeadm(Version version, Release from) {
    Release.Stored stored = from.file(ReleaseFile.KUBEADM);
    return new ReleasedFile(
        UpgradeAction.kubeadm(version.toString(), from.version().toString()),
        place(from, ReleaseFile.KUBEADM),
        stored.sha256().toString(),
        stored.size(),
        Optional.empty());
  }

  /// @param kubeadm whose kubeadm upgrades the control planes
  /// @return the last of these steps, of each host
  public List<Step> bring(Pass pass, Version kubeadm, List<HostSpec> going, List<Step> before) {
    Set<HostSpec> all = Set.copyOf(going);
    List<Step> last = new ArrayList<>();
    for (Architecture machine : Architecture.values()) {
      Map<HostSpec, List<ReleasedFile>> needs = new LinkedHashMap<>();
      // The coordinator is open already, and a control plane needs most. Only a node takes images.
      hosts.withMembers().stream()
          .sorted(
              Comparator.comparing(
                      (HostSpec host) -> !host.name().equals(found.state().api().coordinator()))
                  .thenComparing(host -> !hosts.isReached(host)))
          .filter(host -> hosts.architecture(host).equals(Optional.of(machine)))
          .forEach(
              host -> needs.put(host, needs(host, pass, kubeadm, machine, all.contains(host))));
      needs.values().removeIf(List::isEmpty);
      if (!needs.isEmpty()) {
        last.addAll(spread(pass.version().toString(), machine, needs, before));
      }
    }
    return last;
  }

  private static String place(Release release, ReleaseFile file) {
    return release.version() + "/linux-" + release.architecture() + "/" + file.fileName();
  }

  private Release release(Version version, Architecture machine) {
    return found.releases().stream()
        .filter(each -> each.version().equals(version) && each.architecture() == machine)
        .findFirst()
        .orElseThrow();
  }

  /// @param needs what each host of one architecture needs; the first one gets it from here
  private List<Step> spread(
      String version,
      Architecture machine,
      Map<HostSpec, List<ReleasedFile>> needs,
      List<Step> before) {
    String platform = "linux/" + machine;
    HostSpec first = needs.keySet().iterator().next();
    List<ReleasedFile> all = needs.values().stream().flatMap(List::stream).distinct().toList();
    Step sent =
        steps
            .in(Phase.RELEASE, version)
            .add(
                first.name(),
                new UpgradeAction.SendRelease(version, wanted.folder(), platform, all),
                "the other hosts copy them from there; nothing that is running is touched",
                before);
    List<Step> last = new ArrayList<>(List.of(sent));
    needs.forEach((host, files) -> {
      if (host.equals(first)) {
        return;
      }
      List<ReleasedFile> programs = files.stream().filter(file -> file.image().isEmpty()).toList();
      List<String> images = files.stream().flatMap(file -> file.image().stream()).toList();
      List<Step> after = List.of(sent);
      if (!programs.isEmpty()) {
        after =
            List.of(
                steps
                    .in(Phase.RELEASE, version)
                    .add(
                        host.name(),
                        new UpgradeAction.CopyRelease(
                            version,
                            first.name(),
                            found
                                .state()
                                .node(host.nodeName())
                                .flatMap(Node::internalIp)
                                .orElse(""),
                            programs),
                        "the new binaries stay staged until the node is upgraded",
                        after));
      }
      if (!images.isEmpty()) {
        after =
            List.of(
                steps
                    .in(Phase.RELEASE, version)
                    .add(
                        host.name(),
                        new Action.LoadImages(first.name(), platform, images, List.of(), List.of()),
                        "no registry is needed",
                        after));
      }
      last.addAll(after);
    });
    return last;
  }

  private List<ReleasedFile> files(Release release, Set<ReleaseFile> wantedFiles) {
    return release.files().stream()
        .filter(stored -> wantedFiles.contains(stored.file()))
        .map(stored ->
            new ReleasedFile(
                stored.file().fileName(),
                place(release, stored.file()),
                stored.sha256().toString(),
                stored.size(),
                stored.file().isImage()
                    ? Optional.of(
                        found.running().repository()
                            + "/"
                            + stored.file().fileName().replace(".tar", ":")
                            + release.version())
                    : Optional.empty()))
        .toList();
  }
}
