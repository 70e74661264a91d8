package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A hand-edited kubeadm cluster with three control planes, packages and etcd in pods goes from
/// 1.34 to 1.35, and its etcd from 3.5 to 3.6. The binaries come from a mirror.
@Story(
    minutes = 26,
    covers =
        "Upgrade|PodProgram|KubeProxy|Losses|KeptKubeletConfig|KubeadmPermission"
            + "|SecondManifests|release/|ReleaseMirror|HandEdits|graft/step/|StaticPod"
            + "|ManifestProbe|/manifests.sh|api/Rollout|CoreDns|operation/upgrade/")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmUpgradeIT {
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");
  private static final String IMAGE = "-ojsonpath={..image}";

  @TempDir static Path here;
  @TempDir static Path there;
  @TempDir static Path downloads;

  private static Optional<ReleaseMirror> mirror = Optional.empty();
  private static String oldKubeProxy = "";

  @BeforeAll
  static void grow(Lab lab) {
    lab.ofEra(Lab.PREBUILT, true);
    mirror = Optional.of(new ReleaseMirror(lab, downloads));
    Kubegraft kubegraft = kubegraft(lab, here);
    String inventory = inventory(THREE);
    kubegraft
        .run("endpoint", "k8s-api.local:6443", "--local-proxy", "--yes", "-i", inventory)
        .mustBeOk();
    kubegraft.run("apply", "--yes", "-i", inventory).mustBeOk();
    lab.spreadImages();
    lab.kubectl("create", "configmap", "stored", "--from-literal=written=before");
    oldKubeProxy = lab.kubectl("-n", "kube-system", "get", "daemonset/kube-proxy", IMAGE);
  }

  @AfterAll
  static void stopMirror() {
    mirror.ifPresent(ReleaseMirror::close);
  }

  @Test
  @Order(1)
  void handEditsAreNamedAndAFailedCheckChangesNothing(Lab lab) {
    Kubegraft kubegraft = kubegraft(lab, here);
    acceptCgroup1AsAdvised(lab, kubegraft);
    HandEdits edits = new HandEdits(lab);
    edits.make(() -> kubegraft.run(upgrade()));
    String before = state(lab);

    LocalProgram.Ended stopped = kubegraft.run(upgrade("--health-check", "/bin/false"));

    assertThat(stopped.exit()).as("%s", stopped).isEqualTo(6);
    edits.assertNamedIn(stopped);
    assertThat(state(lab)).isEqualTo(before);
  }

  @Test
  @Order(2)
  void aMemberThatDoesNotStartIsRolledBack(Lab lab) {
    // 3.5 takes this flag, and 3.6 does not.
    changeEtcd(lab, "s/^    - etcd$/&\\n    - --enable-v2=false/");

    try (Oracle _ = new Oracle(lab)) {
      LocalProgram.Ended failed = kubegraft(lab, here).run(upgrade());

      assertThat(failed.oneLine())
          .as("%s", failed)
          .contains("did not start as v3.6", "exits after each start", "Rolled back to etcd")
          .contains("flag provided but not defined: -enable-v2");
    }
    changeEtcd(lab, "/--enable-v2/d");
  }

  @Test
  @Order(3)
  void aKilledUpgradeResumesAndKeepsTheEdits(Lab lab) {
    Kubegraft kubegraft = kubegraft(lab, here);
    String certificate = "sha256sum /etc/kubernetes/pki/etcd/peer.crt";
    String before = lab.must("k8s-node2", certificate);
    // First in PATH, and fails whoever calls it.
    for (String host : List.of("k8s-node2", "k8s-node6")) {
      lab.must(host, "cp /bin/false /usr/local/bin/kubeadm");
    }

    try (Oracle _ = new Oracle(lab)) {
      Kills kills = new Kills(KillPoints.STACKED_UPGRADE, kubegraft, kubegraft(lab, there));
      assertThat(kills.until(upgrade()).oneLine()).contains("k8s-node2:/usr/local/bin/kubeadm");
      assertThat(kills.kinds()).contains("new-etcd", "control-plane", "new-kubelet");
    }

    assertThat(lab.kubectl("get", "configmap", "stored", "-o", "jsonpath={.data.written}"))
        .isEqualTo("before");
    assertThat(lab.version()).startsWith("v1.35.");
    Upgrades.assertEtcdUpgraded(kubegraft, inventory(THREE), "3 of 3 voters are up");
    assertThat(lab.must("k8s-node2", certificate)).isNotEqualTo(before);
    assertThat(lab.must("k8s-node4", "kubelet --version; pgrep -a kubelet"))
        .contains("Kubernetes v1.35")
        .doesNotContain("pod-infra-container-image");
    new HandEdits(lab).assertKept();
  }

  @Test
  @Order(4)
  void theNextKubeadmFindsNoFault(Lab lab, @TempDir Path next) {
    lab.programs("kubernetes-1.36", next);
    lab.install(next.resolve("kubeadm"), Lab.CONTROL_PLANE, "/root/kubeadm");

    assertThat(new KubeadmPlan(lab, "/root/kubeadm").said()).contains("upgrade apply v1.36.");
  }

  /// Only kube-proxy is behind, and has a feature gate that 1.35 no longer knows. The run that sets
  /// its image is killed.
  @Test
  @Order(5)
  void aKubeProxyThatRefusesASettingIsRolledBack(Lab lab) {
    Kubegraft kubegraft = kubegraft(lab, here);
    String edit = "-n kube-system edit configmap kube-proxy";
    String gate = "featureGates: {PodIndexLabel: true}";
    lab.must(
        Lab.CONTROL_PLANE,
        "KUBE_EDITOR=\"sed -i 's/^    kind: KubeProxyConfiguration/&\\n    %s/'\" kubectl %s"
            .formatted(gate, edit));
    lab.kubectl("-n", "kube-system", "set", "image", "daemonset/kube-proxy", "*=" + oldKubeProxy);
    lab.kubectl("-n", "kube-system", "rollout", "status", "daemonset/kube-proxy", "--timeout=3m");

    kubegraft.killedAt("control-plane", "new kube-proxy pods", upgrade());
    LocalProgram.Ended failed = kubegraft.run(upgrade());

    assertThat(failed.oneLine())
        .as("%s", failed)
        .contains(
            "Rolled back to " + oldKubeProxy + ".",
            "unrecognized feature gate: PodIndexLabel",
            edit);
    lab.must(Lab.CONTROL_PLANE, "KUBE_EDITOR='sed -i /PodIndexLabel/d' kubectl " + edit);
    kubegraft.run(upgrade()).mustBeOk();
    assertThat(lab.kubectl("-n", "kube-system", "get", "daemonset/kube-proxy", IMAGE))
        .contains(":v1.35.");
  }

  @Test
  @Order(6)
  void aControlPlaneJoinsWithTheNewVersions(Lab lab) {
    new HandEdits(lab).revert();
    String four = inventory(List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6"));

    kubegraft(lab, here).run("apply", "--accept-even", "--yes", "-i", four).mustBeOk();

    assertThat(lab.must("k8s-node6", "kubelet --version; cat /etc/kubernetes/manifests/etcd.yaml"))
        .contains("Kubernetes v1.35", "/etcd:3.6.");
  }

  private static void acceptCgroup1AsAdvised(Lab lab, Kubegraft kubegraft) {
    if (Upgrades.hasCgroup1(lab)) {
      assertThat(kubegraft.run(upgrade()).oneLine()).contains("edit configmap kubelet-config");
      lab.must(
          Lab.CONTROL_PLANE,
          "KUBE_EDITOR=\"sed -i 's/^    kind: KubeletConfiguration/&\\n    failCgroupV1: false/'\""
              + " kubectl -n kube-system edit configmap kubelet-config");
    }
    Upgrades.acceptCgroup1(lab, "/var/lib/kubelet/config.yaml", lab.nodes());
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

  private static Kubegraft kubegraft(Lab lab, Path state) {
    return new Kubegraft(lab, state)
        .with("no_proxy", "127.0.0.1")
        .caching(downloads.resolve("cache"));
  }

  private static String[] upgrade(String... more) {
    return Stream.concat(
            Stream.of(
                "upgrade",
                "--to=1.35",
                "-e",
                ReleaseMirror.VARIABLES,
                "-i",
                inventory(THREE),
                "--yes"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private static String inventory(List<String> controlPlanes) {
    Path file = here.resolve(controlPlanes.size() + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(controlPlanes, List.of(), List.of("k8s-node4", "k8s-node5")));
    return file.toString();
  }
}
