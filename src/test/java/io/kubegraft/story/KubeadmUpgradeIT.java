package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A cluster of a plain `kubeadm init`: programs from packages, and etcd in pods.
@Story(minutes = 38, covers = "MemberUpgrade|PodProgram|KubeProxy|ControlPlaneUpgrade")
class KubeadmUpgradeIT extends UpgradeWithEtcd {
  private static final String IMAGE = "-ojsonpath={..image}";

  @Test
  void aClusterOfKubeadmWithPackagesArrivesAndTakesAControlPlaneAfterwards(Lab lab) {
    lab.ofEra(FROM, true);
    Kubegraft kubegraft = kubegraft(lab, here);
    String inventory = inventory(THREE);
    kubegraft
        .run("endpoint", "k8s-api.local:6443", "--local-proxy", "--yes", "-i", inventory)
        .mustBeOk();
    kubegraft.run("apply", "--yes", "-i", inventory).mustBeOk();
    lab.spreadImages();
    acceptCgroup1AsAdvised(lab, inventory);
    String certificate = "sha256sum /etc/kubernetes/pki/etcd/peer.crt";
    String before = lab.must("k8s-node2", certificate);
    lab.kubectl("create", "configmap", "stored", "--from-literal=written=before");

    String kubeProxy = lab.kubectl("-n", "kube-system", "get", "daemonset/kube-proxy", IMAGE);

    // 3.5 takes this flag, and 3.6 does not.
    changeEtcd(lab, "s/^    - etcd$/&\\n    - --enable-v2=false/");

    try (Served _ = mirror(lab);
        Oracle _ = new Oracle(lab)) {
      LocalProgram.Ended failed = kubegraft.run(upgrade(inventory));

      assertThat(failed.oneLine())
          .as("%s", failed)
          .contains("did not come up as v3.6", "ends after each start", "runs there again")
          .contains("flag provided but not defined: -enable-v2");
    }

    changeEtcd(lab, "/--enable-v2/d");
    // First in PATH, and fails whoever calls it.
    for (String host : List.of("k8s-node2", "k8s-node6")) {
      lab.must(host, "cp /bin/false /usr/local/bin/kubeadm");
    }

    try (Served _ = mirror(lab);
        Oracle _ = new Oracle(lab)) {
      Kills kills = new Kills(KillPoints.STACKED_UPGRADE, kubegraft, kubegraft(lab, there));
      assertThat(kills.until(upgrade(inventory)).oneLine())
          .contains("k8s-node2:/usr/local/bin/kubeadm");

      assertThat(kills.kinds()).contains("new-etcd", "control-plane", "new-kubelet");
    }

    assertArrived(lab, kubegraft, inventory, "3 of 3 voters are up");
    assertThat(lab.must("k8s-node2", certificate)).isNotEqualTo(before);
    assertThat(lab.must("k8s-node4", "kubelet --version; pgrep -a kubelet"))
        .contains("Kubernetes v1.35")
        .doesNotContain("pod-infra-container-image");

    aKubeProxyThatRefusesASettingIsTakenBack(lab, kubegraft, inventory, kubeProxy);

    String four = inventory(List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6"));
    kubegraft.run("apply", "--accept-even", "--yes", "-i", four).mustBeOk();

    assertThat(lab.must("k8s-node6", "kubelet --version; cat /etc/kubernetes/manifests/etcd.yaml"))
        .contains("Kubernetes v1.35", "/etcd:3.6.");
  }

  /// Only kube-proxy is behind, and has a feature gate that 1.35 no longer knows. The run that sets
  /// its image is killed.
  private static void aKubeProxyThatRefusesASettingIsTakenBack(
      Lab lab, Kubegraft kubegraft, String inventory, String old) {
    String edit = "-n kube-system edit configmap kube-proxy";
    String gate = "featureGates: {PodIndexLabel: true}";
    lab.must(
        Lab.CONTROL_PLANE,
        "KUBE_EDITOR=\"sed -i 's/^    kind: KubeProxyConfiguration/&\\n    %s/'\" kubectl %s"
            .formatted(gate, edit));
    lab.kubectl("-n", "kube-system", "set", "image", "daemonset/kube-proxy", "*=" + old);
    lab.kubectl("-n", "kube-system", "rollout", "status", "daemonset/kube-proxy", "--timeout=3m");

    try (Served _ = mirror(lab)) {
      kubegraft.killedAt("control-plane", "new pods of kube-proxy", upgrade(inventory));
      LocalProgram.Ended failed = kubegraft.run(upgrade(inventory));

      assertThat(failed.oneLine())
          .as("%s", failed)
          .contains(old + " runs there again", "unrecognized feature gate: PodIndexLabel", edit);

      lab.must(Lab.CONTROL_PLANE, "KUBE_EDITOR='sed -i /PodIndexLabel/d' kubectl " + edit);
      kubegraft.run(upgrade(inventory)).mustBeOk();
    }
    assertThat(lab.kubectl("-n", "kube-system", "get", "daemonset/kube-proxy", IMAGE))
        .contains(":v1.35.");
  }

  /// Of the member whose turn is the first.
  private static void changeEtcd(Lab lab, String sed) {
    String process = "pgrep -x etcd || :";
    String old = lab.must(Lab.CONTROL_PLANE, process);
    lab.must(
        Lab.CONTROL_PLANE,
        "cd /etc/kubernetes && sed '%s' manifests/etcd.yaml >next && mv next manifests/etcd.yaml"
            .formatted(sed));
    Lab.until(
        "etcd's restart",
        Duration.ofMinutes(3),
        () ->
            !List.of("", old).contains(lab.must(Lab.CONTROL_PLANE, process))
                && lab.sh(Lab.CONTROL_PLANE, "curl -fsk https://127.0.0.1:6443/readyz").exit()
                    == 0);
    // Its kubelet had no API meanwhile: the node may be NotReady, or be about to become so.
    String[] lease = {"-n", "kube-node-lease", "get", "lease", Lab.CONTROL_PLANE, "-oyaml"};
    String last = lab.kubectl(lease);
    Lab.until("the kubelet's lease", Duration.ofMinutes(2), () -> !lab.kubectl(lease).equals(last));
    lab.kubectl("wait", "--for=condition=Ready", "node/" + Lab.CONTROL_PLANE, "--timeout=2m");
  }

  private String inventory(List<String> controlPlanes) {
    Path file = here.resolve(controlPlanes.size() + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(controlPlanes, List.of(), List.of("k8s-node4", "k8s-node5")));
    return file.toString();
  }
}
