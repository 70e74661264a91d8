package io.kubegraft.graft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.graft.RootedHost;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.join.DonorFiles;
import io.kubegraft.observe.host.DiskProbe;
import io.kubegraft.observe.host.ModelProbe;
import io.kubegraft.plan.Clusters;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.Specs;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A control plane of Kubespray v2.31 is read, the first worker planned after it, and its files
/// brought to a blank host, by the scripts themselves; then held against those of the worker that
/// Kubespray made in the same cluster.
@Tag("integration")
class FirstWorkerFilesTest {
  /// Of the worker's recorded files those that are no node files of kubegraft's: kubeadm, the
  /// kubelet, `prepare` and `finish` write them.
  private static final List<String> OF_OTHERS =
      List.of(
          "/etc/kubernetes/kubeadm-client.conf",
          "/etc/kubernetes/kubelet.conf",
          "/etc/hosts",
          "/etc/resolv.conf",
          "/etc/sysctl.conf",
          "/etc/systemd/logind.conf.d/99-kubelet.conf");

  private static final String NGINX = "/etc/nginx/nginx.conf";
  private static final String MANIFEST = "/etc/kubernetes/manifests/nginx-proxy.yml";

  @TempDir private Path root;
  private RootedHost donor;
  private RootedHost newcomer;

  @BeforeEach
  void aControlPlaneAndABlankHost() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"), "files are given owners");
    donor = new RootedHost("k8s-node1", root.resolve("donor"));
    newcomer = new RootedHost("k8s-node6", root.resolve("newcomer"));
    worker("k8s-node1", "10.200.70.11").entrySet().stream()
        .filter(file -> !file.getKey().contains("nginx"))
        .filter(file -> !file.getKey().endsWith("/kubeadm-client.conf"))
        .forEach(file -> donor.file(file.getKey(), file.getValue()));
    for (String pod : List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
      donor.file("/etc/kubernetes/manifests/" + pod + ".yaml", recorded(pod + ".yaml"));
    }
    donor.file(
        "/etc/kubernetes/kubeadm-config.yaml",
        """
        kind: InitConfiguration
        nodeRegistration:
          criSocket: unix:///var/run/containerd/containerd.sock
        patches:
          directory: /etc/kubernetes/patches
        ---
        kind: ClusterConfiguration
        """);
    for (String own :
        List.of(
            "/etc/kubernetes/admin.conf",
            "/etc/kubernetes/super-admin.conf",
            "/etc/kubernetes/scheduler.conf",
            "/etc/kubernetes/kubescheduler-config.yaml",
            "/etc/kubernetes/kubeadm-images.yaml",
            "/etc/kubernetes/audit-policy/apiserver-audit-policy.yaml",
            "/etc/kubernetes/ssl/secrets_encryption.yaml",
            "/etc/kubernetes/ssl/ca.key",
            "/etc/kubernetes/ssl/sa.key",
            "/etc/etcd.env",
            "/etc/ssl/etcd/ssl/ca-key.pem",
            "/etc/systemd/system/etcd.service",
            "/usr/local/share/ca-certificates/etcd-ca.crt",
            "/etc/bash_completion.d/kubectl.sh",
            "/root/.kube/config")) {
      donor.file(own, "its own\n");
    }
    kubeProxyAsks("https://127.0.0.1:6443");
    for (String program : List.of("kubelet", "containerd", "runc", "etcd", "etcdctl", "kubectl")) {
      donor.tool(program, "exit 0\n");
    }
    donor.tool("kubeadm", "echo v1.34.4\n");
    donor.tool(
        "systemctl",
        """
        case $* in
          'cat kubelet.service') cat /etc/systemd/system/kubelet.service ;;
          *FragmentPath*kubelet*) echo FragmentPath=/etc/systemd/system/kubelet.service ;;
          *ActiveState*containerd*) echo ActiveState=active ;;
          *) echo FragmentPath=/etc/systemd/system/containerd.service ;;
        esac
        """);
    donor.tool(
        "ctr",
        """
        for i in registry.k8s.io/pause:3.10.1 r.example/library/nginx:1.28.2-alpine docker.io/library/nginx:9; do
          echo "$i type sha256:aa complete (2/2) 1 MiB/1 MiB true"
        done
        """);
    newcomer.tool("systemctl", "exit 0\n");
    newcomer.file("/etc/hosts", "127.0.0.1 localhost\n");
  }

  private void kubeProxyAsks(String server) {
    donor.file(
        "/var/lib/kubelet/pods/7f/volumes/kubernetes.io~configmap/kube-proxy/kubeconfig.conf",
        "clusters:\n- cluster:\n    server: " + server + "\n");
  }

  @Test
  void theFirstWorkerGetsTheFilesThatKubesprayGivesToWorkersAndNoOthers() throws IOException {
    bring();
    Map<String, String> kubesprays = worker("k8s-node6", "10.200.70.16");
    OF_OTHERS.forEach(kubesprays::remove);
    Map<String, String> found = files(newcomer);
    found.remove("/etc/hosts");

    assertThat(found.keySet()).isEqualTo(kubesprays.keySet());
    assertThat(found.get("/etc/kubernetes/kubelet.env"))
        .contains("--register-with-taints=kubegraft.io/grafting=:NoSchedule");
    found.computeIfPresent(
        "/etc/kubernetes/kubelet.env",
        (_, text) -> text.replaceAll(" --register-with-taints=[^\"]*", ""));
    for (Map<String, String> files : List.of(found, kubesprays)) {
      files.remove(NGINX);
      files.remove(MANIFEST);
    }
    assertThat(found).isEqualTo(kubesprays);
  }

  @Test
  void itsProxyIsReadAsKubespraysIsAndPointsToTheApiServers() throws IOException {
    bring();

    assertThat(DiskProbe.read(newcomer))
        .isInstanceOfSatisfying(
            OnHost.Files.class,
            files -> assertThat(files.upstreams()).containsExactly("10.200.70.11:6443"));
    assertThat(newcomer.text(MANIFEST)).contains("image: r.example/library/nginx:1.28.2-alpine\n");
    assertThat(modes(newcomer, "/etc/nginx", NGINX, MANIFEST))
        .containsExactly("rwx------", "rwxr-xr-x", "rw-r-----");
  }

  @Test
  void itGetsCalicoctlWithAWorkersKubeconfigAndNoHelm() {
    donor.file("/usr/local/bin/calicoctl.sh", "KUBECONFIG=/etc/kubernetes/admin.conf calicoctl\n");
    donor.file("/usr/local/bin/helm", "helm");

    bring();

    assertThat(newcomer.text("/usr/local/bin/calicoctl.sh"))
        .isEqualTo("KUBECONFIG=/etc/cni/net.d/calico-kubeconfig calicoctl\n");
    assertThat(newcomer.has("/usr/local/bin/helm")).isFalse();
  }

  @Test
  void aSecondTimeThereIsNothingToDo() {
    Action.CopyNodeFiles files = bring();

    assertThat(
            new NodeFiles(new CopyRoutes(Map.of()), new DonorFiles(), donor, newcomer, files)
                .check())
        .isTrue();
  }

  @Test
  void itJoinsInTheWordsOfTheCluster() {
    assertThat(ModelProbe.read(donor, "k8s-node1").joinConfig())
        .contains(
            """
            kind: JoinConfiguration
            caCertPath: /etc/kubernetes/ssl/ca.crt
            patches: {directory: /etc/kubernetes/patches}
            nodeRegistration: {criSocket: "unix:///var/run/containerd/containerd.sock"}
            """);
  }

  @Test
  void theNextWorkerIsModelledOnTheFirst() {
    bring();
    newcomer.tool("systemctl", donor.text("/usr/local/bin/systemctl").replace("donor", "newcomer"));
    newcomer.file("/etc/kubernetes/kubelet.conf", "    server: https://localhost:6443\n");

    NodeModel model = ModelProbe.read(newcomer, "k8s-node6");

    assertThat(model.controlPlane()).isEmpty();
    assertThat(model.files().stream().map(NodeModel.ModelFile::path)).contains(NGINX, MANIFEST);
    assertThat(model.startImages()).contains("r.example/library/nginx:1.28.2-alpine");
  }

  /// As the plan has it.
  private Action.CopyNodeFiles bring() {
    Clusters cluster = new Clusters().seen("k8s-node6", 16);
    cluster.nodes.remove("k8s-node4");
    cluster.nodes.remove("k8s-node5");
    cluster.models.put("k8s-node1", ModelProbe.read(donor, "k8s-node1"));
    Plan plan =
        Planner.plan(
            Specs.workers("k8s-node6 ip=10.200.70.16"),
            cluster.state(),
            cluster.models(),
            Scope.everything());
    assertThat(plan.leftOut()).isEmpty();
    Action.CopyNodeFiles files =
        plan.steps().stream()
            .map(step -> step.action())
            .filter(Action.CopyNodeFiles.class::isInstance)
            .map(Action.CopyNodeFiles.class::cast)
            .findFirst()
            .orElseThrow();
    NodeFiles work =
        new NodeFiles(new CopyRoutes(Map.of()), new DonorFiles(), donor, newcomer, files);
    assertThat(work.check()).isFalse();
    work.act((_, _, _) -> {});
    work.verify((_, _, _) -> {});
    return files;
  }

  private static List<String> modes(RootedHost host, String... paths) throws IOException {
    List<String> modes = new java.util.ArrayList<>();
    for (String path : paths) {
      modes.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(host.path(path))));
    }
    return modes;
  }

  /// Below /etc.
  private static Map<String, String> files(RootedHost host) throws IOException {
    try (Stream<Path> files = Files.walk(host.path("/etc"))) {
      return files
          .filter(Files::isRegularFile)
          .collect(
              Collectors.toMap(
                  file -> "/etc/" + host.path("/etc").relativize(file),
                  FirstWorkerFilesTest::read,
                  (a, _) -> a,
                  TreeMap::new));
    }
  }

  /// The worker's files, as they would be on this host.
  private static Map<String, String> worker(String name, String address) throws IOException {
    Path folder = resources().resolve("worker");
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .collect(
              Collectors.toMap(
                  file -> "/" + folder.relativize(file),
                  file -> read(file).replace("k8s-node4", name).replace("10.200.71.14", address),
                  (a, _) -> a,
                  TreeMap::new));
    }
  }

  private static String recorded(String name) {
    return read(resources().resolve(name));
  }

  private static Path resources() {
    try {
      return Path.of(
          java.util.Objects.requireNonNull(ModelProbe.class.getResource("kubespray-2.31")).toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
