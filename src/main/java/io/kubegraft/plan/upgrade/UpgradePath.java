package io.kubegraft.plan.upgrade;

import io.kubegraft.plan.step.UpgradeAction;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Which versions a cluster takes on its way to another one.
///
/// API servers take every minor version: two of them must not be further apart than one. Kubelets
/// may stay three behind, and each of their minor upgrades costs a drain, so they leave out what
/// they can: from 1.30 to 1.37 they are upgraded three times, not seven.
public final class UpgradePath {
  /// The oldest kubeadm that can leave a cluster's own CoreDNS as it is.
  public static final Minor FIRST_KUBEADM = new Minor(1, 32);

  /// The oldest version that a cluster may run to be upgraded.
  public static final Minor OLDEST = new Minor(1, 26);

  /// From this minor version on a kubelet ends on cgroup version 1, unless it is told not to.
  public static final Minor ENDS_ON_CGROUP_1 = new Minor(1, 35);

  /// From this one on it does not know `--pod-infra-container-image`, which had no effect before.
  public static final Minor WITHOUT_PAUSE_FLAG = new Minor(1, 35);

  private UpgradePath() {}

  /// Whose kubeadm brings control planes to a version. A kubeadm also serves the one before its
  /// own.
  public static Minor kubeadm(Minor version) {
    return version.equals(UpgradeAction.FIRST_BY_KUBEADM) ? FIRST_KUBEADM : version;
  }

  /// One step of the way.
  ///
  /// @param controlPlanes whether they go to that version
  /// @param kubelets whether those of all nodes follow
  public record Pass(Version version, boolean controlPlanes, boolean kubelets) {
    private Pass withKubelets() {
      return new Pass(version, controlPlanes, true);
    }
  }

  /// Of which minor versions a release is needed.
  ///
  /// @param server the oldest API server
  /// @param kubelet the oldest kubelet
  public static List<Minor> needed(Version server, Version kubelet, Minor target) {
    List<Minor> minors = new ArrayList<>();
    if (server.minor().next().aheadOf(kubelet.minor()) > Minor.SKEW
        && server.minor().compareTo(target) < 0) {
      minors.add(server.minor());
    }
    for (Minor minor = server.minor().next(); minor.compareTo(target) <= 0; minor = minor.next()) {
      minors.add(minor);
    }
    if (minors.isEmpty()) {
      minors.add(target);
    }
    return minors;
  }

  /// @param servers whether each API server is at the target, and all that belongs to it
  /// @param kubelets whether each kubelet is
  /// @param releases which version is taken of each minor that is {@link #needed}
  public static List<Pass> passes(
      Version server,
      Version kubelet,
      Version target,
      boolean servers,
      boolean kubelets,
      Map<Minor, Version> releases) {
    List<Pass> passes = new ArrayList<>();
    Minor behind = kubelet.minor();
    for (Minor minor : needed(server, kubelet, target.minor())) {
      Version version = Optional.ofNullable(releases.get(minor)).orElseThrow();
      if (minor.equals(server.minor()) && minor.compareTo(target.minor()) < 0) {
        passes.add(new Pass(version, false, true));
        behind = minor;
        continue;
      }
      if (minor.aheadOf(behind) > Minor.SKEW) {
        Pass before = passes.removeLast();
        passes.add(before.withKubelets());
        behind = before.version().minor();
      }
      passes.add(new Pass(version, !(servers && minor.equals(target.minor())), false));
    }
    Pass last = passes.removeLast();
    if (!kubelets) {
      passes.add(last.withKubelets());
    } else if (last.controlPlanes()) {
      passes.add(last);
    }
    return passes;
  }
}
