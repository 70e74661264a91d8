package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.cluster.node.Site;
import io.kubegraft.graft.RootedHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What of a site's files is the donor's alone, by the scripts themselves.
class SiteProbeTest {
  @TempDir private Path root;
  private RootedHost donor;

  @BeforeEach
  void aWorker() {
    donor = new RootedHost("k8s-node4", root);
    donor.file(
        "/etc/systemd/system/kubelet.service",
        "ExecStart=" + donor.path("/usr/local/bin/kubelet") + "\n");
    donor.file("/etc/kubernetes/kubelet.conf", "    server: https://localhost:6443\n");
    donor.file("/etc/containerd/config.toml", "version = 3\n");
    donor.file("/etc/hosts", "127.0.0.1 localhost\n");
    for (String tool : List.of("kubelet", "containerd", "ctr", "ip")) {
      donor.tool(tool, "exit 0\n");
    }
    donor.tool("uname", "echo k8s-node4\n");
    donor.tool(
        "systemctl",
        """
        case $* in
          *FragmentPath*kubelet*) echo FragmentPath=/etc/systemd/system/kubelet.service ;;
          *ActiveState*containerd*) echo ActiveState=active ;;
          *) echo FragmentPath=/etc/systemd/system/containerd.service ;;
        esac
        """);
  }

  @Test
  void theDonorsNameInAStorageNetworkIsNeverCopied() {
    String name = "/etc/iscsi/initiatorname.iscsi";
    donor.file(name, "InitiatorName=iqn.2004-10.com.ubuntu:01:5c3e2a9d7b1f\n");
    donor.file("/etc/iscsi/iscsid.conf", "node.startup = automatic\n");

    Site.Extra folder = extra("/etc/iscsi");

    assertThat(folder.stays()).containsOnlyKeys(name);
    assertThat(folder.files())
        .extracting(ModelFile::path)
        .containsExactly("/etc/iscsi", "/etc/iscsi/iscsid.conf");
    assertThat(extra(name).trouble()).contains("belongs to this host alone");
  }

  @Test
  void aBinaryKeyAndAFileThatIsCalledAfterTheDonorStay() {
    donor.file("/etc/agent/tls.key", "0\u0001\u0002");
    donor.file("/etc/agent/k8s-node4.crt", "-----BEGIN CERTIFICATE-----\n");
    donor.file("/etc/agent/k8s-node40.crt", "-----BEGIN CERTIFICATE-----\n");
    donor.file("/etc/agent/repository.key", "-----BEGIN PGP PUBLIC KEY BLOCK-----\n");

    assertThat(extra("/etc/agent").stays())
        .containsOnlyKeys("/etc/agent/tls.key", "/etc/agent/k8s-node4.crt");
  }

  @Test
  void aNewHostNeedNotTrustTheCaOfEtcd() {
    String pem = "-----BEGIN CERTIFICATE-----\nQ29ycA\n-----END CERTIFICATE-----\n";
    donor.file("/usr/local/share/ca-certificates/etcd-ca.crt", pem);
    donor.file("/usr/local/share/ca-certificates/corp.crt", pem);
    donor.file("/etc/ssl/certs/ca-certificates.crt", pem);

    assertThat(site().trusted()).containsExactly("/usr/local/share/ca-certificates/corp.crt");
  }

  private Site.Extra extra(String path) {
    return Objects.requireNonNull(site(path).extras().get(path));
  }

  private Site site(String... extras) {
    return ModelProbe.read(donor, "k8s-node4", List.of(extras)).site();
  }
}
