package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.Prerequisites;
import io.kubegraft.cluster.node.NodeSetup;
import io.kubegraft.cluster.node.NodeSetup.CniConfig;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.WantedSetting;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What the pod network needs for each node, and nothing in the cluster makes for a new one: BGP
/// peers, and a CNI configuration that no DaemonSet writes.
public final class NetworkSetup {
  /// Kubespray writes their configuration, with the node's own subnet, on each host.
  private static final Set<String> ON_EACH_HOST = Set.of("kube-router", "macvlan");

  /// These add themselves to the configuration of the pod network, and write none.
  private static final Pattern CHAINED = Pattern.compile("multus|istio|linkerd|whereabouts");

  private static final Pattern CNI_FOLDER = Pattern.compile("/etc(/cni(/net\\.d)?)?/?");
  private static final String GROUP_LABEL = "calico-group-id";

  private final ClusterSpec spec;
  private final ClusterState state;
  private final Prerequisites found;

  public NetworkSetup(ClusterSpec spec, ClusterState state, Prerequisites found) {
    this.spec = spec;
    this.state = state;
    this.found = found;
  }

  public Optional<LeftOut> trouble(NodeToBe node) {
    HostSpec host = node.host();
    return reflector(host)
        .or(() -> plugin(host))
        .or(() -> peering(host))
        .or(() -> donorsPeers(node))
        .or(() -> configuration(node));
  }

  private Optional<LeftOut> reflector(HostSpec host) {
    return Optional.of(host)
        .filter(it -> spec.routeReflectors().contains(it.name()))
        .map(_ ->
            out(
                host,
                "the group calico_rr lists it, and kubegraft can't set up route reflectors",
                Next.words("add this host with Kubespray's cluster.yml")));
  }

  private Optional<LeftOut> plugin(HostSpec host) {
    return Optional.ofNullable(spec.wishes().get("kube_network_plugin"))
        .filter(plugin -> ON_EACH_HOST.contains(plugin.value()))
        .map(plugin ->
            out(
                host,
                ("the pod network is %s (%s): Kubespray writes its configuration on each host, with"
                        + " the node's own subnet, and kubegraft does not")
                    .formatted(plugin.value(), plugin.origin()),
                Next.words(withKubespray(host))));
  }

  private Optional<LeftOut> peering(HostSpec host) {
    Map<String, WantedSetting> open = new TreeMap<>(host.wishes().peering());
    if (isPeered(host)) {
      open.remove("peers");
    }
    // Calico reads the labels of the Node.
    Optional<String> group =
        Optional.ofNullable(open.get("calico_group_id")).map(WantedSetting::value);
    if (group.isPresent() && group.get().equals(host.labels().get(GROUP_LABEL))) {
      open.remove("calico_group_id");
    }
    if (open.isEmpty()) {
      return Optional.empty();
    }
    Next next = Next.words(withKubespray(host));
    if (open.keySet().equals(Set.of("peers"))) {
      next = next.then(Next.words("or " + ownPeers(host)));
    } else if (open.size() == 1 && group.isPresent() && open.containsKey("calico_group_id")) {
      next =
          next.then(
              Next.words(
                  "or add %s: \"%s\" to its node_labels".formatted(GROUP_LABEL, group.get())));
    }
    return Optional.of(
        out(
            host,
            "Kubespray sets up BGP for each node from "
                + open.entrySet().stream()
                    .map(each -> each.getKey() + " (" + each.getValue().origin() + ")")
                    .collect(Collectors.joining(", "))
                + ", and kubegraft does not: the node would be Ready without routes to its pods",
            next));
  }

  private Optional<LeftOut> donorsPeers(NodeToBe node) {
    return Optional.of(node.host())
        .filter(_ -> lacksPeers(node) && !found.network().calico().allPeered())
        .map(host ->
            out(
                host,
                ("Calico has a BGPPeer for its donor %s, and none for %s: the node would be Ready"
                        + " without routes to its pods")
                    .formatted(node.donor().nodeName(), host.nodeName()),
                Next.kubectl("get bgppeers.crd.projectcalico.org -o yaml")
                    .then(Next.words(ownPeers(host)))
                    .thenPlan()));
  }

  /// The peers of all nodes learn a node's routes; one that only the donor has does not.
  public Optional<Note> note(List<NodeToBe> taken) {
    List<String> names =
        taken.stream()
            .filter(this::lacksPeers)
            .map(node -> node.host().nodeName())
            .sorted()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "Calico has a BGPPeer for the donor, and none for "
                    + Many.names(names)
                    + ": that peer gets no routes from there. If it needs them, create a BGPPeer for each new node"));
  }

  private boolean lacksPeers(NodeToBe node) {
    return isPeered(node.donor()) && !isPeered(node.host());
  }

  private boolean isPeered(HostSpec host) {
    return found.network().calico().peered().contains(host.nodeName());
  }

  private static String ownPeers(HostSpec host) {
    return "create its BGPPeers, with `node: " + host.nodeName() + "`";
  }

  private Optional<LeftOut> configuration(NodeToBe node) {
    HostSpec host = node.host();
    return cni(node.donor())
        .filter(config -> !isWritten(config) && !isProvided(config, node))
        .map(config ->
            out(
                host,
                "no DaemonSet writes the CNI configuration %s that its donor %s has%s"
                    .formatted(
                        config.path(),
                        node.donor().name(),
                        config.subnets().isEmpty()
                            ? ": the node would never be Ready"
                            : ", and a copy would have the donor's subnet "
                                + String.join(", ", new TreeSet<>(config.subnets()))),
                Next.words(
                        "set up the pod network on %s as on %s, with %s%s; or %s"
                            .formatted(
                                host.name(),
                                node.donor().name(),
                                config.path(),
                                config.subnets().isEmpty() ? "" : " and a subnet of its own",
                                withKubespray(host)))
                    .thenPlan()));
  }

  private Optional<CniConfig> cni(HostSpec host) {
    return found.setup(host.name()).flatMap(NodeSetup::cni);
  }

  private boolean isWritten(CniConfig config) {
    // kube-router's own manifests call the network mynet. Kubespray's pod mounts the folder too,
    // but only to add the subnet to a file that is there.
    boolean kubesprays =
        config.path().endsWith("/10-macvlan.conf")
            || (config.path().endsWith("/10-kuberouter.conflist")
                && config.name().equals("kubernetes"));
    return !kubesprays
        && state.daemonSets().stream()
            .filter(set -> !CHAINED.matcher(set.name()).find())
            .flatMap(set -> set.hostPaths().stream())
            .anyMatch(CNI_FOLDER.asMatchPredicate());
  }

  /// The host has one of its own, or gets the donor's, which names no subnet.
  private boolean isProvided(CniConfig donors, NodeToBe node) {
    return cni(node.host())
            .filter(own -> own.types().equals(donors.types()))
            .filter(own -> own.subnets().stream().noneMatch(donors.subnets()::contains))
            .isPresent()
        || (donors.subnets().isEmpty()
            && node.model().files().stream().anyMatch(file -> file.path().equals(donors.path())));
  }

  public static String withKubespray(HostSpec host) {
    return "add this host with Kubespray's "
        + (host.is(Role.CONTROL_PLANE) ? "cluster.yml" : "scale.yml");
  }

  private static LeftOut out(HostSpec host, String what, Next next) {
    return new LeftOut(host.name(), Code.NODE_NETWORK, what, next);
  }
}
