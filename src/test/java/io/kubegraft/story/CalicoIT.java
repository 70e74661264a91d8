package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.story.Outages.Endpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The life of a cluster with real Calico behind real kube-vip, under traffic. A NetworkPolicy is
/// tested from every node throughout.
@Story(
    minutes = 20,
    needs = Story.Need.ADDONS,
    covers =
        "KubeVip|Addons|PodNetwork|NetworkSetup|CniInstallers|pod-routes|ApiFront|FrontShare|AddressRelease|VirtualIp|virtual-ip"
            + "|/rolling/|/reboot/|plan/remove/|/create/|/layout/"
            + "|lab/addons/|lab/lib/import|story/Outages|story/Traffic")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CalicoIT {
  private static final List<String> CONTROL_PLANES = List.of("k8s-node1", "k8s-node2", "k8s-node3");
  private static final List<String> WORKERS = List.of("k8s-node4", "k8s-node5");
  private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";
  private static final String SETTINGS =
      """
      [all:vars]
      kube_vip_enabled=true
      kube_vip_controlplane_enabled=true
      kube_vip_address=%1$s
      loadbalancer_apiserver={"address": "%1$s", "port": 6443}
      """
          .formatted(VirtualAddress.ADDRESS);

  private static final Endpoint ENDPOINT = new Endpoint.VirtualIp(VirtualAddress.ADDRESS + ":6443");

  /// Each client appends `enforced` when it reaches only the allowed port, and `breach` when it
  /// reaches the other. The readiness probe shows that the other one listens.
  private static final String POLICY =
      """
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: vault}
      spec:
        podSelector: {matchLabels: {app: vault}}
        ingress: [{ports: [{port: 8080}]}]
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: vault}
      spec:
        selector: {app: vault}
        ports: [{name: allowed, port: 8080}, {name: denied, port: 9090}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: vault}
      spec:
        replicas: 2
        selector: {matchLabels: {app: vault}}
        template:
          metadata: {labels: {app: vault}}
          spec:
            terminationGracePeriodSeconds: 1
            tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
            containers:
            - name: vault
              image: docker.io/library/busybox:1.35
              command: [sh, -c, 'httpd -p 8080 -h /etc && httpd -f -p 9090 -h /etc']
              readinessProbe: {tcpSocket: {port: 9090}, periodSeconds: 3, failureThreshold: 10}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: client}
      spec:
        selector: {matchLabels: {app: client}}
        template:
          metadata: {labels: {app: client}}
          spec:
            terminationGracePeriodSeconds: 1
            tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
            volumes: [{name: log, hostPath: {path: /var/tmp}}]
            containers:
            - name: client
              image: docker.io/library/busybox:1.35
              volumeMounts: [{name: log, mountPath: /log}]
              command:
              - sh
              - -c
              - |
                reaches() { timeout 2 wget -qO /dev/null "http://vault:$1/passwd"; }
                for round in $(seq 3600); do
                  if reaches 9090; then echo breach; elif reaches 8080; then echo enforced; fi >>/log/policy.log
                  sleep 1
                done
      """;

  @TempDir static Path state;

  @Test
  @Order(1)
  void itIsCreatedAndKubectlWorksThroughTheVirtualIp(Lab lab) {
    Path releases = state.resolve("releases");
    lab.importAddons(releases, "calico", "kube-vip");
    lab.withoutCluster(Lab.PREBUILT);
    List<String> create = new ArrayList<>(List.of("create", "--yes"));
    create.addAll(lab.artifacts(Lab.PREBUILT, releases));
    String inventory = inventory(List.of("k8s-node1"), List.of("k8s-node4"));

    run(lab, inventory, Kubegraft.words(create, "-e", "kube_network_plugin=calico"));

    LocalProgram.write(state.resolve("admin.conf"), run(lab, inventory, "kubeconfig"));
    assertThat(kubectl(lab, "cluster-info")).contains(":6443");
    assertThat(holder(lab, List.of("k8s-node1"))).isEqualTo("k8s-node1");
    assertThat(kubectl(lab, "get ippools -o jsonpath={..cidr}")).isEqualTo("10.233.64.0/18");
    Traffic.deploy(lab, "k8s-node4");
    lab.create(POLICY);
    assertPolicyIsEnforced(lab);
  }

  @Test
  @Order(2)
  void itGrowsByTwoControlPlanesAndAWorker(Lab lab) {
    try (Traffic _ = new Traffic(lab, state, ENDPOINT)) {
      run(lab, inventory(CONTROL_PLANES, WORKERS), "apply", "--yes");
    }

    assertThat(nodes(lab)).hasSize(5);
    assertPolicyIsEnforced(lab);
    run(lab, inventory(CONTROL_PLANES, WORKERS), "plan", "--detailed-exitcode");
  }

  @Test
  @Order(3)
  void theHolderOfTheVirtualIpAndTheShopsWorkerReboot(Lab lab) {
    // The lab has no registry, and a drain moves Deployments to the new nodes.
    lab.spreadImages();
    String controllers =
        kubectl(lab, "-n kube-system get deployment calico-kube-controllers -o jsonpath={..image}");
    for (String host : List.of("k8s-node2", "k8s-node3", "k8s-node5")) {
      lab.bringImage(controllers, "k8s-node1", host);
    }
    String holder = holder(lab, CONTROL_PLANES);
    String boot = lab.must(holder, BOOT_ID);

    try (Traffic _ = new Traffic(lab, state, ENDPOINT)) {
      run(lab, inventory(CONTROL_PLANES, WORKERS), "reboot", holder, "k8s-node4", "--yes");
    }

    assertThat(lab.must(holder, BOOT_ID)).isNotEqualTo(boot);
    assertPolicyIsEnforced(lab);
  }

  @Test
  @Order(4)
  void theHolderOfTheVirtualIpAndAWorkerLeave(Lab lab) {
    String holder = holder(lab, CONTROL_PLANES);

    try (Traffic _ = new Traffic(lab, state, ENDPOINT)) {
      run(
          lab,
          inventory(CONTROL_PLANES, WORKERS),
          "remove",
          holder,
          "k8s-node5",
          "--accept-even",
          "--yes");
    }

    assertThat(nodes(lab)).hasSize(3).doesNotContain(holder, "k8s-node5");
    assertThat(holder(lab, CONTROL_PLANES)).isNotEqualTo(holder);
    assertPolicyIsEnforced(lab);
    for (String host : List.of(holder, "k8s-node5")) {
      assertThat(
              lab.must(
                  host,
                  "ip -o link; ip route show root 10.233.64.0/18; iptables-save; find /var/lib/calico -type f"))
          .as("what Calico left on %s", host)
          .doesNotContain("cali", "10.233.");
    }
  }

  private static void assertPolicyIsEnforced(Lab lab) {
    String count = "cat /var/tmp/policy.log | grep -c enforced";
    List<String> nodes = nodes(lab);
    List<String> before = nodes.stream().map(node -> lab.sh(node, count).out()).toList();
    for (String node : nodes) {
      Lab.until(
          "a pod on " + node + " reaches only the allowed port",
          Duration.ofMinutes(3),
          () -> !lab.sh(node, count).out().equals(before.get(nodes.indexOf(node))));
    }
    lab.onAll("! grep -s breach /var/tmp/policy.log");
  }

  private static String holder(Lab lab, List<String> hosts) {
    // kube-vip gives up the address whenever a busy API server renews its lease late.
    return Awaitility.await("one host with the virtual IP")
        .atMost(Duration.ofMinutes(1))
        .until(() -> VirtualAddress.holders(lab, hosts), holders -> holders.size() == 1)
        .getFirst();
  }

  private static List<String> nodes(Lab lab) {
    return kubectl(lab, "get nodes -o name").replace("node/", "").lines().toList();
  }

  /// From the operator's machine. The certificate must be valid for the virtual IP.
  private static String kubectl(Lab lab, String words) {
    return lab.shell(
        "NO_PROXY='*' %1$s/releases/v1.*/*/kubectl --kubeconfig %1$s/admin.conf --cache-dir %1$s/cache --server https://%2$s %3$s"
            .formatted(state, ENDPOINT.address(), words));
  }

  private static String run(Lab lab, String inventory, String... words) {
    return new Kubegraft(lab, state)
        .start(Kubegraft.onSixHosts(inventory, words))
        .await(Duration.ofMinutes(20))
        .mustBeOk();
  }

  private static String inventory(List<String> controlPlanes, List<String> workers) {
    Path file = state.resolve(controlPlanes.size() + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(controlPlanes, controlPlanes, workers) + SETTINGS);
    return file.toString();
  }
}
