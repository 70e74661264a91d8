package io.kubegraft.plan.reconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.Resources;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.inventory.Setting;
import io.kubegraft.layout.Blueprints;
import io.kubegraft.operation.reconfigure.ReconfigureCluster;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.settings.NewNodeSettings;
import io.kubegraft.plan.settings.SettingsScope;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Reconfigure;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.settings.KubeletConfigz;
import io.kubegraft.settings.Subject;
import io.kubegraft.settings.Values;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReconfigurePlanTest {
  private static final String FIRST = "k8s-node1";
  private static final SettingsScope ROLLBACK = new SettingsScope(Optional.empty(), Set.of(), true);
  private final SimulatedSettings files = new SimulatedSettings();
  private final Clusters cluster = new Clusters();
  private String ini =
      "[kube_control_plane]\nk8s-node1 ip=10.200.70.11\n[etcd]\nk8s-node1\n[kube_node]\nk8s-node4\nk8s-node5\n";

  private Plan plan(String variables, SettingsScope scope) {
    Inventory inventory = Blueprints.read(ini, variables);
    ReconfigureCluster operation = SimulatedSettings.operation(inventory, scope);
    ClusterSpec spec = ClusterSpec.of(inventory);
    return operation.plan(spec, files.survey(operation, spec, cluster.state()));
  }

  private Plan plan(String variables) {
    return plan(variables, SettingsScope.ALL);
  }

  private void apply(Plan plan) {
    assertThat(plan.refusals()).isEmpty();
    plan.steps().stream()
        .filter(it -> it.action() instanceof Reconfigure)
        .forEach(it -> files.apply(it.host(), (Reconfigure) it.action()));
  }

  private void editByHand(String host, String path, String from, String to) {
    files.hosts.put(
        host,
        files
            .of(host)
            .with(Map.of(path, files.of(host).files().getOrDefault(path, "").replace(from, to))));
  }

  private static String words(Plan plan) {
    return plan.steps().stream().map(it -> it.action().inWords()).collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kube_kubeadm_apiserver_extra_args: {v: 4} | apiserver.yaml | - --v=4 name | kube-apiserver kube-controller-manager
          kube_kubeadm_scheduler_extra_args: {v: 4} | kubeadm-config | scheduler: extraArgs: - name: v value: '4' | kube-scheduler
          kube_controller_feature_gates: [A=False] | manager.yaml | hand. - --feature-gates=Mine=true,A=false | kube-controller-manager
          kube_apiserver_enable_admission_plugins: [B] | kubeadm-config | value: NodeRestriction,B | kube-apiserver kube-controller-manager
          kube_oidc_auth: true, kube_oidc_groups_prefix: 'oidc:' | apiserver.yaml | '--oidc-groups-prefix=oidc:' | kube-apiserver kube-controller-manager
          kubernetes_audit: true | apiserver.yaml | hostPath: path: /var/log/kubernetes/audit | kube-apiserver kube-controller-manager
          kubernetes_audit: true, audit_log_path: /var/log/a.json | apiserver.yaml | mountPath: /var/log name: audit-logs | kube-apiserver kube-controller-manager
          kubernetes_audit: true, audit_log_path: '-' | apiserver.yaml | --audit-log-path=- | kube-apiserver kube-controller-manager
          kubernetes_audit: true, audit_policy_custom_rules: '- level: Request' | policy.yaml | rules: - level: Request | kube-apiserver kube-controller-manager
          apiserver_extra_volumes: [{name: a, hostPath: /a, mountPath: /b}] | kubeadm-config | mountPath: /b name: a readOnly: true hostPath: /a | kube-apiserver kube-controller-manager
          supplementary_addresses_in_ssl_keys: [api.test] | kubeadm-config | certSANs: - api.test | ``
          etcd_quota_backend_bytes: 8000000000 | etcd.yaml | --quota-backend-bytes=8000000000 | kubelet etcd kube-apiserver kube-controller-manager
          etcd_extra_vars: {ETCD_LOG_LEVEL: warn} | kubeadm-config | local: extraArgs: - name: log-level | kubelet etcd kube-apiserver kube-controller-manager
          kubelet_max_pods: 200 | kubelet/config.yaml | maxPods: 200 # enough | kubelet
          kube_cpu_reserved: 1 | kubelet-config | kubeReserved: cpu: '1' | kubelet
          eviction_hard: {memory.available: 1Gi} | kubelet/config.yaml | evictionHard: | kubelet
          kubelet_feature_gates: [A=true] | kubelet/config.yaml | featureGates: A: true | kubelet
          kube_proxy_strict_arp: true | kube-proxy | ipvs: strictARP: true | ``
          upstream_dns_servers: [10.1.1.1, 10.1.1.2] | coredns | 10.9.9.9 } .:53 { health { } forward . 10.1.1.1 10.1.1.2 { | ``
          additional_sysctl: [{name: vm.swappiness, value: 1}] | 99-sysctl.conf | vm.swappiness=1 | ``
          containerd_registries_mirrors: [{prefix: a.io, mirrors: [{host: 'https://m'}]}] | certs.d/a.io/hosts.toml | [host."https://m"] | containerd
          """)
  void aVariableIsAppliedOnceAndRevertedWhenItIsRemoved(
      String variables, String file, String expected, String restarts) {
    Plan plan = plan(variables);
    apply(plan);
    assertThat(
            plan.steps().stream()
                .flatMap(it -> it.restarted().stream())
                .distinct()
                .collect(Collectors.joining(" ")))
        .isEqualTo(restarts);
    assertThat(files.text(FIRST, file)).contains(expected);
    assertThat(plan(variables).nothingToDo()).isTrue();
    apply(plan(""));
    assertThat(files.text(FIRST, file)).doesNotContain(expected);
    assertThat(files.text(FIRST, "apiserver.yaml"))
        .isEqualTo(new SimulatedSettings().text(FIRST, "apiserver.yaml"));
    assertThat(plan("").nothingToDo()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kube_pods_subnet: 10.8.0.0/16 | old range
          dns_domain: corp.test | old domain
          kube_network_plugin: cilium | lose its network
          kube_proxy_mode: ipvs | cluster has iptables
          kubelet_cgroup_driver: cgroupfs | running pods
          kubelet_config_extra_args: {cgroupDriver: cgroupfs} | running pods
          kube_kubeadm_apiserver_extra_args: {authorization-mode: Node} | locked out
          kube_kubeadm_apiserver_extra_args: {encryption-provider-config: /a} | each other's data
          kube_apiserver_enable_admission_plugins: [AlwaysDeny] | nobody could write
          kube_oidc_auth: true, kube_oidc_ca_file: /etc/kubernetes/ssl/ca.crt, kube_oidc_ca_cert: YQ== | own certificates
          additional_sysctl: [{name: kernel.panic, value: 60}] | kubelet requires
          etcd_extra_vars: {ETCD_DATA_DIR: /data} | identity or data
          additional_sysctl: [{name: vm.swapiness, value: 1}] | no such parameter
          kubernetes_audit: true, audit_log_path: /etc/kubernetes/ssl/audit.log | no writable volume
          kubernetes_audit: true, apiserver_extra_volumes: [{name: a, hostPath: /a, mountPath: /var/log/audit}] | no writable volume
          kube_kubeadm_apiserver_extra_args: {audit-log-path: /var/log/a.log} | no writable volume
          """)
  void whatCanNotChangeIsRefusedWithTheReason(String variables, String reason) {
    cluster.daemonSets.add(Clusters.daemonSet("calico-node", "calico/node:v3"));
    assertThat(plan(variables).refusals())
        .singleElement()
        .extracting(Refusal::what)
        .asString()
        .contains(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubelet_max_pods: many",
        "kubelet_max_pods: '{{ ansible_processor_vcpus * 10 }}'"
      })
  void anUnreadableValueIsAnErrorUnlessOnlySkipsIt(String variable) {
    assertThatThrownBy(() -> plan(variable))
        .isInstanceOf(InventoryException.class)
        .hasMessageContaining("kubelet_max_pods");
    apply(plan("kubelet_max_pods: 50"));
    assertThat(
            plan(variable, new SettingsScope(Optional.empty(), Set.of(Setting.NODE_LABELS), false))
                .nothingToDo())
        .isTrue();
  }

  private static String refusals(Plan plan) {
    return plan.refusals().stream().map(Refusal::what).collect(Collectors.joining("\n"));
  }

  @Test
  void theAuditLogsVolumeFollowsItsPath() {
    apply(plan("kubernetes_audit: true"));
    apply(plan("kubernetes_audit: true, audit_log_path: /data/a.log"));
    assertThat(List.of(files.text(FIRST, "apiserver.yaml"), files.text(FIRST, "kubeadm-config")))
        .allSatisfy(it ->
            assertThat(it).contains("mountPath: /data ").doesNotContain("mountPath: /var/log"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --v=2 | vault | https://issuer
          --v=2 | vault,https://issuer | ''
          --api-audiences=vault,https://issuer | vault | https://issuer
          --api-audiences=api | https://issuer | api
          --api-audiences=api | vault,api | ''
          """)
  void existingTokensKeepTheirAudience(String flag, String audiences, String missing) {
    editByHand(
        FIRST,
        Subject.API_SERVER.manifest(),
        "--v=2",
        flag + "\n    - --service-account-issuer=https://issuer");
    String refused =
        refusals(plan("kube_kubeadm_apiserver_extra_args: {api-audiences: '" + audiences + "'}"));
    assertThat(refused.replaceFirst(".*; keep (.*) in api-audiences", "$1")).isEqualTo(missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | {"tlsCertFile": "/var/lib/kubelet/pki/kubelet.crt"} | true
          `` | {"serverTLSBootstrap": true} | false
          `` | {"tlsCertFile": "/etc/ours.crt"} | false
          `` | `` | false
          serverTLSBootstrap: true | {} | false
          """)
  void kubeletsAreNotVerifiedWhileOneIsSelfSigned(String wanted, String live, boolean refused) {
    Inventory inventory =
        Blueprints.read(
            ini,
            "kube_kubeadm_apiserver_extra_args: {kubelet-certificate-authority: /ca.crt}, kubelet_config_extra_args: {%s}"
                .formatted(wanted));
    ReconfigureFindings found =
        files.survey(
            SimulatedSettings.operation(inventory, SettingsScope.ALL),
            ClusterSpec.of(inventory),
            cluster.state());
    Optional<String> rejection =
        KubeletCertificates.rejection(
            found.state().nodes(),
            found.diff().hosts(),
            node ->
                Optional.of(node.equals("k8s-node5") ? live : "{\"serverTLSBootstrap\": true}")
                    .filter(it -> !it.isEmpty())
                    .map(it -> new KubeletConfigz(Values.parse(it))));
    assertThat(rejection.filter(it -> it.contains("k8s-node5")).isPresent()).isEqualTo(refused);
  }

  @Test
  void strictArpIsTurnedOffInIpvsModeOnlyOnRequest() {
    String off = "kube_proxy_strict_arp: false";
    files.maps = files.maps.with(Map.of("kube-proxy", "mode: ipvs\nipvs: {strictARP: true}\n"));
    assertThat(refusals(plan(off))).contains("turn off kube-proxy's strictARP");
    apply(
        plan(
            off,
            new SettingsScope(Optional.empty(), Set.of(Setting.KUBE_PROXY_STRICT_ARP), false)));
    assertThat(files.text(FIRST, "kube-proxy")).contains("strictARP: false");
    apply(plan("kube_proxy_strict_arp: true"));
    apply(plan("", ROLLBACK));
    files.maps = files.maps.with(Map.of("kube-proxy", "mode: iptables\nipvs: {strictARP: true}\n"));
    apply(plan(off));
  }

  @Test
  void nothingRestartsOnlyToGetItsDefault() {
    files.maps = files.maps.with(Map.of("kube-proxy", "metricsBindAddress: ''\n"));
    String defaults =
        """
        event_ttl_duration: 1h0m0s, kube_apiserver_node_port_range: 30000-32767, etcd_quota_backend_bytes: 2147483648,
        kubelet_cpu_manager_policy: none, kubelet_logfiles_max_size: 10Mi, kube_proxy_strict_arp: false,
        kube_proxy_metrics_bind_address: '127.0.0.1:10249'
        """;
    assertThat(plan(defaults).nothingToDo()).isTrue();
    apply(plan("event_ttl_duration: 2h"));
    assertThat(words(plan(defaults))).contains("--event-ttl: 2h -> 1h0m0s");
  }

  @ParameterizedTest
  @CsvSource({"254,flannel,false", "255,flannel,true", "255,calico-node,false"})
  void aNodeHasAnAddressForEachPod(int maxPods, String network, boolean refused) {
    cluster.daemonSets.add(Clusters.daemonSet(network, "image"));
    cluster.nodes.computeIfPresent(
        "k8s-node4",
        (name, it) ->
            new Node(
                name,
                it.addresses(),
                it.internalIp(),
                it.ready(),
                false,
                it.labels(),
                it.taints(),
                "",
                "",
                "",
                "",
                "",
                "",
                "",
                it.created(),
                List.of("fd00::/120", "10.233.65.0/24")));
    assertThat(refusals(plan("kubelet_max_pods: " + maxPods)).contains("only 254 addresses"))
        .isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | cpuManagerPolicy: static | true
          cpuManagerPolicy: static | cpuManagerPolicy: none | true
          `` | topologyManagerPolicy: single-numa-node | true
          `` | topologyManagerPolicy: best-effort | false
          """)
  void aNodeIsDrainedForAPolicyThatMayRejectItsPods(String before, String after, boolean drained) {
    apply(plan("kubelet_config_extra_args: {" + before + "}"));
    assertThat(
            plan("kubelet_config_extra_args: {" + after + "}").steps().stream()
                .anyMatch(Step::drains))
        .isEqualTo(drained);
  }

  @Test
  void removingAPolicyThatIsTheDefaultDrainsNothing() {
    apply(plan("kubelet_cpu_manager_policy: static"));
    apply(plan("kubelet_cpu_manager_policy: none"));
    assertThat(plan("").steps()).isNotEmpty().noneMatch(Step::drains);
  }

  @Test
  void aHostWhosePodsMayNotBeEvictedIsSkippedAndPostponesTheConfigMap() {
    files.pods.add(
        new PodInfo(
            "shop",
            "cache",
            "1",
            "k8s-node5",
            Optional.of(new PodInfo.Owner("StatefulSet", "cache")),
            false,
            false,
            List.of(),
            List.of("tmp"),
            Resources.NONE,
            Set.of(),
            Map.of(),
            Set.of(),
            List.of()));
    Plan plan = plan("kubelet_cpu_manager_policy: static");
    assertThat(plan.leftOut())
        .singleElement()
        .satisfies(it -> assertThat(it.what()).contains("shop/cache", "--delete-emptydir-data"));
    assertThat(plan.changed()).containsExactlyInAnyOrder(FIRST, "k8s-node4");
    assertThat(words(plan)).doesNotContain("ConfigMap");
    assertThat(plan("kubelet_max_pods: 50").leftOut()).isEmpty();
  }

  @Test
  void aDaemonSetThatLosesItsPodsToALabelIsNamed() {
    cluster.node("k8s-node4", 14, Map.of("kubernetes.io/os", "linux"), List.of());
    assertThat(plan("node_labels: {rack: a}").notes()).isEmpty();
    assertThat(plan("node_labels: {kubernetes.io/os: other}").notes())
        .extracting(Note::text)
        .containsExactly(
            "DaemonSet kube-system/kube-proxy requires the old labels, and loses its pods on k8s-node4");
  }

  @Test
  void aNewerNodeDoesNotInheritTheRecordOfLabelsAndTaints() {
    Map<String, String> labels = Map.of("ingress", "true");
    List<String> taints = List.of("dedicated=db:NoSchedule");
    files.time = -100;
    apply(
        plan(
            "node_labels: {ingress: 'true'}, node_taints: ['dedicated=db:NoSchedule']",
            new SettingsScope(Optional.of(Set.of("k8s-node4")), Set.of(), false)));
    cluster.node("k8s-node4", 14, labels, taints).node("k8s-node5", 15, labels, taints);
    assertThat(plan("").changed()).containsExactly("k8s-node4");
  }

  @Test
  void theLabelsOfAJoinAreRemovedWithTheirVariable() {
    ini += "k8s-node6 ip=10.200.70.16\n";
    cluster.read().seen("k8s-node6", 16);
    Inventory inventory = Blueprints.read(ini, "node_labels: {disk: ssd}");
    ClusterSpec spec = ClusterSpec.of(inventory);
    apply(
        NewNodeSettings.addTo(
            Planner.plan(spec, cluster.state(), cluster.models(), Scope.everything()),
            spec,
            inventory));
    cluster.node("k8s-node6", 16, Map.of("disk", "ssd", "rack", "a"), List.of());
    assertThat(words(plan("")))
        .isEqualTo("reconfigure labels and taints: label disk: ssd -> (unset) (node_labels)");
  }

  @Test
  void aLaterHandEditSurvivesRemovalAndRollback() {
    apply(plan("kubelet_max_pods: 50"));
    editByHand("k8s-node4", SimulatedSettings.KUBELET, "50", "60");
    assertThat(List.of(plan(""), plan("", ROLLBACK)))
        .allSatisfy(it -> assertThat(it.changed()).containsExactly(FIRST, "k8s-node5"));
  }

  @Test
  void auditingThatOthersEnabledKeepsItsPolicy() {
    editByHand(FIRST, Subject.API_SERVER.manifest(), "--v=2", "--audit-policy-file=/etc/ours.yaml");
    assertThat(List.of(plan("kubernetes_audit: true"), plan("kubernetes_audit: false")))
        .allMatch(Plan::nothingToDo);
  }

  @Test
  void aRollbackUndoesAllRunsOfTheLastChangeAndNoMore() {
    apply(plan("kubelet_max_pods: 50, event_ttl_duration: 2h"));
    String second = "kubelet_max_pods: 60, event_ttl_duration: 2h";
    apply(plan(second, new SettingsScope(Optional.of(Set.of("k8s-node4")), Set.of(), false)));
    assertThat(files.text(FIRST, "kubelet-config")).as("until all hosts have it").contains("50");
    apply(plan(second));
    Plan interrupted = plan(second, ROLLBACK);
    apply(interrupted.withSteps(interrupted.steps().subList(1, 2)));
    apply(plan(second, ROLLBACK));
    assertThat(
            List.of(plan("kubelet_max_pods: 50, event_ttl_duration: 120m"), plan(second, ROLLBACK)))
        .allMatch(Plan::nothingToDo);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aValueWithoutARecordIsRevertedOnlyOnANodeThatJoinedAfterTheChange(boolean joinedAfter) {
    editByHand("k8s-node5", SimulatedSettings.KUBELET, "110", "50");
    files.time = joinedAfter ? -100 : files.time;
    apply(plan("kubelet_max_pods: 50"));
    assertThat(plan("").changed().contains("k8s-node5")).isEqualTo(joinedAfter);
  }

  @Test
  void everyNewValueGoesToOneHostAlone() {
    for (int n = 6; n < 10; n++) {
      cluster.node("k8s-node" + n, 10 + n, Map.of(), List.of());
      ini += "k8s-node" + n + (n > 7 ? " kubelet_max_pods=250\n" : "\n");
    }
    ini += "[all:vars]\nkubelet_max_pods=50\n";
    assertThat(plan("").steps())
        .extracting(it -> (it.host() + it.after()).replaceAll("(set-kubelet/)?k8s-node", ""))
        .containsExactly("4[]", "5[4]", "6[4]", "7[4]", "8[5, 6, 7]", "9[8]", "1[9]");
  }

  @Test
  void secretsAreNotShownWhenSetOrReverted() {
    Plan plan =
        plan(
            """
            vault_id: hunter2, kube_oidc_auth: true, kube_oidc_client_id: '{{ vault_id }}', etcd_extra_vars: {ETCD_DISCOVERY_PASSWORD: hunter2},
            containerd_registries_mirrors: [{prefix: a.io, mirrors: [{host: 'https://me:hunter2@m', header: {X: hunter2}}]}]
            """);
    apply(plan);
    assertThat(List.of(words(plan), words(plan("")), plan.toString()))
        .allSatisfy(
            it -> assertThat(it).contains("oidc-client-id", "(hidden)").doesNotContain("hunter2"));
  }

  @Test
  void variablesThatAreNotComparedAreNamed() {
    assertThat(plan("kubelet_max_pod: 5, kube_encrypt_secret_data: true").notes())
        .singleElement()
        .extracting(Note::text)
        .asString()
        .endsWith("kube_encrypt_secret_data, kubelet_max_pod");
  }

  /// `-Dkubegraft.hosts=N` is for bench/reconfigure.
  @Test
  void manyHostsNeedOneStepEach() {
    int count = Integer.getInteger("kubegraft.hosts", 30);
    ini += "w[1:" + count + "]\n";
    IntStream.rangeClosed(1, count)
        .forEach(n -> cluster.node("w" + n, 100 + n, Map.of(), List.of()));
    assertThat(plan("kubelet_max_pods: 50, kube_memory_reserved: 1Gi").steps())
        .filteredOn(Step::restartsKubelet)
        .hasSize(count + 3);
  }

  @Test
  void oidcFlagsAreNotAddedToStructuredAuthentication() {
    editByHand(FIRST, Subject.API_SERVER.manifest(), "--v=2", "--authentication-config=/a");
    Plan plan = plan("kube_oidc_auth: true, kube_oidc_client_id: a");
    assertThat(plan.nothingToDo()).isTrue();
    assertThat(plan.notes().toString()).contains("OIDC flags are skipped");
  }

  @Test
  void anOlderKubespraysControlPlaneKeepsItsOwnReservations() {
    String path = "/etc/kubernetes/kubelet-config.yaml";
    for (String host : List.of(FIRST, "k8s-node4", "k8s-node5")) {
      files.hosts.put(
          host,
          new HostConfig(Map.of(path, "kubeReserved: {cpu: 200m}"), path, "", false)
              .with(host.equals(FIRST) ? files.of(host).files() : Map.of()));
    }
    assertThat(plan("kube_cpu_reserved: 100m").changed()).containsExactly("k8s-node4", "k8s-node5");
    assertThat(plan("system_cpu_reserved: 1").nothingToDo()).isTrue();
  }

  @Test
  void probesFollowTheBindAddress() {
    editByHand(
        FIRST,
        Subject.SCHEDULER.manifest(),
        "name:",
        "livenessProbe: {httpGet: {path: /livez}}\n    name:");
    apply(plan("kube_kubeadm_scheduler_extra_args: {bind-address: 127.0.0.1}"));
    assertThat(files.text(FIRST, "scheduler.yaml")).contains("host: 127.0.0.1");
  }

  @Test
  void aNodeThatIsNotReadyIsSkippedAndPostponesKubeProxy() {
    cluster.node("k8s-node5", 15, Map.of(), List.of(), new Health.Unhealthy("NotReady"));
    Plan plan = plan("kubelet_max_pods: 50, kube_proxy_strict_arp: true");
    assertThat(plan.leftOut()).extracting(LeftOut::host).containsExactly("k8s-node5");
    assertThat(words(plan)).contains("maxPods").doesNotContain("strictARP");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "containerd_registries_mirrors: [{prefix: ../../cron.d}]",
        "additional_sysctl: [{name: ../../etc/passwd, value: 1}]",
        "apiserver_extra_volumes: [{name: a}]",
        "kube_feature_gates: [A]"
      })
  void aMalformedListIsAnError(String variable) {
    assertThatThrownBy(() -> plan(variable)).hasMessageContaining("must be a list");
  }
}
