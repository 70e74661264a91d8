package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.UrlHost;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// What the operator's own kubeconfig shows of a cluster, from the operator's machine: no host is
/// logged in to.
///
/// @param etcd addresses of etcd's members; of the control planes, where kubeadm runs it
public record DeskView(List<Node> nodes, List<String> etcd) {
  private static final int MILLIS = 15_000;

  public DeskView {
    nodes = List.copyOf(nodes);
    etcd = List.copyOf(etcd);
  }

  public static DeskView through(Path kubeconfig) {
    Config config = config(kubeconfig);
    config.setConnectionTimeout(MILLIS);
    config.setRequestTimeout(MILLIS);
    config.setRequestRetryBackoffLimit(1);
    try (KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(config)
            .withHttpClientFactory(new JdkHttpClientFactory())
            .build()) {
      List<Node> nodes = Pages.of(client.nodes(), FromApi::node);
      return new DeskView(nodes, etcd(client, nodes));
    } catch (KubernetesClientException e) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          "the cluster can't be read with " + kubeconfig + ": " + ApiWords.of(e),
          Next.here("kubectl --kubeconfig " + Shell.word(kubeconfig.toString()) + " get nodes")
              .as("must succeed"),
          e);
    }
  }

  /// Without a context the client would ask where the programs of a cluster find their own API.
  private static Config config(Path kubeconfig) {
    Next next =
        Next.here("kubectl --kubeconfig " + Shell.word(kubeconfig.toString()) + " get nodes")
            .as("must succeed")
            .then(Next.here("kubegraft inventory HOST").as("or log in to a control plane"));
    try {
      Config config = Config.fromKubeconfig(kubeconfig.toFile());
      if (config.getCurrentContext() != null) {
        return config;
      }
    } catch (RuntimeException e) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE, kubeconfig + " is not a readable kubeconfig", next, e);
    }
    throw new ObserveException(
        Code.CLUSTER_UNREADABLE, kubeconfig + " is not a kubeconfig with a current context", next);
  }

  private static List<String> etcd(KubernetesClient client, List<Node> nodes) {
    List<String> endpoints =
        Optional.ofNullable(
                client.configMaps().inNamespace("kube-system").withName("kubeadm-config").get())
            .map(ConfigMap::getData)
            .map(data -> data.get("ClusterConfiguration"))
            .map(text -> KubeadmConfig.parse(text, "", "").etcdEndpoints())
            .orElse(List.of());
    return endpoints.isEmpty()
        ? nodes.stream()
            .filter(Node::controlPlane)
            .flatMap(node -> node.internalIp().stream())
            .toList()
        : endpoints.stream().map(URI::create).map(UrlHost::of).toList();
  }
}
