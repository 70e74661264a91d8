package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.remote.Script;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetachedScriptTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @Test
  void onSystemd219TheScriptIsAwaitedAndItsFailureIsReported(@TempDir Path root) {
    RootedHost host = new RootedHost("w1", root);
    host.tool(
        "systemctl",
        "case $1 in --version) echo 'systemd 219' ;; is-active) [ -e /run/active ] ;; esac");
    host.file("/run/unused", "");
    host.tool("journalctl", "echo 'the log'");
    host.tool(
        "systemd-run",
        "[ $1 = --unit ] || exit 1; shift 2; : >/run/active; (\"$@\"; rm /run/active) >/dev/null 2>&1 &");

    new DetachedScript(
            host, "job", Script.of("work").then("sleep 0.3; : >" + host.path("/run/worked")))
        .run(LIMIT);

    assertThat(host.has("/run/worked")).isTrue();
    assertThatThrownBy(
            () -> new DetachedScript(host, "job", Script.of("fail").then("exit 1")).run(LIMIT))
        .hasMessageContaining("the log");
  }
}
