package io.kubegraft.plan.controlplane;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiServer;
import io.kubegraft.cluster.controlplane.ClusterSettings;
import io.kubegraft.cluster.controlplane.Derived.OnHost;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.NetworkStore;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.Outdated;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Everything that says where a control plane or a member of etcd is follows before its host is
/// cleaned. What names nobody who leaves is not touched.
///
/// 1. The API servers that stay are told of the members that stay, one after the other, the
///    coordinator's last. Those that leave still serve meanwhile, so that clients have somebody to
///    turn to. Where the members that leave are well this comes before they leave: nobody ever asks
///    a member that is none any more, and one that leaves may ask no other.
/// 2. Then kubeadm's configuration, cluster-info, kubeconfigs and local proxies: from now on nobody
///    asks those that leave.
public final class LeavingServers {
  private final BeforeAndAfter beforeAndAfter;
  private final ClusterState after;

  public LeavingServers(BeforeAndAfter beforeAndAfter) {
    this.beforeAndAfter = beforeAndAfter;
    this.after = beforeAndAfter.after();
  }

  /// @return the last one; empty if all are up to date
  public Optional<Step> apiServers(StepList steps, Collection<Step> before) {
    List<String> urls = EtcdHosts.clientUrls(after);
    String coordinator = after.api().coordinator();
    List<HostSpec> hosts =
        Newcomers.liveControlPlanes(beforeAndAfter.spec(), after).stream()
            .filter(host -> EtcdEndpoints.serversDiffer(host, beforeAndAfter.before(), urls))
            .sorted(
                Comparator.comparing((HostSpec host) -> after.api().holdsVirtualIp(host.nodeName()))
                    .thenComparing(host -> host.name().equals(coordinator))
                    .thenComparing(HostSpec::name))
            .toList();
    boolean onlyOne =
        beforeAndAfter.before().api().servers().stream()
                .filter(server -> server.ready().isHealthy())
                .count()
            < 2;
    List<Step> last = List.copyOf(before);
    for (HostSpec host : hosts) {
      last =
          List.of(
              steps
                  .in(Phase.STAYING_API_SERVERS)
                  .add(
                      host.name(),
                      new ControlPlaneAction.UpdateApiServer(host.nodeName(), urls, List.of()),
                      new Restarts(Restarts.API_SERVER, host.name()),
                      "it must use only the remaining members"
                          + (onlyOne
                              ? "; it is the only API server: the API is down for a few seconds while it restarts"
                              : ""),
                      last));
    }
    return hosts.isEmpty() ? Optional.empty() : Optional.of(last.getFirst());
  }

  /// Updates a pod network that keeps its data in etcd.
  ///
  /// @return what later steps must wait for
  public List<Step> network(StepList steps, List<Step> before) {
    List<String> urls = after.settings().etcdEndpoints();
    return EtcdEndpoints.endpointsDiffer(beforeAndAfter.before(), urls)
        ? NetworkStore.follow(
            steps.in(Phase.STAYING_API_SERVERS),
            beforeAndAfter.spec(),
            after,
            urls,
            Map.of(),
            before)
        : before;
  }

  /// @return all of them; after them nothing leads to those that leave
  public List<Step> references(StepList steps, Collection<Step> before) {
    List<Step> all = new ArrayList<>();
    configuration(steps, before).ifPresent(all::add);
    beforeAndAfter
        .references()
        .clusterInfo()
        .filter(url -> beforeAndAfter.names(HostPort.hostOfUrl(url)))
        .ifPresent(_ ->
            all.add(
                steps
                    .in(Phase.REFERENCES)
                    .add(
                        after.api().coordinator(),
                        new ControlPlaneAction.ClusterInfo("https://" + endpoint()),
                        "joining nodes fetch the cluster CA from there",
                        before)));
    new TreeMap<>(beforeAndAfter.references().hosts())
        .forEach((host, found) -> {
          if (found instanceof OnHost.Files files) {
            kubeconfigs(steps, host, files, before).ifPresent(all::add);
            proxy(steps, host, files, before).ifPresent(all::add);
          }
        });
    outdated(steps, before).ifPresent(all::add);
    return all;
  }

  /// Nodes that can't be read now are marked: the next apply looks at them.
  private Optional<Step> outdated(StepList steps, Collection<Step> before) {
    return Outdated.mark(
        unread().stream()
            .flatMap(host -> beforeAndAfter.spec().host(host).stream())
            .flatMap(host -> after.node(host.nodeName()).stream())
            .map(Node::name)
            .toList(),
        after,
        steps.in(Phase.REFERENCES),
        "files there may name the removed hosts and can't be read now",
        before);
  }

  private List<String> unread() {
    return beforeAndAfter.references().hosts().entrySet().stream()
        .filter(host -> host.getValue() instanceof OnHost.NotSeen)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private Optional<Step> configuration(StepList steps, Collection<Step> before) {
    ClusterSettings is = beforeAndAfter.before().settings();
    ClusterSettings shall = after.settings();
    List<String> urls = shall.etcdEndpoints();
    boolean endpoints = EtcdEndpoints.endpointsDiffer(beforeAndAfter.before(), urls);
    List<String> dropped =
        is.certSans().stream().filter(san -> !shall.certSans().contains(san)).sorted().toList();
    Optional<String> endpoint =
        shall
            .controlPlaneEndpoint()
            .filter(it -> !is.controlPlaneEndpoint().equals(Optional.of(it)));
    if (!endpoints && dropped.isEmpty() && endpoint.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        steps
            .in(Phase.REFERENCES)
            .add(
                after.api().coordinator(),
                new ControlPlaneAction.KubeadmConfig(
                    endpoints ? urls : is.etcdEndpoints().stream().sorted().toList(),
                    List.of(),
                    dropped,
                    endpoint),
                "new control planes use it when they join",
                before));
  }

  private String endpoint() {
    return Endpoint.forJoining(beforeAndAfter.spec(), after);
  }

  private Optional<Step> kubeconfigs(
      StepList steps, String host, OnHost.Files files, Collection<Step> before) {
    Optional<String> own = Repairs.ownAddress(beforeAndAfter.spec(), after, host);
    Map<String, String> servers = new TreeMap<>();
    files
        .kubeconfigs()
        .forEach((path, url) -> {
          if (beforeAndAfter.names(HostPort.hostOfUrl(url))) {
            servers.put(path, Repairs.server(beforeAndAfter.spec(), after, host, url));
          }
        });
    return servers.isEmpty()
        ? Optional.empty()
        : Optional.of(
            steps
                .in(Phase.REFERENCES)
                .add(
                    host,
                    new ControlPlaneAction.Kubeconfigs(servers),
                    own.isPresent()
                        ? "a control plane uses its own API server"
                        : "the API server that it uses is being removed",
                    before));
  }

  /// A control plane's haproxy has learned of it before ({@link ApiFronts}).
  private Optional<Step> proxy(
      StepList steps, String host, OnHost.Files files, Collection<Step> before) {
    boolean controlPlane =
        Repairs.ownAddress(beforeAndAfter.spec(), after, host).isPresent() && files.haproxy();
    if (controlPlane || !namesLeavers(files)) {
      return Optional.empty();
    }
    return Optional.of(
        steps
            .in(Phase.REFERENCES)
            .add(
                host,
                files.haproxy()
                    ? haproxy()
                    : new ControlPlaneAction.UpdateProxy(
                        new Proxies(
                                beforeAndAfter.spec(),
                                after,
                                Models.ofNodes(Map.of()),
                                Scope.everything())
                            .servers(List.of())),
                "its kubelet and kube-proxy reach the API through it",
                before));
  }

  private ControlPlaneAction haproxy() {
    Map<String, String> servers = Proxies.named(beforeAndAfter.spec(), after, List.of());
    Map<String, String> gone =
        Proxies.named(beforeAndAfter.spec(), beforeAndAfter.before(), List.of());
    gone.keySet().removeAll(servers.keySet());
    return new ControlPlaneAction.HaproxyServers(servers, gone);
  }

  private boolean namesLeavers(OnHost.Files files) {
    return files.upstreams().stream()
        .anyMatch(server -> beforeAndAfter.names(HostPort.host(server)));
  }

  /// What a control plane that leaves must not be taken from before somebody has seen to it.
  public Optional<Obstacle> obstacle() {
    return new EndpointName(beforeAndAfter).obstacle().or(this::kubeProxy);
  }

  private Optional<Obstacle> kubeProxy() {
    return beforeAndAfter
        .references()
        .kubeProxy()
        .filter(url -> beforeAndAfter.names(HostPort.hostOfUrl(url)))
        .map(url ->
            new Obstacle(
                "kube-proxy on every node connects to the API at "
                    + url
                    + ", which is being removed; kubegraft does not change this",
                Next.kubectl("-n kube-system edit configmap kube-proxy")
                    .as("set server: to https://" + endpoint())
                    .then(Next.kubectl("-n kube-system rollout restart daemonset kube-proxy"))
                    .thenApply()));
  }

  /// @param what is in the way
  public record Obstacle(String what, Next next) {}

  public List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    new EndpointName(beforeAndAfter).note().ifPresent(notes::add);
    List<String> unread = unread();
    if (!unread.isEmpty()) {
      notes.add(
          new Note(
              Many.names(unread)
                  + " can't be read: files there may still name the removed hosts. When "
                  + (unread.size() == 1 ? "it is" : "they are")
                  + " up, run kubegraft apply"));
    }
    List<String> strangers =
        after.api().servers().stream()
            .map(ApiServer::node)
            .filter(node ->
                beforeAndAfter.spec().hosts().stream()
                    .noneMatch(host -> host.nodeName().equals(node)))
            .sorted()
            .toList();
    if (!strangers.isEmpty()) {
      notes.add(
          new Note(
              "API servers on hosts that are not in the inventory are not updated: "
                  + Many.names(strangers)));
    }
    return notes;
  }
}
