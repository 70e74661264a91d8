package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberProbeTest {
  @TempDir private Path folder;

  private RootedHost member() {
    RootedHost host = new RootedHost("k8s-node1", folder);
    host.tool(
        "systemctl",
        "case $3 in MainPID) echo MainPID=7 ;; *) echo 'ExecStart={ path=/usr/local/bin/etcd ; }' ;; esac");
    host.tool("dpkg-query", "exit 1");
    host.tool("etcd", "exec docker run etcd");
    host.file("/etc/etcd.env", "ETCD_NAME=etcd1\n");
    return host;
  }

  @Test
  void onlyAProgramThatNobodyElseManagesCanBeReplaced() {
    RootedHost host = member();
    assertThat(MemberProbe.read(host).foreign().orElseThrow()).contains("as for a container");

    host.file("/usr/local/bin/etcd", "ELF");
    assertThat(MemberProbe.read(host).foreign()).isEmpty();

    host.tool("dpkg-query", "echo etcd-server: $2");
    assertThat(MemberProbe.read(host).foreign()).contains("is from the package etcd-server");
  }

  @Test
  void aProgramThatASecondEtcdRunsIsNotReplaced() {
    RootedHost host = member();
    host.file("/usr/local/bin/etcd", "ELF");
    host.file("/etc/etcd-events.env", "ETCD_NAME=etcd1-events\n");

    assertThat(MemberProbe.read(host).foreign().orElseThrow()).contains("the etcd for events");
  }

  /// Killed after the file was changed, and before the restart.
  @Test
  void theOldApiIsOnWhileTheFileOrTheProcessSaysSo() {
    RootedHost host = member();
    assertThat(MemberProbe.read(host).servesV2()).isFalse();

    host.file("/proc/7/environ", "ETCD_NAME=etcd1\0ETCD_ENABLE_V2=True\0");
    assertThat(MemberProbe.read(host).servesV2()).isTrue();

    host.file("/proc/7/environ", "");
    host.file("/etc/etcd.env", "ETCD_ENABLE_V2=\"true\"\n");
    assertThat(MemberProbe.read(host).servesV2()).isTrue();
  }
}
