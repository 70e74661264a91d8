package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The host is fit, and the cluster can't take it: the plan says so, and its advice opens the way.
@Story(
    minutes = 3,
    covers =
        "ClusterAdmission|PodAddresses|ProviderId|KubeletAccess|DryRuns|PodNetworkReader"
            + "|/Writes|KubeApi|FromApi|/Pages|AskedToWait|observe/call/")
class ClusterLimitsIT {
  private static final String WORKER = "examples/2-add-worker.ini";
  private static final String DONOR = "k8s-node4";
  private static final String DROP_INS = "/etc/systemd/system/kubelet.service.d";
  private static final String WEBHOOK =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: limit, labels: {limit: "yes"}}
      webhooks:
      - name: secrets.limit.example
        admissionReviewVersions: [v1]
        sideEffects: None
        failurePolicy: Fail
        clientConfig: {url: "https://127.0.0.1:1/"}
        rules:
        - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}
      """;

  @TempDir Path state;

  @AfterEach
  void asBefore(Lab lab) {
    lab.kubectl("delete", "validatingwebhookconfigurations,nodes", "-l", "limit", "--wait=false");
    for (String worker : List.of(DONOR, "k8s-node5")) {
      lab.must(
          worker,
          "cd /etc/kubernetes; [ ! -e /root/kubelet.env ] || mv /root/kubelet.env .\n"
              + "rm -f %1$s/hard.conf %1$s/allow-control-planes.conf; systemctl daemon-reload"
                  .formatted(DROP_INS));
    }
  }

  @Test
  void aWebhookThatIsDownIsFoundByThePlan(Lab lab) {
    lab.blank("k8s-node6");
    lab.create(WEBHOOK);
    Lab.until(
        "the webhook",
        Duration.ofSeconds(30),
        () ->
            lab.sh(Lab.CONTROL_PLANE, "kubectl create secret generic x --dry-run=server").exit()
                != 0);

    assertThat(plan(lab, WORKER, 4)).contains("bootstrap token", "secrets.limit.example");
  }

  @Test
  void theLastPodCidrIsCountedAsTheControllerManagerCountsIt(Lab lab) {
    lab.blank("k8s-node6");
    // The lab's /18 has 64 blocks.
    nodes(lab, lab.nodes().size(), 63);
    assertThat(plan(lab, WORKER, 0)).doesNotContain("pod CIDR");

    nodes(lab, 63, 64);
    assertThat(plan(lab, WORKER, 5)).contains("no pod CIDR is left", "10.233.64.0/18");
  }

  @Test
  void aHardenedKubeletGetsTheLineThatLetsNewControlPlanesIn(Lab lab) {
    lab.blank("k8s-node2", "k8s-node3");
    String inventory = "examples/3-add-control-plane.ini";
    for (String worker : List.of(DONOR, "k8s-node5")) {
      lab.must(
          worker,
          ("mkdir -p %1$s; printf '[Service]\\nIPAddressDeny=any\\nIPAddressAllow=localhost"
                  + " 10.200.70.11 10.233.0.0/16\\n' >%1$s/hard.conf; systemctl daemon-reload")
              .formatted(DROP_INS));
    }
    String said = plan(lab, inventory + " --limit k8s-node2,k8s-node3", 5);
    assertThat(said).contains("IPAddressAllow of the kubelet on k8s-node4, k8s-node5");

    Matcher advice = Pattern.compile("mkdir -p .*? restart kubelet").matcher(said);
    assertThat(advice.find()).as(said).isTrue();
    List.of(DONOR, "k8s-node5").forEach(worker -> lab.must(worker, advice.group()));

    assertThat(lab.must(DONOR, "systemctl show -p IPAddressAllow kubelet"))
        .contains("10.200.70.11/32", "10.200.70.12/");
    assertThat(plan(lab, inventory + " --limit k8s-node2,k8s-node3", 0))
        .doesNotContain("IPAddressAllow");
  }

  @Test
  void aNewNodeHasItsOwnProviderIdAndZone(Lab lab) {
    lab.blank("k8s-node6");
    lab.must(
        DONOR,
        "cp -p /etc/kubernetes/kubelet.env /root; sed -i 's#^KUBELET_ARGS=\"#&--provider-id=lab://i-4"
            + " --node-labels=topology.kubernetes.io/zone=a,rack=4,env=lab #' /etc/kubernetes/kubelet.env");
    assertThat(plan(lab, WORKER, 5)).contains("provider ID lab://i-4");

    new Kubegraft(lab, state)
        .apply(
            0,
            "-i",
            WORKER,
            "-e",
            "{\"kubelet_custom_flags\": [\"--provider-id=lab://i-6\","
                + " \"--node-labels=topology.kubernetes.io/zone=b\"]}");

    assertThat(lab.kubectl("get", "node", "k8s-node6", "-o", "jsonpath={.spec.providerID}"))
        .isEqualTo("lab://i-6");
    assertThat(lab.kubectl("get", "node", "k8s-node6", "--show-labels"))
        .contains("topology.kubernetes.io/zone=b", "env=lab")
        .doesNotContain("rack");
  }

  private String plan(Lab lab, String options, int exit) {
    LocalProgram.Ended plan = new Kubegraft(lab, state).run(("plan -i " + options).split(" "));
    assertThat(plan.exit()).as("%s", plan).isEqualTo(exit);
    return plan.oneLine();
  }

  /// Node objects without machines; each gets a pod CIDR.
  private static void nodes(Lab lab, int from, int to) {
    lab.create(
        IntStream.range(from, to)
            .mapToObj(
                "apiVersion: v1\nkind: Node\nmetadata: {name: limit-%d, labels: {limit: 'yes'}}\n"
                    ::formatted)
            .collect(Collectors.joining("---\n")));
    Lab.until(
        "their pod CIDRs",
        Duration.ofMinutes(1),
        () -> lab.kubectl("get", "nodes", "-o", "jsonpath={..podCIDR}").split(" ").length == to);
  }
}
