package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.controlplane.Component;
import io.kubegraft.release.Minor;
import io.kubegraft.release.RefusedSetting;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the releases on the way say to the cluster's settings.
///
/// @param damaged paths of files that are not what was fetched
/// @param kubelets by version, what its kubelet refuses of a host's settings, by inventory name
/// @param components what programs of the control plane refuse, the oldest version first
/// @param unasked programs that gave no answer, each with the reason
/// @param glibc by the path of a file, the version that its programs need
public record Verdicts(
    List<String> damaged,
    Map<Version, Map<String, List<String>>> kubelets,
    List<OfComponent> components,
    List<String> unasked,
    Map<String, Minor> glibc) {
  public Verdicts {
    damaged = List.copyOf(damaged);
    kubelets = Map.copyOf(kubelets);
    components = List.copyOf(components);
    unasked = List.copyOf(unasked);
    glibc = Map.copyOf(glibc);
  }

  /// The glibc that a file needs, if a host is known to have an older one.
  public Optional<Minor> lacksGlibc(String file, String hosts) {
    return Optional.ofNullable(glibc.get(file))
        .filter(needed -> Minor.parse(hosts).filter(has -> has.compareTo(needed) < 0).isPresent());
  }

  public record OfComponent(Component.Name component, Version version, RefusedSetting setting) {}

  /// Whether this setting has to go on the way.
  public boolean refuse(Component.Name component, String flag, String value) {
    return components.stream()
        .anyMatch(each -> each.component() == component && each.setting().isIn(flag, value));
  }
}
