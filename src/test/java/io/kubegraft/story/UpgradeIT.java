package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Three control planes and three workers get the next minor version of Kubernetes, while kubegraft
/// is ended without warning and clients go on asking.
@Story(minutes = 31, covers = "Upgrade|plan/upgrade/")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeIT {
  private static final String INVENTORY = "examples/4-add-etcd.ini";
  private static final String MINOR = "1.36";

  private static final String BUT_ONE = "--limit=all:!k8s-node6";

  private static final String WEBHOOK =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: orphan}
      webhooks:
      - name: pods.orphan.example
        admissionReviewVersions: [v1]
        sideEffects: None
        clientConfig: {service: {namespace: default, name: gone}}
        rules:
        - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
      """;

  private static final String PINNED =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: pinned}
      spec:
        selector: {matchLabels: {app: pinned}}
        template:
          metadata: {labels: {app: pinned}}
          spec:
            nodeSelector: {pinned: here}
            terminationGracePeriodSeconds: 1
            containers: [{name: idle, image: "docker.io/library/busybox:1.35", command: [sleep, "3600"]}]
      """;

  @TempDir static Path releases;

  @BeforeAll
  static void grow(Lab lab, @TempDir Path state) {
    GrownSnapshot.boot(lab, new Kubegraft(lab, state));
    lab.release(MINOR, releases);
    lab.spreadImages();
  }

  private static String[] upgrade(String... more) {
    return Stream.concat(
            Stream.of(
                "upgrade",
                "--to",
                MINOR,
                "--programs",
                releases.toString(),
                "-i",
                INVENTORY,
                "--yes"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private static void create(Lab lab, String object) {
    lab.must(Lab.CONTROL_PLANE, "kubectl create -f - <<'END'\n" + object + "END\n");
  }

  private static void renameFlag(Lab lab, String from, String to) {
    lab.must(
        Lab.CONTROL_PLANE,
        "KUBE_EDITOR='sed -i s/%s/%s/' kubectl -n kube-system edit configmap kubeadm-config"
            .formatted(from, to));
  }

  @Test
  @Order(1)
  void whatStandsInTheWayIsNamedBeforeAnythingIsCopied(Lab lab, @TempDir Path state) {
    create(lab, WEBHOOK);
    renameFlag(lab, "event-ttl", "cloud-config");

    LocalProgram.Ended refused = new Kubegraft(lab, state).run(upgrade());

    renameFlag(lab, "cloud-config", "event-ttl");
    lab.kubectl("delete", "validatingwebhookconfiguration/orphan");
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    assertThat(refused.oneLine())
        .contains("apiServer.extraArgs: unknown flag: --cloud-config")
        .contains("its Service default/gone has no ready pod");
    lab.must(Lab.CONTROL_PLANE, "test ! -e /var/lib/kubegraft");
  }

  @Test
  @Order(2)
  void whereverItIsKilledItGoesOnAndClientsAreServedAllTheWhile(
      Lab lab, @TempDir Path here, @TempDir Path there) {
    Kubegraft kubegraft = new Kubegraft(lab, here);
    String stored = "upgraded-" + System.nanoTime();
    lab.kubectl("create", "configmap", stored, "--from-literal=written=before");
    String settings = settings(lab);
    Kills kills = new Kills(KillPoints.UPGRADE, kubegraft, new Kubegraft(lab, there));
    LocalProgram.Running running;
    try (Oracle _ = new Oracle(lab)) {
      running = kills.upTo("control-plane", upgrade(BUT_ONE));
    }
    aControlPlaneDiesInItsPass(lab, kubegraft, running);
    try (Oracle _ = new Oracle(lab)) {
      kills.until(upgrade(BUT_ONE));
    }

    assertThat(kills.kinds())
        .contains(
            "release",
            "programs",
            "snapshot",
            "control-plane",
            "new-coredns",
            "drain",
            "new-containerd",
            "new-kubelet",
            "uncordon");
    assertThat(lab.kubectl("get", "configmap", stored, "-o", "jsonpath={.data.written}"))
        .isEqualTo("before");
    assertThat(settings(lab)).isEqualTo(settings);
  }

  /// When kubeadm has changed one of its three static pods.
  private static void aControlPlaneDiesInItsPass(
      Lab lab, Kubegraft kubegraft, LocalProgram.Running running) {
    String changed = "grep -q :v%s /etc/kubernetes/manifests/kube-apiserver.yaml".formatted(MINOR);
    Lab.catchMoment(
        "a new manifest", Duration.ofMinutes(3), () -> lab.sh("k8s-node2", changed).exit() == 0);
    lab.off("k8s-node2");

    LocalProgram.Ended failed = running.await();
    LocalProgram.Ended refused = kubegraft.run(upgrade(BUT_ONE));

    assertThat(failed.exit()).as("%s", failed).isIn(5, 6);
    assertThat(failed.oneLine()).contains("control-plane/k8s-node2 failed");
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    assertThat(refused.oneLine()).contains("the API server on k8s-node2 is unhealthy");
    assertThat(lab.sh("k8s-node3", changed).exit()).as("no other one is touched").isEqualTo(1);

    lab.on("k8s-node2");
    Lab.until(
        "a plan",
        Duration.ofMinutes(4),
        () -> kubegraft.run(upgrade(BUT_ONE, "--plan")).exit() == 0);
  }

  /// What Kubespray has changed after kubeadm, and kubeadm could write anew.
  private static String settings(Lab lab) {
    return lab.kubectl(
            "-n",
            "kube-system",
            "get",
            "configmap/kube-proxy",
            "configmap/coredns",
            "-o",
            "jsonpath={..data}")
        + lab.must("k8s-node2", "grep server: /etc/kubernetes/*.conf")
        + lab.must(Lab.CONTROL_PLANE, "grep server: /etc/kubernetes/*.conf");
  }

  /// The stories after this one upgrade the last worker with these files.
  @Test
  @Order(3)
  void whatIsNotInTheFolderIsTakenFromAControlPlane(Lab lab, @TempDir Path state) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    LocalProgram.run(List.of("find", releases.toString(), "-mindepth", "1", "-delete")).mustBeOk();

    String advice = kubegraft.run(upgrade()).advice("--from-node");
    String taken =
        kubegraft.run(advice.replaceFirst("^kubegraft (.*?) +#.*", "$1").split(" ")).mustBeOk();

    assertThat(taken).contains("7 of 7 files are new").containsPattern("containerd v2.3.* is new");
  }

  @Test
  @Order(4)
  void aNodeThatABudgetHoldsTakesPodsAgain(Lab lab, @TempDir Path state) {
    lab.kubectl("label", "node", "k8s-node6", "pinned=here");
    create(lab, PINNED);
    lab.kubectl("wait", "--for=condition=Available", "deployment/pinned", "--timeout=3m");
    lab.kubectl("create", "pdb", "pinned", "--selector=app=pinned", "--min-available=1");

    LocalProgram.Ended held =
        new Kubegraft(lab, state).run(upgrade("--drain-timeout=3", "--accept-pending"));

    lab.kubectl("delete", "pdb", "pinned");
    assertThat(held.exit()).as("%s", held).isIn(5, 6);
    assertThat(held.oneLine()).contains("k8s-node6 keeps its kubelet, and takes pods again");
    assertThat(lab.kubectl("get", "node", "k8s-node6", "-o", "jsonpath={.spec.unschedulable}"))
        .isEmpty();
  }

  @Test
  @Order(5)
  void aWorkloadThatDoesNotComeBackIsWaitedForUntilTheOperatorSaysNo(Lab lab, @TempDir Path state) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    lab.kubectl("label", "node", "k8s-node6", "pinned-");

    LocalProgram.Running running = kubegraft.start(upgrade("--accept-pending"));
    kubegraft.awaitEvent(running, "step-progress", "uncordon", "0 ready, 1 before");
    lab.kubectl("annotate", "node", "k8s-node6", "kubegraft.io/ready-before-");
    LocalProgram.Ended ended = running.await();

    lab.kubectl("delete", "deployment", "pinned");
    assertThat(ended.exit()).as("%s", ended).isEqualTo(0);
  }

  @Test
  @Order(6)
  void everyNodeHasArrived(Lab lab, @TempDir Path state) {
    assertThat(
            lab.kubectl(
                "get",
                "nodes",
                "-o",
                "jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion} {.spec.unschedulable}"
                    + " {.metadata.labels.kubegraft\\.io/upgrading}{\"\\n\"}{end}"))
        .matches("(v1\\.36\\.\\d+  \\n){6}");
    assertThat(
            lab.kubectl(
                "-n",
                "kube-system",
                "get",
                "pods",
                "-l",
                "tier=control-plane",
                "-o",
                "jsonpath={range .items[*]}{.spec.containers[0].image}{\"\\n\"}{end}"))
        .matches("(registry\\.k8s\\.io/kube-[a-z-]+:v1\\.36\\.\\d+\\n){9}");
    assertThat(lab.kubectl("get", "nodes", "-o", "jsonpath={..containerRuntimeVersion}"))
        .matches("(containerd://2\\.3\\.\\d+ ?){6}");
    assertThat(lab.kubectl("-n", "kube-system", "get", "deployment", "coredns", "-o", "wide"))
        .contains("coredns:v1.14.");
    assertThat(
            lab.kubectl(
                "-n",
                "kube-system",
                "get",
                "pods",
                "-l",
                "k8s-app=kube-proxy",
                "-o",
                "jsonpath={..spec..image}"))
        .matches("(registry\\.k8s\\.io/kube-proxy:v1\\.36\\.\\d+ ?){6}");
    LocalProgram.Ended again = new Kubegraft(lab, state).run(upgrade());
    assertThat(again.exit()).as("%s", again).isEqualTo(0);
    assertThat(again.out()).contains("No changes").contains("Kubernetes v1.36");
  }
}
