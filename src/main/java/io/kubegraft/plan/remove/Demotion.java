package io.kubegraft.plan.remove;

import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.plan.controlplane.ApiFronts;
import io.kubegraft.plan.node.LocalProxy;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.ServerAddresses;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The steps that turn control planes into workers in place.
///
/// @param images what the hosts of {@link #imageSources} have, by host
public record Demotion(BeforeAndAfter change, Map<String, List<String>> images) {
  private static final String USUAL_SERVER = "https://localhost:6443";

  /// The hosts to ask for the image of a local proxy: those to demote, and one worker that has a
  /// proxy.
  public static List<String> imageSources(List<String> demoted, HostReferences references) {
    return Stream.concat(
            demoted.stream(),
            new TreeMap<>(references.hosts())
                .entrySet().stream()
                    .filter(it ->
                        it.getValue() instanceof Derived.OnHost.Files files
                            && !files.upstreams().isEmpty())
                    .map(Map.Entry::getKey)
                    .limit(1))
        .toList();
  }

  Optional<Refusal> refusal(ApiFronts fronts) {
    if (change.going().isEmpty()) {
      return Optional.empty();
    }
    if (fronts.isDaemonSet()) {
      return unsupported("kube-vip runs as a DaemonSet");
    }
    if (!needsProxy()) {
      return Optional.empty();
    }
    return workers().anyMatch(Derived.OnHost.Files::haproxy)
        ? unsupported("the workers' local proxy is haproxy")
        : Optional.empty();
  }

  private Optional<Refusal> unsupported(String why) {
    return Optional.of(
        new Refusal(
            Code.HOST_ROLE_CHANGE,
            "kubegraft can't demote a control plane in place when " + why,
            Next.kubegraft("remove " + change.going().getFirst().host())
                .then(Next.edit("the inventory", "list it only in kube_node"))
                .then(Next.kubegraft("apply").as("adds it as a worker"))));
  }

  private Stream<Derived.OnHost.Files> workers() {
    return Newcomers.liveWorkers(change.spec(), change.after()).stream()
        .flatMap(host ->
            change.references().hosts().get(host.name()) instanceof Derived.OnHost.Files files
                ? Stream.of(files)
                : Stream.empty());
  }

  /// The URL that a worker uses, or else kube-proxy, or else that Kubespray would set.
  private String kubeletServer() {
    String url =
        workers()
            .flatMap(files -> files.kubeletServer().stream())
            .findFirst()
            .or(change.references()::kubeProxy)
            .or(() -> Endpoint.balancer(change.after()).map("https://"::concat))
            .orElse(USUAL_SERVER);
    return change.names(HostPort.hostOfUrl(url))
        ? "https://" + Endpoint.forJoining(change.spec(), change.after())
        : url;
  }

  private boolean needsProxy() {
    return LocalProxy.isLoopback(kubeletServer())
        || change.references().kubeProxy().filter(LocalProxy::isLoopback).isPresent()
        || change.references().endpoint().contains("127.0.0.1");
  }

  private Optional<String> imageOn(String host) {
    return LocalProxy.found(images.getOrDefault(host, List.of()));
  }

  /// The host whose image a proxy runs. If no host has one, the host pulls it.
  private String imageSource(String host) {
    return Stream.concat(Stream.of(host), images.keySet().stream().sorted())
        .filter(it -> imageOn(it).isPresent())
        .findFirst()
        .orElse(change.after().api().coordinator());
  }

  private String image(String host) {
    return LocalProxy.image(images.getOrDefault(imageSource(host), List.of()));
  }

  /// @return the step that brings the proxy's image, for each host that lacks it
  Map<String, Step> images(StepList steps) {
    Map<String, Step> added = new HashMap<>();
    for (RemovalRequest.RemovedHost host : change.going()) {
      if (needsProxy() && imageOn(host.host()).isEmpty()) {
        String source = imageSource(host.host());
        List<String> image = List.of(image(host.host()));
        added.put(
            host.host(),
            steps
                .in(Phase.PREPARE)
                .add(
                    host.host(),
                    new Action.LoadImages(
                        source,
                        "linux/" + host.node().orElseThrow().architecture(),
                        image,
                        List.of(),
                        imageOn(source).isPresent() ? List.of() : image),
                    "its local proxy needs the image before the API server stops",
                    List.of()));
      }
    }
    return added;
  }

  /// @return the last step
  List<Step> stop(StepList steps, List<Step> after) {
    List<String> servers = ServerAddresses.live(change.spec(), change.after());
    String port =
        HostPort.port(
            HostPort.afterScheme(
                change
                    .references()
                    .kubeProxy()
                    .filter(LocalProxy::isLoopback)
                    .orElse(kubeletServer())));
    List<Step> last = after;
    for (RemovalRequest.RemovedHost host : change.going()) {
      last =
          List.of(
              steps
                  .in(Phase.DEMOTE)
                  .add(
                      host.host(),
                      new RemovalAction.Demote(
                          host.nodeName(),
                          kubeletServer(),
                          Optional.of(new Action.AddLocalProxy(servers, port, image(host.host())))
                              .filter(_ -> needsProxy()),
                          change.before().settings().certificatesDir()),
                      new Disruption.Stops("the control plane", host.host()),
                      "one at a time; the node stays Ready, and its pods keep running",
                      last));
    }
    return last;
  }

  void markWorkers(StepList steps, List<Step> after) {
    for (RemovalRequest.RemovedHost host : change.going()) {
      steps
          .in(Phase.DEMOTE)
          .add(
              host.host(),
              new RemovalAction.MarkWorker(host.nodeName()),
              "it keeps its other labels and taints",
              after);
    }
  }
}
