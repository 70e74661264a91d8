package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.release.Version;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which versions a cluster runs: as it is, and then as each pass will have left it.
public final class LiveVersions {
  /// What each runs: more than one version where an upgrade was broken off in the middle.
  private final Map<String, NavigableSet<Version>> controlPlanes = new TreeMap<>();

  private final Map<String, Version> kubelets = new TreeMap<>();
  private final Map<String, String> unknown = new TreeMap<>();
  private Optional<Version> config;
  private Optional<Version> kubeProxy;
  private final boolean hasKubeProxy;

  public LiveVersions(UpgradeFindings found) {
    found
        .running()
        .controlPlanes()
        .forEach((node, versions) -> {
          NavigableSet<Version> known =
              versions.stream()
                  .flatMap(LiveVersions::parsed)
                  .collect(Collectors.toCollection(TreeSet::new));
          if (known.size() == versions.size()) {
            controlPlanes.put(node, known);
          } else {
            unknown.put("the control plane on " + node, String.join(", ", versions));
          }
        });
    for (Node node : found.state().nodes()) {
      parsed(node.kubeletVersion())
          .findFirst()
          .ifPresentOrElse(
              version -> kubelets.put(node.name(), version),
              () -> unknown.put("the kubelet on " + node.name(), node.kubeletVersion()));
    }
    config = Version.parse(found.state().settings().kubernetesVersion());
    kubeProxy = found.running().kubeProxy().flatMap(Version::parse);
    hasKubeProxy = found.running().kubeProxy().isPresent();
  }

  private static Stream<Version> parsed(String version) {
    return Version.parse(version).stream();
  }

  /// Whose version is no released one, and what it says.
  public Map<String, String> unknown() {
    return Collections.unmodifiableMap(unknown);
  }

  private Stream<Version> all() {
    return controlPlanes.values().stream().flatMap(NavigableSet::stream);
  }

  public Version oldestServer() {
    return all().min(Version::compareTo).orElseThrow();
  }

  public Version newestServer() {
    return all().max(Version::compareTo).orElseThrow();
  }

  /// Whether some API server is of an older minor version.
  public boolean isNewMinor(Version target) {
    return oldestServer().minor().compareTo(target.minor()) < 0;
  }

  /// @param nodes of which the kubelets count
  public Version oldestKubelet(Collection<String> nodes) {
    return nodes.stream()
        .flatMap(node -> Optional.ofNullable(kubelets.get(node)).stream())
        .min(Version::compareTo)
        .orElseGet(this::oldestServer);
  }

  public Version kubelet(String node) {
    return Optional.ofNullable(kubelets.get(node)).orElseThrow();
  }

  /// Whether its kubelet is older, or of a patch release that is taken back.
  boolean changesKubelet(String node, Version version, WantedVersion to) {
    return kubelet(node).compareTo(version) < 0
        || (to.takesBack(kubelet(node)) && version.minor().equals(to.minor()));
  }

  public boolean isControlPlaneAt(String node, Version version) {
    return Set.of(version).equals(controlPlanes.get(node));
  }

  /// Whether what control planes have in common is of that version.
  public boolean isCommonAt(Version version) {
    return config.equals(Optional.of(version)) && !changesKubeProxy(version);
  }

  /// Whether kube-proxy runs, and is another.
  public boolean changesKubeProxy(Version version) {
    return hasKubeProxy && !kubeProxy.equals(Optional.of(version));
  }

  /// Whether every control plane is, with all that belongs to it.
  public boolean isServedAt(Version version) {
    return isCommonAt(version) && all().allMatch(version::equals);
  }

  public void controlPlanesReach(Version version) {
    controlPlanes.replaceAll((_, _) -> new TreeSet<>(Set.of(version)));
    config = Optional.of(version);
    kubeProxy = Optional.of(version);
  }

  public void kubeletReaches(String node, Version version) {
    kubelets.put(node, version);
  }
}
