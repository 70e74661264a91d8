package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.problem.Problem;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// boot.sh on a host whose kubelet runs.
class BootProbeTest {
  @TempDir Path root;
  private RootedHost host;

  @BeforeEach
  void aNode() {
    host = new RootedHost("w", root);
    host.file("/proc/sys/kernel/random/boot_id", "b-1\n");
    host.file("/proc/stat", "btime 4000000000\n");
    host.file(
        "/proc/7/cmdline",
        "kubelet\0--config=" + host.file("/etc/kubelet.yaml", "# failSwapOn: false\n") + "\0");
    host.file("/etc/enabled", "enabled\n");
    host.tool("findfs", "[ \"$1\" = UUID=there ] || [ \"$1\" = 'LABEL=my disk' ]");
    host.tool("systemd-detect-virt", "true");
    host.tool(
        "systemctl",
        """
        case $* in
          is-active*) [ "$3" = kubelet.service ] ;;
          'is-enabled kubelet.service') cat /etc/enabled ;;
          'is-enabled swap.target') cat /etc/swap ;;
          *MainPID*kubelet*) echo MainPID=7 ;;
        esac
        """);
  }

  private String obstacle() {
    return BootProbe.read(host).obstacle().map(Problem::what).orElse("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UUID=gone /data ext4 defaults 0 2|true",
        "/dev/nosuchdisk\t/data\txfs|true",
        "UUID=there none swap sw|true",
        "UUID=\"there\" /data ext4 defaults|false",
        "LABEL=my\\040disk /data ext4 defaults|false",
        "UUID=gone /data ext4 rw,nofail|false",
        "'  #UUID=there none swap sw'|false",
        "UUID=there none swap noauto|false",
        "nas:/x /x nfs defaults|false"
      })
  void aLineOfFstabStopsItOnlyIfItWouldStopTheBootOrTheKubelet(String line, boolean stops) {
    host.file("/etc/fstab", line);
    assertThat(obstacle().contains("fstab")).isEqualTo(stops);
  }

  @ParameterizedTest
  @CsvSource({"/etc/swap, masked", "/etc/kubelet.yaml, failSwapOn: false"})
  void swapThatStaysOffOrIsAcceptedIsNoObstacle(String file, String text) {
    host.file("/etc/fstab", "UUID=there none swap sw\n");
    host.file(file, text);
    assertThat(obstacle()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"disabled", "masked", "enabled-runtime"})
  void aKubeletMustStartAtBoot(String state) {
    host.file("/etc/enabled", state);
    assertThat(obstacle()).contains("kubelet.service runs, but does not start");
  }

  @Test
  void packagesAskForARebootByAFileOrAProgram() {
    assertThat(BootProbe.read(host).required()).isEmpty();
    host.tool(
        "needs-restarting", "echo Reboot is required to fully utilize these updates.; exit 1");
    assertThat(BootProbe.read(host).required()).contains("needs-restarting says so");
    host.file("/run/reboot-required", "");
    assertThat(BootProbe.read(host).required()).contains("it has /run/reboot-required");
  }
}
