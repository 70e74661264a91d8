package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.step.Eviction;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Who is to leave the cluster, and what may happen to the pods there.
///
/// @param names as the operator gave them: of hosts in the inventory, of nodes, or of etcd members
/// @param part what of them leaves (`--role`)
/// @param offline whether their hosts are dead, and not to be contacted (`--offline`)
/// @param successor the host that is added in the same run, after they have left: the same one if
///   it was installed anew
public record RemovalRequest(
    List<String> names,
    Part part,
    Eviction eviction,
    Accepted accepted,
    boolean offline,
    Optional<String> successor) {
  /// What of a host leaves.
  public enum Part {
    ALL,
    /// Its member of etcd; a node stays a node.
    ETCD,
    /// Its control plane, with a stacked etcd member; the node becomes a worker.
    CONTROL_PLANE
  }

  /// What is done only if the operator asks for it.
  ///
  /// @param pending whether pods may be left without room (`--accept-pending`)
  /// @param evenVoters whether etcd may end with an even number of voters (`--accept-even`)
  /// @param volumeLoss whether PersistentVolumes may stay behind (`--accept-volume-loss`)
  /// @param references whether workloads may go on naming them (`--accept-references`)
  public record Accepted(
      boolean pending, boolean evenVoters, boolean volumeLoss, boolean references) {
    public static final Accepted NOTHING = new Accepted(false, false, false, false);

    /// The same but for these two.
    public Accepted with(boolean mayPend, boolean mayBeEven) {
      return new Accepted(mayPend, mayBeEven, volumeLoss, references);
    }
  }

  public RemovalRequest {
    names = names.stream().distinct().sorted().toList();
  }

  public boolean demotes() {
    return part == Part.CONTROL_PLANE;
  }

  /// Nobody takes their place.
  public RemovalRequest(
      List<String> names, Part part, Eviction eviction, Accepted accepted, boolean offline) {
    this(names, part, eviction, accepted, offline, Optional.empty());
  }

  /// Whether the host itself is added again. It is then left out of the inventory for the removal.
  public boolean comesBack(ClusterSpec spec) {
    return successor.filter(host -> spec.host(host).isEmpty()).isPresent();
  }

  /// The names and addresses that the successor has: a new machine may get those of a dead one.
  public Set<String> takenOver(ClusterSpec spec) {
    return successor.flatMap(spec::host).stream()
        .flatMap(host -> HostIdentities.inCertificates(host).stream())
        .map(Addresses::canonical)
        .collect(Collectors.toSet());
  }

  /// One of them.
  ///
  /// @param host its inventory name; the node's, or the member's, where the inventory doesn't have
  ///   it any more
  /// @param node that leaves; empty if it is none, is none any more, or stays
  /// @param member of etcd that leaves, in the same way
  /// @param identity all names and addresses by which others may know it, as {@link
  ///   Addresses#canonical} writes them
  /// @param roles that the inventory gives it: others may know it by them even if it has them no
  ///   more
  public record RemovedHost(
      String host,
      String nodeName,
      Optional<Node> node,
      Optional<EtcdMember> member,
      Set<String> identity,
      Set<Role> roles) {
    public RemovedHost {
      identity = Set.copyOf(identity);
      roles = Set.copyOf(roles);
    }

    public boolean isControlPlane() {
      return node.filter(Node::controlPlane).isPresent();
    }

    /// Whether other hosts may ask its API server.
    public boolean isAsked() {
      return isControlPlane() || roles.contains(Role.CONTROL_PLANE);
    }

    /// Whether something beyond its own host may name it.
    public boolean isKnownElsewhere() {
      return isAsked() || member.isPresent() || roles.contains(Role.ETCD);
    }

    /// Whether an address, as somebody wrote it, is this one's.
    public boolean is(String nameOrAddress) {
      return identity.contains(Addresses.canonical(nameOrAddress));
    }
  }

  /// Those that the inventory or the cluster knows, each once.
  public List<RemovedHost> known(ClusterSpec spec, ClusterState state) {
    Map<String, RemovedHost> known = new LinkedHashMap<>();
    names.forEach(
        name -> find(name, spec, state).ifPresent(leaver -> known.put(leaver.host(), leaver)));
    return List.copyOf(known.values());
  }

  /// The one of that name; empty if neither the inventory nor the cluster knows it.
  public Optional<RemovedHost> find(String name, ClusterSpec spec, ClusterState state) {
    return spec.host(name)
        .or(() -> spec.hosts().stream().filter(it -> it.nodeName().equals(name)).findFirst())
        .map(host -> ofInventory(host, state))
        .or(() -> state.node(name).map(node -> stranger(node, state)))
        .or(() ->
            EtcdHosts.homeless(spec, state).stream()
                .filter(member -> isCalled(member, name))
                .findFirst()
                .map(this::ofMember));
  }

  /// By its name, its ID, or the name or address in its URLs.
  private static boolean isCalled(EtcdMember member, String name) {
    return member.name().equals(name)
        || member.id().equals(name)
        || urlHosts(member).map(Addresses::canonical).anyMatch(Addresses.canonical(name)::equals);
  }

  private RemovedHost ofInventory(HostSpec host, ClusterState state) {
    Optional<Node> node = state.node(host.nodeName());
    Optional<EtcdMember> member = EtcdHosts.memberAt(host, state);
    return leaver(
        host.name(),
        host.nodeName(),
        node,
        member,
        HostIdentities.inCertificates(host),
        host.roles(),
        !EtcdHosts.isExternal(state));
  }

  /// A node that the inventory doesn't have any more.
  private RemovedHost stranger(Node node, ClusterState state) {
    Optional<EtcdMember> member =
        state.etcd().members().stream()
            .filter(it -> urlHosts(it).anyMatch(node.addresses()::contains))
            .findFirst();
    return leaver(
        node.name(),
        node.name(),
        Optional.of(node),
        member,
        List.of(node.name()),
        Set.of(),
        !EtcdHosts.isExternal(state));
  }

  /// A member whose host the inventory doesn't have any more. Others go by their host: a member's
  /// name says its place in a list, and the next one may have inherited it.
  private RemovedHost ofMember(EtcdMember member) {
    String name = member.name().isEmpty() ? member.id() : member.name();
    return leaver(name, name, Optional.empty(), Optional.of(member), List.of(), Set.of(), false);
  }

  /// @param names by which the inventory, or the cluster, calls it
  private RemovedHost leaver(
      String host,
      String nodeName,
      Optional<Node> node,
      Optional<EtcdMember> member,
      List<String> names,
      Set<Role> roles,
      boolean stacked) {
    Set<String> identity =
        Stream.of(
                names.stream(),
                node.stream().flatMap(it -> it.addresses().stream()),
                member.stream().flatMap(RemovalRequest::urlHosts))
            .flatMap(each -> each)
            .map(Addresses::canonical)
            .collect(Collectors.toSet());
    return switch (part) {
      case ALL -> new RemovedHost(host, nodeName, node, member, identity, roles);
      case ETCD ->
          new RemovedHost(host, nodeName, Optional.empty(), member, identity, Set.of(Role.ETCD));
      case CONTROL_PLANE -> {
        Optional<Node> demoted = node.filter(RoleChange::mayBeControlPlane);
        yield new RemovedHost(
            host,
            nodeName,
            demoted,
            member.filter(_ -> stacked),
            identity,
            demoted.isPresent() ? Set.of(Role.CONTROL_PLANE) : Set.of());
      }
    };
  }

  private static Stream<String> urlHosts(EtcdMember member) {
    return Stream.concat(member.peerUrls().stream(), member.clientUrls().stream())
        .map(HostPort::hostOfUrl);
  }
}
