package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.role.ProxyFiles;
import io.kubegraft.plan.role.ServerAddresses;
import io.kubegraft.plan.step.MadeFile;
import io.kubegraft.plan.step.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What a worker is given where there is no worker to model it on: the node files of a control
/// plane without those that only a control plane has, and the local proxy that Kubespray gives to
/// workers alone. The next worker is modelled on this one.
///
/// @param model what it has of the control plane, as if a worker had it
/// @param proxy what it has that the control plane has not; empty where it needs none
public record FirstWorker(NodeModel model, Optional<LocalProxy> proxy) {
  private static final String SCHEME = "https://";

  /// etcd's CA among those that the host trusts, kubectl's completion, and helm.
  private static final Set<String> OF_CONTROL_PLANES =
      Set.of(
          "/usr/local/share/ca-certificates/etcd-ca.crt",
          "/etc/pki/ca-trust/source/anchors/etcd-ca.crt",
          "/etc/pki/trust/anchors/etcd-ca.pem",
          "/etc/bash_completion.d/kubectl.sh",
          "/usr/local/bin/helm",
          "/opt/bin/helm");

  /// Up to 2.26 Kubespray had a control plane reserve other amounts than a worker. From 2.27 on
  /// they are the same, and what is reserved has two lines more.
  private static final List<Reserve> RESERVES =
      List.of(
          new Reserve("kubeReserved", "200m", "512Mi", "100m", "256Mi"),
          new Reserve("systemReserved", "250m", "256Mi", "500m", "512Mi"));

  /// Empty for a control plane, and where the donor is a worker.
  public static Optional<FirstWorker> of(NodeToBe node, ClusterSpec spec, ClusterState state) {
    return node.controlPlane()
        ? Optional.empty()
        : node.model().controlPlane().map(own -> of(node, own, spec, state));
  }

  private static FirstWorker of(
      NodeToBe node, NodeModel.OfControlPlane own, ClusterSpec spec, ClusterState state) {
    NodeModel donor = node.model();
    String server = server(own, state);
    boolean proxied = HostPort.hostOfUrl(server).equals("localhost");
    Optional<LocalProxy> proxy =
        proxied
                && !has(donor, LocalProxy.CONFIGURATION)
                && donor.files().stream().noneMatch(ProxyFiles::isHaproxy)
            ? Optional.of(
                new LocalProxy(
                    ServerAddresses.live(spec, state),
                    HostPort.port(server.substring(SCHEME.length())),
                    node.to().addresses().stream().anyMatch(address -> address.contains(":")),
                    LocalProxy.image(donor.images())))
            : Optional.empty();
    List<String> start = new ArrayList<>(donor.startImages());
    start.removeAll(own.images());
    proxy.map(LocalProxy::image).ifPresent(start::add);
    return new FirstWorker(files(donor).starting(start, server), proxy);
  }

  /// As kube-proxy does it, which is told the same on every node. Where there is none: through the
  /// cluster's load balancer, else through a local proxy, as Kubespray has it.
  private static String server(NodeModel.OfControlPlane own, ClusterState state) {
    return own.asked()
        .map(url -> LocalProxy.isLoopback(url) ? HostPort.urlAt("localhost", url) : url)
        .or(() -> Endpoint.balancer(state).map(SCHEME::concat))
        .orElse(SCHEME + "localhost:6443");
  }

  private static boolean has(NodeModel model, String path) {
    return model.files().stream().anyMatch(file -> file.path().equals(path));
  }

  /// A control plane's model without the files that no worker has.
  public static NodeModel files(NodeModel controlPlane) {
    return controlPlane.with(
        controlPlane.files().stream()
            .filter(file -> !OF_CONTROL_PLANES.contains(file.path()))
            .toList());
  }

  /// A control plane's kubelet-config.yaml with what a worker reserves, where it has Kubespray's
  /// own amounts for control planes.
  public static String reserving(String kubeletConfig) {
    String text = kubeletConfig;
    for (Reserve reserve : RESERVES) {
      text = reserve.ofWorker(text);
    }
    return text;
  }

  /// A control plane's calicoctl.sh with the kubeconfig that Kubespray names on workers.
  public static String calicoctl(String script) {
    return script.replace("kubernetes/admin.conf", "cni/net.d/calico-kubeconfig");
  }

  private record Reserve(
      String key, String cpu, String memory, String workersCpu, String workersMemory) {
    String ofWorker(String text) {
      return Pattern.compile(
              "(?m)^(?<cpu>%s:\\n +cpu: \"?)%s(?<memory>\"?\\n +memory: \"?)%s(?=\"?$)(?!\"?\\n )"
                  .formatted(key, cpu, memory))
          .matcher(text)
          .replaceFirst("${cpu}" + workersCpu + "${memory}" + workersMemory);
    }
  }

  List<MadeFile> made() {
    return proxy.map(LocalProxy::files).orElse(List.of());
  }

  /// Whether a local proxy of its own has to be told of new control planes.
  boolean hasNginx() {
    return proxy.isPresent() || has(model, LocalProxy.CONFIGURATION);
  }

  /// What it listens on beside what every node does: not what a control plane does.
  Set<Integer> ports() {
    return hasNginx() ? Set.of(proxy.map(it -> Integer.valueOf(it.port())).orElse(6443)) : Set.of();
  }

  /// What the operator should know of it.
  List<Note> notes(String host, String donor, ClusterState state) {
    String server = HostPort.hostOfUrl(model.kubeletServer());
    boolean single =
        Addresses.isAddress(server)
            && state.nodes().stream().anyMatch(node -> node.addresses().contains(server));
    Stream<String> texts =
        Stream.concat(
            proxy.map(LocalProxy::image).filter(image -> !model.images().contains(image)).stream()
                .map(image ->
                    host
                        + ": its local API proxy needs the image "
                        + image
                        + ", which "
                        + donor
                        + " does not have, so "
                        + host
                        + " pulls it before it joins. If it can't, pull any image whose name"
                        + " contains "
                        + "`/library/nginx:` on "
                        + donor
                        + " (crictl pull); kubegraft copies it from there"),
            single
                ? Stream.of(
                    host
                        + ": its kubelet will reach the API only at "
                        + model.kubeletServer()
                        + ", like kube-proxy on every node of this cluster. While that control"
                        + " plane is down, the node is not Ready. To avoid this, set up a load"
                        + " balancer, or Kubespray's loadbalancer_apiserver_localhost")
                : Stream.empty());
    return texts.map(Note::new).toList();
  }
}
