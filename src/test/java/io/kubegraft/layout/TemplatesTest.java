package io.kubegraft.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplatesTest {
  /// Without line breaks and indentation.
  private static String text(Blueprint blueprint, String name) {
    return Stream.of(
            new NodeTemplates(blueprint, "/etc/resolv.conf").files(),
            new ContainerdTemplates(blueprint).files(),
            new EtcdTemplates(blueprint).files(blueprint.firstHost()),
            new KubeadmTemplate(blueprint).kubeVip().stream().toList(),
            List.of(new LayoutFile("/dns", "", new DnsTemplates(blueprint).manifest())))
        .flatMap(List::stream)
        .filter(file -> file.path().endsWith("/" + name))
        .map(file -> file.text().replaceAll("\\s+", " "))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kube_version: v1.33.1 | kubeadm-config.yaml | kubernetesVersion: v1.33.1
          cluster_name: prod.test | kubelet-config.yaml | clusterDomain: prod.test
          kube_service_addresses: 10.96.0.0/12 | kubelet-config.yaml | clusterDNS: - 10.96.0.3
          kube_service_addresses: 10.96.0.0/12 | dns | clusterIP: 10.96.0.3
          kube_pods_subnet: 10.8.0.0/16 | kubeadm-config.yaml | clusterCIDR: 10.8.0.0/16
          upstream_dns_servers: [10.1.1.1, 10.1.1.2] | dns | forward . 10.1.1.1 10.1.1.2
          enable_nodelocaldns: yes | kubelet-config.yaml | clusterDNS: - 169.254.25.10
          kube_proxy_mode: ipvs, kube_proxy_strict_arp: true | kubeadm-config.yaml | mode: ipvs ipvs: strictARP: true
          loadbalancer_apiserver: {address: 10.0.0.50, port: 8443} | kubeadm-config.yaml | controlPlaneEndpoint: 10.0.0.50:8443
          kube_vip_enabled: true, kube_vip_address: 10.0.0.50 | kube-vip.yml | name: address value: 10.0.0.50
          supplementary_addresses_in_ssl_keys: [api.test] | kubeadm-config.yaml | - api.test
          kube_encrypt_secret_data: true | kubeadm-config.yaml | name: encryption-provider-config
          kubernetes_audit: true, audit_log_maxage: 7 | kubeadm-config.yaml | name: audit-log-maxage value: '7'
          kubernetes_audit: true, audit_log_path: /var/log/a.json | kubeadm-config.yaml | hostPath: /var/log/kubernetes/audit mountPath: /var/log pathType
          kube_oidc_auth: true, kube_oidc_client_id: 'a: b' | kubeadm-config.yaml | name: oidc-client-id value: 'a: b'
          kube_apiserver_enable_admission_plugins: [AlwaysPullImages] | kubeadm-config.yaml | NodeRestriction,AlwaysPullImages
          kube_kubeadm_scheduler_extra_args: {v: 4} | kubeadm-config.yaml | name: v value: '4'
          kube_feature_gates: [A=true], kubelet_feature_gates: [B=false] | kubelet-config.yaml | featureGates: B: false
          kube_feature_gates: [A=true, B=False] | kubeadm-config.yaml | name: feature-gates value: A=true,B=false
          scheduler_extra_volumes: [{name: a, hostPath: /a, mountPath: /b}] | kubeadm-config.yaml | mountPath: /b readOnly: true
          kube_memory_reserved: 1Gi | kubelet-config.yaml | memory: 1Gi
          node_taints: ['a=b:NoSchedule'] | kubeadm-config.yaml | effect: NoSchedule key: a value: b
          etcd_extra_vars: {ETCD_LOG_LEVEL: warn} | etcd.env | ETCD_LOG_LEVEL=warn
          kube_image_repo: 'https://me:secret@mirror.test/k8s' | config.toml | sandbox = "mirror.test/k8s/pause:
          https_proxy: 'http://a%40b@proxy.test' | http-proxy.conf | "HTTPS_PROXY=http://a%%40b@proxy.test"
          containerd_registries_mirrors: [{prefix: docker.io, mirrors: [{host: 'https://m.test'}]}] | docker.io/hosts.toml | [host."https://m.test"]
          """)
  void aVariableReachesItsFile(String variables, String file, String expected) {
    assertThat(text(Blueprints.of(variables), file)).contains(expected);
    assertThat(text(Blueprints.of(""), file)).doesNotContain(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kubernetes_audit: true | false
          kubernetes_audit: true, audit_log_path: '-' | false
          kubernetes_audit: true, audit_log_path: /audit.log | true
          kubernetes_audit: true, audit_log_path: logs/audit.log | true
          kubernetes_audit: true, audit_log_path: /etc/kubernetes/ssl/audit.log | true
          kube_kubeadm_apiserver_extra_args: {audit-log-path: /b/log} | true
          kube_kubeadm_apiserver_extra_args: {audit-log-path: /b/log}, apiserver_extra_volumes: [{name: a, hostPath: /a, mountPath: /b, readOnly: false}] | false
          """)
  void anAuditLogIsOnAWritableVolume(String variables, boolean refused) {
    assertThat(SettingRules.check(Blueprints.of(variables))).hasSize(refused ? 1 : 0);
  }

  @Test
  void gracefulShutdownFitsTheDelayThatUbuntuAllows() {
    assertThat(new NodeTemplates(Blueprints.of(""), "/etc/resolv.conf").files())
        .filteredOn(file -> file.path().equals(LayoutFile.KUBELET_CONFIG))
        .extracting(LayoutFile::text)
        .singleElement()
        .asString()
        .contains("shutdownGracePeriod: 30s", "shutdownGracePeriodCriticalPods: 10s");
  }

  @Test
  void theFirstApiServerKnowsAllMembersAndControlPlanes() {
    Blueprint blueprint =
        Blueprint.of(
            Blueprints.read(Blueprints.inventory("h1 h2", "h7 h1 h8", ""), ""),
            Blueprint.DEFAULT_VERSION,
            Optional.empty());

    assertThat(text(blueprint, "kubeadm-config.yaml"))
        .contains("https://10.0.0.7:2379", "https://10.0.0.8:2379", "- h2 - 10.0.0.2");
    assertThat(text(blueprint, "etcd.env"))
        .contains("ETCD_NAME=etcd2 ", "ETCD_INITIAL_CLUSTER_STATE=existing");
  }

  @Test
  void aRebuiltClusterKeepsItsSettingsAndHandEditsButNoOldAddress() {
    BackedUpCluster backup = Blueprints.backup(Blueprints.kubeadmFiles());
    Blueprint blueprint =
        Blueprint.of(
            Blueprints.read(Blueprints.THREE_HOSTS, ""),
            Blueprint.DEFAULT_VERSION,
            Optional.of(backup));

    assertThat(text(blueprint, "kubeadm-config.yaml"))
        .contains(
            "kubernetesVersion: v1.33.2",
            "serviceSubnet: 10.96.0.0/12",
            "podSubnet: 10.244.0.0/16",
            "dnsDomain: corp.local",
            "imageRepository: mirror.test/k8s",
            "value: /etc/keys/encryption.yaml",
            "hostPath: /etc/keys",
            "oidc-ca-file value: /etc/kubernetes/ssl/ca.crt",
            "- api.corp.test",
            "controlPlaneEndpoint: 10.0.0.1:6443")
        .doesNotContain("10.0.0.9", "k8s-certs");
    assertThat(text(blueprint, "etcd.env")).contains("ETCD_QUOTA_BACKEND_BYTES=8000000000");
    assertThat(backup.sharedFiles())
        .hasSize(7)
        .containsKey("/etc/keys/encryption.yaml")
        .containsEntry("/etc/kubernetes/ssl/sa.key", "/etc/kubernetes/pki/sa.key");
    assertThat(backup.servers()).containsExactly("10.0.0.9:2379", "10.0.0.9:6443");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ca.key", "sa.pub", "front-proxy-ca.crt", "etcd/ca.key"})
  void aBackupThatLacksAKeyIsRefusedRatherThanGivenANewOne(String name) {
    Map<String, String> files = Blueprints.kubeadmFiles();
    files.remove("/etc/kubernetes/pki/" + name);

    assertThatThrownBy(() -> Blueprints.backup(files)).hasMessageContaining("does not contain");
  }

  @Test
  void calicoGetsThePodSubnetVxlanAndTheMirror() {
    String manifest =
        """
        kind: DaemonSet
        metadata: {name: calico-node}
        spec: {template: {spec: {containers: [{image: "quay.io/calico/node:v1", env: [{name: CALICO_IPV4POOL_VXLAN, value: CrossSubnet}]}]}}}
        """;

    assertThat(
            new Addons(Blueprints.of("quay_image_repo: mirror.test, kube_pods_subnet: 10.8.0.0/16"))
                .adapted(manifest))
        .contains("mirror.test/calico/node:v1", "10.8.0.0/16", "Always")
        .doesNotContain("CrossSubnet");
  }

  @Test
  void theReferencePageIsTheTable() throws IOException {
    StringBuilder page =
        new StringBuilder(
            """
            # Settings

            [`kubegraft create`](../guides/creating.md) reads these inventory variables. None is required. Paths are below `/etc/kubernetes` unless they are absolute, and the key `*` merges a dictionary. *Later* says how a live cluster gets another value: with [`reconfigure`](../guides/reconfiguring.md), which ignores these defaults, with `upgrade`, or by hand (or with Kubespray).

            This page is generated from `inventory/Setting.java`.
            """);
    UnaryOperator<String> code = text -> text.isEmpty() ? "" : "`" + text + "`";
    for (SettingPlace place : SettingPlace.values()) {
      page.append(
              "\n## %s\nStored in %s. A change restarts %s.\n\n"
                  .formatted(place.title(), place.file(), place.restarts()))
          .append(
              "| Variable | Default | Key | Later | Notes |\n| --- | --- | --- | --- | --- |\n");
      Stream.of(Setting.values())
          .filter(it -> it.place() == place)
          .forEach(it ->
              page.append(
                  "| `%s` | %s | %s | %s | %s |\n"
                      .formatted(
                          it.variable(),
                          code.apply(it.byDefault()),
                          code.apply(it.key()),
                          switch (it.mutability()) {
                            case MUTABLE -> "By hand";
                            case BY_RECONFIGURE -> "`reconfigure`";
                            case BY_UPGRADE -> "`upgrade`";
                            case FIXED -> "No";
                          },
                          it.remark())));
    }
    Path file = Path.of("docs/reference/settings.md");
    if (Boolean.getBoolean("view.golden.rewrite")) {
      Files.writeString(file, page);
    }
    assertThat(file)
        .content()
        .as("-Dview.golden.rewrite=true regenerates it")
        .isEqualTo(page.toString());
  }
}
