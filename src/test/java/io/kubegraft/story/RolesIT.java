package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three machines go from one control plane to three and back, while an application without a
/// PodDisruptionBudget serves requests.
@Story(
    minutes = 10,
    covers =
        "Promotion|Demotion|RoleChange|WorkerMark|/role.sh|Rollback|graft/step/ManagedFile"
            + "|graft/step/StaticPod")
class RolesIT {
  private static final List<String> ONE = List.of("k8s-node1");
  private static final List<String> WORKERS = List.of("k8s-node4", "k8s-node5");
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node4", "k8s-node5");

  @TempDir Path here;
  @TempDir Path there;

  @Test
  void withKubesprayAndItsEtcd(Lab lab) {
    lab.anew();
    String three = inventory("three.ini", THREE, THREE, WORKERS);
    String before = prepare(lab);
    Kubegraft kubegraft = new Kubegraft(lab, here);
    try (Traffic _ = new Traffic(lab, here)) {
      aFailedJoinLeavesAWorker(lab, "/usr/local/bin/kubeadm", three);
      kills(lab, KillPoints.PROMOTION).until("apply", "--yes", "-i", three);
      assertRoles(lab, THREE, three);
      assertThat(identities(lab)).isEqualTo(before);

      // The first control plane goes too: it never had a local proxy.
      String back = inventory("back.ini", List.of("k8s-node4"), THREE, THREE);
      kills(lab, KillPoints.DEMOTION)
          .until(
              "remove", "k8s-node1", "k8s-node5", "--role", "control-plane", "--yes", "-i", three);
      assertThat(
              kubegraft
                  .run("remove", "k8s-node4", "--role", "control-plane", "--yes", "-i", back)
                  .oneLine())
          .contains("no control plane would be left");
      kubegraft
          .run("remove", "k8s-node1", "k8s-node5", "--role", "etcd", "--yes", "-i", back)
          .mustBeOk();
    }
    assertRoles(
        lab,
        List.of("k8s-node4"),
        inventory("end.ini", List.of("k8s-node4"), List.of("k8s-node4"), THREE));
    assertThat(identities(lab)).isEqualTo(before);
  }

  @Test
  void withKubeadmAndStackedEtcd(Lab lab) {
    lab.ofKubeadm();
    String one = inventory("one.ini", ONE, ONE, WORKERS);
    String three = inventory("three.ini", THREE, THREE, WORKERS);
    Kubegraft kubegraft = new Kubegraft(lab, here);
    kubegraft.run("endpoint", "k8s-api.local:6443", "--local-proxy", "--yes", "-i", one).mustBeOk();
    String before = prepare(lab);
    try (Traffic _ = new Traffic(lab, here)) {
      kills(lab, KillPoints.STACKED_PROMOTION).until("apply", "--yes", "-i", three);
      assertRoles(lab, THREE, three);
      kills(lab, KillPoints.STACKED_DEMOTION)
          .until(
              "remove", "k8s-node4", "k8s-node5", "--role", "control-plane", "--yes", "-i", three);
    }
    assertRoles(lab, ONE, one);
    assertThat(identities(lab)).isEqualTo(before);
  }

  private static String prepare(Lab lab) {
    lab.spreadImages();
    lab.create(LocalProgram.read(Path.of("src/test/resources/shop.yaml")));
    lab.must(Lab.CONTROL_PLANE, "kubectl rollout status deployment shop --timeout=2m");
    lab.kubectl("label", "node", "k8s-node4", "disk=fast");
    lab.kubectl("taint", "node", "k8s-node4", "team=shop:PreferNoSchedule");
    return identities(lab);
  }

  /// The workers' Nodes with their own label and taint, and the application's pods.
  private static String identities(Lab lab) {
    return kubectl(
            lab, "get nodes k8s-node4 k8s-node5 -o 'jsonpath={..uid} {..labels.disk} {..taints}'")
        + kubectl(lab, "get pods -o 'jsonpath={..metadata.name} {..restartCount}'");
  }

  private static String kubectl(Lab lab, String words) {
    String host =
        THREE.stream()
            .filter(it -> lab.sh(it, "test -e /etc/kubernetes/admin.conf").exit() == 0)
            .findFirst()
            .orElseThrow();
    return lab.must(host, "kubectl --kubeconfig /etc/kubernetes/admin.conf " + words);
  }

  private void aFailedJoinLeavesAWorker(Lab lab, String kubeadm, String inventory) {
    // The wrapper reports a failure after `kubeadm join` has done all its work.
    lab.must(
        "k8s-node4",
        "mv %1$s %1$s.real; printf '#!/bin/sh\\n%1$s.real \"$@\"; [ \"$1\" != join ]\\n' >%1$s; chmod +x %1$s"
            .formatted(kubeadm));
    LocalProgram.Ended failed = new Kubegraft(lab, here).run("apply", "--yes", "-i", inventory);
    assertThat(failed.oneLine())
        .as("%s", failed)
        .contains("`kubeadm join` failed", "Rolled back to a worker.");
    assertIsWorker(lab, "k8s-node4");
    lab.must("k8s-node4", "mv %1$s.real %1$s".formatted(kubeadm));
  }

  private void assertRoles(Lab lab, List<String> controlPlanes, String inventory) {
    assertThat(
            kubectl(
                    lab,
                    "get nodes -l node-role.kubernetes.io/control-plane -o 'jsonpath={..metadata.name}'")
                .strip()
                .split(" "))
        .containsExactlyElementsOf(controlPlanes);
    THREE.stream()
        .filter(host -> !controlPlanes.contains(host))
        .forEach(host -> assertIsWorker(lab, host));
    Kubegraft kubegraft = new Kubegraft(lab, here);
    assertThat(kubegraft.run("status", "--deep", "-i", inventory).mustBeOk())
        .contains(controlPlanes.size() == 1 ? "the only voter is up" : "3 of 3 voters are up")
        .containsPattern("Drift: +none found");
    kubegraft.run("plan", "--detailed-exitcode", "-i", inventory).mustBeOk();
  }

  private static void assertIsWorker(Lab lab, String host) {
    assertThat(kubectl(lab, "get node " + host + " --no-headers --show-labels"))
        .contains(" Ready ")
        .doesNotContain("control-plane", "kubegraft.io/");
    assertThat(lab.must(host, "ls /etc/kubernetes/manifests").strip()).isEqualTo("nginx-proxy.yml");
    assertThat(
            lab.must(
                host,
                "grep -rlE 'PRIVATE KEY|client-key-data' /etc/kubernetes/ /root/.kube/config 2>/dev/null; pgrep -l kube-apiserver; true"))
        .as("keys and processes of a control plane")
        .isEmpty();
    assertThat(lab.must(host, "grep server: /etc/kubernetes/kubelet.conf"))
        .doesNotContain("10.200.70.");
  }

  private Kills kills(Lab lab, KillPoints points) {
    return new Kills(points, new Kubegraft(lab, here), new Kubegraft(lab, there));
  }

  private String inventory(
      String name, List<String> controlPlanes, List<String> etcd, List<String> workers) {
    LocalProgram.write(here.resolve(name), LabInventories.grown(controlPlanes, etcd, workers));
    return here.resolve(name).toString();
  }
}
