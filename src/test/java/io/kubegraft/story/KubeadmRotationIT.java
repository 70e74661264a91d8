package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The story of rotations with one control plane and etcd in its pod, with runs that are killed;
/// and with a CA that ends, and one whose key is elsewhere.
@Story(
    minutes = 25,
    covers =
        "Rotat|certificates/Ca[A-Z]|certificates/Certificate|certificates/Programs"
            + "|ServerRestart|Elsewhere|SigningAsked|Reissue|certificates/Workers|Extension|Reviv"
            + "|Rounds|PodRestarts|PodEvictions|KeyTurn|LongerCas|NewKeys|Reencryption|RootCa"
            + "|SuccessorKey|TokenSigning|certificates/Trust|HostTrust|SharedKey|AccountTokens"
            + "|StoredObjects|TlsSecrets|certificates\\.sh|shared-key\\.sh|/trusts.sh"
            + "|resources/.*/certificates/")
class KubeadmRotationIT extends RotationStory {

  private static final String OFF = "k8s-node5";

  @BeforeAll
  static void begin(Lab lab) {
    lab.ofKubeadm();
    prepare(lab);
  }

  @Override
  String inventory() {
    return "examples/1-start.ini";
  }

  @Override
  List<String> controlPlanes() {
    return List.of(Lab.CONTROL_PLANE);
  }

  /// Killed once, in the middle of the control plane's step: each CA and key resumes in its own
  /// way.
  @Override
  void run(Lab lab, String... words) {
    List<String> all = List.of(words);
    String kind = all.contains("--finish") ? "drop" : all.contains("etcd-ca") ? "trust" : "use";
    new Kubegraft(lab, there).killedAt(kind, "restarting", words);
    new Kubegraft(lab, here).run(words).mustBeOk();
  }

  @Test
  @Order(30)
  void aWorkerThatIsOffHoldsTheRoundUpUntilTheOperatorSaysSoAndIsMendedLater(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    lab.off(OFF);
    Lab.until("a silent node", Duration.ofMinutes(3), () -> !lab.ready(OFF).equals("True"));
    assertThat(kubegraft.run(certs("rotate", "ca", "--plan")).oneLine())
        .contains("--without " + OFF)
        .doesNotContain("start round 2");

    useAnotherCa(lab, "--without", OFF);
    dropTheOldCa(lab, "--without", OFF);

    lab.on(OFF);
    assertThat(kubegraft.run("status", "-i", inventory()).oneLine())
        .contains("finished without " + OFF);
    kubegraft.run(certs("rotate", "ca", "--finish", "--yes")).mustBeOk();
    assertWorks(lab);
  }

  @Test
  @Order(50)
  void thereIsAWayBackUntilTheLastRound(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    encrypt(lab, "key1");
    String before = encryptionFile(lab, Lab.CONTROL_PLANE);
    String cas = "cat %1$sca.crt %1$sca.key".formatted(PKI);
    String ca = sh(lab, cas);

    for (String what : List.of("encryption-key", "ca")) {
      kubegraft.run(certs("rotate", what, "--yes")).mustBeOk();
      assertThat(List.of(storedBy(lab), sh(lab, cas))).isNotEqualTo(List.of("key1", ca));
      kubegraft.run(certs("rotate", what, "--rollback", "--yes")).mustBeOk();
      kubegraft.run(certs("rotate", what, "--finish", "--yes")).mustBeOk();
    }

    assertThat(List.of(storedBy(lab), sh(lab, cas), encryptionFile(lab, Lab.CONTROL_PLANE)))
        .containsExactly("key1", ca, before);
    assertWorks(lab);
  }

  @Test
  @Order(60)
  void anEncryptionKeyOfAnotherNameIsRotatedOnce(Lab lab) {
    String[] readySince = {
      "get",
      "nodes",
      "-ojsonpath={.items[*].status.conditions[?(@.type==\"Ready\")].lastTransitionTime}"
    };
    String before = lab.kubectl(readySince);

    run(lab, certs("rotate", "encryption-key", "--yes"));
    run(lab, certs("rotate", "encryption-key", "--finish", "--yes"));

    assertThat(encryptionFile(lab, Lab.CONTROL_PLANE))
        .contains(storedBy(lab))
        .doesNotContain("key1");
    assertWorks(lab);
    assertThat(lab.kubectl(readySince)).as("every node stays Ready").isNotBlank().isEqualTo(before);
  }

  @Test
  @Order(70)
  void casThatHaveEndedComeBackAfterAPowerCut(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    List<String> hosts = lab.nodes();
    String ended =
        sh(
            lab,
            """
            set -e
            cd %s
            for ca in ca front-proxy-ca etcd/ca; do openssl x509 -in $ca.crt -signkey $ca.key -days 0 -out $ca.ended; done
            base64 -w0 ca.ended
            """
                .formatted(PKI));
    sh(
        lab,
        "kubectl -n kube-public get cm cluster-info -oyaml | sed 's#\\(authority-data: \\).*#\\1%s#' | kubectl replace -f -"
            .formatted(ended));
    sh(lab, "cd " + PKI + "; for ca in ca front-proxy-ca etcd/ca; do mv $ca.ended $ca.crt; done");
    for (String host : hosts) {
      lab.must(
          host,
          "echo %1$s | base64 -d >%2$sca.crt; sed -i 's#\\(authority-data: \\).*#\\1%1$s#' /etc/kubernetes/*.conf; sync"
              .formatted(ended, PKI));
    }
    hosts.forEach(lab::off);
    hosts.forEach(lab::on);
    assertThat(kubegraft.run(certs("renew", "--yes")).oneLine())
        .contains("kubegraft certs renew --extend-ca 10y");

    String saved = here.resolve("revival.plan").toString();
    kubegraft.run(certs("renew", "--extend-ca", "10y", "--plan", "--out", saved)).mustBeOk();
    kubegraft.run("apply", saved).mustBeOk();
    assertThat(kubegraft.run(certs("renew", "--extend-ca", "10y", "--yes")).mustBeOk())
        .contains("pods evicted");

    assertWorks(lab);
  }

  @Test
  @Order(80)
  void aCaElsewhereAnswersRequests(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    Path folder = here.resolve("requests");
    LocalProgram.write(here.resolve("ca.crt"), sh(lab, "cat " + PKI + "ca.crt"));
    LocalProgram.write(
        here.resolve("ca.key"), sh(lab, "cat %1$sca.key; mv %1$sca.key /root/".formatted(PKI)));
    sh(
        lab,
        "sed -i '/--cluster-signing-.*-file/d' /etc/kubernetes/manifests/kube-controller-manager.yaml");
    String[] renew = certs("renew", "--valid-for=2y", "--csr-dir", folder.toString(), "--yes");
    String served =
        "openssl s_client -connect 127.0.0.1:6443 </dev/null 2>/dev/null | openssl x509 -noout -serial";

    kubegraft.run(renew).mustBeOk();
    LocalProgram.run(
            List.of(
                "sh",
                "-ec",
                "cd \"$0\"; for f in *.csr; do openssl x509 -req -in $f -copy_extensions copy -CA ../ca.crt -CAkey ../ca.key -days 700 -set_serial 0x770$(date +%N) -out ${f%.csr}.crt; done; ! grep PRIVATE *",
                folder.toString()))
        .mustBeOk();
    kubegraft.run(renew).mustBeOk();

    assertThat(sh(lab, served)).startsWith("serial=77");
    assertThat(kubegraft.run(renew).mustBeOk()).contains("nothing is renewed now");
    assertWorks(lab);
  }
}
