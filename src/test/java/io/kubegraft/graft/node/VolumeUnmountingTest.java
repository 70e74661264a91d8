package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.plan.step.RemovalAction.Unmount;
import io.kubegraft.plan.step.RemovalAction.Unmount.Volumes;
import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts, on a node whose pods each have one container, named like the pod.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class VolumeUnmountingTest {
  private static final String NFS = "pods/web/volumes/kubernetes.io~nfs/share";
  private static final String CSI = "pods/db/volumes/kubernetes.io~csi/pvc-1/mount";
  private static final List<String> LOCAL =
      List.of(
          "pods/osd/volumes/kubernetes.io~projected/token tmpfs",
          "pods/osd/volumes/kubernetes.io~csi/secrets/mount tmpfs",
          "pods/osd/volumes/kubernetes.io~local-volume/disk xfs",
          "plugins/kubernetes.io/local-volume/mounts/disk xfs",
          "plugins/kubernetes.io/csi/volumeDevices/publish/pvc-2/osd devtmpfs");

  private RootedHost host;
  private String kubelet;

  @BeforeEach
  void aNodeWithClientsAndAStorageDaemon(@TempDir Path root) {
    host = LeavingHost.in("w1", root);
    kubelet = host.path("/var/lib/kubelet") + "/";
    LOCAL.forEach(this::mount);
    mount(NFS + " nfs4");
    mount(CSI + " ext4");
    mount("pods/db/volume-subpaths/pvc-1/db/0 ext4");
    mount("plugins/kubernetes.io/csi/rbd/7f/globalmount ext4");
    List.of("web", "db", "osd").forEach(pod -> host.file("/run/containers/" + pod, ""));
    host.tool(
        "systemctl",
        "case $1 in is-active) echo inactive ;; disable) echo \"$*\" >>/run/told ;; esac\n");
    host.tool("ip", "exit 0\n");
    host.tool("sync", "echo sync >>/run/told\n");
    host.tool(
        "crictl",
        """
        case $1 in
          ps) [ ! -e "/run/containers/${4#*=}" ] || echo "${4#*=}" ;;
          inspect) echo '  "io.kubernetes.pod.terminationGracePeriod": "45"' ;;
          stop) echo "$*" >>/run/told; [ -e /run/stuck ] || rm "/run/containers/$4" ;;
        esac
        """);
    umount(":", ":");
  }

  @AfterEach
  void noUmountIsLeftBlocked() throws IOException {
    Files.deleteIfExists(host.path("/run/blocked"));
  }

  private void mount(String pathAndType) {
    host.file(
        "/proc/mounts", host.text("/proc/mounts") + "dev " + kubelet + pathAndType + " rw 0 0\n");
  }

  /// `block` ignores signals, and returns only after the test.
  private void umount(String before, String after) {
    host.file("/run/blocked", "");
    host.tool(
        "umount",
        """
        block() { trap '' TERM; while [ -e /run/blocked ]; do command -p sleep 0.2; done; exit 1; }
        %s
        flock /run/pods/.keep sed -i "\\# $1 #d" /proc/mounts
        echo umount >>/run/told
        %s
        """
            .formatted(before, after));
  }

  private List<String> mounted() {
    return host.text("/proc/mounts")
        .lines()
        .map(line -> line.replace("dev " + kubelet, "").replace(" rw 0 0", ""))
        .toList();
  }

  private VolumeUnmounting work(Volumes volumes) {
    return new VolumeUnmounting(host, new Unmount(volumes, LeavingHost.ca()));
  }

  private StepException timedOut() {
    VolumeUnmounting work =
        new VolumeUnmounting(
            host, new Unmount(Volumes.CSI, LeavingHost.ca()), Duration.ofSeconds(2));
    return catchThrowableOfType(StepException.class, () -> work.act((_, _, _) -> {}));
  }

  @Test
  void eachRoundStopsOnlyItsOwnPodsAndThenUnmounts() {
    assertThat(work(Volumes.NFS).check()).isFalse();
    work(Volumes.NFS).act((_, _, _) -> {});

    assertThat(LeavingHost.told(host).lines())
        .containsExactly(
            "disable --now kubelet.service", "stop --timeout 45 web", "umount", "sync");
    assertThat(work(Volumes.NFS).check()).isTrue();
    assertThat(work(Volumes.CSI).check()).isFalse();

    work(Volumes.CSI).act((_, _, _) -> {});

    assertThat(host.path("/run/containers").toFile().list()).containsExactly("osd");
    assertThat(mounted()).isEqualTo(LOCAL);
    assertThat(work(Volumes.CSI).check()).isTrue();
  }

  @Test
  void aBlockedUmountFailsTheStepAndIsNotForced() {
    umount("case $1 in *~nfs*) block ;; esac", ":");

    StepException failure = timedOut();

    assertThat(failure).hasMessageContainingAll("still mounted", NFS, "did not finish in 2 s");
    assertThat(failure.next().inWords(Operator.unknown())).contains("umount --force --lazy", NFS);
    assertThat(mounted()).contains(NFS + " nfs4");
  }

  @Test
  void aUmountThatBlocksAfterDetachingIsAFailureToo() {
    umount(":", "block");

    assertThat(timedOut()).hasMessageContaining("did not finish in 2 s");
  }

  @Test
  void aVolumeStaysMountedWhileItsContainerRuns() {
    host.file("/run/stuck", "");

    assertThatThrownBy(() -> work(Volumes.NFS).act((_, _, _) -> {}))
        .hasMessageContaining("these containers still run: web");
    assertThat(LeavingHost.told(host)).doesNotContain("umount");
  }

  @Test
  void aNodeOfAnotherClusterIsNotTouched() {
    assertThatThrownBy(
            () -> new VolumeUnmounting(host, new Unmount(Volumes.NFS, "0f")).act((_, _, _) -> {}))
        .hasMessageContaining("another cluster");
    assertThat(LeavingHost.told(host)).doesNotContain("disable", "stop", "umount");
  }
}
