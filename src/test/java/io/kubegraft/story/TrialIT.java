package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The switch between the hosts loses packets, and the cluster refuses pods: what the trial of a
/// new node says, and `verify`.
@Story(minutes = 6, covers = "/trial/|Verifying|TrialPods|VerifyCommand")
class TrialIT {
  private static final String START = "examples/1-start.ini";
  private static final String GROWN = "examples/2-add-worker.ini";
  private static final String PODS = "ip saddr 10.233.64.0/18 ip daddr 10.233.64.0/18";

  private static final String WEBHOOK =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: closed}
      webhooks:
      - name: pods.closed.example
        admissionReviewVersions: [v1]
        sideEffects: None
        clientConfig: {url: "https://127.0.0.1:1/"}
        rules:
        - {apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}
      """;

  @TempDir Path state;
  private Lab lab;
  private Kubegraft kubegraft;

  @BeforeEach
  void begin(Lab given) {
    lab = given;
    kubegraft = new Kubegraft(lab, state);
  }

  @AfterEach
  void open() {
    drop();
    lab.kubectl("delete", "validatingwebhookconfiguration", "closed", "--ignore-not-found");
    lab.kubectl("-n", "kube-system", "delete", "quota", "no-pods", "--ignore-not-found");
    lab.kubectl("label", "namespace", "kube-system", "pod-security.kubernetes.io/enforce-");
  }

  /// The switch drops these frames, and no others.
  private void drop(String... frames) {
    StringBuilder rules = new StringBuilder("add table bridge story; delete table bridge story;");
    rules.append(
        "add table bridge story; add chain bridge story f {type filter hook forward priority 0;};");
    for (String each : frames) {
      rules.append("add rule bridge story f ").append(each).append(" drop;");
    }
    lab.in(Map.of(), List.of("nft", rules.toString())).await().mustBeOk();
  }

  private String left() {
    return lab.kubectl(
        "-n",
        "kube-system",
        "get",
        "jobs,pods",
        "-l",
        "app.kubernetes.io/name=kubegraft-trial",
        "-o",
        "name");
  }

  private String ended(int exit, String... words) {
    LocalProgram.Ended ended = kubegraft.run(words);
    assertThat(ended.exit()).as("%s", ended).isEqualTo(exit);
    assertThat(left()).isEmpty();
    return ended.oneLine();
  }

  @Test
  void aWorkerWhosePodsReachNobodyKeepsItsTaint() {
    lab.blank("k8s-node6");
    drop("iifname k8s-node6 " + PODS);

    kubegraft.killedAt("verify", "can't resolve a name", "apply", "--yes", "-i", GROWN);
    assertThat(left()).contains("pod/");

    assertThat(ended(6, "apply", "--yes", "-i", GROWN))
        .contains(
            "k8s-node6 failed its smoke test, and keeps the taint",
            "53/udp from a pod on k8s-node6",
            "are lost from k8s-node6 (10.200.70.16) to k8s-node4 (10.200.70.14); the other direction is open",
            "KG-TRIAL");
    assertThat(lab.taints("k8s-node6")).contains("kubegraft.io/grafting");

    drop();
    assertThat(ended(0, "apply", "--yes", "-i", GROWN)).contains("smoke test passed");
    lab.assertInService("k8s-node6");

    // The same node once more, as a run leaves it that was killed before its trial.
    lab.kubectl("taint", "node", "k8s-node6", "kubegraft.io/grafting:NoSchedule");
    lab.create(WEBHOOK);
    assertThat(ended(6, "apply", "--yes", "-i", GROWN))
        .contains(
            "failed calling webhook \"pods.closed.example\"",
            "in a dry run the cluster rejects",
            "kubegraft apply --skip-smoke-test");
    assertThat(ended(0, "apply", "--skip-smoke-test", "--yes", "-i", GROWN))
        .contains("no smoke test");
    lab.assertInService("k8s-node6");
  }

  @Test
  void verifyNamesEachWayThatIsClosed() {
    lab.blank();
    lab.kubectl(
        "label", "namespace", "kube-system", "pod-security.kubernetes.io/enforce=restricted");
    assertThat(ended(0, "verify", "-i", START))
        .contains("k8s-node4 ok ok ok ok k8s-node1, k8s-node5", "3 nodes passed");

    drop("oifname k8s-node5 tcp dport 10250", "oifname k8s-node5 " + PODS + " ip length gt 1450");
    assertThat(ended(4, "verify", "k8s-node5", "-i", START))
        .contains(
            "10250/tcp from k8s-node1 (10.200.70.11) to k8s-node5 (10.200.70.15)",
            "1500 bytes; the largest that arrives intact has 1450 bytes");

    // As a NetworkPolicy that lets nothing in would.
    drop(PODS + " tcp dport 9");
    JsonNode found = Kubegraft.json(ended(0, "verify", "-o", "json", "-i", START));
    assertThat(found.path("faults")).isEmpty();
    assertThat(found.path("notes").findValuesAsText("kind")).containsExactly("pod");
  }

  @Test
  void aQuotaThatRefusesThePodIsNamed() {
    lab.kubectl("-n", "kube-system", "create", "quota", "no-pods", "--hard=pods=0");

    assertThat(ended(4, "verify", "-i", START)).contains("quota: no-pods", "KG-TRIAL-REFUSED");
  }
}
