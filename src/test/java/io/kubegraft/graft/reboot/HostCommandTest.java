package io.kubegraft.graft.reboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.ProxyVariables;
import io.kubegraft.plan.step.RebootAction;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostCommandTest {
  @Test
  void theCommandWaitsWhileAnotherProgramUsesThePackageManager(@TempDir Path root) {
    RootedHost host = new RootedHost("w1", root);
    host.tool("systemctl", "exit 3");
    host.tool("systemd-run", ": >/run/started");
    host.file("/run/zypp.pid", "70\n");
    host.file("/proc/70/comm", "zypper\n");
    HostCommand command =
        new HostCommand(host, new RebootAction.Run("patch", 1), new ProxyVariables(Map.of()));

    assertThatThrownBy(() ->
            command.act((text, _, _) -> {
              throw new IllegalStateException(text);
            }))
        .hasMessageContaining("the package manager is locked");
    assertThat(host.has("/run/started")).isFalse();
  }
}
