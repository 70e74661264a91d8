package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of kubeadm that its people have changed by hand. The upgrade can be stopped before it
/// begins, loses none of their changes, and kubeadm can go on afterwards.
@Story(
    minutes = 9,
    covers =
        "Losses|KeptKubeletConfig|KubeadmPermission|SecondManifests|MemberUpgrade|ControlPlaneUpgrade")
class HandEditedUpgradeIT extends UpgradeWithEtcd {
  private static final String CONFIG = "/var/lib/kubelet/config.yaml";
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String ANONYMOUS = "kubeadm:bootstrap-signer-clusterinfo";
  private static final String APPROVAL = "kubeadm:node-autoapprove-bootstrap";
  private static final String TAKE_SHARED =
      "kubeadm upgrade node phase kubelet-config && systemctl restart kubelet";

  @Test
  void nothingIsLostAndTheNextKubeadmFindsNoFault(Lab lab, @TempDir Path next) {
    lab.ofEra(FROM, true);
    Kubegraft kubegraft = kubegraft(lab, here);
    String inventory = here.resolve("inventory.ini").toString();
    LocalProgram.write(Path.of(inventory), kubegraft.run("inventory", "10.200.70.11").mustBeOk());
    acceptCgroup1AsAdvised(lab, inventory);
    lab.kubectl("-n", "kube-public", "delete", "rolebinding", ANONYMOUS);
    lab.kubectl("delete", "clusterrolebinding", APPROVAL);
    lab.must(Lab.CONTROL_PLANE, "echo 'maxPods: 77' >>" + CONFIG);
    lab.must(Lab.CONTROL_PLANE, "cp %1$s %1$s.bak".formatted(MANIFESTS + "kube-scheduler.yaml"));

    try (Served _ = mirror(lab)) {
      follow(lab, kubegraft.run(upgrade(inventory)), "mv ");
      lab.must(Lab.CONTROL_PLANE, "sed -i '1i # ours' /var/lib/kubelet/kubeadm-flags.env");
      follow(lab, kubegraft.run(upgrade(inventory)), "echo ");
      aSidecarIsRefusedUntilItIsAPatch(lab, () -> kubegraft.run(upgrade(inventory)));

      String before = state(lab);
      LocalProgram.Ended stopped = kubegraft.run(upgrade(inventory, "--check", "/bin/false"));
      assertThat(stopped.exit()).as("%s", stopped).isEqualTo(6);
      assertThat(stopped.oneLine()).contains("maxPods", ANONYMOUS, APPROVAL, TAKE_SHARED);
      assertThat(state(lab)).isEqualTo(before);

      // No oracle: the only member and the only API server are down while they restart.
      lab.kubectl("create", "configmap", "stored", "--from-literal=written=before");
      Kills kills = new Kills(KillPoints.SINGLE_UPGRADE, kubegraft, kubegraft(lab, there));
      kills.until(upgrade(inventory));
      assertThat(kills.kinds()).contains("new-etcd", "control-plane", "new-kubelet");
    }

    assertArrived(lab, kubegraft, inventory, "the only voter is up");
    assertThat(maxPods(lab)).isEqualTo("77");
    assertThat(schedulersContainers(lab)).contains("ours=true");
    assertThat(lab.kubectl("get", "clusterrolebindings", "-oname")).doesNotContain(APPROVAL);
    assertThat(
            lab.must(
                "k8s-node4",
                "curl -sk -o /dev/null -w '%{http_code}' https://10.200.70.11:6443"
                    + "/api/v1/namespaces/kube-public/configmaps/cluster-info"))
        .isEqualTo("403");

    lab.programs("kubernetes-1.36", next);
    lab.install(next.resolve("kubeadm"), Lab.CONTROL_PLANE, "/root/kubeadm");
    assertThat(new KubeadmPlan(lab, "/root/kubeadm").said()).contains("upgrade apply v1.36.");

    lab.must(Lab.CONTROL_PLANE, TAKE_SHARED);
    Lab.until("the ConfigMap's maxPods", Duration.ofMinutes(2), () -> maxPods(lab).equals("110"));

    theOnlyApiServerIsWaitedFor(lab, inventory);
  }

  private static void aSidecarIsRefusedUntilItIsAPatch(Lab lab, Supplier<LocalProgram.Ended> run) {
    String pause =
        lab.must(Lab.CONTROL_PLANE, "ctr -n k8s.io images ls -q | grep /pause: | tail -1");
    String sidecar = "{name: ours, image: %s}".formatted(pause.strip());
    lab.must(
        Lab.CONTROL_PLANE,
        "sed -i 's|^  hostNetwork:|  - %s\\n&|' %skube-scheduler.yaml"
            .formatted(sidecar, MANIFESTS));
    Lab.until(
        "the sidecar",
        Duration.ofMinutes(2),
        () -> schedulersContainers(lab).equals("kube-scheduler=true ours=true"));

    LocalProgram.Ended refused = run.get();

    String patch = "/etc/kubernetes/patches/kube-scheduler+strategic.yaml";
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    assertThat(refused.oneLine()).contains(patch);
    lab.must(
        Lab.CONTROL_PLANE,
        "mkdir -p /etc/kubernetes/patches; echo 'spec: {containers: [%s]}' >%s"
            .formatted(sidecar, patch));
  }

  /// Each with whether it is ready.
  private static String schedulersContainers(Lab lab) {
    return lab.kubectl(
            "get",
            "pods",
            "-A",
            "-lcomponent=kube-scheduler",
            "-ojsonpath={range .items[*].status.containerStatuses[*]}{.name}={.ready} {end}")
        .strip();
  }

  private static void follow(Lab lab, LocalProgram.Ended refused, String advice) {
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    lab.in(Map.of(), List.of("sh", "-c", refused.advice(advice))).await().mustBeOk();
  }

  private static String maxPods(Lab lab) {
    return lab.kubectl("get", "node", Lab.CONTROL_PLANE, "-ojsonpath={.status.capacity.pods}");
  }

  /// The processes and files of the hosts, and what the cluster is told to run.
  private static String state(Lab lab) {
    StringBuilder state =
        new StringBuilder(
            lab.kubectl("get", "nodes,ds,deploy,cm", "-A", "-ojsonpath={..spec}{..data}"));
    for (String host : lab.nodes()) {
      state.append(
          lab.must(
              host,
              """
              pgrep -x 'kubelet|containerd|etcd|kube-apiserver|kube-proxy'
              ctr -n k8s.io images ls -q
              find /etc/kubernetes /var/lib/kubegraft /var/lib/kubelet/*.* /usr/bin/kube* -type f \\
                2>/dev/null | sort | xargs sha256sum
              """));
    }
    return state.toString();
  }

  /// As after a run that was cut off when it had just ended that server.
  private void theOnlyApiServerIsWaitedFor(Lab lab, String inventory) {
    lab.must(Lab.CONTROL_PLANE, "systemctl stop kubelet && kill -KILL $(pgrep -x kube-apiserver)");
    try (Served _ = mirror(lab)) {
      LocalProgram.Running next = kubegraft(lab, here).start(upgrade(inventory));
      Lab.until("its note", Duration.ofMinutes(1), () -> next.said().contains("may be restarting"));
      lab.must(Lab.CONTROL_PLANE, "systemctl start kubelet");

      assertThat(next.await().mustBeOk()).contains("Kubernetes v1.35");
    }
  }
}
