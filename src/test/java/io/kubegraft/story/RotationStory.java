package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// What the two rotation stories share. After each rotation, the real server refuses the old
/// credential, and a Secret from before is read.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class RotationStory {

  static final String PKI = "/etc/kubernetes/pki/";

  private static final String ENCRYPTION = PKI + "secrets_encryption.yaml";

  /// etcdctl as the API server's client, unless `$cert` and `$key` are set anew.
  private static final String ETCDCTL =
      """
      ctl=$(command -v etcdctl || echo "/proc/$(pgrep -x etcd)/root/usr/local/bin/etcdctl")
      etcdctl() { "$ctl" --endpoints https://127.0.0.1:2379 --cacert "$ca" --cert "$cert" --key "$key" "$@"; }
      flag() { sed -n "s/.*--etcd-$1=//p" /etc/kubernetes/manifests/kube-apiserver.yaml; }
      ca=$(flag cafile) cert=$(flag certfile) key=$(flag keyfile)
      """;

  /// A Secret as Kubespray makes it for Calico, by the CA that signs now.
  private static final String TYPHA =
      """
      set -e
      cd /root
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=typha-server -keyout typha.key -out typha.crt -CA /etc/kubernetes/pki/ca.crt -CAkey /etc/kubernetes/pki/ca.key
      cat /etc/kubernetes/pki/ca.crt >>typha.crt
      kubectl -n kube-system create secret tls typha-server --cert typha.crt --key typha.key --dry-run=client -oyaml | kubectl apply -f -
      """;

  @TempDir static Path here;
  @TempDir static Path there;

  /// Leaves on a new cluster what the chapters check after a rotation.
  static void prepare(Lab lab) {
    lab.spreadImages();
    lab.kubectl("create", "secret", "generic", "stored", "--from-literal=written=before");
    sh(lab, "cp /etc/kubernetes/admin.conf /root/before.conf");
  }

  abstract String inventory();

  abstract List<String> controlPlanes();

  /// To its good end.
  abstract void run(Lab lab, String... words);

  /// Rounds 1 and 2.
  void useAnotherCa(Lab lab, String... more) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    sh(
        lab,
        """
        set -e
        for part in certificate key; do sed -n "s/.*client-$part-data: //p" /etc/kubernetes/admin.conf | base64 -d; done >/root/before.pem
        cp /etc/kubernetes/pki/ca.crt /root/before.crt
        """
            + TYPHA);

    run(lab, rotateCa(more, "--yes"));

    sh(lab, "kubectl --kubeconfig /root/before.conf get nodes");
    assertThat(answerTo(lab, "--cert /root/before.pem")).isEqualTo("200");
    assertThat(kubegraft.run("status", "-i", inventory()).oneLine())
        .contains("certs rotate ca --finish");
    assertThat(kubegraft.run(certs("renew", "--add-san=api.example.org", "--yes")).oneLine())
        .contains("must be finished first");
  }

  /// Round 3.
  void dropTheOldCa(Lab lab, String... more) {
    String[] finish = rotateCa(more, "--finish", "--yes");
    assertThat(new Kubegraft(lab, here).run(finish).oneLine())
        .contains("can't be dropped", "kube-system/typha-server");
    sh(lab, TYPHA);
    sh(
        lab,
        "systemd-run --unit intruder curl -fskN --cert /root/before.pem -o /root/seen 'https://127.0.0.1:6443/api/v1/secrets?watch=1&timeoutSeconds=3600'");

    run(lab, finish);

    assertThat(answerTo(lab, "--cert /root/before.pem")).isEqualTo("401");
    sh(lab, "grep -q typha-server /root/seen && ! systemctl is-active intruder");
    sh(lab, "! kubectl get cm -A -oyaml | grep -F -e \"$(sed -n 3p /root/before.crt)\"");
  }

  private String[] rotateCa(String[] more, String... options) {
    return certs(
        Stream.of(new String[] {"rotate", "ca"}, options, more)
            .flatMap(Stream::of)
            .toArray(String[]::new));
  }

  @Test
  @Order(40)
  void theOldCaOfEtcdEndsWithTheLastRound(Lab lab) {
    sh(lab, ETCDCTL + "cp $cert /root/etcd.crt; cp $key /root/etcd.key");
    String asking = ETCDCTL + "cert=/root/etcd.crt key=/root/etcd.key; etcdctl member list";

    run(lab, certs("rotate", "etcd-ca", "--yes"));
    sh(lab, asking);
    for (String host : controlPlanes()) {
      assertThat(lab.must(host, "pgrep --newest -l '^kube-(apiserver|controller)'"))
          .as("the last to restart on " + host)
          .contains("kube-controller");
    }
    run(lab, certs("rotate", "etcd-ca", "--finish", "--yes"));

    assertThat(lab.sh(Lab.CONTROL_PLANE, asking).exit()).isNotZero();
    assertWorks(lab);
  }

  /// As Kubespray turns it on.
  void encrypt(Lab lab, String name) {
    for (String host : controlPlanes()) {
      lab.must(
          host,
          """
          set -e
          umask 077
          cat >%1$s <<END
          apiVersion: apiserver.config.k8s.io/v1
          kind: EncryptionConfiguration
          resources:
            - resources: [secrets] # ours
              providers:
              - secretbox:
                  keys:
                  - name: %2$s
                    secret: $(printf %%032d 7 | base64)
              - identity: {}
          END
          file=$(readlink -f %1$s)
          sed "/- --secure-port/i\\\\    - --encryption-provider-config=$file" /etc/kubernetes/manifests/kube-apiserver.yaml >/etc/kubernetes/next
          old=$(pgrep -x kube-apiserver)
          mv /etc/kubernetes/next /etc/kubernetes/manifests/kube-apiserver.yaml
          sleep 2; kill -KILL "$old" || :
          """
              .formatted(ENCRYPTION, name));
    }
    for (String host : controlPlanes()) {
      Lab.until(
          "an API server that encrypts",
          Duration.ofMinutes(4),
          () ->
              lab.sh(
                          host,
                          "pgrep -f '^kube-apiserver.*encryption-prov' && curl -fsk https://127.0.0.1:6443/readyz")
                      .exit()
                  == 0);
    }
    sh(lab, "kubectl get secrets -A -ojson | kubectl replace -f -");
    assertThat(storedBy(lab)).isEqualTo(name);
  }

  /// The name of the key under which etcd has the Secret.
  String storedBy(Lab lab) {
    return sh(
            lab,
            ETCDCTL
                + "etcdctl get /registry/secrets/default/stored | grep -ao '^k8s:enc:secretbox:v1:[a-z0-9-]*' | cut -d: -f5")
        .strip();
  }

  String encryptionFile(Lab lab, String host) {
    return lab.must(host, "cat " + ENCRYPTION);
  }

  String[] certs(String... words) {
    return Stream.of(Stream.of("certs"), Stream.of(words), Stream.of("-i", inventory()))
        .flatMap(all -> all)
        .toArray(String[]::new);
  }

  static String sh(Lab lab, String script) {
    return lab.must(Lab.CONTROL_PLANE, script);
  }

  /// The status that every API server gives to a client with these options of curl.
  String answerTo(Lab lab, String options) {
    return controlPlanes().stream()
        .map(host ->
            sh(
                lab,
                "curl -sk -o /dev/null -w %{http_code} "
                    + options
                    + " https://10.200.70.1"
                    + host.substring(host.length() - 1)
                    + ":6443/api"))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  /// A new Service needs the controller manager, and kube-proxy must hear of it; the exec needs the
  /// API server's way to a kubelet.
  void assertWorks(Lab lab) {
    assertThat(
            lab.kubectl("get", "secret", "stored", "-ogo-template={{.data.written|base64decode}}"))
        .isEqualTo("before");
    lab.kubectl("wait", "--for=condition=Ready", "nodes", "--all", "--timeout=1m");
    lab.kubectl("expose", "deployment", "web", "--name=proof", "--port=8080");
    String asking =
        "kubectl exec deploy/web -- timeout 3 wget -qO- http://$(kubectl get svc proof -ojsonpath={.spec.clusterIP}):8080";
    Lab.until(
        "a packet through a new Service",
        Duration.ofMinutes(2),
        () -> lab.sh(Lab.CONTROL_PLANE, asking).exit() == 0);
    lab.kubectl("delete", "service", "proof");
    assertThat(lab.kubectl("-n", "kube-system", "get", "configmaps")).doesNotContain("kubegraft");
    for (String host : lab.nodes()) {
      assertThat(
              lab.must(
                  host,
                  "find /run /etc /root /var/lib/kubelet/pki -xdev -name '*.kubegraft*'; grep -rs kubegraft-signer /etc/kubernetes; :"))
          .isEmpty();
    }
    new Kubegraft(lab, here).run(certs("--expiring=300d")).mustBeOk();
  }
}
