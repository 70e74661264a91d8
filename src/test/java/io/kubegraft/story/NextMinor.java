package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

/// The upgrade of the chains.
///
/// @param releases an empty folder
record NextMinor(Lab lab, Path state, Path releases) {
  /// @param controlPlane where kubectl is asked afterwards
  /// @return the version of containerd on each node
  List<String> upgrade(String inventory, String controlPlane) {
    lab.release("1.36", releases);
    lab.spreadImages();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    // The only worker's pods have nowhere to go while it is drained.
    String[] upgrade = {
      "upgrade", "--to=1.36", "--programs=" + releases, "--accept-pending", "--yes", "-i", inventory
    };

    kubegraft.run(upgrade).mustBeOk();

    assertThat(lab.must(controlPlane, "kubectl get --raw /version")).contains("\"v1.36.");
    assertThat(
            lab.must(
                controlPlane,
                "kubectl get nodes -o jsonpath='{range .items[*]}{..kubeletVersion}"
                    + " {.spec.unschedulable};{end}'"))
        .matches("(v1\\.36\\.\\d+ ;)+");
    assertThat(
            lab.must(controlPlane, "kubectl -n kube-system get pods -o jsonpath={..spec..image}"))
        .contains("kube-scheduler:v1.36.", "kube-proxy:v1.36.", "coredns:v1.14.")
        .doesNotContain(":v1.35.");
    assertThat(kubegraft.run(upgrade).mustBeOk()).contains("No changes");
    return List.of(
        lab.must(controlPlane, "kubectl get nodes -o jsonpath={..containerRuntimeVersion}")
            .replace("containerd://", "")
            .split(" "));
  }
}
