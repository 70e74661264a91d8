package io.kubegraft.graft.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real script, with a systemctl that keeps the timer's state in files.
class RenewalTimerTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theTimerIsAsItWasAfterwardsEvenIfItWasSuspendedTwice(boolean enabled, @TempDir Path root) {
    RootedHost host = new RootedHost("plane", root);
    host.tool(
        "systemctl",
        """
        case $1 in
          is-enabled) [ -e /run/enabled ] ;;
          disable) rm -f /run/enabled /run/active ;;
          enable) : >/run/enabled ;;
          start) : >/run/active ;;
        esac
        """);
    host.file("/run/active", "");
    if (enabled) {
      host.file("/run/enabled", "");
    }
    TrustFiles files = new TrustFiles(host);

    files.call("suspend_timer", List.of(HostTrust.TIMER_SUSPENDED));
    files.call("suspend_timer", List.of(HostTrust.TIMER_SUSPENDED));
    assertThat(host.has("/run/active") || host.has("/run/enabled")).isFalse();
    assertThat(host.has("/var/lib/kubegraft/marks/" + HostTrust.TIMER_SUSPENDED)).isTrue();

    files.call("resume_timer", List.of(HostTrust.TIMER_SUSPENDED));
    assertThat(host.has("/run/active")).isTrue();
    assertThat(host.has("/run/enabled")).isEqualTo(enabled);
    assertThat(host.path("/var/lib/kubegraft/marks")).isEmptyDirectory();
  }
}
