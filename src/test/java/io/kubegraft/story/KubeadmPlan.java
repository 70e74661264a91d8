package io.kubegraft.story;

/// kubeadm's own verdict on whether it could upgrade the cluster to its version.
///
/// @param kubeadm the program on the first control plane
record KubeadmPlan(Lab lab, String kubeadm) {
  /// Fails unless all its checks pass.
  String said() {
    // One check runs a Job with kubeadm's own pause image, and the lab has no registry.
    String pause =
        lab.must(
                Lab.CONTROL_PLANE,
                "%1$s config images list --kubernetes-version $(%1$s version -o short) | grep pause"
                    .formatted(kubeadm))
            .strip();
    for (String node : lab.nodes()) {
      lab.must(
          node,
          "ctr -n k8s.io images tag --force $(ctr -n k8s.io images ls -q | grep -m1 pause:) "
              + pause);
    }
    return lab.must(
        Lab.CONTROL_PLANE, "%1$s upgrade plan $(%1$s version -o short) 2>&1".formatted(kubeadm));
  }
}
