package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.plan.step.Action.CopyNodeFiles;
import io.kubegraft.plan.step.Identity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A worker that somebody joined by hand, with the packages of Kubernetes and of Docker: programs
/// in one folder, units among the system's, and the kubelet's configuration where kubeadm writes
/// it.
@Tag("integration")
class PackagedNodeTest {
  private static final String OPTIONS = "/etc/default/kubelet";

  @TempDir private Path root;
  private RootedHost donor;

  @BeforeEach
  void aWorkerOfPackages() {
    assumeTrue(System.getProperty("user.name").equals("root"), "files are given owners");
    donor = new RootedHost("k8s-node4", root.resolve("donor"));
    String programs = donor.path("/usr/local/bin").toString();
    String units = donor.path("/usr/local/units").toString();
    for (String program : List.of("kubelet", "kubeadm", "containerd", "runc")) {
      donor.tool(program, "exit 0\n");
    }
    donor.file(
        "/usr/local/units/kubelet.service", "[Service]\nExecStart=" + programs + "/kubelet\n");
    donor.file(
        "/usr/local/units/kubelet.service.d/10-kubeadm.conf",
        """
        [Service]
        Environment="KUBELET_CONFIG_ARGS=--config=%s"
        EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
        EnvironmentFile=-/etc/default/kubelet
        ExecStart=
        ExecStart=%s/kubelet $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
        """
            .formatted(donor.path("/var/lib/kubelet/config.yaml"), programs));
    donor.file(
        "/usr/local/units/containerd.service",
        "[Service]\nExecStart=" + programs + "/containerd\n");
    donor.file("/etc/containerd/config.toml", "version = 2\n");
    donor.file("/etc/kubernetes/kubelet.conf", "  server: https://10.200.70.11:6443\n");
    donor.file(
        "/var/lib/kubelet/config.yaml",
        """
        authentication:
          x509:
            clientCAFile: /etc/kubernetes/pki/ca.crt
        containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
        failSwapOn: false
        """);
    donor.tool(
        "systemctl",
        """
        case $* in
          'cat kubelet.service') cat %1$s/kubelet.service %1$s/kubelet.service.d/10-kubeadm.conf ;;
          *FragmentPath*kubelet*) echo FragmentPath=%1$s/kubelet.service ;;
          *DropInPaths*kubelet*) echo DropInPaths=%1$s/kubelet.service.d/10-kubeadm.conf ;;
          *ActiveState*containerd*) echo ActiveState=active ;;
          *FragmentPath*containerd*) echo FragmentPath=%1$s/containerd.service ;;
        esac
        """
            .formatted(units));
  }

  @Test
  void whatItIsMadeOfIsFound() {
    NodeModel model = ModelProbe.read(donor, "k8s-node4");

    assertThat(model.files().stream().map(NodeModel.ModelFile::path))
        .contains(
            "/usr/local/bin/kubelet",
            "/usr/local/bin/containerd",
            "/usr/local/units/kubelet.service",
            "/usr/local/units/kubelet.service.d/10-kubeadm.conf",
            "/usr/local/units/containerd.service",
            "/etc/containerd/config.toml")
        .doesNotContain("/var/lib/kubelet/config.yaml");
    assertThat(model.packages()).isEmpty();
    assertThat(model.settings().swapTaken()).isTrue();
    assertThat(model.joinConfig())
        .hasValueSatisfying(text ->
            assertThat(text)
                .contains(
                    "caCertPath: /etc/kubernetes/pki/ca.crt",
                    "criSocket: \"unix:///run/containerd/containerd.sock\""));
  }

  @Test
  void itsTaintStandsInTheFileForTheOperatorsFlags() {
    RootedHost newcomer = new RootedHost("k8s-node6", root.resolve("newcomer"));
    newcomer.tool("systemctl", "exit 0\n");
    newcomer.file("/etc/hosts", "127.0.0.1 localhost\n");
    CopyNodeFiles action =
        new CopyNodeFiles(
            "k8s-node4",
            new Identity(List.of("k8s-node4"), List.of("10.200.70.14")),
            new Identity(List.of("k8s-node6"), List.of("10.200.70.16")),
            Map.of("disk", "ssd"),
            List.of(),
            List.of(),
            List.of());
    NodeFiles files =
        new NodeFiles(new CopyRoutes(Map.of()), new DonorFiles(), donor, newcomer, action);

    assertThat(files.check()).isFalse();
    files.act((_, _, _) -> {});

    assertThat(newcomer.text(OPTIONS))
        .startsWith("KUBELET_EXTRA_ARGS=\"--node-labels=disk=ssd --register-with-taints=kubegraft");
  }
}
