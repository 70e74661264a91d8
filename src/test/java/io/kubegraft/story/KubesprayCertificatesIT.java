package io.kubegraft.story;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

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

  @Test
  @Order(3)
  void aWorkerThatWasOffForTooLongComesBackByApply(Lab lab) {
    expire(lab, List.of(WORKER), KUBELET);
    lab.off(WORKER);
    lab.on(WORKER);
    Lab.until("a silent node", Duration.ofMinutes(3), () -> !lab.ready(WORKER).equals("True"));

    new Kubegraft(lab, here).apply(0, "-i", inventory());

    assertWorks(lab);
  }
}
