package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Workers leave that have a volume, that a DaemonSet names, and whose pod network is in trouble.
/// The commands that kubegraft advises are run as they are shown.
final class LeavingWorkers {
  private static final String WORKLOADS =
      """
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: spare}
      spec:
        capacity: {storage: 1Mi}
        accessModes: [ReadWriteOnce]
        local: {path: /opt}
        nodeAffinity:
          required:
            nodeSelectorTerms:
            - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [k8s-node5]}]
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: api}
      data: {KUBERNETES_SERVICE_HOST: 10.200.70.15}
      ---
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: shipper}
      spec:
        selector: {matchLabels: {app: shipper}}
        updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}
        template:
          metadata: {labels: {app: shipper}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: shipper
              image: docker.io/library/busybox:1.35
              command: [sleep, "86400"]
              envFrom: [{configMapRef: {name: api}}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: held, finalizers: [example.org/backup]}
      spec:
        nodeName: k8s-node5
        terminationGracePeriodSeconds: 1
        containers: [{name: held, image: "docker.io/library/busybox:1.35", command: [sleep, "86400"]}]
      """;

  private final Path state;

  LeavingWorkers(Path state) {
    this.state = state;
  }

  void tell(Lab lab) {
    lab.anew();
    lab.must(Lab.CONTROL_PLANE, "kubectl apply -f - <<'END'\n" + WORKLOADS + "END\n");

    LocalProgram.Ended refused = remove(lab, "k8s-node5", "--force");
    assertThat(refused.exit()).as("%s", refused).isEqualTo(4);
    lab.follow(refused, "patch configmap api", "rollout restart", "delete pv spare");
    lab.kubectl("rollout", "status", "daemonset/shipper", "--timeout=90s");

    LocalProgram.Ended held = remove(lab, "k8s-node5", "--force", "--drain-timeout", "20");
    assertThat(held.said()).contains("example.org/backup").doesNotContain("poddisruptionbudgets");
    lab.follow(held, "patch pod held");

    // As Calico's does, it asks the API through the local proxy.
    whenAPodGoes(
        lab, "k8s-node5", "(exec 3<>/dev/tcp/127.0.0.1/6443) && touch /run/asked || exit 1");
    assertThat(remove(lab, "k8s-node5").mustBeOk()).doesNotContain("did not release");
    lab.must("k8s-node5", "test -e /run/asked");
    assertClean(lab, "k8s-node5");

    whenAPodGoes(lab, "k8s-node4", "systemctl is-active --quiet kubelet || exec sleep 600");
    assertThat(remove(lab, "k8s-node4").mustBeOk().replaceAll("\\s+", " "))
        .contains("removed without the plugin", "default/shipper-", "no response in time");
    assertClean(lab, "k8s-node4");
  }

  private LocalProgram.Ended remove(Lab lab, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of("remove", "--yes", "--accept-pending", "-i", "examples/1-start.ini"));
    words.addAll(List.of(more));
    return new Kubegraft(lab, state).run(words.toArray(String[]::new));
  }

  private static void whenAPodGoes(Lab lab, String host, String command) {
    lab.must(
        host,
        """
        cd /opt/cni/bin && mv bridge bridge.real && cat >bridge <<'END' && chmod +x bridge
        #!/bin/bash
        if [ "$CNI_COMMAND" = DEL ]; then %s; fi
        exec /opt/cni/bin/bridge.real
        END
        """
            .formatted(command));
  }

  private static void assertClean(Lab lab, String host) {
    assertThat(
            lab.must(
                    host,
                    "crictl pods -q; ip netns; ls -A /etc/cni/net.d /etc/kubernetes/* 2>/dev/null | grep -v :; true")
                .strip())
        .isEmpty();
  }
}
