package io.kubegraft.inventory;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// What the name of a group or a host suggests. A name alone never gives a role.
final class RoleWords {
  private static final String CONTROL_PLANE =
      "master|control(?:ler)?|(?<![a-z])cps?(?![a-z])|(?:k8s|kube|kubernetes)[-_]?server";
  private static final String WORKER = "worker|minion|slave|agent";
  private static final String KUBERNETES = "k8s|kubernetes|kubeadm|kube";

  /// What may stand beside these without speaking of another program.
  private static final String FILLER =
      "cluster|plane|node|host|main|primary|secondary|first|other|extra|additional|join|new|[-_.0-9]";

  private static final Pattern ONLY_THESE =
      Pattern.compile(
          "(?:(?:" + String.join("|", CONTROL_PLANE, WORKER, KUBERNETES, FILLER) + ")s?)+");
  private static final Pattern OF_CONTROL_PLANES = Pattern.compile(CONTROL_PLANE);
  private static final Pattern OF_WORKERS = Pattern.compile(WORKER);
  private static final Pattern OF_KUBERNETES = Pattern.compile(KUBERNETES);

  private RoleWords() {}

  /// The role of a name that says nothing else: `masters` or `k8s_nodes`, but not `db_master`.
  static Optional<Role> plainly(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (!ONLY_THESE.matcher(lower).matches() || namesBoth(lower)) {
      return Optional.empty();
    }
    return among(name).or(() -> Optional.of(Role.WORKER).filter(_ -> lower.contains("node")));
  }

  /// The role that a name has among other words: `prod_masters`, and `db_master`, too.
  static Optional<Role> among(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    if (namesBoth(lower)) {
      return Optional.empty();
    }
    if (OF_CONTROL_PLANES.matcher(lower).find()) {
      return Optional.of(Role.CONTROL_PLANE);
    }
    return Optional.of(Role.WORKER).filter(_ -> OF_WORKERS.matcher(lower).find());
  }

  /// As `masters_workers` does.
  private static boolean namesBoth(String lower) {
    return OF_CONTROL_PLANES.matcher(lower).find() && OF_WORKERS.matcher(lower).find();
  }

  /// What Ansible's own machine is called, too.
  static boolean mayBeOfAnsible(String name) {
    return name.matches("(?i)(ansible[-_]?)?control(ler)?s?([-_]?(node|host|machine)s?)?");
  }

  static boolean namesKubernetes(String name) {
    return OF_KUBERNETES.matcher(name.toLowerCase(Locale.ROOT)).find();
  }

  /// Whether it may have to do with a cluster.
  static boolean suggestsCluster(String name) {
    return namesKubernetes(name) || among(name).isPresent() || plainly(name).isPresent();
  }
}
