package io.kubegraft.observe.host;

/// Shell functions by which etcd is read, stopped and started on its host, whether it is a service
/// there or kubeadm's pod.
public final class EtcdKind {
  private EtcdKind() {}

  public static String functions() {
    return OwnProcesses.functions() + RuntimeKind.functions() + Script.named("etcd-kind.sh");
  }
}
