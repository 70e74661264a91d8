package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.observe.api.AgainstFakeApi;
import io.kubegraft.observe.api.FakeApi;
import io.kubegraft.plan.step.UpgradeAction;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What is done around kubeadm. The real one runs in the lab's stories; here the API shows its work
/// as soon as it was called.
@Timeout(60)
class ControlPlaneUpgradeTest extends AgainstFakeApi {
  private static final String NEW = "v1.36.3";
  private static final String OLD = "v1.35.4";
  private static final String CONFIG = "/api/v1/namespaces/kube-system/configmaps/kubeadm-config";
  private static final String PROXY = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";
  private static final String FLAGS = "/var/lib/kubelet/kubeadm-flags.env";
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/";
  private static final String TO_KUBELETS = "clusterrolebindings/kubeadm:apiserver-kubelet-client";
  private static final String ANONYMOUS =
      "namespaces/kube-public/rolebindings/kubeadm:bootstrap-signer-clusterinfo";
  private static final List<String> PROGRAMS =
      List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler");

  @TempDir private Path folder;
  private RootedHost host;
  private volatile String shownToKubeadm = "";

  @BeforeEach
  void aControlPlane() {
    host = new RootedHost("cp-1", folder);
    host.file(ApiServerManifest.PATH, ApiServerManifestTest.MANIFEST);
    host.tool(
        "ctr",
        "for p in %s; do echo own.example/$p:%s; done".formatted(String.join(" ", PROGRAMS), NEW));
    host.tool("kubeadm", "echo \"$@\" >/run/part; mv /run/part /run/called");
    host.file(UpgradeAction.folder(NEW) + "/kubeadm", "");
    host.move("/usr/local/bin/kubeadm", UpgradeAction.folder(NEW) + "/kubeadm");
    host.file(FLAGS, "KUBELET_KUBEADM_ARGS=\"\"\n");
    permissionsOfKubeadm();
    runs("cp-1", OLD);
    configured(OLD);
    fake.put(
        PROXY,
        """
        {"kind": "DaemonSet", "apiVersion": "apps/v1", "metadata": {"name": "kube-proxy"},
         "status": {"desiredNumberScheduled": 0},
         "spec": {"selector": {"matchLabels": {"k8s-app": "kube-proxy"}},
          "template": {"spec": {"containers": [{"image": "own.example/kube-proxy:v1.35.4"}]}}}}
        """);
    fake.beforeAnswer(_ -> {
      if (host.has("/run/called") && shownToKubeadm.isEmpty()) {
        shownToKubeadm = fake.get(CONFIG).toString();
        runs("cp-1", NEW);
        configured(NEW);
      }
    });
  }

  private static void runs(String node, String version) {
    for (String program : PROGRAMS) {
      fake.put(
          "/api/v1/namespaces/kube-system/pods/" + program + "-" + node,
          """
          {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "%1$s-%2$s", "labels": {"component": "%1$s"},
            "annotations": {"kubernetes.io/config.mirror": "1"}},
           "spec": {"nodeName": "%2$s", "containers": [{"image": "own.example/%1$s:%3$s"}]}, "status": {}}
          """
              .formatted(program, node, version));
    }
  }

  private static void configured(String version) {
    fake.put(
        CONFIG,
        """
        {"kind": "ConfigMap", "apiVersion": "v1", "metadata": {"name": "kubeadm-config"},
         "data": {"ClusterConfiguration": "apiVersion: kubeadm.k8s.io/v1beta4\\nkind: ClusterConfiguration\\nimageRepository: own.example\\nkubernetesVersion: %s\\n"}}
        """
            .formatted(version));
  }

  private ControlPlaneUpgrade upgrade() {
    return new ControlPlaneUpgrade(
        api,
        new FakePlanes("cp-1"),
        host,
        new UpgradeAction.ControlPlane("cp-1", NEW, "kubeadm", true, false));
  }

  /// kubeadm would lead every kube-proxy to the cluster's endpoint, on Kubespray the first host.
  @Test
  void kubeProxyGetsTheNewImageAndKeepsItsSettings() {
    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/called")).containsPattern("--skip-phases=\\S*addon/kube-proxy");
    assertThat(fake.get(PROXY).toString()).contains("own.example/kube-proxy:" + NEW);
    assertThat(upgrade().check()).isTrue();
  }

  @Test
  void thePodsKeepTheirOwnProxyVariablesAndTheHostsPatches() {
    host.file("/etc/kubernetes/patches/kube-scheduler.yaml", "the host's own");
    host.file(
        "/etc/kubernetes/manifests/kube-controller-manager.yaml",
        "spec: {containers: [{name: kube-controller-manager, env: [{name: https_proxy, value: its}]}]}");
    host.tool(
        "timeout",
        "case $1 in --help) exit ;; esac; grep -r . /run/kubegraft-patches >/run/patches; shift; exec \"$@\"");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/called"))
        .contains("--patches=" + host.path("/run/kubegraft-patches"));
    assertThat(host.text("/run/patches").lines())
        .hasSize(2)
        .anyMatch(line -> line.endsWith("/kube-scheduler.yaml:the host's own"))
        .anyMatch(line -> line.matches(".*/kube-controller-manager.*https_proxy.*its.*"));
    assertThat(host.has("/run/kubegraft-patches")).isFalse();
  }

  @Test
  void aWorkloadWithTheLabelsOfAnApiServerIsNone() {
    fake.put(
        "/api/v1/namespaces/kube-system/pods/kube-apiserver-w",
        """
        {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "kube-apiserver-w", "labels": {"component": "kube-apiserver"}},
         "spec": {"nodeName": "w", "containers": [{"image": "own.example/kube-apiserver:v1.30.0"}]}, "status": {}}
        """);

    assertThat(api.releases().read().controlPlanes()).containsOnlyKeys("cp-1");
    assertThat(api.apiServers()).hasSize(1);
  }

  @Test
  void aContainerBesideAnApiServerHasNoVersionOfKubernetes() {
    fake.put(
        "/api/v1/namespaces/kube-system/pods/kube-apiserver-cp-1",
        """
        {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "kube-apiserver-cp-1", "labels": {"component": "kube-apiserver"},
          "annotations": {"kubernetes.io/config.mirror": "1"}},
         "spec": {"nodeName": "cp-1", "containers": [{"name": "kms", "image": "kms:v0.5.0"},
          {"name": "kube-apiserver", "image": "own.example/kube-apiserver:v1.35.5"}]}, "status": {}}
        """);

    assertThat(api.releases().read().controlPlanes().get("cp-1")).containsOnly(OLD, "v1.35.5");
  }

  @Test
  void kubeProxyIsNeverNewerThanAnApiServer() {
    runs("cp-2", OLD);

    upgrade().act((_, _, _) -> {});

    assertThat(fake.get(PROXY).toString()).contains("kube-proxy:" + OLD);
  }

  @Test
  void kubeadmIsNotCalledWhileAKubeProxyIsTooOldForTheNewApiServer() {
    String pod = "/api/v1/namespaces/kube-system/pods/kube-proxy-w";
    String json =
        """
        {"kind": "Pod", "apiVersion": "v1", "metadata": {"name": "kube-proxy-w", "labels": {"k8s-app": "%s"}},
         "spec": {"nodeName": "w", "containers": [{"image": "own.example/kube-proxy:v1.32.9"}]}}
        """;
    fake.put(pod, json.formatted("kube-proxy"));

    upgrade()
        .act((text, _, _) -> {
          if (text.contains("kube-proxy on w") && !host.has("/run/called")) {
            fake.put(pod, json.formatted("gone"));
          }
        });

    assertThat(fake.get(pod).toString()).contains("gone");
  }

  @Test
  void itIsNotDoneWhileKubeProxyIsBehind() {
    runs("cp-1", NEW);
    configured(NEW);

    assertThat(upgrade().check()).isFalse();
  }

  @Test
  void aVersionThatAKilledKubeadmDidNotWriteDownIsWrittenBeforeTheNextOneReadsIt() {
    configured("v1.34.4");

    upgrade().act((_, _, _) -> {});

    assertThat(shownToKubeadm).contains("kubernetesVersion: " + OLD);
  }

  @Test
  void noPodIsStoppedForAnImageThatIsNotThere() {
    host.tool("ctr", "echo own.example/kube-apiserver:" + NEW);

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {}))
        .hasMessageContaining("own.example/kube-scheduler:" + NEW);
    assertThat(host.has("/run/called")).isFalse();
  }

  @Test
  void patchesComeFromTheFolderThatTheHostJoinedWith() {
    Path patch = host.file("/opt/own/kube-apiserver.yaml", "");
    host.file(
        "/etc/kubernetes/kubeadm-controlplane.yaml",
        "patches:\n  directory: " + patch.getParent() + "\n");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/called")).contains("--patches=" + patch.getParent());
  }

  @Test
  void kubeadmIsNotCalledBesideABackupOfAManifest() {
    String pod = "kind: Pod\nmetadata: {name: kube-scheduler}\n";
    host.file("/etc/kubernetes/manifests/kube-scheduler.yaml", pod);
    host.file("/etc/kubernetes/manifests/kube-scheduler.yaml~", pod);

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {}))
        .hasMessageContaining("kube-scheduler.yaml~");
    assertThat(host.has("/run/called")).isFalse();
  }

  private static void permissionsOfKubeadm() {
    String tokens = "Group system:bootstrappers:kubeadm:default-node-token";
    String nodes = "Group system:nodes";
    for (String name : List.of("get-nodes", "kubelet-bootstrap", "node-autoapprove-bootstrap")) {
      binds("clusterrolebindings/kubeadm:" + name, tokens);
    }
    binds("clusterrolebindings/kubeadm:node-autoapprove-certificate-rotation", nodes);
    binds(ANONYMOUS, "User system:anonymous");
    allows("clusterroles/kubeadm:get-nodes", "\"resources\": [\"nodes\"]");
    String map = "\"resources\": [\"configmaps\"], \"resourceNames\": [\"%s\"]";
    allows(ANONYMOUS.replace("rolebindings", "roles"), map.formatted("cluster-info"));
    for (String name : List.of("nodes-kubeadm-config", "kubelet-config")) {
      binds("namespaces/kube-system/rolebindings/kubeadm:" + name, nodes, tokens);
      allows(
          "namespaces/kube-system/roles/kubeadm:" + name,
          map.formatted(name.replace("nodes-", "")));
    }
  }

  private static void binds(String path, String... subjects) {
    fake.put(
        RBAC + path,
        Stream.of(subjects)
            .map(it -> "{\"kind\": \"%s\", \"name\": \"%s\"}".formatted((Object[]) it.split(" ")))
            .collect(Collectors.joining(",", "{\"metadata\": {}, \"subjects\": [", "]}")));
  }

  private static void allows(String path, String what) {
    fake.put(RBAC + path, "{\"metadata\": {}, \"rules\": [{\"verbs\": [\"get\"], " + what + "}]}");
  }

  private static void deleted(String path) {
    fake.refusing(call ->
        Optional.of(new FakeApi.Refusal(404, 0, "NotFound")).filter(_ -> call.endsWith(path)));
  }

  private String skippedBy(ControlPlaneUpgrade upgrade) {
    upgrade.act((_, _, _) -> {});
    return host.text("/run/called").strip().replaceFirst(".*addon/kube-proxy", "");
  }

  @Test
  void permissionsAsKubeadmMadeThemAreLeftToKubeadm() {
    assertThat(skippedBy(upgrade())).isEmpty();
  }

  @Test
  void aBindingThatWasDeletedDoesNotComeBack() {
    deleted(ANONYMOUS);

    assertThat(skippedBy(upgrade())).isEqualTo(",bootstrap-token");
    assertThat(fake.paths(RBAC + TO_KUBELETS)).isEmpty();
  }

  @Test
  void aBindingThatWasChangedIsNotWrittenAnew() {
    binds("namespaces/kube-system/rolebindings/kubeadm:kubelet-config", "Group system:nodes");

    assertThat(skippedBy(upgrade())).isEqualTo(",upload-config/kubelet");
  }

  @Test
  void theBindingThatANewKubeadmAddsIsNotLeftOutWithItsPhase() {
    deleted(ANONYMOUS);
    String kubeadm = UpgradeAction.folder(NEW) + "/kubeadm";
    host.file(kubeadm, host.text(kubeadm) + "\n# kubeadm:apiserver-kubelet-client\n");

    upgrade().act((_, _, _) -> {});

    assertThat(fake.get(RBAC + TO_KUBELETS).toString())
        .contains("system:kubelet-api-admin", "\"kube-apiserver-kubelet-client\"");
  }

  @Test
  void whereKubeadmMustNotUploadItsConfigurationTheVersionIsWrittenAllTheSame() {
    deleted("rolebindings/kubeadm:nodes-kubeadm-config");
    fake.beforeAnswer(_ -> {
      if (host.has("/run/called")) {
        runs("cp-1", NEW);
      }
    });

    assertThat(skippedBy(upgrade())).isEqualTo(",upload-config/kubeadm");
    assertThat(api.settings().kubernetesVersion()).isEqualTo(NEW);
  }

  @Test
  void kubeadmIsMadeToWriteTheKubeletsOwnSettings() {
    host.file(
        "/var/lib/kubelet/config.yaml", "kind: KubeletConfiguration\nfailSwapOn: false # swap\n");
    host.tool(
        "timeout",
        "case $1 in --help) exit ;; esac; cat /run/kubegraft-patches/kubeletconfiguration* >/run/patch; shift; exec \"$@\"");

    upgrade().act((_, _, _) -> {});

    assertThat(host.text("/run/patch"))
        .isEqualTo(
            "{\"kind\":\"KubeletConfiguration\",\"failSwapOn\":false,\"$patch\":\"replace\"}");
  }

  @Test
  void kubeadmIsNotCalledWhereItWouldGarbleTheKubeletsFlags() {
    host.file(
        FLAGS,
        "KUBELET_KUBEADM_ARGS=\"--rotate-server-certificates --container-runtime-endpoint=x\"");

    assertThatThrownBy(() -> upgrade().act((_, _, _) -> {})).hasMessageContaining("corrupt");
    assertThat(host.has("/run/called")).isFalse();
  }
}
