package io.kubegraft.graft.reconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The real script. The test runs the service in systemd's place.
class RollbackTimerTest {
  private final RootedHost host;

  RollbackTimerTest(@TempDir Path root) {
    host = new RootedHost("node", root);
    host.tool("systemctl", ":");
    host.file("/etc/old.conf", "old");
  }

  private RollbackTimer arm() {
    return RollbackTimer.arm(
        host, List.of("/etc/old.conf", "/etc/new.conf"), "touch /run/reloaded");
  }

  private void change() {
    host.file("/etc/old.conf", "changed");
    host.file("/etc/new.conf", "created");
  }

  private void expire() {
    host.must("sh /var/lib/kubegraft/reconfigure/rollback.sh", Duration.ofSeconds(30));
  }

  @Test
  void anExpiredTimerRestoresTheFilesAndALateConfirmationFails() {
    try (RollbackTimer timer = arm()) {
      change();
      assertThatThrownBy(this::arm).hasMessageContaining("still unconfirmed");
      expire();
      assertThatThrownBy(timer::confirm).hasMessageContaining("expired");
    }
    assertThat(host.text("/etc/old.conf")).isEqualTo("old");
    assertThat(host.path("/etc/new.conf")).doesNotExist();
    assertThat(host.path("/run/reloaded")).exists();
  }

  @Test
  void aConfirmedChangeIsNotRolledBack() {
    try (RollbackTimer timer = arm()) {
      change();
      timer.confirm();
    }
    assertThat(host.path("/etc/systemd/system/multi-user.target.wants")).isEmptyDirectory();
    expire();
    assertThat(host.text("/etc/old.conf")).isEqualTo("changed");
    assertThat(
            host.must(
                "find /var/lib/kubegraft/reconfigure/previous -type f -exec cat {} +",
                Duration.ofSeconds(30)))
        .isEqualTo("old");
  }

  @Test
  void nothingRestartsIfNothingWasWritten() {
    arm().close();
    expire();
    assertThat(host.path("/run/reloaded")).doesNotExist();
  }
}
