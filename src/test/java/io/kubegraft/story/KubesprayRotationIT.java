package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The story of rotations with three control planes and etcd as a service, while clients are
/// served.
@Story(
    minutes = 46,
    covers =
        "Rotat|certificates/Ca[A-Z]|certificates/Certificate|certificates/Programs"
            + "|ServerRestart|Elsewhere|SigningAsked|Reissue|certificates/Workers|Extension|Reviv"
            + "|Rounds|PodRestarts|PodEvictions|KeyTurn|LongerCas|NewKeys|Reencryption|RootCa"
            + "|SuccessorKey|TokenSigning|certificates/Trust|HostTrust|SharedKey|AccountTokens"
            + "|StoredObjects|TlsSecrets|certificates\\.sh|shared-key\\.sh|/trusts.sh"
            + "|resources/.*/certificates/")
class KubesprayRotationIT extends RotationStory {

  @BeforeAll
  static void begin(Lab lab) {
    GrownSnapshot.boot(lab, new Kubegraft(lab, here));
    prepare(lab);
  }

  @Override
  String inventory() {
    return "examples/4-add-etcd.ini";
  }

  @Override
  List<String> controlPlanes() {
    return List.of("k8s-node1", "k8s-node2", "k8s-node3");
  }

  @Override
  void run(Lab lab, String... words) {
    new Kubegraft(lab, here).watched(words).ended().mustBeOk();
  }

  private void killAndResume(Lab lab, String kind, String... words) {
    new Kubegraft(lab, there).killedAt(kind, "restarting", words);
    run(lab, words);
  }

  @Test
  @Order(10)
  void withALongerCaTheKubeconfigFromBeforeGoesOn(Lab lab) {
    killAndResume(lab, "longer-ca", certs("renew", "--extend-ca=20y", "--yes"));

    sh(lab, "kubectl --kubeconfig /root/before.conf get nodes");
    String lasts = " | openssl x509 -checkend 600000000\n";
    String embedded = " | sed -n 's/.*certificate-authority-data: //p' | base64 -d" + lasts;
    for (String host : lab.nodes()) {
      lab.must(
          host,
          "set -e\ncat " + PKI + "ca.crt" + lasts + "cat /etc/kubernetes/kubelet.conf" + embedded);
    }
    sh(
        lab,
        "set -e\nkubectl -n kube-public get cm cluster-info -ojsonpath={.data.kubeconfig}"
            + embedded
            + "kubectl get cm kube-root-ca.crt -ojsonpath='{.data.ca\\.crt}'"
            + lasts
            + "cat "
            + PKI
            + "front-proxy-ca.crt"
            + lasts);
    new Kubegraft(lab, here)
        .run(certs("renew", "--extend-ca=20y", "--plan", "--detailed-exitcode"))
        .mustBeOk();
    assertWorks(lab);
  }

  @Test
  @Order(20)
  void theOldServiceAccountKeyEndsWithTheLastRound(Lab lab) {
    sh(
        lab,
        """
        set -e
        kubectl create token default >/root/before.token
        kubectl create -f - <<'END'
        {"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token",
         "metadata": {"name": "ci", "annotations": {"kubernetes.io/service-account.name": "default"}}}
        END
        """);
    String before = "$(cat /root/before.token)";

    killAndResume(lab, "use", certs("rotate", "service-account-key", "--yes"));
    assertThat(answerTo(lab, "-H \"Authorization: Bearer " + before + "\"")).isEqualTo("200");
    killAndResume(lab, "drop", certs("rotate", "service-account-key", "--finish", "--yes"));

    assertThat(answerTo(lab, "-H \"Authorization: Bearer " + before + "\"")).isEqualTo("401");
    assertThat(
            answerTo(
                lab,
                "-H \"Authorization: Bearer $(kubectl get secret ci -ojsonpath={.data.token} | base64 -d)\""))
        .isEqualTo("200");
    assertThat(
            answerTo(
                lab,
                "-H \"Authorization: Bearer $(kubectl exec deploy/web -- cat /var/run/secrets/kubernetes.io/serviceaccount/token)\""))
        .as("the token of a pod without a role, which was not restarted")
        .isEqualTo("200");
    assertWorks(lab);
  }

  @Test
  @Order(30)
  void theOldCaEndsWithTheLastRoundAndNoPodIsRefused(Lab lab) {
    String dns = uids(lab, "k8s-app=kube-dns");
    String web = uids(lab, "app=web");
    lab.kubectl(
        "-n",
        "kube-system",
        "create",
        "pdb",
        "dns",
        "--selector=k8s-app=kube-dns",
        "--max-unavailable=0");
    assertThat(
            new Kubegraft(lab, there)
                .run(certs("rotate", "ca", "--drain-timeout=45", "--yes"))
                .oneLine())
        .contains("waits for them: kube-system/dns", "is not evicted", "disruption budget");
    assertThat(uids(lab, "k8s-app=kube-dns")).isEqualTo(dns);
    String proxies = uids(lab, "k8s-app=kube-proxy");
    lab.kubectl("-n", "kube-system", "delete", "pdb", "dns");

    useAnotherCa(lab);
    lab.nodes().forEach(host -> assertKubeProxyWasServed(lab, host));
    dropTheOldCa(lab);

    assertThat(uids(lab, "k8s-app=kube-dns").split(" ")).doesNotContain(dns.split(" "));
    assertThat(uids(lab, "k8s-app=kube-proxy")).as("none is evicted twice").isEqualTo(proxies);
    assertThat(uids(lab, "app=web")).as("pods without a role").isEqualTo(web);
    assertWorks(lab);
    for (String host : lab.nodes()) {
      assertThat(requestsOfKubeProxy(lab, host)).as(host).doesNotContain("code=\"401");
    }
  }

  private static void assertKubeProxyWasServed(Lab lab, String host) {
    assertThat(requestsOfKubeProxy(lab, host).lines())
        .as(host)
        .allMatch(line -> line.contains("code=\"20"));
  }

  private static String requestsOfKubeProxy(Lab lab, String host) {
    return lab.must(host, "curl -fsS 127.0.0.1:10249/metrics | grep ^rest_client_requests_total");
  }

  private static String uids(Lab lab, String label) {
    return lab.kubectl("get", "pods", "-A", "-l", label, "-ojsonpath={.items[*].metadata.uid}");
  }

  @Test
  @Order(35)
  void theOldCaOfTheFrontProxyEndsWithTheLastRound(Lab lab) {
    sh(
        lab,
        "cd "
            + PKI
            + "; cat front-proxy-client.crt front-proxy-client.key >/root/proxy.pem; sed -n 3p front-proxy-ca.crt >/root/proxy.line");
    String asAnybody =
        "--cert /root/proxy.pem -H 'X-Remote-User: anybody' -H 'X-Remote-Group: system:masters'";

    run(lab, certs("rotate", "front-proxy-ca", "--yes"));
    assertThat(answerTo(lab, asAnybody)).isEqualTo("200");
    killAndResume(lab, "drop", certs("rotate", "front-proxy-ca", "--finish", "--yes"));

    assertThat(answerTo(lab, asAnybody)).isEqualTo("401");
    sh(lab, "! kubectl get cm -A -oyaml | grep -F -f /root/proxy.line");
  }

  @Test
  @Order(50)
  void theEncryptionKeyEndsAsKubesprayWouldWriteIt(Lab lab) {
    encrypt(lab, "key");
    String before = encryptionFile(lab, Lab.CONTROL_PLANE);

    run(lab, certs("rotate", "encryption-key", "--yes"));
    run(lab, certs("rotate", "encryption-key", "--finish", "--yes"));

    String secret =
        encryptionFile(lab, Lab.CONTROL_PLANE).replaceAll("(?s).*secret: (\\S+).*", "$1");
    assertThat(before).doesNotContain(secret);
    assertThat(new String(Base64.getDecoder().decode(secret), StandardCharsets.US_ASCII))
        .matches("\\p{Graph}{32}");
    controlPlanes()
        .forEach(host ->
            assertThat(encryptionFile(lab, host))
                .isEqualTo(before.replaceAll("secret: \\S+", "secret: " + secret)));
    assertThat(storedBy(lab)).isEqualTo("key");
    assertWorks(lab);
  }

  /// Before the encryption: that is turned on in the manifests alone, so no control plane may join.
  @Test
  @Order(45)
  void kubeadmJoinsAControlPlaneToWhatIsLeft(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    kubegraft.run("remove", "k8s-node3", "--accept-even", "--yes", "-i", inventory()).mustBeOk();
    kubegraft.apply(0, "-i", inventory());

    assertWorks(lab);
  }
}
