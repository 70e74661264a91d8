package io.kubegraft.story;

/// The story of certificates with three control planes, and etcd as a service.
@Story(minutes = 22, covers = "[cC]ertificates/|Certs|credential\\.sh|certificates\\.sh")
class KubesprayCertificatesIT extends CertificateStory {
  @Override
  void begin(Lab lab, Kubegraft kubegraft) {
    GrownSnapshot.boot(lab, kubegraft);
  }

  @Override
  String inventory() {
    return "examples/4-add-etcd.ini";
  }
}
