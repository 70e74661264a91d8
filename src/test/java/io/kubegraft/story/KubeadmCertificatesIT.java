package io.kubegraft.story;

import java.nio.file.Path;

/// The story of certificates with one control plane, etcd in its pod, and an inventory whose groups
/// have names of their own.
@Story(
    minutes = 10,
    covers =
        "Certs|CertificateProbe|credential\\.sh|credentials\\.sh|certificates\\.sh"
            + "|cluster/certificates/|cli/certificates/|operation/certificates/CertificateHosts"
            + "|IssueKubeconfig|certificates/Certificate|certificates/Programs|ServerRestart"
            + "|Elsewhere|SigningAsked|Reissue|certificates/Workers|certificates/Renew"
            + "|certificates/Due|Loopback|ReturningNodes|Reviv|Handshake|ServedCertificate|Rollback"
            + "|graft/step/StaticPod|resources/.*/certificates/")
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
