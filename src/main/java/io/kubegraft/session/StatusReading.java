package io.kubegraft.session;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.StoreReport;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.DerivedReader;
import io.kubegraft.plan.controlplane.SingleEndpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.run.SharedSurvey;
import io.kubegraft.view.cluster.StatusText;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Holds the live cluster against the inventory, for whoever shows its status.
public final class StatusReading {
  private StatusReading() {}

  /// @param state just read
  /// @param hosts what was found on hosts; empty where none was looked at
  public static StatusText.Status of(
      Session session, ClusterState state, Map<String, Derived.OnHost> hosts) {
    Set<String> named =
        session.spec().hosts().stream().map(HostSpec::nodeName).collect(Collectors.toSet());
    List<String> notInCluster =
        session.spec().hosts().stream()
            .filter(HostSpec::isNode)
            .filter(host -> state.node(host.nodeName()).isEmpty())
            .map(HostSpec::name)
            .sorted()
            .toList();
    List<String> notInInventory =
        state.nodes().stream().map(Node::name).filter(name -> !named.contains(name)).toList();
    Map<String, String> memberHosts = memberHosts(session, state);
    List<String> unnamed =
        state.etcd().members().stream()
            .filter(member ->
                session
                    .spec()
                    .host(memberHosts.getOrDefault(member.id(), ""))
                    .filter(host -> host.is(EtcdHosts.role(state)))
                    .isEmpty())
            .map(member ->
                (member.name().isEmpty() ? member.id() : member.name())
                    + " at "
                    + String.join(", ", member.peerUrls()))
            .toList();
    return new StatusText.Status(
        state,
        DerivedReader.read(session.cluster(), state, hosts, session.spec().nodeNames()),
        memberHosts,
        notInCluster,
        notInInventory,
        unnamed,
        session.cluster().api().runAtWork(),
        session.cluster().api().time().instant(),
        Map.of(),
        SharedSurvey.endpointUse(session.cluster(), state)
            .flatMap(use -> SingleEndpoint.trouble(state, use)),
        session.cluster().api().rotations().all(),
        StoreReport.NONE,
        Map.of(),
        List.of(),
        SettingsSurvey.differing(session, state));
  }

  /// By member ID; where the inventory knows none, the address.
  private static Map<String, String> memberHosts(Session session, ClusterState state) {
    Map<String, String> hosts = new LinkedHashMap<>();
    for (EtcdMember member : state.etcd().members()) {
      EtcdHosts.hostOf(member, session.spec(), state)
          .map(HostSpec::name)
          .or(() ->
              Stream.concat(member.clientUrls().stream(), member.peerUrls().stream())
                  .map(url -> UrlHost.of(URI.create(url)))
                  .findFirst())
          .ifPresent(host -> hosts.put(member.id(), host));
    }
    return hosts;
  }
}
