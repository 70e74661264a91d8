package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// The upgrade of a chain.
///
/// @param releases an empty directory
record NextMinor(Lab lab, Kubegraft kubegraft, String minor, Path releases, String inventory) {
  NextMinor {
    lab.release(minor, releases);
    lab.spreadImages();
  }

  /// The only worker's pods have nowhere to go while it is drained.
  String[] command(String... more) {
    return Kubegraft.words(
        List.of(
            "upgrade",
            "--to=" + minor,
            "--artifacts=" + releases,
            "--accept-pending",
            "--yes",
            "-i",
            inventory),
        more);
  }

  /// @param controlPlane where kubectl runs
  void assertUpgraded(String controlPlane, String previousMinor) {
    String version = "v" + minor + ".";
    assertThat(lab.must(controlPlane, "kubectl get --raw /version")).contains("\"" + version);
    assertThat(
            lab.must(
                controlPlane,
                "kubectl get nodes -o jsonpath='{range .items[*]}{..kubeletVersion} {.spec.unschedulable};{end}'"))
        .matches("(" + Pattern.quote(version) + "\\d+ ;)+");
    assertThat(
            lab.must(controlPlane, "kubectl -n kube-system get pods -o jsonpath={..spec..image}"))
        .contains("kube-scheduler:" + version, "kube-proxy:" + version)
        .doesNotContain(":v" + previousMinor + ".");
    assertThat(kubegraft.run(command()).mustBeOk()).contains("No changes");
  }
}
