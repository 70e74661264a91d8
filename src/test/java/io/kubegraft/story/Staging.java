package io.kubegraft.story;

import java.util.Map;

/// Observations that show what `--stage` has done, and what it has left alone.
final class Staging {
  private Staging() {}

  static Iterable<String> hosts(Kubegraft kubegraft, String inventory) {
    return Kubegraft.json(kubegraft.run("status", "-o", "json", "-i", inventory).mustBeOk())
        .path("staged")
        .properties()
        .stream()
        .map(Map.Entry::getKey)
        .toList();
  }

  static String whatRuns(Lab lab) {
    return lab.kubectl("get", "nodes,pods,secrets,configmaps", "-A", "-o", "name")
        + lab.must(
            "k8s-node1",
            "pgrep -x 'etcd|kube-apiserver|kubelet|containerd'; ls /etc/ssl/etcd/ssl /etc/kubernetes/pki/etcd; kubelet --version");
  }
}
