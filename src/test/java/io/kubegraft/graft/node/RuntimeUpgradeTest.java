package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.CompanionAction;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The real scripts on a host under a scratch folder, with the faults that the lab's containerd
/// does not have.
@Timeout(60)
class RuntimeUpgradeTest {
  private static final String NEW = "/var/lib/kubegraft/v1.36.3/";
  private static final String PAUSE = "echo \"  sandbox = 'registry.k8s.io/pause:3.10'\"";

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aNode() {
    host = new RootedHost("k8s-node4", folder);
    host.tool(
        "systemctl",
        """
        case $1 in
          cat) echo ExecStart=/usr/local/bin/containerd --config /etc/containerd/config.toml ;;
          restart) echo >>/run/restarted; containerd serve >/run/serving ;;
        esac
        """);
    host.tool(
        "ctr",
        """
        case $* in
          *plugins*) [ ! -s /run/serving ] || echo 'io.containerd.grpc.v1   cri   -   ok   ' ;;
          *version) printf 'Client:\\n  Version:  v9\\nServer:\\n  Version:  %s\\n' "$(cat /run/serving)" ;;
          *images*) echo registry.k8s.io/pause:3.10 ;;
        esac
        """);
    host.tool("crictl", "exit 1");
    host.tool("journalctl", "echo failed to load plugin");
    host.tool("containerd", "echo v2.2.9");
    host.tool("runc", "echo runc version 1.1.14");
    host.file("/run/serving", "v2.2.9");
  }

  private Work containerd(String settings, String serving) {
    host.file(
        NEW + "bin/containerd",
        "#!/bin/sh\nif [ $1 = serve ]; then %s; else %s; fi\n".formatted(serving, settings));
    host.must(
        "cd " + NEW + " && chmod +x bin/* && cp /usr/local/bin/ctr bin/ && tar -czf c.tar.gz bin",
        Duration.ofSeconds(30));
    return new RuntimeUpgrade(
        host,
        new CompanionAction.Containerd("v1.36.3", "v2.3.8", NEW + "c.tar.gz"),
        Duration.ofMillis(300));
  }

  @Test
  void doneIsWhenTheNewOneServesKubelets() {
    Work upgrade = containerd(PAUSE, "echo v2.3.8");
    assertThat(upgrade.check()).isFalse();

    assertThat(upgrade.act((_, _, _) -> {})).isEqualTo("v2.2.9 → v2.3.8");

    assertThat(upgrade.check()).isTrue();
  }

  @Test
  void oneThatRefusesTheConfigurationIsNeverStarted() {
    Work upgrade = containerd("echo invalid plugin config >&2; exit 1", "echo v2.3.8");

    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
        .hasMessageContaining("nothing was changed")
        .hasMessageContaining("invalid plugin config");
    assertThat(host.has("/run/restarted")).isFalse();
  }

  @Test
  void oneThatCouldStartNoPodIsNeverStarted() {
    Work upgrade = containerd(PAUSE.replace("3.10", "3.11"), "echo v2.3.8");

    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
        .hasMessageContaining("pause:3.11, which is not here");
    assertThat(host.has("/run/restarted")).isFalse();
  }

  @Test
  void whereTheNewOneDoesNotServeTheOldOneRunsAgain() {
    Work upgrade = containerd(PAUSE, "true");

    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
        .hasMessageContaining("Rolled back to containerd v2.2.9.")
        .hasMessageContaining("failed to load plugin");
    assertThat(host.text("/usr/local/bin/containerd")).endsWith("echo v2.2.9");
  }

  @Test
  void aLogThatCannotBeReadDoesNotKeepTheOldOneAway() {
    Work upgrade = containerd(PAUSE, "true");
    host.tool("journalctl", "exit 1");

    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
        .hasMessageContainingAll("Rolled back to containerd v2.2.9.", "it can't be read");
  }

  @Test
  void whereTheOldOneCannotBePutBackBothFailuresAreTold() {
    Work upgrade = containerd(PAUSE, "true");
    host.tool(
        "journalctl",
        "mkdir /usr/local/bin/ctr.kubegraft /usr/local/bin/containerd.kubegraft; echo why");
    host.tool("chown", "[ ! -d $2 ]");

    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
        .hasMessageContainingAll(
            "containerd does not serve the CRI", "The rollback to containerd v2.2.9 failed");
  }

  @Test
  void runcIsReplacedOnlyByOneThatRunsThere() {
    Work upgrade =
        new RuncUpgrade(host, new CompanionAction.Runc("v1.36.3", "v1.4.3", NEW + "runc"));
    Path program = host.file(NEW + "runc", "#!/bin/sh\necho runc version 1.4.3");
    assertThatThrownBy(() -> upgrade.act((_, _, _) -> {}))
        .hasMessageContaining("does not run there");
    assertThat(upgrade.check()).isFalse();

    assertThat(program.toFile().setExecutable(true)).isTrue();
    upgrade.act((_, _, _) -> {});

    assertThat(upgrade.check()).isTrue();
    assertThat(host.text("/var/lib/kubegraft/replaced/runc")).contains("1.1.14");
  }

  /// It warns as containerd 2.2 does, and ends well.
  private Work thatDoesNotKnow(String key) {
    return containerd(
        "! grep -q %1$s $2 || echo 'msg=\"Ignoring unknown key in TOML for plugin\" key=%1$s plugin=cri' >&2"
            .formatted(key),
        "echo v2.3.8");
  }

  @Test
  void oneThatWouldIgnoreASettingIsNeverStarted() {
    host.file("/etc/containerd/config.toml", "[registry.tls]\n  insecure_skip_verify = true\n");

    assertThatThrownBy(() -> thatDoesNotKnow("tls").act((_, _, _) -> {}))
        .hasMessageContainingAll("nothing was changed", "it would ignore tls");
    assertThat(host.has("/run/restarted")).isFalse();
  }

  @Test
  void aKeyWithoutAValueIsNoSetting() {
    host.file("/etc/containerd/config.toml", "[runc]\n  runtime_engine = \"\"\n");

    assertThat(thatDoesNotKnow("runtime_engine").act((_, _, _) -> {})).endsWith("v2.3.8");
  }
}
