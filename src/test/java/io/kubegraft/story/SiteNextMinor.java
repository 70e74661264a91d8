package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The upgrade in {@link SiteIT}, through refusals, faults and kills. It replaces Kubernetes, etcd,
/// containerd and CoreDNS. Each method builds on the one before it.
///
/// @param elsewhere has another state directory, and resumes what was killed
record SiteNextMinor(
    Lab lab, Kubegraft kubegraft, Kubegraft elsewhere, Path releases, String inventory) {
  static final String MINOR = "1.36";

  /// The last worker is upgraded on its own, to meet the faults of a drain.
  private static final String BUT_ONE = "--limit=all:!k8s-node5";

  private static final String V2 =
      ". /etc/etcd.env; curl -fsS --cacert $ETCDCTL_CACERT --cert $ETCDCTL_CERT --key $ETCDCTL_KEY"
          + " https://127.0.0.1:2379/v2/keys/";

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

  void refuseWhatStandsInTheWay() {
    lab.create(WEBHOOK);
    renameFlag("event-ttl", "cloud-config");

    LocalProgram.Ended refused = kubegraft.run(upgrade());

    renameFlag("cloud-config", "event-ttl");
    lab.kubectl("delete", "validatingwebhookconfiguration/orphan");
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    assertThat(refused.oneLine())
        .contains("apiServer.extraArgs: unknown flag: --cloud-config")
        .contains("its Service default/gone has no ready pod");
    lab.must(Lab.CONTROL_PLANE, "test ! -e /var/lib/kubegraft");
  }

  private void renameFlag(String from, String to) {
    lab.must(
        Lab.CONTROL_PLANE,
        "KUBE_EDITOR='sed -i s/%s/%s/' kubectl -n kube-system edit configmap kubeadm-config"
            .formatted(from, to));
  }

  /// Only k8s-node5 is fixed as the plan advises, so k8s-node4 must keep its containerd.
  void nameIgnoredContainerdSettings(Path binaries) {
    OldContainerd old = new OldContainerd(lab);
    lab.programs("containerd-1.7", binaries);
    SiteIT.WORKERS.forEach(worker -> old.install(worker, binaries));
    lab.kubectl("wait", "--for=condition=Ready", "nodes", "--all", "--timeout=2m");
    lab.must(Lab.CONTROL_PLANE, "kubectl wait --for=condition=Ready pods -A --all --timeout=3m");

    LocalProgram.Ended plan = kubegraft.run(upgrade("--plan"));

    plan.mustBeOk();
    old.assertNamedIn(plan);
    old.moveTlsSettings("k8s-node5");
  }

  void stageThroughKills() {
    String before = Staging.whatRuns(lab);

    new Kills(KillPoints.UPGRADE_STAGING, kubegraft, elsewhere).until(upgrade(BUT_ONE, "--stage"));

    assertThat(Staging.whatRuns(lab)).isEqualTo(before);
  }

  void stopAtV2KeysAndRollBackAMember() {
    String[] upgrade = upgrade(BUT_ONE);
    // 3.5 does not know the variable, and 3.6 not the gate.
    lab.must("k8s-node1", "echo ETCD_FEATURE_GATES=Nonsense=true >>/etc/etcd.env");

    try (Oracle _ = new Oracle(lab)) {
      lab.must("k8s-node2", V2 + "theirs -X PUT -d value=1");
      LocalProgram.Ended stopped = kubegraft.run(upgrade);
      assertThat(stopped.oneLine()).contains("has etcd v2 keys");
      assertThat(lab.shell(stopped.advice("ETCDCTL_API=2"))).isEqualTo("/theirs\n");

      // With the API off, the keys are still in the members' data.
      for (String host : List.of("k8s-node2", "k8s-node3")) {
        lab.must(host, "sed -i /ETCD_ENABLE_V2/d /etc/etcd.env && systemctl restart etcd");
      }
      lab.shell(kubegraft.run(upgrade).advice("ETCD_ENABLE_V2=true"));
      lab.shell(kubegraft.run(upgrade).advice("ETCDCTL_API=2").replace("ls -r", "rm -r /theirs"));

      LocalProgram.Ended failed = kubegraft.run(upgrade);

      assertThat(failed.oneLine())
          .as("%s", failed)
          .contains("etcd1 on k8s-node1 did not start as v3.6", "Rolled back to etcd", "Nonsense");
      assertThat(kubegraft.journal())
          .anyMatch(line -> line.path("text").asText().contains("to shorten its log"));
      assertThat(lab.must("k8s-node1", "etcd --version")).contains("etcd Version: 3.5");
    }
    lab.must("k8s-node1", "sed -i /ETCD_FEATURE_GATES/d /etc/etcd.env");
  }

  void upgradeThroughKills() {
    String settings = settings();
    Kills kills = new Kills(KillPoints.UPGRADE, kubegraft, elsewhere);
    LocalProgram.Running running;
    try (Oracle _ = new Oracle(lab)) {
      running = kills.upTo("control-plane", upgrade(BUT_ONE));
    }
    aControlPlaneDiesInItsPass(running);
    try (Oracle _ = new Oracle(lab)) {
      kills.until(upgrade(BUT_ONE));
    }

    assertThat(kills.kinds()).contains("snapshot", "drain");
    assertThat(settings()).isEqualTo(settings);
    Upgrades.assertEtcdUpgraded(kubegraft, inventory, "3 of 3 voters are up");
    for (String host : SiteIT.FIRST) {
      assertThat(lab.must(host, "etcdctl version; systemctl cat etcd"))
          .contains("etcdctl version: 3.6")
          .doesNotContain("kubegraft");
    }
  }

  /// When kubeadm has changed one of its three static pods.
  private void aControlPlaneDiesInItsPass(LocalProgram.Running running) {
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
  private String settings() {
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

  /// The chapters after this one upgrade the last worker with these files.
  void takeBinariesFromAControlPlane() {
    LocalProgram.run(List.of("find", releases.toString(), "-mindepth", "1", "-delete")).mustBeOk();

    String advice = kubegraft.run(upgrade()).advice("--from-node");
    String taken =
        kubegraft.run(advice.replaceFirst("^kubegraft (.*?) +#.*", "$1").split(" ")).mustBeOk();

    assertThat(taken).contains("7 of 7 files are new").containsPattern("containerd v2.3.* is new");
  }

  void giveUpADrain() {
    lab.kubectl("label", "node", "k8s-node5", "pinned=here");
    lab.create(PINNED);
    lab.kubectl("wait", "--for=condition=Available", "deployment/pinned", "--timeout=3m");
    lab.kubectl("create", "pdb", "pinned", "--selector=app=pinned", "--min-available=1");

    LocalProgram.Ended held = kubegraft.run(upgrade("--drain-timeout=3", "--accept-pending"));

    lab.kubectl("delete", "pdb", "pinned");
    assertThat(held.exit()).as("%s", held).isIn(5, 6);
    assertThat(held.oneLine()).contains("k8s-node5 keeps its kubelet, and accepts pods again");
    assertThat(lab.kubectl("get", "node", "k8s-node5", "-o", "jsonpath={.spec.unschedulable}"))
        .isEmpty();
  }

  void waitForAWorkload() {
    lab.kubectl("label", "node", "k8s-node5", "pinned-");

    LocalProgram.Running running = kubegraft.start(upgrade("--accept-pending"));
    kubegraft.awaitEvent(running, "step-progress", "uncordon", "0 ready, 1 before");
    lab.kubectl("annotate", "node", "k8s-node5", "kubegraft.io/ready-before-");
    LocalProgram.Ended ended = running.await();

    lab.kubectl("delete", "deployment", "pinned");
    assertThat(ended.exit()).as("%s", ended).isEqualTo(0);
  }

  void assertUpgraded() {
    assertThat(
            lab.kubectl(
                "get",
                "nodes",
                "-o",
                "jsonpath={range .items[*]}{.status.nodeInfo.kubeletVersion} {.spec.unschedulable}"
                    + " {.metadata.labels.kubegraft\\.io/upgrading}{\"\\n\"}{end}"))
        .matches("(v1\\.36\\.\\d+  \\n){5}");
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
        .matches(
            "(containerd://2\\.3\\.\\d+ ){3}containerd://1\\.7\\.\\d+ containerd://2\\.3\\.\\d+");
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
        .matches("(registry\\.k8s\\.io/kube-proxy:v1\\.36\\.\\d+ ?){5}");
    LocalProgram.Ended again = kubegraft.run(upgrade());
    assertThat(again.exit()).as("%s", again).isEqualTo(0);
    assertThat(again.out()).contains("No changes").contains("Kubernetes v1.36");
    SiteChecks site = new SiteChecks(lab);
    site.assertControlPlanes(SiteIT.FIRST);
    lab.nodes().forEach(site::assertRunsWorkloadFromRegistry);
  }

  private String[] upgrade(String... more) {
    return Kubegraft.words(
        List.of(
            "upgrade",
            "--to",
            MINOR,
            "--artifacts",
            releases.toString(),
            "--delete-emptydir-data",
            "-i",
            inventory,
            "--yes"),
        more);
  }
}
