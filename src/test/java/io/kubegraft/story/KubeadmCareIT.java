package io.kubegraft.story;

/// The story of care with etcd in pods.
@Story(
    minutes = 16,
    covers =
        "[bB]ackup|Restore|Defrag|Rebuild|plan/store/|observe/etcd/|MemberProbe|/member.sh"
            + "|Rollback|DetachedScript|detached.sh")
class KubeadmCareIT extends CareStory {
  @Override
  void begin(Lab lab, Kubegraft kubegraft) {
    lab.ofKubeadm();
    String inventory = inventory(lab, "k8s-node4", "k8s-node5");
    kubegraft
        .run("endpoint", "k8s-api.local:6443", "--local-proxy", "--yes", "-i", inventory)
        .mustBeOk();
    kubegraft.run("apply", "--yes", "-i", inventory).mustBeOk();
  }
}
