package io.kubegraft.plan.replace;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.EtcdState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The cluster as a plan that adds hosts will have made it: what the plan for those who leave
/// afterwards starts from. Only what such a plan asks for is foreseen.
final class PredictedState {
  private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

  private final ClusterSpec spec;
  private final ClusterState state;
  private final Map<String, Node> nodes = new TreeMap<>();
  private final Map<String, ApiServer> servers = new TreeMap<>();
  private final List<EtcdMember> members;

  /// IDs of the members that a run which was cut off has begun, and that this plan finishes.
  private final Set<String> finished = new HashSet<>();

  private ClusterSettings settings;

  private PredictedState(ClusterSpec spec, ClusterState state) {
    this.spec = spec;
    this.state = state;
    this.settings = state.settings();
    this.members = new ArrayList<>(state.etcd().members());
    state.nodes().forEach(node -> nodes.put(node.name(), node));
    state.api().servers().forEach(server -> servers.put(server.node(), server));
  }

  static ClusterState after(Plan adding, ClusterSpec spec, ClusterState state) {
    PredictedState predicted = new PredictedState(spec, state);
    adding.steps().forEach(predicted::done);
    return predicted.state();
  }

  private void done(Step step) {
    switch (step.action() instanceof ControlPlaneAction.PromoteWorker promotion
        ? promotion.join()
        : step.action()) {
      case Action.Join join -> node(step.host(), join.nodeName(), join.labels(), join.taints());
      case ControlPlaneAction.JoinControlPlane join -> {
        Map<String, String> labels = new HashMap<>(join.labels());
        labels.put(CONTROL_PLANE, "");
        node(step.host(), join.nodeName(), labels, join.taints());
        servers.put(
            join.nodeName(),
            new ApiServer(
                join.nodeName(),
                Optional.of(join.address()),
                state.api().servers().stream().map(ApiServer::port).findFirst().orElse(6443),
                settings.etcdEndpoints(),
                Health.healthy()));
        if (join.stacked()) {
          member(
              step.host(),
              join.nodeName(),
              "https://" + HostPort.of(join.address(), "2380"),
              "https://" + HostPort.of(join.address(), "2379"));
        }
      }
      case EtcdAction.AddLearner learner ->
          member(step.host(), learner.name(), learner.peerUrl(), learner.clientUrl());
      case ControlPlaneAction.KubeadmConfig config ->
          settings =
              settings.with(
                  settings.controlPlaneEndpoint(),
                  config.etcdEndpoints(),
                  Stream.concat(settings.certSans().stream(), config.addSans().stream())
                      .distinct()
                      .toList());
      case ControlPlaneAction.UpdateApiServer update ->
          servers.computeIfPresent(
              update.nodeName(),
              (name, server) ->
                  new ApiServer(
                      name, server.address(), server.port(), update.etcdServers(), server.ready()));
      case Action _ -> {}
    }
  }

  private void member(String host, String name, String peerUrl, String clientUrl) {
    members.stream()
        .filter(member -> member.peerUrls().contains(peerUrl))
        .forEach(member -> finished.add(member.id()));
    members.removeIf(member -> finished.contains(member.id()));
    members.add(
        new EtcdMember(
            "of " + host,
            name,
            List.of(peerUrl),
            List.of(clientUrl),
            false,
            false,
            Health.healthy(),
            0,
            0,
            "new"));
  }

  private void node(String host, String name, Map<String, String> labels, List<String> taints) {
    nodes.put(
        name,
        Node.toBe(
            name,
            spec.host(host).map(HostIdentities::address),
            labels,
            taints,
            state.api().version()));
  }

  private ClusterState state() {
    return new ClusterState(
        state.api().withServers(List.copyOf(servers.values())),
        settings,
        new EtcdState(state.etcd().clusterIds(), members, state.etcd().without(finished).health()),
        List.copyOf(nodes.values()),
        state.daemonSets(),
        state.hosts());
  }
}
