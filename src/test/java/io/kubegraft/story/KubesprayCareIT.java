package io.kubegraft.story;

/// The story of care with etcd as a service.
@Story(minutes = 35, covers = "[bB]ackup|[rR]eboot|Restore|Defrag|Rebuild|plan/store/")
class KubesprayCareIT extends CareStory {
  @Override
  void begin(Lab lab, Kubegraft kubegraft) {
    GrownSnapshot.bootWithSpareHost(lab, kubegraft);
  }
}
