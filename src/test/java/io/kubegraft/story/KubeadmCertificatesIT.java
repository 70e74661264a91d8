package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The story of certificates with one control plane, etcd in its pod, and an inventory whose groups
/// have names of their own.
@Story(minutes = 12, covers = "[cC]ertificates/|Certs|credential\\.sh|certificates\\.sh")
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

  @Test
  @Order(2)
  void aSavedPlanAddsANameThatCurlAccepts(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    String saved = here.resolve("name.plan").toString();

    kubegraft
        .run(certs("renew", "--add-name=api.example.org", "--plan", "--out", saved))
        .mustBeOk();
    kubegraft.run("apply", saved).mustBeOk();

    assertThat(
            lab.must(
                WORKER,
                "curl -fsS --cacert /etc/kubernetes/pki/ca.crt --resolve api.example.org:6443:10.200.70.11 https://api.example.org:6443/livez"))
        .isEqualTo("ok");
    assertThat(lab.kubectl("-n", "kube-system", "get", "cm", "kubeadm-config", "-oyaml"))
        .contains("api.example.org");
  }

  /// That one can't be made to end sooner, so the command looks four years ahead.
  @Test
  @Order(6)
  void anApiServerRestartsForTheCertificateInItsMemory(Lab lab) {
    String inMemory =
        "openssl s_client -connect 127.0.0.1:6443 -servername apiserver-loopback-client </dev/null 2>/dev/null | openssl x509 -noout -subject -serial";
    String before = lab.must(Lab.CONTROL_PLANE, inMemory);

    new Kubegraft(lab, here)
        .run(certs("renew", "--expiring=4y", "--valid-for=4y", "--yes"))
        .mustBeOk();

    assertThat(lab.must(Lab.CONTROL_PLANE, inMemory))
        .contains("apiserver-loopback-client")
        .isNotEqualTo(before);
    assertWorks(lab);
  }
}
