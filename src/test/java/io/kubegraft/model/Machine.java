package io.kubegraft.model;

import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.Clusters;
import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// One host of a {@link ModelCluster}: what lies and runs there, and its Node object.
final class Machine {
  static final String KUBELET_CONF = "/etc/kubernetes/kubelet.conf";
  static final String ADMIN_CONF = "/etc/kubernetes/admin.conf";

  final String name;
  final int number;

  /// As the inventory has them.
  final Set<Role> roles = EnumSet.noneOf(Role.class);

  boolean on = true;

  boolean nodeFiles;
  boolean ca;
  boolean joined;
  boolean stoppedForRestore;
  boolean kubeletRuns;
  String kubelet = "";
  String containerd = "";
  boolean ownName;
  List<String> upstreams = List.of();
  final Map<String, String> kubeconfigs = new TreeMap<>();

  boolean registered;
  int registeredAs;
  boolean cordoned;
  boolean drained;

  /// A node stays Ready for a while after its kubelet was stopped.
  boolean stillReady;

  final Map<String, String> labels = new TreeMap<>();
  final Set<String> taints = new TreeSet<>();

  boolean manifests;
  boolean serverRuns;
  String server = "";
  List<String> asks = List.of();
  final Set<String> sans = new TreeSet<>();

  boolean etcdCertificates;
  boolean etcdFiles;
  boolean etcdData;
  boolean etcdRuns;
  boolean dataMarked;
  boolean dataCopied;
  boolean servesV2;
  String etcd = "";
  String memberName = "";
  List<String> peers = List.of();

  /// Which history its member has; and those that were moved aside.
  String history = "present";

  final List<String> aside = new ArrayList<>();
  boolean hasSnapshot;
  boolean fragmented;
  Optional<MemberData.RestoreMark> restore = Optional.empty();
  Optional<String> rebuilt = Optional.empty();

  /// The history that its kubelet has read.
  String remembers = "present";

  int boots;
  boolean patched;
  boolean busy;
  boolean rebootRequired;
  List<Problem> bootObstacles = List.of();

  Machine(String name, int number) {
    this.name = name;
    this.number = number;
  }

  String address() {
    return "10.200.70." + number;
  }

  String peerUrl() {
    return "https://" + address() + ":2380";
  }

  String clientUrl() {
    return "https://" + address() + ":2379";
  }

  boolean isControlPlane() {
    return registered && labels.containsKey(Clusters.CONTROL_PLANE_LABEL);
  }

  boolean isReady() {
    return (on && kubeletRuns) || stillReady;
  }

  /// What `remove` leaves, and what a new installation does.
  void cleanNode() {
    nodeFiles = ca = joined = kubeletRuns = manifests = serverRuns = ownName = false;
    upstreams = List.of();
    kubeconfigs.clear();
    sans.clear();
  }

  void cleanMember() {
    etcdFiles = etcdData = etcdRuns = dataMarked = false;
    peers = List.of();
  }

  void unregister() {
    registered = cordoned = drained = stillReady = false;
    labels.clear();
    taints.clear();
  }
}
