package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.controlplane.Drift.Place;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.Outdated;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Puts right what {@link Drifts} finds on hosts in service: what `status` calls drift, the next
/// `apply` mends. API servers and kubeadm's configuration follow by {@link ApiServers}.
public final class Repairs {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Scope scope;
  private final HostReferences found;
  private final Map<Place, List<String>> drifts;

  /// @param found on the hosts whose files were looked at
  public Repairs(ClusterSpec spec, ClusterState state, Scope scope, HostReferences found) {
    this.spec = spec;
    this.state = state;
    this.scope = scope;
    this.found = found;
    this.drifts =
        Drifts.find(
                state,
                new Derived(
                    Map.of(), Map.of(), found.clusterInfo(), found.hosts(), spec.nodeNames()))
            .stream()
            .collect(
                Collectors.groupingBy(
                    Drift::place,
                    LinkedHashMap::new,
                    Collectors.mapping(Drift::what, Collectors.toList())));
  }

  /// What a step of this plan brings up to date already is left to it.
  ///
  /// @return all of them
  public List<Step> add(StepList steps) {
    List<Step> added = new ArrayList<>();
    Map<String, Map<String, String>> kubeconfigs = new TreeMap<>();
    drifts.forEach((place, why) -> {
      switch (place) {
        case Place.Service(String host, String unit, boolean running) ->
            add(steps, added, Phase.SERVICES, host, new Action.EnableService(unit, running), why);
        case Place.LocalProxy(String host) ->
            add(
                steps,
                added,
                Phase.PROXIES,
                host,
                isHaproxy(host)
                    ? new ControlPlaneAction.HaproxyServers(Proxies.named(spec, state, List.of()))
                    : new ControlPlaneAction.UpdateProxy(servers()),
                why);
        case Place.EtcdEnv(String host) ->
            add(
                steps,
                added,
                Phase.ETCD,
                host,
                new EtcdAction.PeerList(EtcdHosts.peerList(state)),
                why);
        case Place.Kubeconfig(String host, String path) ->
            kubeconfigs.computeIfAbsent(host, _ -> new TreeMap<>()).put(path, server(host, path));
        case Place.ClusterInfo() when scope.covers(state.api().coordinator()) ->
            add(
                steps,
                added,
                Phase.CONTROL_PLANES,
                state.api().coordinator(),
                new ControlPlaneAction.ClusterInfo("https://" + Endpoint.forJoining(spec, state)),
                why);
        // They have steps of their own.
        case Place.ClusterInfo _, Place.ApiServer _, Place.KubeadmConfig _, Place.Outdated _ -> {}
      }
    });
    kubeconfigs.forEach((host, servers) ->
        add(
            steps,
            added,
            Phase.PROXIES,
            host,
            new ControlPlaneAction.Kubeconfigs(servers),
            List.of("it points to no live control plane")));
    settled(steps, added).ifPresent(added::add);
    return List.copyOf(added);
  }

  private static void add(
      StepList steps, List<Step> added, Phase phase, String host, Action action, List<String> why) {
    if (steps.all().stream()
        .noneMatch(
            step -> step.host().equals(host) && step.action().kind().equals(action.kind()))) {
      added.add(steps.in(phase).add(host, action, String.join("; ", why), List.of()));
    }
  }

  /// Nodes that were marked as outdated, and were looked at, are so no longer.
  private Optional<Step> settled(StepList steps, List<Step> added) {
    return Outdated.unmark(
        spec.hosts().stream()
            .filter(host -> found.hosts().get(host.name()) instanceof OnHost.Files)
            .map(HostSpec::nodeName)
            .toList(),
        state,
        steps.in(Phase.FINISH),
        "files there name the live control planes",
        added);
  }

  private boolean isHaproxy(String host) {
    return found.hosts().get(host) instanceof OnHost.Files files && files.haproxy();
  }

  private List<String> servers() {
    return new Proxies(spec, state, Models.ofNodes(Map.of()), scope).servers(List.of());
  }

  private String server(String host, String path) {
    String url =
        found.hosts().get(host) instanceof OnHost.Files files
            ? files.kubeconfigs().getOrDefault(path, "")
            : "";
    return server(spec, state, host, url);
  }

  /// Where a kubeconfig of a host leads that led to a server that is gone: a control plane asks its
  /// own API server, others the cluster's endpoint.
  static String server(ClusterSpec spec, ClusterState state, String host, String url) {
    return ownAddress(spec, state, host)
        .map(address -> HostPort.urlAt(address, url))
        .orElseGet(() -> "https://" + Endpoint.forJoining(spec, state));
  }

  /// Of a control plane.
  static Optional<String> ownAddress(ClusterSpec spec, ClusterState state, String host) {
    return spec.host(host)
        .flatMap(it -> state.node(it.nodeName()))
        .filter(Node::controlPlane)
        .flatMap(Node::internalIp);
  }

  /// What is off and not put right by this plan.
  public List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    Map<String, List<String>> unread = new TreeMap<>();
    found
        .hosts()
        .forEach((host, seen) -> {
          if (seen instanceof OnHost.NotSeen(String why, _)) {
            unread.computeIfAbsent(why.replace(host, "HOST"), _ -> new ArrayList<>()).add(host);
          }
        });
    unread.forEach((why, hosts) ->
        notes.add(
            new Note(
                "the files of "
                    + Many.names(hosts.stream().sorted().toList())
                    + " were not checked: "
                    + why.replace("HOST", hosts.getFirst())
                    + ". Run kubegraft apply again when "
                    + (hosts.size() == 1 ? "it" : "they")
                    + " can be reached")));
    return notes;
  }
}
