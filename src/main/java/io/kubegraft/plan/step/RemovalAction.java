package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.ALONE_IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Lane.DRAINS;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Purpose.UPDATES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.plan.step.Effect.ChangesManifests;
import io.kubegraft.plan.step.Effect.DeletesNode;
import io.kubegraft.plan.step.Effect.Demotes;
import io.kubegraft.plan.step.Effect.Drains;
import io.kubegraft.plan.step.Effect.ReleasesVirtualIp;
import io.kubegraft.plan.step.Effect.RemovesHost;
import io.kubegraft.plan.step.Effect.RemovesMember;
import io.kubegraft.plan.step.Effect.RestartsKubelet;
import io.kubegraft.plan.step.Effect.StopsApi;
import io.kubegraft.plan.step.Effect.StopsComponents;
import io.kubegraft.problem.Code;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What a step does to take a host out of the cluster, or out of etcd.
public sealed interface RemovalAction extends Action {
  /// Whether its host is dead: it is done from the coordinator, and the host is not contacted.
  default boolean fromAfar() {
    return false;
  }

  /// Whether its host stays a node: only its member of etcd leaves.
  default boolean nodeStays() {
    return false;
  }

  /// No new pod comes to it.
  ///
  /// @param volumes the PersistentVolumes that the plan knows to lie there
  record Cordon(String nodeName, List<String> volumes) implements RemovalAction {
    public Cordon {
      volumes = List.copyOf(volumes);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "cordon",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost()));
    }

    @Override
    public String inWords() {
      return "cordon the node: no new pods are scheduled on it";
    }
  }

  /// Its pods are evicted, and its volumes detached.
  record Drain(String nodeName, Eviction eviction) implements RemovalAction {
    /// A budget or a pod that never terminates concerns only its own node.
    @Override
    public boolean setsAside(Code failure) {
      return failure == Code.DRAIN;
    }

    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    @Override
    public Handling handling() {
      return new Handling(
          "drain",
          DRAINS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost(), new Drains(nodeName, false)));
    }

    @Override
    public String inWords() {
      return "drain the node (up to " + eviction.seconds() + " s)";
    }
  }

  /// A control plane gives the API's virtual address to another one, before its API server stops.
  ///
  /// @param parts what control planes of this cluster have of haproxy, keepalived and kube-vip
  /// @param endpoint host:port at which the API must answer afterwards
  /// @param addresses that move from host to host
  /// @param servers host:port of all API servers by name
  record LeaveAddress(
      List<String> parts, String endpoint, List<String> addresses, Map<String, String> servers)
      implements RemovalAction {
    public LeaveAddress {
      parts = List.copyOf(parts);
      addresses = List.copyOf(addresses);
      servers = Map.copyOf(servers);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "leave-address",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(
              new RemovesHost(),
              new StopsComponents(),
              new ReleasesVirtualIp(),
              new ChangesManifests(parts)));
    }

    @Override
    public String inWords() {
      return "stop "
          + String.join(" and ", parts)
              .replace(ApiFront.KUBE_VIP_SET, "the kubelet and the pod of kube-vip's DaemonSet")
          + "; another control plane must take over "
          + (addresses.isEmpty() ? endpoint : String.join(", ", addresses));
    }
  }

  /// A member of etcd is removed through another one. Its leadership goes first, if it has it.
  ///
  /// @param name as etcd has it; empty if it never started
  /// @param id hex, as etcdctl prints it
  /// @param peerUrl all three must be what etcd says when it is done
  /// @param nodeStays whether its host stays a node
  /// @param dead whether its host is dead; else its data is marked before, so that what is left of
  ///   it can be deleted also by a later run
  record RemoveMember(String name, String id, String peerUrl, boolean nodeStays, boolean dead)
      implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-remove",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          nodeStays
              ? List.of(new StopsComponents(), new RemovesMember(id, dead))
              : List.of(new RemovesHost(), new StopsComponents(), new RemovesMember(id, dead)));
    }

    /// How people know it.
    public String called() {
      return name.isEmpty() ? "member " + id : name;
    }

    @Override
    public String inWords() {
      return "remove "
          + called()
          + " ("
          + peerUrl
          + ") from etcd; all other members must report the same member list and leader";
    }

    @Override
    public boolean fromAfar() {
      return dead;
    }
  }

  /// Stops a control plane for good whose API server asks only the member of etcd beside it, which
  /// leaves next.
  record StopControlPlane(String nodeName) implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "stop",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost(), new StopsComponents(), new StopsApi()));
    }

    @Override
    public String inWords() {
      return "stop the kubelet and the control plane";
    }
  }

  /// Removes the control plane from a node that stays, and connects the node to the other ones.
  ///
  /// @param kubeletServer the URL at which workers reach the API
  /// @param proxy the local proxy that serves this URL, if workers have one
  /// @param certificates kubeadm's certificates directory
  record Demote(
      String nodeName,
      String kubeletServer,
      Optional<Action.AddLocalProxy> proxy,
      String certificates)
      implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "demote",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(new StopsComponents(), new Demotes(nodeName), new RestartsKubelet()));
    }

    @Override
    public boolean nodeStays() {
      return true;
    }

    @Override
    public String inWords() {
      return "stop the control plane and delete its keys; "
          + proxy.map(it -> it.inWords() + "; ").orElse("")
          + "point the kubelet to "
          + kubeletServer;
    }

    @Override
    public List<PlannedFile> writes() {
      return Stream.concat(
              proxy.stream().flatMap(it -> it.writes().stream()),
              Stream.of(
                  new PlannedFile(
                      "/etc/kubernetes/kubelet.conf", "kubegraft", "server: " + kubeletServer, 0)))
          .toList();
    }
  }

  /// Removes the labels and taints of a control plane from a node.
  record MarkWorker(String nodeName) implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "mark-worker",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public boolean nodeStays() {
      return true;
    }

    @Override
    public String inWords() {
      return "remove the control plane labels and taints from node " + nodeName;
    }
  }

  /// Stops etcd for good on a host whose member is removed, and deletes its data and its keys.
  ///
  /// @param nodeStays whether its host stays a node: then it keeps its own client certificate
  record CleanMember(boolean nodeStays) implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "etcd-clean",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          nodeStays
              ? List.of(new StopsComponents())
              : List.of(new RemovesHost(), new StopsComponents()));
    }

    @Override
    public String inWords() {
      return "stop etcd, and delete its data, configuration and "
          + (nodeStays ? "the member's keys" : "keys");
    }
  }

  /// Saves the cluster's ID on a control plane, because a reset deletes the data that has it. A
  /// resumed reset can then be confirmed with the same name.
  record RecordId(String clusterId) implements RemovalAction {
    public static final String FILE = "/var/lib/kubegraft/cluster-id";

    @Override
    public Handling handling() {
      return new Handling(
          "record-id",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          UPDATES_HOST,
          List.of());
    }

    @Override
    public String inWords() {
      return "record the cluster's ID, " + clusterId;
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(PlannedFile.made(FILE, "kubegraft"));
    }
  }

  /// Stops the kubelet and the pods that mount these volumes, and unmounts them.
  ///
  /// @param caFingerprint as for {@link CleanHost}
  record Unmount(Volumes volumes, String caFingerprint) implements RemovalAction {
    public enum Volumes {
      /// Also those of a CSI driver.
      NFS,
      /// Also those of the older iSCSI and Ceph plugins.
      CSI
    }

    @Override
    public Handling handling() {
      return new Handling(
          volumes == Volumes.NFS ? "unmount-nfs" : "unmount-csi",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost(), new StopsComponents()));
    }

    @Override
    public String inWords() {
      return "if pods mount %s volumes, stop the kubelet and those pods, and unmount the volumes"
          .formatted(volumes);
    }
  }

  /// Stops an etcd member of a cluster that is being reset, and deletes its data and keys.
  ///
  /// @param etcdCas digests of the CA files that the cluster's API servers trust
  record DeleteMember(List<String> etcdCas) implements RemovalAction {
    public DeleteMember {
      etcdCas = List.copyOf(etcdCas);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "etcd-delete",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost(), new StopsComponents()));
    }

    @Override
    public String inWords() {
      return "stop etcd, and delete its data, configuration and keys";
    }
  }

  /// Its kubelet is stopped for good, and then the Node object deleted.
  ///
  /// @param controlPlane whether its API server, controller manager and scheduler are stopped, too
  /// @param caFingerprint as for {@link CleanHost}
  record DeleteNode(String nodeName, boolean controlPlane, String caFingerprint)
      implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "delete",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(
              new RemovesHost(),
              new StopsComponents(),
              new DeletesNode(nodeName, controlPlane, false)));
    }

    @Override
    public String inWords() {
      return "stop the "
          + (controlPlane ? "kubelet and the control plane" : "kubelet")
          + " and delete node "
          + nodeName;
    }
  }

  /// The Node of a host that is dead is deleted; the cluster then gives up its pods and volumes.
  ///
  /// @param controlPlane whether it was one
  record ForgetNode(String nodeName, boolean controlPlane) implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "forget",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost(), new DeletesNode(nodeName, controlPlane, true)));
    }

    @Override
    public String inWords() {
      return "delete node "
          + nodeName
          + " without contacting its host, and wait for its pods to be deleted";
    }

    @Override
    public boolean fromAfar() {
      return true;
    }
  }

  /// What Kubernetes has left on its host is removed.
  ///
  /// @param caFingerprint of the cluster that it leaves: nothing of another one is touched
  /// @param podSubnets of that cluster
  /// @param nodeAddresses of all of its nodes: the pod network's routes lead there
  record CleanHost(
      String nodeName, String caFingerprint, List<String> podSubnets, List<String> nodeAddresses)
      implements RemovalAction {
    public CleanHost {
      podSubnets = List.copyOf(podSubnets);
      nodeAddresses = List.copyOf(nodeAddresses);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "clean",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost(), new StopsComponents()));
    }

    @Override
    public String inWords() {
      return "remove Kubernetes containers, volumes and configuration from the host";
    }
  }

  /// Takes from a host that never joined what `--stage` has brought, and nothing else.
  record Unstage(String nodeName) implements RemovalAction {
    @Override
    public Handling handling() {
      return new Handling(
          "unstage",
          ALONE_IF_IT_DISRUPTS,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new RemovesHost()));
    }

    @Override
    public String inWords() {
      return "delete the staged binaries, images and configuration";
    }
  }
}
