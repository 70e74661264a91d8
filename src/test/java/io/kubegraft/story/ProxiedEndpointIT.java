package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that was made in a shell with a proxy gets an endpoint. Nobody answers at the proxy's
/// address, so a program that asks it stands still.
@Story(
    minutes = 2,
    covers =
        "Detours|NoProxy|proxied.sh|hosts-template.sh|ProxiedProbe|HostsTemplate"
            + "|ProxyVariables")
class ProxiedEndpointIT {
  private static final String NAME = "k8s-api.local";
  private static final String PROXY = "HTTPS_PROXY=http://127.0.0.1:9 NO_PROXY=10.0.0.0/8";
  private static final String TEMPLATE = "/etc/cloud/templates/hosts.debian.tmpl";

  @TempDir Path state;

  @AfterEach
  void others(Lab lab) {
    lab.resetAfterwards();
  }

  @Test
  void itIsRefusedUntilTheAdviceWasFollowedAndThenServicesWork(Lab lab) {
    lab.ofKubeadm();
    Kubegraft kubegraft = new Kubegraft(lab, state);
    Path inventory = state.resolve("inventory.ini");
    LocalProgram.write(inventory, kubegraft.run("inventory", "10.200.70.11").mustBeOk());
    lab.must(
        Lab.CONTROL_PLANE,
        "kubectl -n kube-system set env daemonset/kube-proxy %s && kubectl -n kube-system rollout status daemonset/kube-proxy"
            .formatted(PROXY));
    lab.must(
        "k8s-node4",
        "printf '%%s\\n' %s >>/etc/default/kubelet && systemctl restart kubelet".formatted(PROXY));
    lab.must(
        "k8s-node5",
        "mkdir -p /etc/cloud/templates && echo '# From %1$s' >>/etc/hosts && cp /etc/hosts %1$s"
            .formatted(TEMPLATE));
    for (String host : lab.nodes()) {
      lab.must(host, "echo '10.200.70.11 %s' >>/etc/hosts".formatted(NAME));
    }
    String[] endpoint = {"endpoint", NAME + ":6443", "--yes", "-i", inventory.toString()};

    LocalProgram.Ended refused = kubegraft.run(endpoint);

    assertThat(refused.oneLine())
        .contains("kube-proxy on k8s-node1", "kubelet on k8s-node4", "on k8s-node5, cloud-init");
    lab.must("k8s-node4", "sed -i '/^NO_PROXY/s/$/,%s/' /etc/default/kubelet".formatted(NAME));
    for (String advice : List.of("set env", "rollout status", "restart kubelet", TEMPLATE)) {
      lab.shell(refused.advice(advice));
    }
    lab.must("k8s-node5", "cat %s >/etc/hosts".formatted(TEMPLATE));

    kubegraft.run(endpoint).mustBeOk();

    assertThat(lab.must("k8s-node4", "grep server: /etc/kubernetes/kubelet.conf")).contains(NAME);
    Instant changed = Instant.now();
    String[] lease = {
      "-n", "kube-node-lease", "get", "lease", "k8s-node4", "-ojsonpath={.spec.renewTime}"
    };
    Lab.until(
        "its kubelet reaches the API",
        Duration.ofMinutes(1),
        () -> Instant.parse(lab.kubectl(lease).strip()).isAfter(changed));
    String dns =
        lab.kubectl(
            "-n",
            "kube-system",
            "expose",
            "deployment/coredns",
            "--name=later",
            "--port=8080",
            "-o",
            "jsonpath={.spec.clusterIP}");
    Lab.until(
        "a new Service answers",
        Duration.ofMinutes(1),
        () ->
            lab.sh("k8s-node5", "curl -fsS -m 2 http://%s:8080/health".formatted(dns.strip()))
                    .exit()
                == 0);
  }
}
