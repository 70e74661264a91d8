package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.RemovalAction.CleanHost;
import io.kubegraft.plan.step.RemovalAction.RecordId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The scripts run for real on a host whose programs write down what they are told.
@Timeout(60)
class HostCleaningTest {
  private static final String KUBELET_CONF = LeavingHost.KUBELET_CONF;
  private static final List<String> KEYS =
      List.of(
          "/etc/kubernetes/ssl/ca.key",
          "/etc/kubernetes/ssl/secrets_encryption.yaml",
          "/etc/kubernetes/super-admin.conf",
          "/etc/kubernetes/tmp/kubeadm-backup-etcd/member/snap/db",
          "/etc/ssl/etcd/ssl/node-a-key.pem",
          "/etc/calico/certs/key.pem",
          "/etc/cilium/certs/key.pem",
          "/etc/cni/net.d/calico-kubeconfig",
          "/var/lib/kubelet/pki/kubelet-client-current.pem");

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aNode() {
    host = LeavingHost.in("k8s-node6", folder.resolve("host"));
    LeavingHost.pod(host, "a1", "NODE");
    LeavingHost.pod(host, "b2", "POD");
    KEYS.forEach(key -> host.file(key, "secret"));
  }

  private HostCleaning work() {
    return new HostCleaning(
        host,
        new CleanHost(
            "node6",
            LeavingHost.ca(),
            List.of("10.233.64.0/18"),
            List.of("10.0.0.15", "10.0.0.17")));
  }

  private String told() {
    return LeavingHost.told(host);
  }

  private void hasNoKeys() {
    assertThat(KEYS).noneMatch(host::has);
    assertThat(host.text(KUBELET_CONF))
        .contains("certificate-authority-data")
        .doesNotContain("client-key");
  }

  @Test
  void whatTheHostWasGivenOfItsSiteGoesWithTheKeys() {
    new Brought(host).remember(List.of("/etc/pki/registry.key"));
    host.file("/etc/pki/registry.key", "secret");

    work().act((_, _, _) -> {});

    assertThat(host.has("/etc/pki")).isFalse();
    assertThat(host.has("/var/lib/kubegraft")).isFalse();
  }

  @Test
  void copiesThatPeopleAndKubesprayHaveMadeStayAndAreNamed() {
    host.file(
        "/etc/passwd",
        "anna:x:1000:1000::%s:/bin/sh\nben:x:1001:1001::%s:/bin/sh\n"
            .formatted(host.path("/var/home/anna"), host.path("/var/home/ben")));
    host.file("/var/home/anna/.kube/config", host.text(KUBELET_CONF));
    host.file("/var/home/ben/.kube/config", "    certificate-authority-data: b3RoZXI=\n");
    host.file("/var/backups/etcd-2026-11-27_00:03:08/snapshot.db", "secret");

    assertThat(work().act((_, _, _) -> {}))
        .contains(
            "Note: /var/home/anna/.kube/config stays", "; Kubespray's backups /var/backups/etcd-*")
        .doesNotContain("/ben/");

    assertThat(host.has("/var/home/anna/.kube/config")).isTrue();
  }

  @Test
  void aResetsRecordedIdIsDeletedAndItsSnapshotStays() {
    var recording = new ClusterIdRecording(host, new RecordId("15642168"));
    recording.act((_, _, _) -> {});
    assertThat(recording.check()).isTrue();
    host.file("/var/backups/kubegraft/before-reset/etcd-1.db", "data");

    work().act((_, _, _) -> {});

    assertThat(recording.check()).isFalse();
    assertThat(host.has("/var/backups/kubegraft/before-reset/etcd-1.db")).isTrue();
  }

  @Test
  void kernelSettingsThatWereSavedForTheNodeGo() {
    host.file("/etc/sysctl.conf", "vm.swappiness=1\nnet.ipv4.ip_forward=1\n");
    host.file(
        "/var/lib/kubegraft/settings",
        host.path("/etc/sysctl.conf") + "\tnet.ipv4.ip_forward=1\t\n");

    work().act((_, _, _) -> {});

    assertThat(host.text("/etc/sysctl.conf")).isEqualTo("vm.swappiness=1\n");
  }

  /// The runtime lists the proxy first where it is the younger pod.
  @Test
  void aPodWithItsOwnNetworkGoesWhileTheLocalProxyAndThePluginsTokenAreThere() {
    LeavingHost.pluginWorksIf(
        host, "[ -e /run/pods/a1 ] && [ -e /etc/cni/net.d/calico-kubeconfig ]");

    assertThat(work().act((_, _, _) -> {})).doesNotContain("plugin");

    assertThat(told()).contains("plugin released b2");
  }

  /// As on a control plane whose API server an earlier run has ended.
  @Test
  void aPluginThatFailsForGoodIsNamedAndThePodsGoWithoutIt() {
    LeavingHost.pod(host, "c3", "POD");
    LeavingHost.pluginWorksIf(host, "false");

    assertThat(work().act((_, _, _) -> {}))
        .endsWith(
            "removed without the plugin, because the pod network (10-calico.conflist) did not"
                + " release kube-system/b2, kube-system/c3: plugin type=\"calico\" failed (delete):"
                + " connection refused");

    assertThat(work().check()).isTrue();
  }

  @Test
  void aPluginThatNeverAnswersGetsFortySecondsAndNotThoseOfASlowPod() {
    LeavingHost.pluginWorksIf(host, "false");

    work().act((_, _, _) -> {});

    assertThat(told().lines().filter(line -> line.startsWith("plugin may")))
        .containsExactly("plugin may take 30 s for b2", "plugin may take 10 s for b2");
  }

  @Test
  void aTimeoutIsSaidInPlainWords() {
    host.tool(
        "crictl",
        """
        [ $3 != pods ] || { echo a1; exit; }
        echo 'rpc error: code = DeadlineExceeded desc = stream terminated by RST_STREAM' >&2
        exit 1
        """);

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .hasMessageContaining("a1: no response in time");
  }

  @Test
  void theKeysGoThoughAVolumeStaysMountedAndTheNextRunContinues() {
    host.file(
        "/proc/mounts", "nfs " + host.path("/var/lib/kubelet") + "/pods/7f/data nfs rw 0 0\n");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .hasMessageContaining("volumes are still mounted");
    hasNoKeys();

    host.file("/proc/mounts", "");
    work().act((_, _, _) -> {});
    assertThat(work().check()).isTrue();
  }

  @Test
  void theKeysGoThoughTheKubeletCanNotBeStopped() {
    host.tool("systemctl", "echo deactivating\n");

    assertThatThrownBy(() -> work().act((_, _, _) -> {})).hasMessageContaining("deactivating");
    hasNoKeys();
  }

  @Test
  void theKeysOfAnotherClusterStay() {
    assertThatThrownBy(() ->
            new HostCleaning(host, new CleanHost("node6", "0f", List.of(), List.of()))
                .act((_, _, _) -> {}))
        .hasMessageContaining("another cluster");
    assertThat(KEYS).allMatch(host::has);
  }

  @Test
  void podsAreRemovedBeforeTheFiles() {
    assertThat(work().check()).isFalse();

    assertThat(work().act((_, _, _) -> {})).startsWith("removed");
    work().verify((_, _, _) -> {});

    assertThat(host.path("/run/pods").toFile().list()).containsExactly(".keep");
    assertThat(host.has(KUBELET_CONF)).isFalse();
    assertThat(work().check()).isTrue();
  }

  /// On a data disk that others use, too. containerd watches that folder, and stops when it is
  /// removed.
  @Test
  void thePodNetworksFolderIsEmptiedAndStays() {
    host.file("/etc/cni/net.d/10-net.conflist", "{}");
    host.file("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=\"--node-labels=a=b\"\n");

    work().act((_, _, _) -> {});

    assertThat(host.path("/etc/cni/net.d")).isEmptyDirectory();
    assertThat(host.path("/etc/default/kubelet")).doesNotExist();
  }

  @Test
  void podsInAFolderOfTheirOwnGoAndWhatIsBesideThemStays() {
    host.file(
        "/etc/kubernetes/kubelet.env",
        "KUBELET_ARGS=\"--config=/etc/kubernetes/kubelet-config.yaml --root-dir="
            + host.path("/data/kubelet")
            + "\"\n");
    host.file("/data/kubelet/pods/7f/volumes/empty/file", "");
    host.file("/data/kubelet/notes.txt", "");
    host.file(
        "/proc/mounts", "tmpfs " + host.path("/data/kubelet") + "/pods/7f/token tmpfs rw 0 0\n");
    host.tool("umount", "echo \"umount $*\" >>/run/told; : >/proc/mounts\n");

    work().act((_, _, _) -> {});

    assertThat(told()).contains("/data/kubelet/pods/7f/token");
    assertThat(host.has("/data/kubelet/pods")).isFalse();
    assertThat(host.has("/data/kubelet/notes.txt")).isTrue();
  }

  @Test
  void emptyFoldersDoNotMakeAHostCleanWhilePodsRun() {
    host.must(
        "rm -rf /etc/kubernetes/* /var/lib/kubelet/* /etc/cni/net.d/*", Duration.ofSeconds(30));

    assertThat(work().check()).isFalse();
  }

  @Test
  void aRuntimeThatDoesNotAnswerLeavesAllButTheKeys() {
    host.tool("crictl", "echo 'connection refused' >&2; exit 1\n");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("k8s-node6: its container runtime does not list its pods")
        .hasMessageContaining("connection refused")
        .satisfies(e ->
            assertThat(((StepException) e).problem().next().hints().toString())
                .contains("crictl pods"));
    hasNoKeys();
  }

  @Test
  void aPodThatSystemdIsStoppingGetsItsNinetySeconds() {
    host.tool(
        "crictl",
        """
        case $3 in
          pods) ls /run/pods/ ;;
          stopp) [ "${2%s}" -gt 90 ] && touch "/run/stopped-$4" ;;
          rmp) [ -e "/run/stopped-$5" ] && rm "/run/pods/$5" ;;
        esac
        """);

    assertThat(work().act((_, _, _) -> {})).startsWith("removed");
  }

  @Test
  void whyAPodStaysIsToldInTheRuntimesWords() {
    host.tool("crictl", "[ $3 = pods ] || { echo 'deadline exceeded' >&2; exit 1; }; echo a1\n");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .hasMessageContaining("pods could not be removed: a1: deadline exceeded")
        .hasMessageContaining("keys are deleted");
    hasNoKeys();
  }

  @Test
  void aRuntimeWithoutCrictlIsNotTakenForOneWithoutPods() throws Exception {
    Files.delete(host.path("/usr/local/bin/crictl"));
    host.tool("containerd", "exit 0\n");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("crictl is not installed");
    assertThat(host.has(KUBELET_CONF)).isTrue();
  }

  @Test
  void podsStayWhereNoFileTellsOfWhichClusterTheyAre() {
    host.file("/etc/kubernetes/kubelet.env", "KUBELET_ARGS=\n");
    host.file(KUBELET_CONF, "");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("nothing was removed: pods are running there");
    assertThat(host.path("/run/pods").toFile().list()).contains("a1", "b2");
  }

  /// k3s and RKE2 bring a runtime of their own, which our crictl does not ask.
  @Test
  void podsOfARuntimeThatCrictlDoesNotAskCountAsWell() throws Exception {
    Files.delete(host.path("/run/pods/a1"));
    Files.delete(host.path("/run/pods/b2"));
    host.process(55, "some-server");
    host.inPod(55, "pod1");
    host.file("/etc/kubernetes/kubelet.env", "KUBELET_ARGS=\n");
    host.file(KUBELET_CONF, "");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .hasMessageContaining("nothing was removed: pods are running there");
  }

  @Test
  void aControlPlaneThatTheRuntimeDoesNotKnowIsEndedBeforeItsFilesGo() {
    host.file("/etc/kubernetes/manifests/kube-apiserver.yaml", "kind: Pod\n");
    host.process(77, "kube-apiserver", "--secure-port=6443");

    work().act((_, _, _) -> {});

    assertThat(host.has("/proc/77/cmdline")).isFalse();
  }

  @Test
  void whatKubeProxyLeftInTheKernelIsRemovedAndTheRulesOfOthersStay() {
    host.tool(
        "iptables-save",
        "printf '%s\\n' '*nat' ':FLANNEL-POSTRTG - [0:0]' ':KUBE-SERVICES - [0:0]' '-A INPUT -j"
            + " ACCEPT' COMMIT\n");
    host.tool("iptables-restore", "cat >/run/rules\n");
    host.tool("ipvsadm", "echo \"ipvsadm $*\" >>/run/told\n");
    host.file("/sys/class/net/kube-ipvs0/address", "");
    host.file("/proc/net/ip_vs", "IP Virtual Server\nTCP  0A000010:7530 rr\n");

    work().act((_, _, _) -> {});

    assertThat(host.text("/run/rules")).isEqualTo("*nat\n-A INPUT -j ACCEPT\nCOMMIT\n");
    assertThat(told())
        .contains("nft delete table ip kube-proxy", "nft delete table ip6 kube-proxy")
        .containsSubsequence("ipvsadm -C", "ip link delete kube-ipvs0");
  }

  @Test
  void theRulesAndSetsOfIpvsCalicoAndTheNodeCacheAreRemoved() {
    host.tool(
        "iptables-save",
        """
        echo '*raw'
        echo '-A OUTPUT -d 169.254.25.10/32 -m comment --comment "NodeLocal DNS Cache: skip conntrack" -j NOTRACK'
        echo COMMIT
        """);
    host.tool("iptables-restore", "cat >/run/rules\n");
    host.tool(
        "ipset",
        "echo \"ipset $*\" >>/run/told; printf '%s\\n' KUBE-CLUSTER-IP cali40this-host california\n");
    host.file("/var/lib/calico/nodename", "node6");

    work().act((_, _, _) -> {});

    assertThat(host.text("/run/rules")).isEqualTo("*raw\nCOMMIT\n");
    assertThat(told())
        .contains(
            "nft delete table ip calico", "destroy KUBE-CLUSTER-IP", "destroy cali40this-host")
        .doesNotContain("california");
    assertThat(host.has("/var/lib/calico/nodename")).isFalse();
  }

  private void aRouteThatIpCannotDelete(String meanwhile) {
    host.file("/run/routes", "10.233.65.0/24 via 10.0.0.15 dev eth0\n");
    host.tool(
        "ip",
        "case $* in -o*10.233.64.0/18) cat /run/routes ;; *'route del'*) %s; exit 2 ;; esac\n"
            .formatted(meanwhile));
  }

  @Test
  void aRouteOfThePodNetworkThatStaysFailsTheStep() {
    aRouteThatIpCannotDelete("echo 'Operation not permitted' >&2");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .hasMessageContaining("Operation not permitted");
  }

  @Test
  void aRouteThatCanNeitherBeDeletedNorListedAgainFailsTheStep() {
    aRouteThatIpCannotDelete("rm /run/routes; echo 'Out of memory' >&2");

    assertThatThrownBy(() -> work().act((_, _, _) -> {})).hasMessageContaining("Out of memory");
  }

  @Test
  void aRouteThatGoesByItselfDoesNotFailTheStep() {
    aRouteThatIpCannotDelete(": >/run/routes");

    work().act((_, _, _) -> {});

    assertThat(host.text("/run/routes")).isEmpty();
    assertThat(host.has(KUBELET_CONF)).isFalse();
  }

  @Test
  void ipvsServicesOfAnotherProgramStay() {
    host.tool("ipvsadm", "echo \"ipvsadm $*\" >>/run/told\n");
    host.file("/proc/net/ip_vs", "IP Virtual Server\nTCP  0A000010:7530 rr\n");

    work().act((_, _, _) -> {});

    assertThat(told()).doesNotContain("ipvsadm");
  }

  @Test
  void ipvsServicesThatNoProgramCanRemoveAreNamed() {
    host.file("/sys/class/net/kube-ipvs0/address", "");
    host.file("/proc/net/ip_vs", "IP Virtual Server\nTCP  0A000010:7530 rr\n");

    assertThat(work().act((_, _, _) -> {})).contains("IPVS services of the cluster stay");
  }

  @Test
  void flannelsOldSubnetIsForgotten() {
    host.file("/run/flannel/subnet.env", "FLANNEL_SUBNET=10.233.68.1/24\n");

    work().act((_, _, _) -> {});

    assertThat(host.has("/run/flannel/subnet.env")).isFalse();
  }
}
