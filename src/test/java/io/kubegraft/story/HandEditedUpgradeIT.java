package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of kubeadm that its people have changed by hand. The upgrade can be stopped before it
/// begins, loses none of their changes, and kubeadm can go on afterwards.
@Story(minutes = 12, covers = "Losses|KeptKubeletConfig|KubeadmPermission|SecondManifests")
class HandEditedUpgradeIT extends UpgradeWithEtcd {
  private static final String CONFIG = "/var/lib/kubelet/config.yaml";
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String ANONYMOUS = "kubeadm:bootstrap-signer-clusterinfo";
  private static final String APPROVAL = "kubeadm:node-autoapprove-bootstrap";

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
      LocalProgram.Ended refused = kubegraft.run(upgrade(inventory));
      assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
      lab.in(Map.of(), List.of("sh", "-c", refused.advice("mv "))).await().mustBeOk();

      String before = state(lab);
      LocalProgram.Ended stopped = kubegraft.run(upgrade(inventory, "--check", "/bin/false"));
      assertThat(stopped.exit()).as("%s", stopped).isEqualTo(6);
      assertThat(stopped.oneLine()).contains("maxPods", ANONYMOUS, APPROVAL);
      assertThat(state(lab)).isEqualTo(before);

      kubegraft.run(upgrade(inventory)).mustBeOk();
    }

    assertThat(lab.version()).startsWith("v1.35.");
    assertThat(lab.kubectl("get", "node", Lab.CONTROL_PLANE, "-ojsonpath={.status.capacity.pods}"))
        .isEqualTo("77");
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
}
