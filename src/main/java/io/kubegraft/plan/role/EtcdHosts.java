package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.host.Addresses;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which member of etcd lives on which host of the inventory, by the address of its peer URL.
/// Member names say nothing of it: Kubespray's are positions in a list.
public final class EtcdHosts {
  private EtcdHosts() {}

  /// Whether etcd runs beside Kubernetes, as Kubespray has it, and not as kubeadm's own static
  /// pods.
  public static boolean isExternal(ClusterState state) {
    return !state.settings().etcdEndpoints().isEmpty();
  }

  /// What the inventory makes a member of etcd: where kubeadm runs it, every control plane.
  public static Role role(ClusterState state) {
    return isExternal(state) ? Role.ETCD : Role.CONTROL_PLANE;
  }

  /// The inventory's group of these.
  public static String group(ClusterState state) {
    return isExternal(state) ? "etcd" : "kube_control_plane";
  }

  /// The member at one of the host's names or addresses. The node's own are among them, and those
  /// found on the host if it was looked at: an inventory may say no more of a host than how to
  /// reach it.
  public static Optional<EtcdMember> memberAt(HostSpec host, ClusterState state) {
    Set<String> known = known(host, state);
    return state.etcd().members().stream()
        .filter(member ->
            member.peerUrls().stream()
                .map(HostPort::hostOfUrl)
                .map(Addresses::canonical)
                .anyMatch(known::contains))
        .min(Comparator.comparing(EtcdMember::id));
  }

  private static Set<String> known(HostSpec host, ClusterState state) {
    Set<String> known = new HashSet<>(names(host));
    state.node(host.nodeName()).map(Node::addresses).ifPresent(known::addAll);
    state.facts(host.name()).map(HostFacts::addresses).ifPresent(known::addAll);
    return canonical(known.stream());
  }

  /// What the inventory calls a host, and where it says that the host is; each as written. Where it
  /// is reached at an address that every host has, that says nothing.
  private static List<String> names(HostSpec host) {
    return Stream.of(
            Stream.of(host.name(), host.nodeName()),
            Stream.of(host.connectAddress()).filter(HostIdentities::isKnownBy),
            host.ip().stream(),
            host.accessIp().stream(),
            host.etcdAddress().stream())
        .flatMap(each -> each)
        .toList();
  }

  private static Set<String> canonical(Stream<String> names) {
    return names.map(Addresses::canonical).collect(Collectors.toSet());
  }

  /// The same by the inventory alone, where nothing else can be read.
  public static Optional<String> hostOf(EtcdMember member, ClusterSpec spec) {
    Set<String> addresses =
        canonical(
            Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
                .map(HostPort::hostOfUrl));
    return spec.hosts().stream()
        .filter(host -> canonical(names(host).stream()).stream().anyMatch(addresses::contains))
        .map(HostSpec::name)
        .min(Comparator.naturalOrder());
  }

  public static Optional<HostSpec> hostOf(EtcdMember member, ClusterSpec spec, ClusterState state) {
    return spec.hosts().stream()
        .filter(host -> memberAt(host, state).map(EtcdMember::id).equals(Optional.of(member.id())))
        .min(Comparator.comparing(HostSpec::name));
  }

  /// Inventory names by member ID.
  public static Map<String, String> byMember(ClusterSpec spec, ClusterState state) {
    Map<String, String> hosts = new TreeMap<>();
    state
        .etcd()
        .members()
        .forEach(member ->
            hostOf(member, spec, state).ifPresent(host -> hosts.put(member.id(), host.name())));
    return hosts;
  }

  /// Members whose hosts the inventory doesn't have.
  public static List<EtcdMember> homeless(ClusterSpec spec, ClusterState state) {
    return state.etcd().members().stream()
        .filter(member -> hostOf(member, spec, state).isEmpty())
        .toList();
  }

  /// A member that has a vote and has used it; one without a name has never started.
  public static boolean isStartedVoter(EtcdMember member) {
    return !member.learner() && !member.name().isEmpty();
  }

  public static boolean hasVoter(HostSpec host, ClusterState state) {
    return memberAt(host, state).filter(EtcdHosts::isStartedVoter).isPresent();
  }

  /// Hosts of the inventory on which a started voter lives, by name.
  public static List<HostSpec> ofVoters(ClusterSpec spec, ClusterState state) {
    return spec.hosts().stream()
        .filter(host -> hasVoter(host, state))
        .sorted(Comparator.comparing(HostSpec::name))
        .toList();
  }

  /// Where clients reach the members that vote now, sorted.
  public static List<String> clientUrls(ClusterState state) {
    return state.etcd().members().stream()
        .filter(EtcdHosts::isStartedVoter)
        .flatMap(member -> clientUrl(member).stream())
        .distinct()
        .sorted()
        .toList();
  }

  /// `name=peerUrl` of the members that vote now, by name, as /etc/etcd.env lists them.
  public static List<String> peerList(ClusterState state) {
    return state.etcd().members().stream()
        .filter(EtcdHosts::isStartedVoter)
        .flatMap(member ->
            member.peerUrls().stream().sorted().limit(1).map(url -> member.name() + "=" + url))
        .sorted()
        .toList();
  }

  public static Optional<String> clientUrl(EtcdMember member) {
    return member.clientUrls().stream()
        .filter(url -> !isLoopback(HostPort.hostOfUrl(url)))
        .sorted()
        .findFirst();
  }

  private static boolean isLoopback(String host) {
    return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
  }
}
