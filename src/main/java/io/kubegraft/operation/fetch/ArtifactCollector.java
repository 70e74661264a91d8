package io.kubegraft.operation.fetch;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.Setting;
import io.kubegraft.layout.Addons;
import io.kubegraft.layout.ArtifactList;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.create.CreateArtifacts;
import io.kubegraft.plan.create.CreateInput;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.ArtifactDirectory;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.ImageReference;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.session.RefusedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/// Collects the files that a [Blueprint] needs.
public final class ArtifactCollector {
  /// What containerd's usual build is linked against.
  private static final Minor CONTAINERD_GLIBC = new Minor(2, 35);

  private static final int LARGEST_MANIFEST = 16 << 20;

  private final ArtifactSource source;
  private final Blueprint blueprint;
  private final ArtifactList list;
  private final VerifiedFiles verified;
  private final List<Release> releases = new ArrayList<>();
  private final List<StoredCompanion> companions = new ArrayList<>();

  public ArtifactCollector(ArtifactSource source, Blueprint blueprint) {
    this.source = source;
    this.blueprint = blueprint;
    this.list = new ArtifactList(blueprint);
    this.verified = new VerifiedFiles(source, blueprint.mirrors(), blueprint.kubernetes());
  }

  public static boolean needsStaticContainerd(HostFacts host) {
    return Minor.parse(host.release().libc().replaceFirst("^glibc ", ""))
        .filter(it -> it.compareTo(CONTAINERD_GLIBC) >= 0)
        .isEmpty();
  }

  /// @throws RefusedException if a file can't be had
  public CreateArtifacts forCluster(
      NavigableMap<Architecture, Set<Bundle.Use>> needs, boolean staticContainerd) {
    List<String> custom = list.customManifests().stream().map(this::customManifest).toList();
    Map<Artifact.Manifest, String> manifests = new LinkedHashMap<>();
    list.manifests()
        .forEach(manifest -> manifests.put(manifest, verified.text(manifest, needs.firstKey())));
    Map<String, Bundle> bundles = new TreeMap<>();
    needs.forEach((architecture, uses) ->
        bundles.put(
            architecture.toString(),
            bundle(
                architecture,
                uses,
                staticContainerd,
                list.images(architecture, manifests.values(), custom))));
    return new CreateArtifacts(
        bundles, manifests, custom, List.copyOf(releases), List.copyOf(companions));
  }

  /// For a worker of a live cluster.
  ///
  /// @param images by the cluster's names. Those that the directory lacks are left to the node.
  public Bundle forWorker(
      Architecture architecture, boolean staticContainerd, Collection<String> images) {
    Map<Artifact.Image, String> present = new LinkedHashMap<>();
    for (String name : images) {
      blueprint
          .mirrors()
          .original(name)
          .map(image ->
              new Artifact.Image(blueprint.mirrors().site(image.registry()), image, architecture))
          .filter(image -> Files.exists(source.directory().resolve(image.place())))
          .ifPresent(image -> present.put(image, name));
    }
    return bundle(
        architecture, Set.of(Bundle.Use.RUNTIME, Bundle.Use.NODE), staticContainerd, present);
  }

  private Bundle bundle(
      Architecture architecture,
      Set<Bundle.Use> uses,
      boolean staticContainerd,
      Map<Artifact.Image, String> images) {
    Map<Bundle.Use, List<ReleasedFile>> files = new EnumMap<>(Bundle.Use.class);
    BiConsumer<Bundle.Use, ReleasedFile> add =
        (use, file) -> files.computeIfAbsent(use, _ -> new ArrayList<>()).add(file);
    if (uses.contains(Bundle.Use.NODE)) {
      Release release = verified.release(architecture);
      releases.add(release);
      for (Release.Stored stored : release.files()) {
        ReleaseFile file = stored.file();
        add.accept(
            Set.of(ReleaseFile.KUBEADM, ReleaseFile.KUBELET, ReleaseFile.KUBE_PROXY).contains(file)
                ? Bundle.Use.NODE
                : Bundle.Use.CONTROL_PLANE,
            released(
                stored.path(),
                stored.sha256(),
                stored.size(),
                Optional.of(list.image(file)).filter(_ -> file.isImage())));
      }
      list.nodeCompanions(staticContainerd)
          .forEach(file ->
              add.accept(
                  file.isImage() ? Bundle.Use.NODE : Bundle.Use.RUNTIME,
                  companion(file, architecture)));
      list.nodeArchives(architecture)
          .forEach(archive ->
              add.accept(Bundle.Use.NODE, artifact(archive, architecture, Optional.empty())));
      images.forEach((image, name) ->
          add.accept(Bundle.Use.NODE, artifact(image, architecture, Optional.of(name))));
    }
    if (uses.contains(Bundle.Use.CONTROL_PLANE)) {
      list.helmFiles(architecture)
          .forEach(file ->
              add.accept(Bundle.Use.CONTROL_PLANE, artifact(file, architecture, Optional.empty())));
    }
    if (uses.contains(Bundle.Use.ETCD)) {
      add.accept(Bundle.Use.ETCD, companion(list.etcd(), architecture));
    }
    return new Bundle(
        blueprint.kubernetes().toString(),
        source.directory().toString(),
        architecture.toString(),
        files);
  }

  /// For hosts that are not known yet. A mirror may have only the build that its owner's hosts use.
  ///
  /// @return whether it is there
  public boolean addStaticContainerd(Architecture architecture) {
    try {
      companion(
          CompanionFile.staticContainerd(blueprint.version(Companion.CONTAINERD)), architecture);
      return true;
    } catch (RefusedException _) {
      return false;
    }
  }

  private ReleasedFile companion(CompanionFile file, Architecture architecture) {
    StoredCompanion stored = verified.companion(file, architecture);
    companions.add(stored);
    return released(
        stored.path(),
        stored.sha256(),
        stored.size(),
        Optional.of(list.coreDnsImage()).filter(_ -> file.isImage()));
  }

  private ReleasedFile artifact(
      Artifact artifact, Architecture architecture, Optional<String> image) {
    ArtifactDirectory.Stored stored = verified.artifact(artifact, architecture);
    return released(
        source.directory().resolve(artifact.place()), stored.sha256(), stored.size(), image);
  }

  private ReleasedFile released(Path path, Sha256 sum, long size, Optional<String> image) {
    return new ReleasedFile(
        String.valueOf(path.getFileName()),
        source.directory().relativize(path).toString(),
        sum.toString(),
        size,
        image);
  }

  private String customManifest(String path) {
    try {
      if (!Files.isRegularFile(Path.of(path)) || Files.size(Path.of(path)) > LARGEST_MANIFEST) {
        throw unusable(path, "it is not a file of up to 16 MiB");
      }
      String text = Files.readString(Path.of(path));
      if (Pattern.compile("\\{\\{ *[a-z]+_\\w+|\\{%").matcher(text).find()) {
        throw unusable(path, "it is a Jinja template; render it first");
      }
      List<ImageReference> _ = Addons.images(text);
      return text;
    } catch (IOException e) {
      throw unusable(path, PlainWords.of(e));
    } catch (IllegalArgumentException e) {
      throw unusable(path, String.valueOf(e.getMessage()));
    }
  }

  private RefusedException unusable(String path, String why) {
    Refusal refusal =
        CreateInput.refusal(
            blueprint.settings(), Setting.CUSTOM_CNI_MANIFESTS, "names " + path + ": " + why);
    return new RefusedException(refusal.code(), refusal.what(), refusal.next());
  }
}
