package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.Supplier;

/// Changes that operators make by hand to a kubeadm cluster, and that an upgrade must not lose.
record HandEdits(Lab lab) {
  private static final String CONFIG = "/var/lib/kubelet/config.yaml";
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";
  private static final String ANONYMOUS = "kubeadm:bootstrap-signer-clusterinfo";
  private static final String APPROVAL = "kubeadm:node-autoapprove-bootstrap";
  private static final String TAKE_SHARED =
      "kubeadm upgrade node phase kubelet-config && systemctl restart kubelet";

  /// Makes the edits, and follows the advice for those that refuse the upgrade.
  ///
  /// @param upgrade runs the upgrade
  void make(Supplier<LocalProgram.Ended> upgrade) {
    lab.kubectl("-n", "kube-public", "delete", "rolebinding", ANONYMOUS);
    lab.kubectl("delete", "clusterrolebinding", APPROVAL);
    lab.must(Lab.CONTROL_PLANE, "echo 'maxPods: 77' >>" + CONFIG);
    lab.must(Lab.CONTROL_PLANE, "cp %1$s %1$s.bak".formatted(MANIFESTS + "kube-scheduler.yaml"));
    follow(upgrade.get(), "mv ");
    lab.must(Lab.CONTROL_PLANE, "sed -i '1i # ours' /var/lib/kubelet/kubeadm-flags.env");
    follow(upgrade.get(), "echo ");
    aSidecarIsRefusedUntilItIsAPatch(upgrade);
  }

  void assertNamedIn(LocalProgram.Ended plan) {
    assertThat(plan.oneLine()).contains("maxPods", ANONYMOUS, APPROVAL, TAKE_SHARED);
  }

  void assertKept() {
    assertThat(maxPods()).isEqualTo("77");
    assertThat(schedulersContainers()).contains("ours=true");
    assertThat(lab.kubectl("get", "clusterrolebindings", "-oname")).doesNotContain(APPROVAL);
    assertThat(
            lab.must(
                "k8s-node4",
                "curl -sk -o /dev/null -w '%{http_code}' https://10.200.70.11:6443"
                    + "/api/v1/namespaces/kube-public/configmaps/cluster-info"))
        .isEqualTo("403");
  }

  /// Takes the ConfigMap's kubelet settings as the plan advises, and restores the bindings that a
  /// join needs.
  void revert() {
    lab.must(Lab.CONTROL_PLANE, TAKE_SHARED);
    Lab.until("the ConfigMap's maxPods", Duration.ofMinutes(2), () -> maxPods().equals("110"));
    lab.kubectl(
        "create",
        "clusterrolebinding",
        APPROVAL,
        "--clusterrole=system:certificates.k8s.io:certificatesigningrequests:nodeclient",
        "--group=system:bootstrappers:kubeadm:default-node-token");
    lab.kubectl(
        "-n",
        "kube-public",
        "create",
        "rolebinding",
        ANONYMOUS,
        "--role=" + ANONYMOUS,
        "--user=system:anonymous");
  }

  private void aSidecarIsRefusedUntilItIsAPatch(Supplier<LocalProgram.Ended> run) {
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
        () -> schedulersContainers().equals("kube-scheduler=true ours=true"));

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
  private String schedulersContainers() {
    return lab.kubectl(
            "get",
            "pods",
            "-A",
            "-lcomponent=kube-scheduler",
            "--field-selector=spec.nodeName=" + Lab.CONTROL_PLANE,
            "-ojsonpath={range .items[*].status.containerStatuses[*]}{.name}={.ready} {end}")
        .strip();
  }

  private void follow(LocalProgram.Ended refused, String advice) {
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    lab.shell(refused.advice(advice));
  }

  private String maxPods() {
    return lab.kubectl("get", "node", Lab.CONTROL_PLANE, "-ojsonpath={.status.capacity.pods}");
  }
}
