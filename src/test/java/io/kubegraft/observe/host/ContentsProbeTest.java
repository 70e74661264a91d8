package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.plan.node.ItemList;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The real script in real shells.
final class ContentsProbeTest {
  @TempDir private Path folder = Path.of("");

  private static List<String> read(SiteHost host) {
    return ItemList.whole(ContentsProbe.read(host, List.of("node1", "10.0.0.1")));
  }

  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"dash", "bash", "busybox sh"})
  void whatASiteHasAddedIsFoundAndNoContentLeavesTheHost(String shell) {
    assumeTrue(LocalHost.has(shell.split(" ")[0]), shell + " is not on this machine");
    SiteHost host =
        new SiteHost("node1", folder, shell)
            .file("/usr/local/share/ca-certificates/our ca's.crt", "TOPSECRET node10 10.0.0.11")
            .file("/etc/agent/id.pem", "-----BEGIN EC PRIVATE KEY-----\nTOPSECRET\n")
            .file("/etc/agent/agent.conf", "name=node1\npassword=TOPSECRET\n")
            .file("/etc/agent/\u001b[2J", "")
            .file("/etc/agent/two\nlines", "")
            .file("/opt/agent/bin/agent", "x".repeat(300_000))
            .file("/etc/sysctl.d/50-site.conf", "# a\nvm.swappiness = 9\nvm/swappiness=1\n")
            .file("/etc/sysctl.d/50-site.conf", "net.ipv4.tcp_fastopen_key=TOPSECRET\n")
            .owned("kmod", "/etc/modules")
            .file("/etc/modules", "\nnvme-tcp\nnot_loaded\n")
            .file("/sys/module/nvme_tcp/refcnt", "0")
            .owned("nfs-common", "/usr/sbin/mount.nfs")
            .owned("open-iscsi", "/usr/lib/systemd/system/iscsid.service")
            .enabled("iscsid.service")
            .file("/etc/hosts", "10.0.0.50\tregistry.example.org # TOPSECRET");

    assertThat(read(host))
        .containsExactly(
            "files: /etc/agent/?[2J, /etc/agent/agent.conf (has its host's name or address),"
                + " /etc/agent/id.pem (has a private key), /etc/sysctl.d/50-site.conf,"
                + " /opt/agent/bin/agent, /usr/local/share/ca-certificates/our ca's.crt",
            "kernel settings: vm.swappiness=1",
            "kernel modules: nvme_tcp",
            "enabled units: iscsid.service (package open-iscsi)",
            "mount helpers: mount.nfs (package nfs-common)",
            "lines of /etc/hosts: 10.0.0.50 registry.example.org");
    assertThat(host.answers).noneMatch(answer -> answer.contains("TOPSECRET"));
  }

  @Test
  void whatEveryHostHasForItselfIsNoNoise() {
    SiteHost host = new SiteHost("node1", folder, "sh").enabled("kubelet.service");
    for (String path :
        List.of(
            "/etc/machine-id",
            "/etc/shadow-",
            "/etc/ssh/ssh_host_ed25519_key",
            "/etc/resolv.conf.467.2026-11-27@00:00:00~",
            "/etc/fstab.kubegraft-20260101T000000Z",
            "/etc/ssh/sshd_config.bak",
            "/etc/chrony.conf.rpmsave",
            "/etc/netplan/50-cloud-init.yaml",
            "/etc/lvm/archive/vg_00001-123.vg",
            "/etc/kubernetes/ssl/ca.key",
            "/etc/kubernetes/node-crb.yml",
            "/etc/cni/net.d/calico-kubeconfig",
            "/etc/etcd.env",
            "/usr/local/bin/etcd-scripts/make-ssl-etcd.sh",
            "/usr/local/share/ca-certificates/etcd-ca.crt")) {
      host.file(path, "x");
    }

    assertThat(read(host)).isEmpty();
  }

  @Test
  void whatRpmOwnsIsNoFileOfTheSite() {
    SiteHost host =
        new SiteHost("node1", folder, "sh")
            .file("/var/lib/rpm/rpmdb.sqlite", "")
            .file("/etc/nfs.conf", "")
            .file("/usr/sbin/mount.nfs", "")
            .file("/etc/site.conf", "")
            .tool(
                "rpm",
                """
                case $1 in
                  -qa) printf '%s\\n' 'nfs-utils /etc/nfs.conf' 'nfs-utils /sbin/mount.nfs' ;;
                  *) shift 4; for p; do [ $p = socat ] && echo found || echo "no package provides $p"; done ;;
                esac
                """);

    assertThat(read(host))
        .containsExactly(
            "files: /etc/site.conf",
            "mount helpers: mount.nfs (package nfs-utils)",
            "packages: socat");
  }
}
