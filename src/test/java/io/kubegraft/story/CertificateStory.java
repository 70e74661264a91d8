package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The chapters that differ with the cluster type or the number of API servers: certificates are
/// renewed in time, and expire on a worker, while the cluster runs, and before a power cut.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class CertificateStory {
  static final String WORKER = "k8s-node4";
  private static final String KUBELET = "/var/lib/kubelet/pki/kubelet-client-current.pem";
  private static final String ALL =
      KUBELET
          + " /etc/kubernetes/pki/apiserver*.crt /etc/kubernetes/pki/front-proxy-client.crt"
          + " /etc/kubernetes/pki/etcd/[sph]*.crt /etc/ssl/etcd/ssl/*-$(hostname).pem"
          + " /etc/kubernetes/*admin.conf /etc/kubernetes/controller-manager.conf"
          + " /etc/kubernetes/scheduler.conf /root/.kube/config";

  @TempDir static Path here;
  @TempDir static Path there;

  /// Starts the cluster.
  abstract void begin(Lab lab, Kubegraft kubegraft);

  abstract String inventory();

  @Test
  @Order(1)
  void inTimeTheyAreRenewedWhileClientsAreServed(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    begin(lab, kubegraft);
    lab.kubectl("create", "secret", "generic", "stored", "--from-literal=written=before");
    kubegraft.run(certs("--expiring=30d")).mustBeOk();
    assertThat(kubegraft.run(certs("--expiring=400d")).exit()).isEqualTo(2);
    assertThat(kubegraft.run(certs()).mustBeOk())
        .contains("apiserver-loopback", "etcd-server", "kubelet-serving", "scheduler.conf");
    String before = served(lab);
    String servers = lab.must(Lab.CONTROL_PLANE, "pgrep -x 'kube-apiserver|etcd|kubelet'");

    kubegraft.watched(certs("renew", "--yes")).ended().mustBeOk();

    assertThat(served(lab).lines().findFirst().orElseThrow()).isNotIn(before.lines().toList());
    assertThat(lab.must(Lab.CONTROL_PLANE, "pgrep -x 'kube-apiserver|etcd|kubelet'"))
        .isEqualTo(servers);
    kubegraft.run(certs("renew", "--plan", "--detailed-exitcode")).mustBeOk();

    kubegraft.watched(certs("renew", "--expiring=1y", "--yes")).ended().mustBeOk();

    assertThat(served(lab).lines()).hasSize(2).doesNotContainAnyElementsOf(before.lines().toList());
    assertWorks(lab);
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

  @Test
  @Order(4)
  void allExpireWhileTheyRunAndRunsAreKilled(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    expire(lab, lab.nodes(), ALL);

    LocalProgram.Ended status = kubegraft.run("status", "-i", inventory());

    assertThat(status.oneLine()).contains("its certificates have expired", "kubegraft certs renew");
    assertThat(kubegraft.run(certs()).exit()).isEqualTo(4);
    assertThat(kubegraft.run("recover", "--plan", "-i", "examples/1-start.ini").oneLine())
        .contains("looks like a lost quorum");

    new Kills(
            lab.isOfKubeadm() ? KillPoints.STACKED_REVIVAL : KillPoints.REVIVAL,
            kubegraft,
            new Kubegraft(lab, there))
        .until(certs("renew", "--yes"));

    assertWorks(lab);
  }

  @Test
  @Order(5)
  void allExpireAndThePowerIsCutAndNoPodIsEvicted(Lab lab) {
    List<String> hosts = lab.nodes();
    String pods = lab.kubectl("get", "pods", "-A", "-lk8s-app", "-ojsonpath={..metadata.uid}");
    expire(lab, hosts, ALL);
    hosts.forEach(lab::off);
    hosts.forEach(lab::on);
    lab.must(Lab.CONTROL_PLANE, "! pgrep -x kube-apiserver");

    String said = new Kubegraft(lab, here).run(certs("renew", "--web", "--yes")).mustBeOk();

    assertThat(said).contains("http://127.0.0.1:");
    assertWorks(lab);
    assertThat(pods).isNotEmpty();
    assertThat(lab.kubectl("get", "pods", "-A", "-lk8s-app", "-ojsonpath={..metadata.uid}"))
        .isEqualTo(pods);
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

  String[] certs(String... words) {
    return Stream.of(Stream.of("certs"), Stream.of(words), Stream.of("-i", inventory()))
        .flatMap(all -> all)
        .toArray(String[]::new);
  }

  /// The serial numbers that an API server and a worker's kubelet show.
  private static String served(Lab lab) {
    return lab.must(
        Lab.CONTROL_PLANE,
        "for at in 11:6443 14:10250; do openssl s_client -connect 10.200.70.$at </dev/null 2>/dev/null | openssl x509 -noout -serial; done");
  }

  private static void expire(Lab lab, List<String> hosts, String files) {
    String cas =
        lab.must(
            Lab.CONTROL_PLANE,
            """
            cd "$(mktemp -d)" && pki=/etc/kubernetes/pki && cp $pki/ca.* $pki/front-proxy-ca.* .
            cp $pki/etcd/ca.crt etcd.crt || cp /etc/ssl/etcd/ssl/ca.pem etcd.crt
            cp $pki/etcd/ca.key etcd.key || cp /etc/ssl/etcd/ssl/ca-key.pem etcd.key
            tar -cz ./* | base64 -w0
            """);
    String script = LocalProgram.read(Path.of("src/test/resources/expire-certificates.sh"));
    for (String host : hosts) {
      lab.must(
          host,
          "mkdir /run/cas; echo %s | base64 -d | tar -C /run/cas -xz\nset -- %s\n%s"
              .formatted(cas, files, script));
    }
  }

  /// By what only a cluster can do whose certificates are all in order.
  private void assertWorks(Lab lab) {
    assertThat(
            lab.kubectl("get", "secret", "stored", "-ogo-template={{.data.written|base64decode}}"))
        .isEqualTo("before");
    lab.must(
        Lab.CONTROL_PLANE,
        """
        set -e
        kubectl wait --for=condition=Ready nodes --all --timeout=1m
        pause=$(ctr -n k8s.io images ls -q | grep /pause: | tail -1)
        kubectl create deployment proof --image "$pause"
        kubectl rollout status deployment proof --timeout=2m
        # An API server closes all connections to kubelets when it sees its new certificate, also this one.
        kubectl logs deployment/proof || kubectl logs deployment/proof
        kubectl delete deployment proof
        """);
    assertThat(lab.must(Lab.CONTROL_PLANE, "kubeadm certs check-expiration"))
        .doesNotContain("<invalid>");
    for (String host : lab.nodes()) {
      assertThat(
              lab.must(
                  host,
                  "find /run /etc /root /var/lib/kubelet/pki -xdev -name '*.kubegraft*' -o -name 'kubegraft-cert*'"))
          .isEmpty();
    }
    new Kubegraft(lab, here).run(certs("--expiring=300d")).mustBeOk();
  }
}
