package io.kubegraft.story;

import io.kubegraft.observe.call.Digests;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Starts a story with a cluster that kubegraft has grown. The first story grows and saves it, and
/// the others boot the snapshot. Its name is a digest of the program, so a change grows a new one.
final class GrownSnapshot {
  private static final String NAME = "grown-" + digest();

  private GrownSnapshot() {}

  /// Kubespray's cluster with three control planes, three etcd members and three workers.
  static void boot(Lab lab, Kubegraft kubegraft) {
    lab.fromSnapshot(NAME, () -> kubegraft.apply(0, "-i", "examples/4-add-etcd.ini"));
    lab.must(Lab.CONTROL_PLANE, "kubectl wait --for=condition=Ready pods -A --all --timeout=3m");
  }

  /// The same cluster without k8s-node6, which is blank.
  static void bootWithSpareHost(Lab lab, Kubegraft kubegraft) {
    boot(lab, kubegraft);
    lab.replace("k8s-node6");
    lab.kubectl("delete", "node", "k8s-node6");
    lab.kubectl("delete", "pods", "-A", "--force", "--field-selector=spec.nodeName=k8s-node6");
  }

  private static String digest() {
    StringBuilder all = new StringBuilder(LocalProgram.read(Path.of("examples/4-add-etcd.ini")));
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      files.filter(Files::isRegularFile).sorted().map(LocalProgram::read).forEach(all::append);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Digests.sha256(all.toString().getBytes(StandardCharsets.UTF_8)).substring(0, 12);
  }
}
