package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The life of a cluster of Kubespray: each command once. It grows to three control planes, three
/// etcd members and three workers, and is upgraded when it is small again. It starts on Kubernetes
/// 1.34, because 1.35 hides how older kubelets restart.
@Story(minutes = 24)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubesprayChainIT {
  private static final String INVENTORY = "examples/4-add-etcd.ini";
  private static final List<String> THREE = List.of("k8s-node1", "k8s-node2", "k8s-node3");
  private static final List<String> REPLACED = List.of("k8s-node2", "k8s-node3", "k8s-node6");

  @TempDir static Path state;

  /// What the apply of all said.
  private static String report = "";

  /// A kubelet of this version marks its pods as not ready when it restarts.
  @Test
  @Order(0)
  void settingsChangeWithoutAnOutageThoughBothReplicasShareANode(Lab lab) {
    lab.ofEra(Lab.PREBUILT, false);
    Traffic.deploy(lab, "k8s-node4");
    String kubelet = lab.must("k8s-node4", "pgrep -x kubelet");

    try (Traffic _ = new Traffic(lab, state)) {
      assertThat(
              new Kubegraft(lab, state)
                  .run(
                      "reconfigure",
                      ChangedSettings.VARIABLES,
                      "--yes",
                      "-i",
                      "examples/1-start.ini")
                  .mustBeOk())
          .containsPattern("default/shop.*: no downtime");
    }

    assertThat(lab.must("k8s-node4", "pgrep -x kubelet")).isNotEqualTo(kubelet);
    ChangedSettings.assertKept(lab, "k8s-node1", "k8s-node4");
    aHarmfulSettingThatNoRuleNamesIsRolledBackOnTheCanary(lab);
  }

  private static void aHarmfulSettingThatNoRuleNamesIsRolledBackOnTheCanary(Lab lab) {
    String other = lab.must("k8s-node5", "pgrep -x kubelet");

    LocalProgram.Ended ended =
        new Kubegraft(lab, state)
            .run(
                "reconfigure",
                "--yes",
                "-e",
                "{kubelet_config_extra_args: {enableDebuggingHandlers: false}}",
                "--only",
                "kubelet_config_extra_args",
                "-i",
                "examples/1-start.ini");

    assertThat(ended.exit()).as("%s", ended).isEqualTo(6);
    assertThat(ended.oneLine())
        .contains("kubelet logs of k8s-node4", "enableDebuggingHandlers")
        .contains("Rolled back to the old settings.");
    lab.kubectl("get", "--raw", "/api/v1/nodes/k8s-node4/proxy/logs/");
    assertThat(lab.must("k8s-node5", "pgrep -x kubelet")).isEqualTo(other);
  }

  @Test
  @Order(1)
  void whoeverStandsFirstInAGroupThePlanIsTheSame(Lab lab, @TempDir Path folder) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Path newcomersFirst = folder.resolve("newcomers-first.ini");
    LocalProgram.write(
        newcomersFirst,
        LabInventories.grown(
            List.of("k8s-node3", "k8s-node2", "k8s-node1"),
            List.of("k8s-node2", "k8s-node3", "k8s-node1"),
            List.of("k8s-node6", "k8s-node5", "k8s-node4")));

    LocalProgram.Ended plan =
        kubegraft.run("plan", "-o", "json", "-i", INVENTORY, "--out", saved());
    LocalProgram.Ended other = kubegraft.run("plan", "-o", "json", "-i", newcomersFirst.toString());

    assertThat(plan.exit()).as("%s", plan).isEqualTo(0);
    assertThat(withoutNotes(other)).isEqualTo(withoutNotes(plan));
    assertThat(Kubegraft.json(plan.out()).path("notes")).isEmpty();
    assertThat(Kubegraft.json(other.out()).path("notes"))
        .as("members that Kubespray would call otherwise by that order")
        .hasSize(2);
    assertThat(Kubegraft.json(plan.out()).path("refusals")).isEmpty();
    assertThat(Kubegraft.json(plan.out()).path("leftOut")).isEmpty();
  }

  private static String saved() {
    return state.resolve("plan.json").toString();
  }

  private static JsonNode withoutNotes(LocalProgram.Ended plan) {
    return ((ObjectNode) Kubegraft.json(plan.out())).without("notes");
  }

  @Test
  @Order(2)
  void oneApplyGrowsWorkersControlPlanesAndEtcdTogether(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String authorities =
        lab.must(
            "k8s-node1",
            "cat /etc/kubernetes/ssl/ca.crt /etc/ssl/etcd/ssl/ca.pem"
                + " /etc/kubernetes/ssl/front-proxy-ca.crt");

    // Six hosts share the processors: a request that takes 2 s has not failed.
    Kubegraft.Watched apply;
    try (Traffic _ = new Traffic(lab, state)) {
      apply = kubegraft.apply(0, saved(), "--timeout-factor=3", "-v");
    }
    report = apply.ended().out();

    assertThat(apply.opened()).containsExactlyElementsOf(kubegraft.plannedToOpen());
    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertEtcdOn("k8s-node1", "k8s-node2", "k8s-node3");
    cluster.assertControlPlanesOn(THREE, THREE);
    cluster.assertProxiesLeadTo(THREE, "k8s-node4", "k8s-node5", "k8s-node6");
    for (String host : THREE) {
      assertThat(lab.ready(host)).isEqualTo("True");
      assertThat(
              lab.must(
                  host,
                  "cat /etc/kubernetes/ssl/ca.crt /etc/ssl/etcd/ssl/ca.pem"
                      + " /etc/kubernetes/ssl/front-proxy-ca.crt"))
          .as("authorities of %s", host)
          .isEqualTo(authorities);
    }
    lab.assertInService("k8s-node6");
    ChangedSettings.assertKept(lab, "k8s-node3", "k8s-node6");
    assertThat(lab.taints("k8s-node2"))
        .isEqualTo(lab.taints("k8s-node1"))
        .contains("node-role.kubernetes.io/", ":NoSchedule");
    assertThat(lab.must("k8s-node1", "ls -la /var/backups/kubegraft")).contains("etcd-", ".db");
  }

  @Test
  @Order(3)
  void clientsThatTryTheNextEndpointFeltNothing(Lab lab) {
    // The report is the run's own measurement; the oracle measured beside it.
    for (String client : List.of("API", "etcd")) {
      assertThat(report)
          .containsPattern(
              client
                  + " client with failover +[1-9][0-9]* +0 +[0-9.]+ m?s +[1-9][0-9]*"
                  + " +0 +[0-9.]+ m?s");
    }
    JsonNode last = new Kubegraft(lab, state).journal().getLast();

    assertThat(last.path("event").asText()).isEqualTo("run-finished");
    assertThat(last.path("outcome").asText()).isEqualTo("done");
  }

  @Test
  @Order(4)
  void nothingSecretIsInTheRunFolder(Lab lab) throws IOException {
    try (Stream<Path> files = Files.list(new Kubegraft(lab, state).lastRun())) {
      assertThat(files.map(LocalProgram::read))
          .allSatisfy(text ->
              assertThat(text)
                  .doesNotContain("PRIVATE KEY")
                  .doesNotContain("client-key-data")
                  .doesNotContainPattern("certificate-?[kK]ey\"?[:= ]+[0-9a-f]{64}")
                  .doesNotContainPattern("\\b[a-z0-9]{6}\\.[a-z0-9]{16}\\b"));
    }
  }

  @Test
  @Order(5)
  void aSecondApplyFindsNothingToDo(Lab lab) {
    Kubegraft.Watched again = new Kubegraft(lab, state).apply(0, "-i", INVENTORY);

    assertThat(again.ended().out()).contains("No changes");
  }

  @Test
  @Order(6)
  void theCommandsThatOnlyLookShowIt(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);

    assertThat(kubegraft.run("status", "--deep", "-i", INVENTORY).mustBeOk())
        .contains("3 of 3 voters are up")
        .containsPattern("Drift: +none found");
    assertThat(kubegraft.run("check", "k8s-node6", "-i", INVENTORY).mustBeOk())
        .contains("of this cluster");
    assertThat(kubegraft.run("verify", "k8s-node6", "-i", INVENTORY).mustBeOk())
        .contains("k8s-node6");
    assertThat(kubegraft.run("diagram", "-i", INVENTORY).mustBeOk()).contains("k8s-node3");
    assertThat(kubegraft.run("runs").mustBeOk())
        .contains(kubegraft.lastRun().getFileName().toString());
    assertThat(kubegraft.run("runs", "show").mustBeOk()).contains("k8s-node3");
    assertThat(
            kubegraft
                .with("DISPLAY", "")
                .with("WAYLAND_DISPLAY", "")
                .run("runs", "open")
                .mustBeOk())
        .contains("report.html");
    assertThat(kubegraft.run("certs", "-i", INVENTORY).mustBeOk())
        .contains("etcd-server", "k8s-node3");
    assertThat(kubegraft.run("trust", "-y", "k8s-node6", "-i", INVENTORY).mustBeOk())
        .contains("is known");
    assertThat(kubegraft.run("explain", "KG-INPUT").mustBeOk()).contains("command line");
    assertThat(kubegraft.run("completion", "bash").mustBeOk()).contains("--inventory");
    assertThat(servedPage(lab, kubegraft)).contains(kubegraft.lastRun().getFileName().toString());
  }

  private static String servedPage(Lab lab, Kubegraft kubegraft) {
    Pattern address = Pattern.compile("http://127\\.0\\.0\\.1:\\S+(?=\\s)");
    LocalProgram.Running server = kubegraft.start("serve");
    try {
      Lab.until(
          "the page's address", Duration.ofMinutes(1), () -> address.matcher(server.said()).find());
      String url = address.matcher(server.said()).results().findFirst().orElseThrow().group();
      return lab.in(Map.of(), List.of("curl", "-fsSL", "--noproxy", "*", "--cookie", "", url))
          .await()
          .mustBeOk();
    } finally {
      server.process().destroy();
      server.await();
    }
  }

  @Test
  @Order(7)
  void twoWorkersLeaveAndOneOfThemReplacesTheFirstControlPlane(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    lab.kubectl("create", "configmap", "stored", "--from-literal=written=before");
    lab.spreadImages();
    removeWorkersUnderASingleReplica(lab, kubegraft);
    assertThat(lab.nodes()).doesNotContain("k8s-node5", "k8s-node6");
    assertThat(lab.must("k8s-node6", "ip route show root 10.233.64.0/18")).isEmpty();

    String four = inventory(List.of("k8s-node1", "k8s-node2", "k8s-node3", "k8s-node6"));
    try (Traffic _ = new Traffic(lab, state)) {
      kubegraft
          .watched("replace", "k8s-node1", "k8s-node6", "--yes", "-i", four)
          .ended()
          .mustBeOk();
    }

    GrownCluster cluster = new GrownCluster(lab);
    cluster.assertEtcdOn(REPLACED.toArray(String[]::new));
    cluster.assertControlPlanesOn(REPLACED, REPLACED);
    cluster.assertProxiesLeadTo(REPLACED, "k8s-node4");
    lab.must("k8s-node1", "! pgrep -x 'etcd|kube-apiserver' && test ! -e /var/lib/etcd/member");
    kubegraft.run("plan", "--detailed-exitcode", "-i", inventory(REPLACED)).mustBeOk();
  }

  private static void removeWorkersUnderASingleReplica(Lab lab, Kubegraft kubegraft) {
    String others = "kubernetes.io/hostname!=k8s-node5";
    lab.kubectl("cordon", "-l", others);
    String shop = LocalProgram.read(Path.of("src/test/resources/shop.yaml"));
    lab.create(
        shop.substring(0, shop.lastIndexOf("---"))
            .replace("shop", "till")
            .replace("replicas: 2", "replicas: 1")
            .replace("30080", "30081"));
    String url = "http://10.200.70.14:30081/";
    lab.shell("curl -fs --noproxy '*' -m 2 --retry 60 --retry-delay 1 --retry-all-errors " + url);
    lab.kubectl("uncordon", "-l", others);
    String[] spec = {"get", "deployment", "till", "-o", "jsonpath={.spec} {.metadata.labels}"};
    String before = lab.kubectl(spec);

    try (Traffic _ = new Traffic(lab, state)) {
      kubegraft
          .run(
              Kubegraft.onSixHosts(
                  INVENTORY,
                  "remove",
                  "k8s-node5",
                  "k8s-node6",
                  "--surge",
                  "--probe",
                  url,
                  "--yes"))
          .mustBeOk();
    }

    JsonNode measured =
        Kubegraft.json(LocalProgram.read(kubegraft.lastRun().resolve("proof.json")))
            .path("applications");
    assertThat(measured.path("probes")).hasSize(1);
    assertThat(measured.required("outages")).isEmpty();
    assertThat(lab.kubectl(spec)).isEqualTo(before);
    lab.kubectl("delete", "deployment,service", "till");
  }

  @Test
  @Order(8)
  void twoOfThreeAreLostAndTheThirdGoesOnWithAllData(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = inventory(REPLACED);
    lab.off("k8s-node3");
    lab.off("k8s-node6");

    kubegraft.recover("k8s-node2", inventory);

    assertThat(new GrownCluster(lab).members("k8s-node2")).hasSize(1);
    assertThat(lab.must("k8s-node2", "kubectl get configmap stored -o jsonpath={.data.written}"))
        .isEqualTo("before");
    Lab.until(
        "the cluster has noticed that they are gone",
        Duration.ofMinutes(4),
        () -> !lab.must("k8s-node2", "kubectl get nodes k8s-node3 k8s-node6").contains(" Ready "));
    kubegraft
        .run("remove", "k8s-node3", "k8s-node6", "--offline", "--yes", "-i", inventory)
        .mustBeOk();
    assertThat(lab.must("k8s-node2", "kubectl get nodes -o name"))
        .isEqualTo("node/k8s-node2\nnode/k8s-node4\n");
  }

  @Test
  @Order(9)
  void theOnlyControlPlaneAndMemberAreUpgraded(
      Lab lab, @TempDir Path releases, @TempDir Path other) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = inventory(List.of("k8s-node2"));
    // Kubespray up to v2.30 enables this API, which etcd 3.6 has removed.
    lab.must("k8s-node2", "echo ETCD_ENABLE_V2=true >>/etc/etcd.env && systemctl restart etcd");
    Upgrades.acceptCgroup1(
        lab, "/etc/kubernetes/kubelet-config.yaml", List.of("k8s-node2", "k8s-node4"));
    NextMinor upgrade = new NextMinor(lab, kubegraft, "1.35", releases, inventory);
    Lab.until(
        "a healthy cluster",
        Duration.ofMinutes(2),
        () -> kubegraft.run("status", "-i", inventory).exit() == 0);

    try (Traffic _ = new Traffic(lab, state)) {
      new Kills(KillPoints.ONLY_MEMBER_UPGRADE, kubegraft, new Kubegraft(lab, other))
          .until(upgrade.command());
    }

    upgrade.assertUpgraded("k8s-node2", Lab.PREBUILT);
    ChangedSettings.assertKept(lab, "k8s-node2", "k8s-node4");
    assertThat(lab.must("k8s-node2", "kubectl get configmap stored -o jsonpath={.data.written}"))
        .isEqualTo("before");
    Upgrades.assertEtcdUpgraded(kubegraft, inventory, "the only voter is up");
  }

  /// Each of the two nodes takes one pod of CoreDNS, so a new pod has no room until an old one
  /// stops.
  @Test
  @Order(10)
  void theManualsPatchLetsCoreDnsRollOutOnTwoNodes(Lab lab) {
    String patch =
        Stream.of(LocalProgram.read(Path.of("docs/guides/upgrading.md")).split("`"))
            .filter(code -> code.contains("patch deployment coredns"))
            .findFirst()
            .orElseThrow();

    lab.must("k8s-node2", patch);

    lab.must(
        "k8s-node2",
        "kubectl -n kube-system rollout restart deployment coredns"
            + " && kubectl -n kube-system rollout status deployment coredns --timeout=2m");
  }

  @Test
  @Order(11)
  void itsReleaseIsFetchedFromTheControlPlane(Lab lab, @TempDir Path fetched) {
    new Kubegraft(lab, state)
        .run(
            "fetch",
            "1.35",
            "--into",
            fetched.toString(),
            "--from-node",
            "k8s-node2",
            "-i",
            inventory(List.of("k8s-node2")))
        .mustBeOk();

    assertThat(
            LocalProgram.run(
                    List.of(
                        "sh", "-c", "cat \"$0\"/v1.35.*/*/kubelet | sha256sum", fetched.toString()))
                .mustBeOk())
        .isEqualTo(lab.must("k8s-node2", "sha256sum </usr/local/bin/kubelet"));
  }

  @Test
  @Order(12)
  void itIssuesAKubeconfigAndIsReset(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String inventory = inventory(List.of("k8s-node2"));
    Teardown.aNewKubeconfigWorks(lab, kubegraft, "k8s-node2", inventory);
    Teardown.aKilledResetResumes(
        lab, kubegraft, "cluster.local", List.of("k8s-node2", "k8s-node4"), inventory);
  }

  /// [CreatedChainIT] has the faults, and the rest of such a cluster's life.
  @Test
  @Order(13)
  void aNewClusterIsCreatedOnOneOfItsHosts(Lab lab, @TempDir Path releases) {
    List<String> one = List.of("k8s-node2");
    Path inventory = releases.resolve("inventory.ini");
    LocalProgram.write(inventory, LabInventories.grown(one, one, one));
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String[] create =
        Kubegraft.words(
            List.of("create", "--yes", "-i", inventory.toString()),
            lab.artifacts("1.35", releases).toArray(String[]::new));

    assertThat(kubegraft.run(create).mustBeOk()).contains("smoke test passed");

    assertThat(lab.must("k8s-node2", "kubectl get configmaps"))
        .contains("kube-root-ca.crt")
        .doesNotContain("stored");
    assertThat(kubegraft.run(create).mustBeOk()).contains("No changes");
  }

  private static String inventory(List<String> controlPlanes) {
    Path file = state.resolve(controlPlanes.size() + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(controlPlanes, controlPlanes, List.of("k8s-node4")));
    return file.toString();
  }
}
