package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// A cluster with IPVS gets a worker, reboots it and removes it, under traffic. Its nodes have
/// their own kernels, with AppArmor and cgroup v2. It has nodelocaldns if that image is among the
/// add-ons.
@Story(
    minutes = 28,
    needs = Story.Need.OWN_KERNEL,
    covers =
        "NodeDns|DnsTemplates|NodeSetup|node-setup|HostSetup|graft/host/|/clean.sh|Cleaning|/reboot/"
            + "|/boot.sh|lab/.*kernel|lab/make/linux|lab/make/images|story/Traffic|story/Outages")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IpvsIT {
  private static final String WORKER = "k8s-node6";
  private static final String NODE_CACHE = "169.254.25.10";

  @TempDir static Path state;
  private static boolean hasNodeCache;

  @Test
  @Order(1)
  void itIsCreatedOnHostsWithTheirOwnKernels(Lab lab) {
    Path releases = state.resolve("releases");
    hasNodeCache = lab.importAddonIfPresent(releases, "nodelocaldns");
    lab.withoutCluster(Lab.PREBUILT);
    List<String> create = new ArrayList<>(List.of("create", "--yes"));
    create.addAll(lab.artifacts(Lab.PREBUILT, releases));
    lab.flavour("k8s-node1", "own-kernel");
    lab.flavour("k8s-node4", "own-kernel");

    run(lab, List.of("k8s-node4"), create.toArray(String[]::new));

    Traffic.deployWithoutImages(lab, "k8s-node4");
    assertServesThroughIpvs(lab, "k8s-node4");
  }

  @Test
  @Order(2)
  void aNewWorkerGetsIpvsAndRunsConfinedPods(Lab lab) {
    lab.flavour(WORKER, "own-kernel");
    lab.must(WORKER, "! grep -E '^(ip_vs|br_netfilter|dummy) ' /proc/modules");

    try (Traffic _ = Traffic.onSlowHosts(lab, state)) {
      runWithWorker(lab, "apply", "--yes");
    }

    assertServesThroughIpvs(lab, WORKER);
    lab.bringImage("docker.io/library/busybox:1.35", "k8s-node4", WORKER);
    moveAShopPodToTheWorker(lab);
    assertThat(inPod(lab, "cat /proc/self/attr/current"))
        .contains("cri-containerd.apparmor.d (enforce)");
    assertPodResolvesAService(lab);
  }

  @Test
  @Order(3)
  void itsModulesAndSysctlsSurviveAReboot(Lab lab) {
    lab.must(WORKER, "modprobe ipip && sysctl -w vm.swappiness=13");

    try (Traffic _ = Traffic.onSlowHosts(lab, state)) {
      runWithWorker(lab, "reboot", WORKER, "--yes");
    }

    assertThat(lab.must(WORKER, "cut -d' ' -f1 /proc/modules; sysctl -n vm.swappiness").lines())
        .as("the kernel lost what no file restores")
        .doesNotContain("ipip", "13");
    assertServesThroughIpvs(lab, WORKER);
    moveAShopPodToTheWorker(lab);
    assertPodResolvesAService(lab);
  }

  @Test
  @Order(4)
  void aRemovedWorkerKeepsNoVirtualServerOrServiceAddress(Lab lab) {
    try (Traffic _ = Traffic.onSlowHosts(lab, state)) {
      runWithWorker(lab, "remove", WORKER, "--yes");
    }

    assertThat(lab.nodes()).containsExactly("k8s-node1", "k8s-node4");
    assertThat(lab.must(WORKER, "ipvsadm -Sn; ipset list -n; ip -o address; iptables-save"))
        .doesNotContain("10.233.", "KUBE-", "kube-ipvs0", NODE_CACHE);
  }

  private static void assertServesThroughIpvs(Lab lab, String node) {
    lab.shell(
        "curl -fs --noproxy '*' -m 10 --retry 10 --retry-all-errors http://%s:30080/"
            .formatted(LabInventories.address(node)));
    assertThat(lab.must(node, "ipvsadm -Sn"))
        .contains("-A -t %s:30080".formatted(LabInventories.address(node)));
    assertThat(
            lab.must(
                node,
                "sysctl -n net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables; stat -fc %T /sys/fs/cgroup"))
        .isEqualTo("1\n1\ncgroup2fs\n");
  }

  private static void moveAShopPodToTheWorker(Lab lab) {
    String others = "kubernetes.io/hostname!=" + WORKER;
    lab.must(
        Lab.CONTROL_PLANE,
        """
        set -e
        kubectl cordon -l '%1$s'
        kubectl delete "$(kubectl get pods -l app=shop -o name | head -n1)" --wait=false
        until kubectl wait pods -l app=shop --field-selector spec.nodeName=%2$s --for condition=Ready --timeout 3m; do
          [ $((tries += 1)) -lt 3 ]
        done
        kubectl uncordon -l '%1$s'
        """
            .formatted(others, WORKER));
  }

  private static void assertPodResolvesAService(Lab lab) {
    assertThat(inPod(lab, "nslookup -type=a kubernetes.default.svc.cluster.local"))
        .contains("10.233.0.1\n", hasNodeCache ? NODE_CACHE : "10.233.0.3");
  }

  private static String inPod(Lab lab, String script) {
    return lab.must(WORKER, "crictl exec $(crictl ps -q --name web) sh -c '%s'".formatted(script));
  }

  private static void runWithWorker(Lab lab, String... words) {
    run(lab, List.of("k8s-node4", WORKER), words);
  }

  /// etcd runs in a container: its writes would stall the control plane's only CPU.
  private static void run(Lab lab, List<String> workers, String... words) {
    Path inventory = state.resolve("inventory.ini");
    LocalProgram.write(
        inventory,
        LabInventories.grown(List.of("k8s-node1"), List.of("k8s-node2"), workers)
            + "[all:vars]\nkube_proxy_mode=ipvs\nenable_nodelocaldns=%s\n".formatted(hasNodeCache));
    new Kubegraft(lab, state)
        .start(Kubegraft.onSixHosts(inventory.toString(), words))
        .await(Duration.ofMinutes(25))
        .mustBeOk();
  }
}
