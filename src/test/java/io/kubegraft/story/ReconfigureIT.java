package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// `reconfigure` on a cluster with one control plane: every kind of setting on both cluster types,
/// bad input, and the rollback timer.
@Story(
    minutes = 30,
    covers =
        "/reconfigure/|/settings/|config\\.sh|graft/step/|/rolling/|ConfigProbe|/settings.sh"
            + "|ConfigMaps|ReconfigureCommand|/checks/|Checks|CheckReads|JsonPages")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReconfigureIT {
  private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

  /// The API server parses this value, and only rejects it when it starts.
  private static final String BAD_FLAG =
      "kube_kubeadm_apiserver_extra_args: {max-requests-inflight: -1}";

  private static final String ALL =
      """
      kubernetes_audit: true
      vault_client: hunter2
      kube_oidc_auth: true
      kube_oidc_url: https://127.0.0.1:1
      kube_oidc_client_id: "{{ vault_client }}"
      kube_apiserver_enable_admission_plugins: [DenyServiceExternalIPs]
      kube_kubeadm_controller_extra_args: {terminated-pod-gc-threshold: 77}
      kube_scheduler_feature_gates: [ContextualLogging=false]
      supplementary_addresses_in_ssl_keys: [api.test]
      etcd_quota_backend_bytes: 3000000000
      kubelet_max_pods: 90
      kubelet_config_extra_args: {imageMinimumGCAge: 5m}
      kube_proxy_metrics_bind_address: 0.0.0.0:10249
      upstream_dns_servers: ["10.200.70.14:5353"]
      node_labels: {example.org/rack: a}
      node_taints: ["old=yes:PreferNoSchedule"]
      additional_sysctl: [{name: net.core.somaxconn, value: 5000}]
      containerd_registries_mirrors:
      - prefix: registry.test
        mirrors: [{host: "http://10.200.70.1", capabilities: [pull, resolve], header: {Authorization: Bearer hunter2}}]
      """;

  /// Neither has a Service behind it.
  private static final String BROKEN_BEFORE =
      """
      apiVersion: apiregistration.k8s.io/v1
      kind: APIService
      metadata: {name: v1.dead.test}
      spec:
        {group: dead.test, version: v1, groupPriorityMinimum: 100, versionPriority: 100,
         insecureSkipTLSVerify: true, service: {namespace: default, name: dead}}
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingWebhookConfiguration
      metadata: {name: dead}
      webhooks:
      - name: pods.dead.test
        admissionReviewVersions: [v1]
        sideEffects: None
        clientConfig: {service: {namespace: default, name: dead}}
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      """;

  /// A workload without a Service.
  private static final String READY_BY_FILE =
      """
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: quiet}
      spec:
        selector: {matchLabels: {app: quiet}}
        template:
          metadata: {labels: {app: quiet}}
          spec:
            nodeName: k8s-node4
            terminationGracePeriodSeconds: 1
            volumes: [{name: host, hostPath: {path: /var/tmp}}]
            containers:
            - name: quiet
              image: docker.io/library/busybox:1.35
              command: [sleep, "3600"]
              volumeMounts: [{name: host, mountPath: /host}]
              readinessProbe: {exec: {command: [test, -e, /host/ready]}, periodSeconds: 1, timeoutSeconds: 10}
      """;

  @TempDir static Path state;

  private static String[] command(String variables, String... words) {
    Path file = state.resolve("variables.yml");
    LocalProgram.write(file, variables.isEmpty() ? "{}" : variables);
    return Kubegraft.words(List.of(words), "-i", "examples/1-start.ini", "-e", "@" + file);
  }

  private static String reconfigure(Lab lab, int exit, String variables, String... options) {
    LocalProgram.Ended ended =
        new Kubegraft(lab, state)
            .run(command(variables, Kubegraft.words(List.of("reconfigure", "--yes"), options)));
    assertThat(ended.exit()).as("%s", ended).isEqualTo(exit);
    return ended.oneLine();
  }

  @Test
  @Order(1)
  void everySettingTakesEffectOnKubesprayAndIsRolledBack(Lab lab) {
    lab.anew();
    applyAll(lab);
    assertThat(lab.must("k8s-node1", "cat /etc/kubernetes/kubeadm-config.yaml"))
        .contains("oidc-issuer-url");
    reconfigure(lab, 0, ALL, "--rollback");
    assertReverted(lab);
    assertThat(reconfigure(lab, 0, ALL, "--rollback")).contains("No changes");
  }

  @Test
  @Order(2)
  void badInputIsRefusedBeforeAnythingRestarts(Lab lab) {
    String before = lab.must("k8s-node1", "pgrep -x 'etcd|kube-apiserver|kubelet'");
    assertThat(
            reconfigure(
                lab,
                4,
                """
                kube_kubeadm_apiserver_extra_args: {audit-webhook-config-file: /srv/hook.yaml}
                kube_kubeadm_scheduler_extra_args: {kube-api-qbs: 5}
                kube_kubeadm_controller_extra_args: {kube-api-burst: many}
                kubelet_config_extra_args: {maxPod: 5}
                etcd_extra_vars: {ETCD_LOG_LEVL: warn}
                """))
        .contains(
            "not mounted",
            "apiserver_extra_volumes",
            "unknown flag: --kube-api-qbs",
            "--kube-api-burst=many",
            "does not know maxPod",
            "not defined: -log-levl");
    assertThat(reconfigure(lab, 4, "{kubelet_max_pods: 1, upstream_dns_servers: [10.200.70.15]}"))
        .contains("would no longer fit", "does not respond");
    assertThat(lab.must("k8s-node1", "pgrep -x 'etcd|kube-apiserver|kubelet'")).isEqualTo(before);
  }

  @Test
  @Order(3)
  void aFailedCanaryIsRolledBackAndNoOtherHostIsTouched(Lab lab) {
    String other = lab.must("k8s-node5", "pgrep -x kubelet");
    assertThat(
            reconfigure(
                lab,
                6,
                "kubelet_config_extra_args: {authentication: {x509: {clientCAFile: /none}}}"))
        .contains("Rolled back to the old settings.");
    assertThat(lab.must("k8s-node5", "pgrep -x kubelet")).isEqualTo(other);
    assertThat(
            reconfigure(
                lab,
                6,
                "containerd_registries_mirrors: [{prefix: registry.test, mirrors: [{host: 'http://127.0.0.1:1'}]}]"))
        .contains("does not respond", "Rolled back to the old settings.");
    assertThat(reconfigure(lab, 6, "kube_proxy_feature_gates: [NoSuchGate=true]"))
        .contains("Rolled back to the old text.");
    String controllerManager = lab.must("k8s-node1", "pgrep -x kube-controller");
    assertThat(reconfigure(lab, 6, "kube_kubeadm_apiserver_extra_args: {anonymous-auth: false}"))
        .contains("liveness probe", "Rolled back to the old settings.");
    assertThat(lab.must("k8s-node1", "pgrep -x kube-controller")).isNotEqualTo(controllerManager);
    assertThat(reconfigure(lab, 0, "")).contains("No changes");
  }

  @Test
  @Order(4)
  void theOnlyApiServerComesBackAfterAKillAndAfterAPowerCut(Lab lab) {
    String manifest = lab.must("k8s-node1", "cat " + MANIFEST);
    for (boolean powerCut : List.of(false, true)) {
      new Kubegraft(lab, state)
          .killedAt("set-server", "is not running", command(BAD_FLAG, "reconfigure", "--yes"));
      assertThat(lab.must("k8s-node1", "cat " + MANIFEST)).contains("inflight=-1");
      if (powerCut) {
        lab.off("k8s-node1");
        lab.on("k8s-node1");
      }
      Lab.until(
          "the API",
          Duration.ofMinutes(5),
          () -> lab.sh("k8s-node1", "kubectl get --raw /readyz").exit() == 0);
      assertThat(lab.must("k8s-node1", "cat " + MANIFEST)).isEqualTo(manifest);
      assertThat(lab.must("k8s-node1", "ls -R /etc/systemd/system"))
          .doesNotContain("kubegraft-rollback");
    }
    assertThat(reconfigure(lab, 0, "")).contains("No changes");
  }

  @Test
  @Order(5)
  void everySettingTakesEffectOnKubeadmAndGoesWithItsVariable(Lab lab) {
    lab.ofKubeadmWithOldEtcd();
    applyAll(lab);
    reconfigure(lab, 0, "");
    assertReverted(lab);
  }

  @Test
  @Order(6)
  void theCpuManagerPolicyChangesOnADrainedNode(Lab lab) {
    try (Traffic _ = new Traffic(lab, state)) {
      assertThat(
              reconfigure(
                  lab,
                  0,
                  "{kubelet_cpu_manager_policy: static, kube_cpu_reserved: 100m}",
                  "--limit",
                  "k8s-node4"))
          .contains("drain the node", "outside --limit");
    }
    assertThat(lab.must("k8s-node4", "cat /var/lib/kubelet/cpu_manager_state"))
        .contains("\"static\"");
    assertThat(lab.kubectl("get", "nodes")).doesNotContain("SchedulingDisabled");
  }

  @Test
  @Order(7)
  void aHostThatIsDownIsNamedAndCaughtUp(Lab lab) {
    String variable = "additional_sysctl: [{name: net.core.somaxconn, value: 6000}]";
    lab.off("k8s-node5");
    assertThat(reconfigure(lab, 5, variable, "--only", "additional_sysctl"))
        .containsPattern("k8s-node5.*can't be read");
    lab.on("k8s-node5");
    Lab.until(
        "the node",
        Duration.ofMinutes(3),
        () ->
            lab.sh("k8s-node1", "kubectl get --raw /api/v1/nodes/k8s-node5/proxy/healthz").exit()
                    == 0
                && lab.ready("k8s-node5").equals("True"));
    assertThat(reconfigure(lab, 0, variable, "--only", "additional_sysctl"))
        .contains("settings on 1 host");
    assertThat(lab.must("k8s-node5", "sysctl -n net.core.somaxconn")).isEqualTo("6000\n");
  }

  @Test
  @Order(8)
  void aNewNodeGetsItsOwnHostVars(Lab lab, @TempDir Path directory) {
    new Kubegraft(lab, state)
        .run(
            "apply",
            "--yes",
            "--donor",
            "k8s-node5",
            "-i",
            LabInventories.write(directory, "k8s-node6 kubelet_max_pods=42").toString())
        .mustBeOk();
    assertThat(lab.kubectl("get", "node", "k8s-node5", "k8s-node6", "-ojsonpath={..capacity.pods}"))
        .isEqualTo("110 42");
  }

  @Test
  @Order(9)
  void aHarmfulFlagIsRolledBackThoughAWebhookAndAnApiWereDownBefore(Lab lab) {
    lab.ofEra(Lab.PREBUILT, false);
    lab.create(BROKEN_BEFORE);

    assertThat(
            reconfigure(
                lab,
                6,
                "kube_kubeadm_apiserver_extra_args: {kubelet-preferred-address-types: ExternalIP}"))
        .contains("KG-REGRESSION", "kubelet logs through the API server on k8s-node1")
        .contains("Rolled back to the old settings.")
        .doesNotContain("aggregated API", "dry-run write");
    lab.kubectl("-n", "kube-system", "logs", "deployment/coredns");

    assertThat(reconfigure(lab, 0, "node_labels: {rack: a}", "--limit", "k8s-node5"))
        .contains("did not work before the run", "v1.dead.test", "dry-run write");
    lab.kubectl("delete", "validatingwebhookconfiguration/dead", "apiservice/v1.dead.test");
  }

  @Test
  @Order(10)
  void aResumedRunDoesNotTakeDamageOnTheCanaryForTheBaseline(Lab lab) {
    lab.must("k8s-node4", "touch /var/tmp/ready");
    lab.create(READY_BY_FILE);
    lab.kubectl("rollout", "status", "deployment/quiet", "--timeout=2m");
    String labels = "node_labels: {rack: b}";
    new Kubegraft(lab, state)
        .killedAt("set-host", "checking the cluster", command(labels, "reconfigure", "--yes"));
    lab.must("k8s-node4", "rm /var/tmp/ready");
    lab.kubectl("wait", "deployment/quiet", "--for=condition=Available=false", "--timeout=1m");

    assertThat(reconfigure(lab, 6, labels, "--drain-timeout=5"))
        .contains("this step was not started", "change on k8s-node4", "workload default/quiet")
        .contains("--accept-downtime default/quiet");
    assertThat(lab.kubectl("get", "nodes", "-l", "rack=b", "-oname")).isEqualTo("node/k8s-node4\n");

    assertThat(reconfigure(lab, 0, labels, "--accept-downtime", "default/quiet"))
        .contains("workload default/quiet");
    assertThat(lab.kubectl("-n", "kube-system", "get", "configmaps"))
        .doesNotContain("kubegraft-checks");
  }

  private static void applyAll(Lab lab) {
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Traffic.deploy(lab, "k8s-node4");
    lab.must(
        "k8s-node4",
        """
        mkdir -p /run/upstream && cd /run/upstream
        printf '.:5353 {\\n hosts {\\n 192.0.2.7 outside.test\\n }\\n}\\n' >Corefile
        ctr -n k8s.io run -d --net-host --mount type=bind,src=$PWD,dst=/conf,options=rbind \\
          "$(ctr -n k8s.io images ls -q | grep /coredns: | head -n 1)" upstream /coredns -conf /conf/Corefile
        """);
    for (String command : List.of("plan", "status")) {
      assertThat(kubegraft.run(command(ALL, command)).oneLine())
          .contains("differs from the inventory in", "reconfigure --plan");
    }
    LocalProgram.Running mirror =
        lab.in(
            Map.of(),
            List.of(
                System.getProperty("java.home") + "/bin/jwebserver",
                "-b",
                "10.200.70.1",
                "-p",
                "80",
                "-d",
                Path.of("examples").toAbsolutePath().toString()));
    try (Traffic _ = new Traffic(lab, state)) {
      assertThat(reconfigure(lab, 0, ALL)).doesNotContain("hunter2");
      lab.sh("k8s-node5", "crictl pull registry.test/shop:7");
      assertThat(mirror.said()).contains("/v2/shop/manifests/7");
    } finally {
      mirror.process().destroy();
    }
    assertThat(Stream.of(kubegraft.lastRun().toFile().listFiles()).filter(File::isFile))
        .isNotEmpty()
        .noneMatch(file -> LocalProgram.read(file.toPath()).contains("hunter2"));
    assertThat(lab.must("k8s-node1", "tail -n 1 /var/log/kubernetes/audit/*.log"))
        .contains("\"level\":\"Metadata\"");
    assertThat(
            lab.sh(
                    "k8s-node1",
                    "kubectl expose deployment shop --name x --port 1 --external-ip 192.0.2.1")
                .said())
        .contains("denied by admission");
    lab.must(
        "k8s-node4",
        "curl -fsS --cacert $(ls /etc/kubernetes/*/ca.crt | head -n 1) --resolve api.test:6443:10.200.70.11 https://api.test:6443/livez && curl -fsS http://10.200.70.15:10249/proxyMode");
    assertThat(lab.kubectl("exec", "deployment/shop", "--", "nslookup", "-type=a", "outside.test."))
        .contains("192.0.2.7");
    assertThat(effects(lab)).contains(EFFECTS);
    assertThat(reconfigure(lab, 0, ALL)).contains("No changes");
    assertThat(kubegraft.run(command(ALL, "plan")).mustBeOk()).doesNotContain("reconfigure");
  }

  private static final String[] EFFECTS = {
    "threshold=77",
    "ContextualLogging=false",
    "=3000000000",
    "oidc-client-id",
    "somaxconn = 5000",
    "pods=90",
    "example.org/rack",
    "PreferNoSchedule",
    "registry.test",
    ":5353"
  };

  private static String effects(Lab lab) {
    return lab.must(
        "k8s-node1",
        """
        pgrep -a 'kube|etcd'; tr '\\0' ' ' </proc/$(pgrep -x etcd)/environ; sysctl net.core.somaxconn; ls /etc/containerd/certs.d
        kubectl get node k8s-node5 -o jsonpath='pods={..capacity.pods} {..labels} {..taints}'
        kubectl -n kube-system get configmap coredns kubeadm-config -o jsonpath={..data}
        """);
  }

  private static void assertReverted(Lab lab) {
    assertThat(effects(lab)).doesNotContain(EFFECTS).contains("NodeRestriction");
  }
}
