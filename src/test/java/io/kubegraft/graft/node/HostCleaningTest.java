package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.RemovalAction.CleanHost;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The scripts run for real on a host whose programs write down what they are told.
@Timeout(60)
class HostCleaningTest {
  private static final String KUBELET_CONF = "/etc/kubernetes/kubelet.conf";

  @TempDir private Path folder;
  private RootedHost host;
  private String ca = "";

  @BeforeEach
  void aNode() throws GeneralSecurityException {
    host = new RootedHost("k8s-node6", folder.resolve("host"));
    byte[] certificate = "any bytes".getBytes(StandardCharsets.UTF_8);
    ca = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate));
    String pem =
        "-----BEGIN CERTIFICATE-----\n"
            + Base64.getEncoder().encodeToString(certificate)
            + "\n-----END CERTIFICATE-----\n";
    host.file(
        KUBELET_CONF,
        "    certificate-authority-data: "
            + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8))
            + "\n");
    host.file("/var/lib/kubelet/config.yaml", "kind: KubeletConfiguration\n");
    host.file("/proc/mounts", "");
    for (String tool : new String[] {"ip", "nft", "umount", "iptables-restore"}) {
      host.tool(tool, "echo \"" + tool + " $*\" >>/run/told\n");
    }
    for (String tables : new String[] {"iptables-save", "ip6tables-save"}) {
      host.tool(tables, "exit 0\n");
    }
    host.tool("systemctl", "[ \"$1\" != is-active ] || echo inactive\n");
    runtime("a1 b2");
  }

  /// A container runtime with these pods, which can be removed.
  private void runtime(String pods) {
    for (String pod : pods.split(" ")) {
      if (!pod.isEmpty()) {
        host.file("/run/pods/" + pod, "");
      }
    }
    host.tool(
        "crictl",
        """
        while [ "${1#-}" != "$1" ]; do shift 2; done
        case $1 in
          pods) ls /run/pods/ ;;
          rmp) rm -f "/run/pods/$3" ;;
        esac
        """);
    host.file("/run/pods/.keep", "");
  }

  private HostCleaning work() {
    return new HostCleaning(host, new CleanHost("node6", ca));
  }

  private String told() {
    return host.has("/run/told") ? host.text("/run/told") : "";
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
  void emptyFoldersDoNotMakeAHostCleanWhilePodsRun() throws Exception {
    Files.delete(host.path(KUBELET_CONF));
    Files.delete(host.path("/var/lib/kubelet/config.yaml"));

    assertThat(work().check()).isFalse();
  }

  @Test
  void aRuntimeThatDoesNotAnswerLeavesTheHostAsItIs() {
    host.tool("crictl", "echo 'connection refused' >&2; exit 1\n");

    assertThatThrownBy(() -> work().act((_, _, _) -> {}))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("k8s-node6: its container runtime does not say")
        .hasMessageContaining("connection refused")
        .satisfies(e ->
            assertThat(((StepException) e).problem().next().hints().toString())
                .contains("crictl pods"));
    assertThat(host.has(KUBELET_CONF)).isTrue();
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
        .hasMessageContaining("1 pod could not be removed: deadline exceeded");
    assertThat(host.has(KUBELET_CONF)).isTrue();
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
        .hasMessageContaining("nothing was removed: pods run there");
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
        .hasMessageContaining("nothing was removed: pods run there");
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
}
