package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Pod networks that keep their data in the cluster's etcd, as Kubespray sets them up: Calico with
/// `calico_datastore: etcd`, and Cilium with `cilium_identity_allocation_mode: kvstore`.
public final class NetworkStore {
  /// @param certificates the directory on each node that has the node's etcd client certificate
  /// @param controller the Deployment that also connects to etcd
  private record Network(String certificates, String configMap, String controller) {}

  private static final Network CALICO =
      new Network("/etc/calico/certs", "calico-config", "calico-kube-controllers");
  private static final List<Network> NETWORKS =
      List.of(CALICO, new Network("/etc/cilium/certs", "cilium-config", "cilium-operator"));

  private record Agent(DaemonSet set, Network network) {}

  private NetworkStore() {}

  private static List<Agent> agents(ClusterState state) {
    return state.daemonSets().stream()
        .filter(_ -> EtcdHosts.isExternal(state))
        .sorted(Comparator.comparing(DaemonSet::fullName))
        .flatMap(set ->
            NETWORKS.stream()
                .filter(network -> set.hostPaths().contains(network.certificates()))
                .map(network -> new Agent(set, network)))
        .toList();
  }

  /// Where a node needs its etcd client certificate; empty if the pod network does not use etcd.
  public static List<String> certificateDirectories(ClusterState state) {
    return agents(state).stream().map(agent -> agent.network().certificates()).distinct().toList();
  }

  /// Whether {@link #follow} updates this workload's list of etcd members.
  public static boolean updates(ClusterState state, String workload) {
    return agents(state).stream()
        .anyMatch(agent ->
            workload.equals(agent.set().fullName())
                || workload.equals(agent.set().namespace() + "/" + agent.network().controller()));
  }

  /// Why the members can't change now. A node that is down holds up the restart of the DaemonSet,
  /// and nothing would update its files later.
  ///
  /// @param state without the hosts that are removed
  public static Optional<Refusal> refusal(
      ClusterSpec spec, ClusterState state, Predicate<String> inScope) {
    Set<String> reached =
        spec.hosts().stream()
            .filter(host -> inScope.test(host.name()))
            .map(HostSpec::nodeName)
            .collect(Collectors.toSet());
    List<String> missed =
        state.nodes().stream()
            .filter(node ->
                !Grafting.isUnfinished(node)
                    && !(node.ready().isHealthy() && reached.contains(node.name())))
            .map(Node::name)
            .sorted()
            .toList();
    return agents(state).stream()
        .findFirst()
        .filter(_ -> !missed.isEmpty())
        .map(agent ->
            new Refusal(
                Code.NODE_NOT_READY,
                "%s keeps its data in etcd, so every node must get the new list of members. NotReady, outside --limit or not in the inventory: %s"
                    .formatted(agent.set().fullName(), Many.names(missed)),
                Next.kubegraft("status").as("fix these nodes, or remove them")));
  }

  /// Adds the steps that give the pod network these members. The caller must update kubeadm-config
  /// only after them: its outdated list is what makes the next run resume them.
  ///
  /// @param newNodes by host, the step that gives a new node the donor's files
  /// @return what later steps must wait for
  public static List<Step> follow(
      StepList.Section section,
      ClusterSpec spec,
      ClusterState state,
      List<String> urls,
      Map<String, Step> newNodes,
      List<Step> after) {
    List<Step> last = after;
    for (Agent agent : agents(state)) {
      List<Step> before = new ArrayList<>(last);
      for (HostSpec host :
          spec.hosts().stream().sorted(Comparator.comparing(HostSpec::name)).toList()) {
        boolean ready =
            state.node(host.nodeName()).filter(node -> node.ready().isHealthy()).isPresent();
        if (agent.network().equals(CALICO) && (ready || newNodes.containsKey(host.name()))) {
          before.add(
              section.add(
                  host.name(),
                  new EtcdAction.NetworkFiles(urls),
                  "Calico's CNI plugin and calicoctl connect to etcd from the host",
                  Stream.concat(last.stream(), StepList.ifAny(newNodes, host.name()).stream())
                      .toList()));
        }
      }
      last =
          List.of(
              section.add(
                  state.api().coordinator(),
                  new EtcdAction.NetworkEndpoints(
                      agent.set().namespace(),
                      agent.set().name(),
                      agent.network().configMap(),
                      agent.network().controller(),
                      urls),
                  "the pod network keeps its data in etcd, and reads the list of members when it starts",
                  before));
    }
    return last;
  }
}
