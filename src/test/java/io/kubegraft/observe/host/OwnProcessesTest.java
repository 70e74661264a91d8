package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Script;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// processes.sh and etcd-kind.sh, on control groups as kernels show them.
class OwnProcessesTest {
  private static final String HASH = "0123456789abcdef0123456789abcdef";
  private static final String UUID = "5f0c1a2b-7c1e-4b0a-9d55-0123456789ab";
  private static final String MANIFESTS = "/etc/kubernetes/manifests/";

  @TempDir private Path folder;
  private RootedHost host;

  @BeforeEach
  void aControlPlane() {
    host = new RootedHost("node1", folder);
    host.tool("systemctl", "echo MainPID=0");
    host.file(
        MANIFESTS + "etcd.yaml",
        "metadata:\n  name: etcd\nspec:\n  containers:\n  - image: own.example/etcd:3.6@sha256:ab\n");
  }

  private void etcd(int number, String groups, String uid, String pod) {
    host.process(number, "/usr/local/bin/etcd", "--cert-file=/etc/kubernetes/pki/etcd/server.crt");
    host.file(
        "/proc/" + number + "/cgroup",
        groups.replace("U_ID", uid.replace('-', '_')).replace("UID", uid) + "\n");
    if (!pod.isEmpty()) {
      host.file("/var/log/pods/kube-system_" + pod + "_" + uid + "/etcd/0.log", "");
    }
  }

  private String run(String script) {
    return host.must(
            "set -eu\n" + Script.of("test", "observe/host/etcd-kind.sh").text() + script,
            Duration.ofSeconds(30))
        .strip();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0::/kubepods.slice/kubepods-burstable.slice/kubepods-burstable-podU_ID.slice/cri-containerd-c1.scope",
        "0::/kubepods.slice/kubepods-podU_ID.slice/crio-c1.scope/container",
        "0::/kubepods/burstable/podUID/c1",
        "12:rdma:/docker/" + HASH + HASH + "\n4:cpu:/kubepods/podUID/c1",
        "12:rdma:/\n4:cpu,cpuacct:/kubepods/podUID/c1\n1:name=systemd:/kubepods/podUID/c1\n0::/system.slice/containerd.service",
        "0::/system.slice/containerd.service/kubepods-burstable-podU_ID.slice:cri-containerd:c1",
        "0::/lxc.payload.k8s-pod1/kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-podU_ID.slice/c1"
      })
  void aWorkloadIsNotTakenWhateverItIsCalled(String groups) {
    etcd(7, groups, UUID, "etcd-node1");
    etcd(8, groups, HASH, "etcd-node1");

    assertThat(run("pod_processes etcd")).isEqualTo("8");
    assertThat(run("uid_processes " + UUID)).isEqualTo("7");
    assertThat(run("pod_logs etcd")).contains(HASH).doesNotContain(UUID);
  }

  /// As with `cgroupsPerQOS: false`.
  @ParameterizedTest
  @ValueSource(strings = {"0::/k8s.io/ID", "0::/system.slice/crio-ID.scope/container"})
  void wherePodsHaveNoControlGroupsTheKubeletsLinksTellWhoseAContainerIs(String groups)
      throws IOException {
    Files.createDirectories(host.path("/var/log/containers"));
    for (int number : new int[] {7, 8, 9}) {
      String uid = number == 7 ? UUID : HASH;
      String container = String.valueOf(number).repeat(64);
      etcd(number, groups.replace("ID", container), uid, "etcd-node1");
      // The last one is a container that no kubelet has started.
      if (number < 9) {
        Files.createSymbolicLink(
            host.path("/var/log/containers/etcd-node1_kube-system_etcd-" + container + ".log"),
            Path.of("/var/log/pods/kube-system_etcd-node1_" + uid + "/etcd/0.log"));
      }
    }

    assertThat(run("pod_processes etcd")).isEqualTo("8");
    assertThat(run("uid_processes " + UUID)).isEqualTo("7");
  }

  @Tag("integration")
  @Test
  void busyboxFindsTheSame() {
    assumeTrue(LocalHost.has("busybox"));
    host.workload(7, "etcd");
    host.process(8, "etcd");
    for (String tool : "tr head grep sed find id".split(" ")) {
      host.tool(tool, "exec busybox " + tool + " \"$@\"");
    }

    assertThat(
            run(
                "busybox sh -c "
                    + Shell.quote(
                        Script.of("test", "observe/host/processes.sh").text()
                            + "main_processes etcd")))
        .isEqualTo("8");
  }

  @Test
  void theStaticPodsOfAClusterInAPodOrInAContainerAreNotTaken() {
    etcd(7, "0::/kubepods/pod" + UUID + "/c1/kubepods/podUID/c2", HASH, "etcd-node1");
    etcd(8, "0::/system.slice/docker-c1.scope/kubepods/podUID/c2", HASH.replace('0', 'f'), "");
    host.file("/proc/8/status", "NSpid:\t8\t700\t1\n");
    etcd(9, "0::/system.slice/other.service", HASH, "");

    assertThat(run("main_processes etcd")).isEmpty();
  }

  @Tag("integration")
  @Test
  void aControlGroupThatAUserHasMadeIsNoPod() throws IOException {
    assumeTrue(System.getProperty("user.name").equals("root"));
    etcd(7, "0::/user.slice/kubepods/podUID/c1", HASH, "etcd-node1");
    Path group = host.file("/sys/fs/cgroup/user.slice/kubepods/pod" + HASH + "/c1/tasks", "");
    Files.setAttribute(group.resolveSibling("."), "unix:uid", 1000);

    assertThat(run("pod_processes etcd")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"etcd-events", "my-etcd"})
  void anotherStaticPodOfTheSameProgramIsNotTaken(String name) {
    host.file(MANIFESTS + "other.yaml", "metadata:\n    name: '" + name + "'\nspec:\n");
    etcd(7, "0::/kubepods/podUID/c1", HASH, name + "-node1");

    assertThat(run("pod_processes etcd")).isEmpty();
  }

  @Test
  void aManifestMayChooseItsPodsNameAndUid() {
    host.file(MANIFESTS + "etcd.yaml", "metadata:\n  name: store\n  uid: " + UUID + "\nspec:\n");
    etcd(7, "0::/kubepods.slice/kubepods-podU_ID.slice/c1", UUID, "store-node1");

    assertThat(run("pod_processes etcd")).isEqualTo("7");
  }

  @Test
  void etcdIsStoppedWithoutRuntimeKubeletOrLogsAndAWorkloadGoesOn() {
    host.workload(7, "etcd");
    host.process(8, "etcd");

    run("etcd_runs; etcd_stop; etcd_is_off");

    assertThat(host.has("/proc/7")).isTrue();
    assertThat(host.has("/proc/8")).isFalse();
  }

  /// The host stops a script with SIGTERM when kubegraft is killed, and nobody reads its output.
  @ParameterizedTest
  @ValueSource(strings = {"sh", "bash"})
  void anApiServerThatLingersIsKilledAlsoWhenTheScriptIsStopped(String shell) throws Exception {
    Process server =
        new ProcessBuilder(
                "sh", "-c", "trap 'echo stopping' TERM; echo up; while :; do sleep 0.1; done")
            .start();
    try (BufferedReader log = server.inputReader()) {
      assertThat(log.readLine()).isEqualTo("up");
      String stop =
          """
          pod_processes() { echo %s; }
          is_program() { kill -0 "$1"; }
          in_static_pod() { :; }
          end_pod kube-apiserver 3000
          """
              .formatted(server.pid());
      Process script =
          new ProcessBuilder(
                  shell, "-euc", Script.of("test", "observe/host/processes.sh").text() + stop)
              .start();
      script.getErrorStream().close();
      assertThat(log.readLine()).isEqualTo("stopping");

      Stream.concat(script.descendants(), Stream.of(script.toHandle()))
          .toList()
          .forEach(ProcessHandle::destroy);

      assertThat(server.waitFor(30, TimeUnit.SECONDS)).isTrue();
      assertThat(server.exitValue()).isEqualTo(128 + 9);
    } finally {
      server.destroyForcibly();
    }
  }

  private void programs(String root, String says) {
    for (String program : "etcd etcdctl sed".split(" ")) {
      Path file = host.file(root + "/usr/local/bin/" + program, "#!/bin/sh\necho " + says);
      assertThat(file.toFile().setExecutable(true)).isTrue();
    }
  }

  @Test
  void theToolsAreThoseOfTheStaticPodAndNothingElseOfItIsRun() {
    host.workload(7, "etcd");
    programs("/proc/7/root", "workload");
    host.process(8, "etcd");
    programs("/proc/8/root", "own");

    assertThat(run("etcd_tools; $etcdctl | sed s/own/OWN/")).isEqualTo("OWN");
    assertThat(run("etcd_copy; etcd_stop; $etcdctl")).isEqualTo("own");
  }

  @Test
  void whereItsPodDoesNotRunTheToolsAreThoseOfTheManifestsImage() {
    host.workload(7, "etcd");
    programs("/proc/7/root", "workload");
    programs("/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs/snapshots/1/fs", "layer");
    programs("/var/image", "own");
    host.tool("ctr", "exit 1");
    assertThat(run("etcd_copy 2>&1 || :")).contains("does not have its image own.example/etcd");

    host.tool(
        "ctr",
        """
        for at; do :; done
        case $* in
          *" mount own.example/etcd@sha256:ab "*) cp -R /var/image/usr "$at" ;;
          *" unmount "*) rm -r "$at/usr" ;;
          *) exit 1 ;;
        esac
        """);

    assertThat(run("etcd_copy; $etcdctl")).isEqualTo("own");
    assertThat(host.path("/run/")).isEmptyDirectory();
  }
}
