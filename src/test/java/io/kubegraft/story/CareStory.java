package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Restores, defragmentation and rebuilds, which differ between etcd as a service and in pods. The
/// cluster has three control planes with etcd, and three workers. Each chapter leaves it healthy.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class CareStory {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final String SETTINGS =
      "$(ls /etc/etcd.env /etc/kubernetes/manifests/etcd.yaml 2>/dev/null)";

  /// Functions for either kind of etcd.
  static final String ETCD =
      """
      set -e
      if [ -e /etc/etcd.env ]; then
        ctl() (set -a; . /etc/etcd.env; etcdctl "$@")
        stop() { systemctl stop etcd; }
        start() { systemctl start --no-block etcd; }
      else
        ctl() (cd /etc/kubernetes/pki/etcd; /proc/$(pgrep -x etcd)/root/usr/local/bin/etcdctl --cacert ca.crt --cert peer.crt --key peer.key "$@")
        # A kubelet that starts would wait minutes for an API server that has no etcd.
        stop() { systemctl stop kubelet; kill -9 $(pgrep -x kube-apiserver); p=$(pgrep -x etcd); kill $p; while [ -e /proc/$p ]; do sleep 0.1; done; }
        start() { systemctl start kubelet; }
      fi
      """;

  @TempDir static Path here;
  @TempDir static Path there;

  /// With its three control planes, and without k8s-node6.
  abstract void begin(Lab lab, Kubegraft kubegraft);

  static String inventory(Lab lab, String... workers) {
    List<String> planes = Lab.HOSTS.subList(0, 3);
    Path file = here.resolve(workers.length + ".ini");
    LocalProgram.write(
        file,
        LabInventories.grown(planes, lab.isOfKubeadm() ? List.of() : planes, List.of(workers)));
    return file.toString();
  }

  private static Kubegraft kubegraft(Lab lab, Path state) {
    return new Kubegraft(lab, state).with("KUBEGRAFT_BACKUP_PASSWORD", "secret");
  }

  private static String[] command(Lab lab, String... words) {
    return Kubegraft.onSixHosts(inventory(lab, "k8s-node4", "k8s-node5", "k8s-node6"), words);
  }

  static LocalProgram.Ended run(Lab lab, String... words) {
    return kubegraft(lab, here).start(command(lab, words)).await(Duration.ofMinutes(20));
  }

  private static Kills kills(Lab lab, KillPoints asService, KillPoints inPod) {
    return new Kills(
        lab.isOfKubeadm() ? inPod : asService, kubegraft(lab, here), kubegraft(lab, there));
  }

  static String backUp(Lab lab) {
    return found(
        run(lab, "backup", "--into", here.toString(), "-o", "json").mustBeOk(),
        "/[^ \"]+\\.tar\\.gpg");
  }

  static String found(String text, String pattern) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(text))
        .group();
  }

  private static String name(Lab lab) {
    return lab.isOfKubeadm() ? "kubernetes" : "cluster.local";
  }

  private static void awaitHealth(Lab lab) {
    Lab.until("the cluster is healthy", LIMIT, () -> run(lab, "status").exit() == 0);
  }

  @Test
  @Order(1)
  void aDeletedNamespaceComesBackAndTheRestoreIsUndone(Lab lab) {
    begin(lab, kubegraft(lab, here));
    lab.kubectl("create", "namespace", "shop");
    lab.kubectl("-n", "shop", "create", "secret", "generic", "till", "--from-literal=pin=123");
    String file = backUp(lab);
    lab.kubectl("delete", "namespace", "shop", "--wait=false");
    run(lab, "apply", "--yes").mustBeOk();
    lab.spreadImages();
    lab.kubectl("label", "node", "k8s-node6", "came=later");
    String seen =
        lab.kubectl("create", "configmap", "later", "-o", "jsonpath={.metadata.resourceVersion}");
    Lab.until(
        "the namespace is gone", LIMIT, () -> !lab.kubectl("get", "namespaces").contains("shop"));
    List<String> kubelets = lab.onAll("pgrep -x kubelet");
    List<String> proxies = lab.onAll("pgrep -x kube-proxy");
    LocalProgram.Ended refused = run(lab, "restore", file, "--confirm", "another");
    assertThat(refused.exit()).isEqualTo(4);
    assertThat(refused.oneLine())
        .contains(
            "are recreated: namespaces: shop", "default/later", "pods are stopped: k8s-node6");

    String said = run(lab, "restore", file, "--confirm", name(lab)).mustBeOk();

    assertThat(lab.kubectl("-n", "shop", "get", "secret", "till", "-o", "jsonpath={.data.pin}"))
        .isEqualTo("MTIz");
    assertThat(lab.kubectl("get", "configmaps")).doesNotContain("later");
    assertThat(
            lab.kubectl(
                "get",
                "--raw",
                "/api/v1/configmaps?watch=1&timeoutSeconds=5&resourceVersion=" + seen))
        .contains("\"code\":410");
    assertThat(lab.labels("k8s-node6")).contains("later");
    assertThat(lab.onAll("pgrep -x kubelet"))
        .zipSatisfy(kubelets, (now, was) -> assertThat(now).isNotEqualTo(was));
    assertThat(lab.onAll("pgrep -x kube-proxy"))
        .zipSatisfy(proxies, (now, was) -> assertThat(now.lines()).doesNotContain(was.strip()));

    String undo = found(said, "(?<=kubegraft restore )\\S+before-restore\\S+");
    String[] undoing = command(lab, "restore", undo, "--confirm", name(lab));
    kubegraft(lab, here).killedAfter("etcd-swap", undoing);
    assertThat(run(lab, "status").said()).contains("kubegraft restore " + undo);
    kills(lab, KillPoints.RESTORE, KillPoints.STACKED_RESTORE).until(undoing);

    assertThat(lab.kubectl("get", "namespaces,configmaps"))
        .contains("later")
        .doesNotContain("shop");
    run(lab, "verify").mustBeOk();
  }

  @Test
  @Order(3)
  void aFullStoreTakesWritesAgainAndALargeOneIsStoppedForIt(Lab lab) {
    for (String host : Lab.HOSTS.subList(0, 3)) {
      lab.must(
          host,
          ETCD
              + "stop; sed -i -e '/^ETCD_QUOTA/s/=.*/=260000000/' -e 's/^    - etcd$/&\\n    - --quota-backend-bytes=260000000/' "
              + SETTINGS
              + "; start");
      awaitHealth(lab);
    }
    lab.kubectl("create", "configmap", "spare");
    lab.must(
        "k8s-node1",
        ETCD
            + "for i in $(seq 100 399); do head -c 1000000 /dev/zero | ctl --command-timeout 30s put /registry/example.org/bricks/$i || break; done");
    assertThat(
            lab.sh(
                    "k8s-node1",
                    "kubectl --kubeconfig /etc/kubernetes/admin.conf create configmap full")
                .said())
        .contains("space exceeded");
    assertThat(run(lab, "status").oneLine())
        .contains("is near its quota", "bricks.example.org", "kubegraft defrag");
    backUp(lab);
    lab.kubectl("delete", "configmap", "spare", "--wait=false");
    lab.must(
        "k8s-node1",
        ETCD + "ctl del /registry/example.org/bricks/250 /registry/example.org/bricks/4");

    if (lab.isOfKubeadm()) {
      Lab.HOSTS
          .subList(0, 3)
          .forEach(
              host -> lab.must(host, "systemctl stop kubelet; kill -9 $(pgrep -x kube-apiserver)"));
    }
    run(lab, "defrag", "--yes").mustBeOk();

    lab.kubectl("create", "configmap", "full");
    awaitHealth(lab);
    lab.must(
        "k8s-node1",
        ETCD + "ctl del /registry/example.org/bricks/210 /registry/example.org/bricks/4");
    List<String> members = Lab.HOSTS.subList(0, 3);
    Map<String, String> before =
        members.stream()
            .collect(Collectors.toMap(host -> host, host -> lab.must(host, "pgrep -x etcd")));
    try (Oracle _ = new Oracle(lab)) {
      Kubegraft kubegraft = kubegraft(lab, here);
      LocalProgram.Running running = kubegraft.start(command(lab, "defrag", "--yes"));
      kubegraft.awaitEvent(running, "step-progress", "defrag", "defragmenting");
      Lab.catchMoment(
          "a member was stopped",
          LIMIT,
          () ->
              members.stream()
                  .anyMatch(host -> !lab.sh(host, "pgrep -x etcd").out().equals(before.get(host))));
      running.signal("KILL");
      running.await();
      run(lab, "defrag", "--yes").mustBeOk();
    }
    members.forEach(
        host -> lab.must(host, "test $(stat -c %s /var/lib/etcd/member/snap/db) -lt 140000000"));
    lab.must("k8s-node1", ETCD + "ctl del --prefix /registry/example.org/");
  }

  @Test
  @Order(4)
  void aMemberWithLostOrDamagedDataIsAVoterAgain(Lab lab) {
    // Not through the API, whose servers would remember it.
    lab.must("k8s-node1", ETCD + "ctl put /story RIGHT-VALUE");
    rebuild(
        lab,
        "k8s-node2",
        "sed -i s/RIGHT-VALUE/WRONG-VALUE/ wal/*.wal",
        "its data is corrupt",
        false);
    rebuild(lab, "k8s-node1", "rm -r ../member", "its data is", true);
  }

  static void rebuild(Lab lab, String host, String harm, String verdict, boolean killed) {
    String proxy = lab.must(host, "pgrep -x kube-proxy");
    if (!harm.isEmpty()) {
      lab.must(host, ETCD + "stop; cd /var/lib/etcd/member; " + harm + "; start");
    }
    Awaitility.await()
        .atMost(LIMIT)
        .untilAsserted(() ->
            assertThat(run(lab, "status", "--deep").oneLine())
                .contains(verdict, "kubegraft replace " + host + " " + host));

    if (killed) {
      kills(lab, KillPoints.REBUILD, KillPoints.STACKED_REBUILD)
          .until(command(lab, "replace", host, host, "--yes"));
    } else {
      run(lab, "replace", host, host, "--yes").mustBeOk();
    }

    assertThat(lab.must(host, ETCD + "ctl member list").lines())
        .hasSize(3)
        .allMatch(line -> line.endsWith("false"));
    assertThat(lab.must(host, ETCD + "ctl get /story --consistency s")).contains("RIGHT-VALUE");
    // kubeadm's first member has served an empty cluster, for which its kubelet has stopped all
    // pods.
    boolean emptied = lab.isOfKubeadm() && host.equals("k8s-node1");
    Lab.until(
        "its pods run",
        LIMIT,
        () -> lab.sh(host, "pgrep -x kube-proxy").out().matches(emptied ? "\\d+\n" : proxy));
    lab.must(host, "ls -d /var/lib/etcd.before-rebuild-*/member");
    awaitHealth(lab);
  }

  @Test
  @Order(6)
  void withAllDataLostAndTwoHostsGoneRecoverTakesABackup(Lab lab) {
    lab.kubectl("create", "configmap", "saved");
    String file = backUp(lab);
    lab.must(
        "k8s-node1",
        ETCD
            + "stop; rm -r /var/lib/etcd/member; cd /etc/kubernetes; [ ! -e manifests/etcd.yaml ] || { mv manifests/etcd.yaml kubegraft-etcd.yaml; start; }");
    lab.off("k8s-node2");
    lab.off("k8s-node3");
    assertThat(run(lab, "restore", file, "--plan").said()).contains("recover --backup " + file);

    run(lab, "recover", "--backup", file, "--confirm", "k8s-node1").mustBeOk();

    lab.kubectl("delete", "configmap", "saved");
  }
}
