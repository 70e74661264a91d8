package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.plan.etcd.EtcdCommands;
import io.kubegraft.problem.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// On a cluster of kubeadm, workloads with the names of its components run on a control plane, and
/// logins have a proxy.
@Story(
    minutes = 7,
    covers = "/processes.sh|/etcd-kind.sh|PodProxies|HostPodsProbe|/host-pods.sh|UnshownApiServers")
class NamesakesIT {
  private static final String FIRST = "k8s-node1";

  /// Their folder of programs has tools that leave a trace when they are run on the host.
  private static final String WORKLOADS =
      """
      set -e
      mkdir /srv/workload
      : >/srv/was-run
      for tool in sed ls cat etcdctl etcdutl; do
        printf '#!/bin/sh\\necho "$0" >>/srv/was-run\\nexit 1\\n' >/srv/workload/$tool
        chmod +x /srv/workload/$tool
      done
      for name in etcd kube-scheduler; do
        cp /bin/sleep /srv/workload/$name
        kubectl apply -f - <<END
      apiVersion: v1
      kind: Pod
      metadata: {name: $name, namespace: kube-system, labels: {component: $name, tier: control-plane}}
      spec:
        nodeName: k8s-node1
        tolerations: [{operator: Exists}]
        containers:
        - name: $name
          image: docker.io/library/busybox:1.35
          command: [$name, "77777"]
          volumeMounts:
          - {name: bin, mountPath: /usr/local/bin}
          - {name: lib, mountPath: /lib}
          - {name: lib64, mountPath: /lib64}
        volumes:
        - {name: bin, hostPath: {path: /srv/workload}}
        - {name: lib, hostPath: {path: /lib}}
        - {name: lib64, hostPath: {path: /lib64, type: DirectoryOrCreate}}
      END
      done
      kubectl -n kube-system wait --for=condition=Ready pod/etcd pod/kube-scheduler --timeout=90s
      """;

  @TempDir Path state;
  @TempDir Path folder;

  @Test
  void workloadsAreNeitherRunOnTheHostNorEndedAndNoProxyOfALoginReachesAPod(Lab lab) {
    lab.ofKubeadm();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    String three = controlPlanes(FIRST, "k8s-node2", "k8s-node3");
    Lab.HOSTS.forEach(host -> lab.must(host, "echo '10.200.70.11 k8s-api.lab' >>/etc/hosts"));
    lab.must(
        FIRST,
        "sed -i 's/^    image:/    env: [{name: no_proxy, value: its.own}]\\n&/'"
            + " /etc/kubernetes/manifests/kube-controller-manager.yaml");
    lab.must(FIRST, WORKLOADS);
    String workloads = workloads(lab);
    assertThat(workloads.lines()).hasSize(2);

    kubegraft.run("endpoint", "k8s-api.lab:6443", "--yes", "-i", three).mustBeOk();
    // kubeadm itself takes a pod with these labels for a member of etcd.
    LocalProgram.Ended refused = kubegraft.run("plan", "-i", three);
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    lab.follow(refused, "label pod");

    for (String host : Lab.HOSTS) {
      lab.must(
          host,
          """
          printf '%s\\n' https_proxy=http://127.0.0.1:9 HTTP_PROXY=http://127.0.0.1:9 \\
            KUBECONFIG=/nowhere ETCDCTL_USER=nobody >>/etc/environment
          """);
    }
    kubegraft.run("apply", "--yes", "-i", three).mustBeOk();

    assertThat(
            lab.must(
                "k8s-node2",
                "cd /etc/kubernetes/manifests; grep -i -e _proxy -e its.own *.yaml | tr -d ' '"))
        .isEqualTo(
            """
            kube-controller-manager.yaml:-name:no_proxy
            kube-controller-manager.yaml:value:its.own
            """);

    String advice =
        EtcdCommands.inPod(FIRST, "/etc/kubernetes/pki", "endpoint health --cluster")
            .inWords(Operator.unknown());
    assertThat(lab.in(Map.of(), List.of("bash", "-c", advice)).await().said())
        .contains("https://10.200.70.13:2379 is healthy");

    // So the removal has to restart the scheduler of the first.
    lab.must(
        FIRST,
        "sed -i 's#server: .*#server: https://10.200.70.13:6443#' /etc/kubernetes/scheduler.conf");
    String scheduler = lab.must(FIRST, "pgrep -f '^kube-scheduler --'");
    kubegraft.run("remove", "k8s-node3", "--accept-even", "--yes", "-i", three).mustBeOk();

    assertThat(lab.must(FIRST, "pgrep -f '^kube-scheduler --'")).isNotEqualTo(scheduler);
    assertThat(lab.must("k8s-node3", "pgrep -l 'kube|etcd' || :")).isEmpty();

    lab.off("k8s-node2");
    String two = controlPlanes(FIRST, "k8s-node2");
    kubegraft.run("recover", "--plan", "-i", two).mustBeOk();
    // Now the only etcd that runs there is the workload: the tools must come from the image.
    lab.must(FIRST, "cd /etc/kubernetes; mv manifests/etcd.yaml kubegraft-etcd.yaml");
    Lab.until(
        "the kubelet has ended etcd",
        Duration.ofSeconds(90),
        () -> lab.sh(FIRST, "pgrep -f '^etcd --'").exit() != 0);
    kubegraft.run("recover", "--confirm", FIRST, "-i", two).mustBeOk();

    assertThat(lab.nodes()).contains("k8s-node5");
    assertThat(workloads(lab)).isEqualTo(workloads);
    assertThat(lab.must(FIRST, "cat /srv/was-run; grep kubegraft-etcd /proc/mounts || :"))
        .isEmpty();
  }

  private static String workloads(Lab lab) {
    return lab.must(FIRST, "pgrep -af '^(etcd|kube-scheduler) 77777$'");
  }

  private String controlPlanes(String... names) {
    Path file = folder.resolve(names.length + ".ini");
    LocalProgram.write(
        file, LabInventories.grown(List.of(names), List.of(), List.of("k8s-node4", "k8s-node5")));
    return file.toString();
  }
}
