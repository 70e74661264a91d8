package io.kubegraft.layout;

import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.ImageReference;
import io.kubegraft.release.Mirrors;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The files that a new cluster is installed from, besides the Kubernetes release.
public record ArtifactList(Blueprint blueprint) {
  private Settings settings() {
    return blueprint.settings();
  }

  public CompanionFile etcd() {
    return CompanionFile.programs(Companion.ETCD, blueprint.version(Companion.ETCD));
  }

  /// @param staticContainerd whether a node's C library is too old for the usual build
  public List<CompanionFile> nodeCompanions(boolean staticContainerd) {
    Version containerd = blueprint.version(Companion.CONTAINERD);
    return List.of(
        staticContainerd
            ? CompanionFile.staticContainerd(containerd)
            : CompanionFile.programs(Companion.CONTAINERD, containerd),
        CompanionFile.programs(Companion.RUNC, blueprint.version(Companion.RUNC)),
        CompanionFile.image(Companion.COREDNS, blueprint.version(Companion.COREDNS)));
  }

  public String coreDnsImage() {
    return blueprint.mirrors().name(Images.coreDns(blueprint.version(Companion.COREDNS)));
  }

  public String image(ReleaseFile file) {
    return blueprint
        .mirrors()
        .name(
            new ImageReference(Sites.REGISTRY, file.program(), blueprint.kubernetes().toString()));
  }

  /// The CNI plugins and crictl.
  public List<Artifact> nodeArchives(Architecture architecture) {
    String github = blueprint.mirrors().sites().github();
    String system = "linux-" + architecture;
    Version cni = version(Setting.CNI_VERSION);
    Version crictl = version(Setting.CRICTL_VERSION);
    return List.of(
        new Artifact.Archive(
            github,
            "containernetworking/plugins/releases/download/%s/cni-plugins-%s-%1$s.tgz"
                .formatted(cni, system),
            ".sha256",
            place("cni-plugins", system, cni)),
        new Artifact.Archive(
            github,
            "kubernetes-sigs/cri-tools/releases/download/%s/crictl-%1$s-%s.tar.gz"
                .formatted(crictl, system),
            ".sha256",
            place("crictl", system, crictl)));
  }

  /// Helm and the pod network's chart, if they are needed.
  public List<Artifact> helmFiles(Architecture architecture) {
    String system = "linux-" + architecture;
    Version helm = version(Setting.HELM_VERSION);
    List<Artifact> files = new ArrayList<>();
    new Addons(blueprint).networkChart().ifPresent(release -> files.add(release.chart()));
    if (settings().isOn(Setting.HELM_ENABLED) || !files.isEmpty()) {
      files.add(
          new Artifact.Archive(
              blueprint.mirrors().helm(),
              "helm-%s-%s.tar.gz".formatted(helm, system),
              ".sha256sum",
              place("helm", system, helm)));
    }
    return files;
  }

  private Version version(Setting setting) {
    return Version.parse(settings().text(setting)).orElseThrow();
  }

  private static String place(String name, String system, Version version) {
    return "%s/%s/%1$s-%s.tar.gz".formatted(name, system, version);
  }

  public List<Artifact.Manifest> manifests() {
    Addons addons = new Addons(blueprint);
    return Stream.concat(addons.networkManifest().stream(), addons.metricsManifest().stream())
        .toList();
  }

  /// The operator's own manifests, as paths on this machine.
  public List<String> customManifests() {
    return settings().network().equals("custom_cni")
        ? settings().list(Setting.CUSTOM_CNI_MANIFESTS)
        : List.of();
  }

  private ImageReference pause() {
    return Images.pause(blueprint.kubernetes().minor());
  }

  /// The images that the cluster runs under a mirror's name, if there is one.
  ///
  /// @param manifests the text of the [#manifests]
  private List<ImageReference> mirroredImages(Collection<String> manifests) {
    List<ImageReference> images = new ArrayList<>(List.of(pause()));
    if (blueprint.hasLocalProxies()) {
      images.add(Images.NGINX);
    }
    if (settings().isOn(Setting.KUBE_VIP_ENABLED)) {
      images.add(Images.KUBE_VIP);
    }
    if (settings().isOn(Setting.ENABLE_NODELOCALDNS)) {
      images.add(Images.NODE_CACHE);
    }
    images.addAll(new Addons(blueprint).chartImages());
    manifests.forEach(manifest -> images.addAll(Addons.images(manifest)));
    return images;
  }

  /// All images, each with the name under which the cluster runs it. The operator's own keep
  /// theirs.
  ///
  /// @param custom the text of the [#customManifests]
  public SequencedMap<Artifact.Image, String> images(
      Architecture architecture, Collection<String> manifests, Collection<String> custom) {
    Mirrors mirrors = blueprint.mirrors();
    SequencedMap<Artifact.Image, String> images = new LinkedHashMap<>();
    Function<ImageReference, Artifact.Image> artifact =
        image -> new Artifact.Image(mirrors.site(image.registry()), image, architecture);
    mirroredImages(manifests)
        .forEach(image -> images.put(artifact.apply(image), mirrors.name(image)));
    Stream.concat(
            custom.stream().flatMap(manifest -> Addons.images(manifest).stream()),
            settings().list(Setting.KUBEGRAFT_EXTRA_IMAGES).stream().map(ImageReference::of))
        .forEach(image -> images.putIfAbsent(artifact.apply(image), image.toString()));
    return images;
  }
}
