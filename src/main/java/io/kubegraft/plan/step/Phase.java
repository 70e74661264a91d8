package io.kubegraft.plan.step;

import java.util.Locale;

/// The parts of a plan, in the order in which a person would do them by hand. Where hosts are
/// removed the order is that of their steps: whoever is down leaves etcd first.
///
/// A new one needs its place: up to `FINISH` it is of growth, from `CORDON` on of a removal.
///
/// A step needs only steps of earlier parts, or steps that stand before it in its own. A run need
/// not wait for a whole part: each step begins when those that it names are done.
public enum Phase {
  PREPARE("Prepare", true),
  ETCD("etcd", false),
  CONTROL_PLANES("Control planes", false),
  ADDONS("Pod network and add-ons", false),
  WORKERS("Workers", true),
  SERVICES("Services", true),
  PROXIES("Local proxies", true),
  SHARED_ADDRESS("API load balancing", false),
  API_SERVERS("Existing API servers", false),
  ENDPOINT("New control plane endpoint", true),
  FINISH("Finish and verify", true),
  NODE_CERTIFICATES("Worker certificates", true),
  CERTIFICATES("Control plane and etcd certificates", false),
  RETURN("Wait for servers and nodes", true),
  CONTROLLERS("Controller managers and schedulers", false),
  KUBELET_CERTIFICATES("Control plane kubelet certificates", false),
  TRUST("Trust: control planes and etcd", false),
  TRUST_NODES("Trust: workers", true),
  TRUST_PODS("Trust: pods and ConfigMaps", false),
  USE("Use: control planes and etcd", false),
  USE_NODES("Use: workers", true),
  USE_REST("Use: pods and stored objects", false),
  DROP("Drop: control planes and etcd", false),
  DROP_NODES("Drop: workers", true),
  DROP_REST("Drop: ConfigMaps and copies", false),
  REQUESTS("Signing requests for an external CA", true),
  CHECK("Before the upgrade", false),
  PAUSE("Pause before", false),
  RELEASE("Binaries and images of", true),
  ETCD_UPGRADE("etcd to", false),
  CONTROL_PLANE_UPGRADE("Control planes to", false),
  DNS_UPGRADE("CoreDNS to", false),
  NODE_UPGRADE("Kubelets to", true),
  REBOOT("Reboots", true),
  HOST_SETTINGS("Host and node settings", true),

  KUBELET_SETTINGS("Kubelet settings", true),
  DRAINED_SETTINGS("Kubelet settings that need a drain", false),
  SERVER_SETTINGS("Control plane and etcd settings", false),
  CLUSTER_SETTINGS("Cluster-wide settings", false),
  BACKUP("Backup", false),
  RESTORE_STAGE("Stage the backup on each member", true),
  RESTORE_STOP("Stop the control planes", true),
  RESTORE_PODS("Stop pods that are newer than the backup", true),
  RESTORE_ETCD("Restore etcd", true),
  RESTORE_START("Start the control planes", true),
  RESTORE_NODES("Resync the nodes", true),
  RESTORE_END("Clean up", true),
  RECHECK("Final check", true),
  CORDON("Cordon", true),
  DRAIN("Drain", true),
  STAYING_API_SERVERS("Remaining API servers", false),
  ETCD_REMOVAL("Remove from etcd", false),
  REFERENCES("Configuration that refers to removed hosts", true),
  DEMOTE("Demote to workers", false),
  DELETE("Delete", true),
  RESET_PREPARE("Before the reset", true),
  RESET_NFS("Unmount NFS volumes", true),
  RESET_CSI("Unmount CSI volumes", true),
  RESET_WORKERS("Reset the workers", true),
  RESET_STOP("Stop the control planes", false),
  RESET_ETCD("Delete etcd", true),
  CLEAN("Clean the hosts", true);

  private final String title;
  private final boolean sideBySide;

  Phase(String title, boolean sideBySide) {
    this.title = title;
    this.sideBySide = sideBySide;
  }

  public String title() {
    return title;
  }

  /// How programs call it: `control-planes`.
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Whether it has its place in the order above; the others are where their steps are.
  public boolean isOfGrowth() {
    return compareTo(FINISH) <= 0;
  }

  /// Whether hosts leave by it, or others follow.
  public boolean removes() {
    return compareTo(CORDON) >= 0;
  }

  /// Whether its hosts need not wait for each other.
  public boolean sideBySide() {
    return sideBySide;
  }

  /// Whether its hosts take turns all the same: each gets all of its steps before the next one.
  public boolean inTurn() {
    return this == NODE_UPGRADE || this == REBOOT || this == DRAINED_SETTINGS;
  }

  /// Whether only a reset of the whole cluster has it.
  public boolean resets() {
    return compareTo(RESET_PREPARE) >= 0 && compareTo(RESET_ETCD) <= 0;
  }
}
