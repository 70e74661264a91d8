package io.kubegraft.story;

import java.util.List;

/// The step kinds in which each story kills kubegraft. A kill costs a new JVM and two plans, so a
/// kind has one owner, or one for each etcd layout where its code differs. The model covers the
/// combinations.
enum KillPoints {
  GROWTH(
      Layout.SERVICE,
      "runtime etcd-certificates etcd-files snapshot learner promote etcd-env shared join finish proxy apiserver"),
  CREATION(Layout.SERVICE, "upload etcd-ca cluster-keys etcd-bootstrap init manifest bootstrapped"),
  CREATION_FROM_BACKUP(Layout.SERVICE, "restore-files etcd-restore adopt"),
  CREATION_BY_CHART(Layout.SERVICE, "chart"),
  PROMOTION(Layout.SERVICE, "promote-worker"),
  DEMOTION(Layout.SERVICE, "demote mark-worker"),
  REMOVAL(Layout.SERVICE, "drain etcd-remove etcd-clean delete clean"),
  REPLACEMENT(Layout.SERVICE, "etcd-preflight cordon cluster-info"),
  UPGRADE_STAGING(Layout.SERVICE, "release programs"),
  UPGRADE(Layout.SERVICE, "new-etcd control-plane new-coredns new-containerd new-kubelet uncordon"),
  ONLY_MEMBER_UPGRADE(Layout.SINGLE_SERVICE, "new-etcd"),
  RESTORE(Layout.SERVICE, "etcd-start control-plane-on node-restart"),
  REBUILD(Layout.SERVICE, "etcd-aside"),
  REVIVAL(Layout.SERVICE, "revive"),
  ENDPOINT(Layout.POD, "certificate endpoint kube-proxy kubeadm-config"),
  STACKED_GROWTH(Layout.POD, "snapshot join"),
  STACKED_PROMOTION(Layout.POD, "promote-worker"),
  STACKED_DEMOTION(Layout.POD, "demote etcd-clean"),
  STACKED_REPLACEMENT(Layout.POD, "etcd-remove"),
  STACKED_REMOVAL(Layout.POD, "stop clean"),
  ADDRESS_SHARING(Layout.POD, "haproxy share-address"),
  ADDRESS_RELEASE(Layout.POD, "leave-address"),
  STACKED_UPGRADE(Layout.POD, "new-etcd"),
  SINGLE_UPGRADE(Layout.SINGLE_POD, "new-etcd control-plane new-kubelet"),
  STACKED_RESTORE(Layout.POD, "etcd-start control-plane-on"),
  STACKED_REBUILD(Layout.POD, "etcd-aside pod-learner"),
  STACKED_REVIVAL(Layout.POD, "revive");

  enum Layout {
    SERVICE,
    POD,
    /// With a single member, the next run may find no API.
    SINGLE_SERVICE,
    SINGLE_POD
  }

  private final Layout layout;
  private final String kinds;

  KillPoints(Layout layout, String kinds) {
    this.layout = layout;
    this.kinds = kinds;
  }

  Layout layout() {
    return layout;
  }

  List<String> kinds() {
    return List.of(kinds.split(" "));
  }
}
