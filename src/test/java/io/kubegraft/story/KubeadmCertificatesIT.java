package io.kubegraft.story;

import java.nio.file.Path;

/// The story of certificates with one control plane, etcd in its pod, and an inventory whose groups
/// have names of their own.
@Story(minutes = 8, covers = "[cC]ertificates/|Certs|credential\\.sh|certificates\\.sh")
class KubeadmCertificatesIT extends CertificateStory {
  @Override
  void begin(Lab lab, Kubegraft kubegraft) {
    lab.ofKubeadm();
    LocalProgram.write(
        Path.of(inventory()),
        """
        [masters]
        first ansible_host=k8s-node1
        [workers]
        k8s-node4
        k8s-node5
        """);
  }

  @Override
  String inventory() {
    return here.resolve("own.ini").toString();
  }
}
