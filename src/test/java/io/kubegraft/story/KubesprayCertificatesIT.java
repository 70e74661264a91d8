package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The story of certificates with three control planes, and etcd as a service.
@Story(
    minutes = 26,
    covers =
        "Certs|CertificateProbe|credential\\.sh|credentials\\.sh|certificates\\.sh"
            + "|cluster/certificates/|cli/certificates/|operation/certificates/CertificateHosts"
            + "|IssueKubeconfig|certificates/Certificate|certificates/Programs|ServerRestart"
            + "|Elsewhere|SigningAsked|Reissue|certificates/Workers|certificates/Renew"
            + "|certificates/Due|Loopback|ReturningNodes|Reviv|Handshake|ServedCertificate|Rollback"
            + "|graft/step/StaticPod|resources/.*/certificates/")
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
  @Order(2)
  void aSavedPlanAddsANameThatCurlAccepts(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    String saved = here.resolve("name.plan").toString();

    kubegraft.run(certs("renew", "--add-san=api.example.org", "--plan", "--out", saved)).mustBeOk();
    kubegraft.run("apply", saved).mustBeOk();

    assertThat(
            lab.must(
                WORKER,
                "curl -fsS --cacert /etc/kubernetes/pki/ca.crt --resolve api.example.org:6443:10.200.70.11 https://api.example.org:6443/livez"))
        .isEqualTo("ok");
    assertThat(lab.kubectl("-n", "kube-system", "get", "cm", "kubeadm-config", "-oyaml"))
        .contains("api.example.org");
  }
}
