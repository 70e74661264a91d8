package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.call.Kubeconfig;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.YAMLException;

/// The ConfigMaps in which kubeadm and kube-proxy keep where servers are, and those that have the
/// CA.
public final class ConfigMaps {
  private final KubernetesClient client;
  private final KubernetesClient once;
  private final KubernetesClient atOnce;
  private final Writes writes;
  private final Patches patches;

  /// @param once for one try of a write
  /// @param atOnce for what can be done without
  ConfigMaps(
      KubernetesClient client,
      KubernetesClient once,
      KubernetesClient atOnce,
      Writes writes,
      Patches patches) {
    this.client = client;
    this.once = once;
    this.atOnce = atOnce;
    this.writes = writes;
    this.patches = patches;
  }

  /// Where ConfigMap kube-public/cluster-info sends whoever joins.
  public Optional<String> clusterInfoServer() {
    return serverIn("kube-public", "cluster-info", "kubeconfig");
  }

  /// Where kube-proxy asks for the API, on every node: `https://127.0.0.1:6443` where each has a
  /// proxy of its own. Empty in clusters without kube-proxy.
  public Optional<String> kubeProxyServer() {
    return serverIn("kube-system", "kube-proxy", "kubeconfig.conf");
  }

  /// `server:` of the first cluster in a kubeconfig that a ConfigMap holds.
  private Optional<String> serverIn(String namespace, String name, String key) {
    var map = client.configMaps().inNamespace(namespace).withName(name).get();
    if (map == null || map.getData() == null || map.getData().get(key) == null) {
      return Optional.empty();
    }
    return Kubeconfig.server(map.getData().get(key));
  }

  /// Where etcd answers HTTP, as far as kubeadm's configuration says; empty, too, where there is no
  /// such configuration ({@link KubeApi#settings} says so), and where the API can't read it at once
  /// because etcd is not well: that shall be seen without waiting for it here.
  public List<String> etcdHttpEndpoints() {
    try {
      return KubeadmConfig.etcdHttpEndpoints(clusterConfiguration(kubeadmConfig(atOnce)));
    } catch (ObserveException | KubernetesClientException | YAMLException e) {
      return List.of();
    }
  }

  /// kubeadm's ClusterConfiguration, as a text.
  ///
  /// @throws ObserveException if there is none
  public String clusterConfiguration() {
    return clusterConfiguration(kubeadmConfig(client));
  }

  /// What kubeadm gives kubelets; empty if there is no ConfigMap kubelet-config.
  public String kubeletConfiguration() {
    var map = client.configMaps().inNamespace("kube-system").withName("kubelet-config").get();
    return map == null || map.getData() == null ? "" : map.getData().getOrDefault("kubelet", "");
  }

  /// Changes the ClusterConfiguration, and nothing else that is kept beside it. Who changes it at
  /// the same time is not overwritten: then it is read again and the change made to that.
  ///
  /// @param change from the text as it is to the text as it shall be
  public void changeClusterConfiguration(UnaryOperator<String> change) {
    writes.to(
        "ConfigMap kube-system/kubeadm-config",
        Next.kubectl("-n kube-system get configmap kubeadm-config -o yaml --show-managed-fields"),
        () -> {
          String text = clusterConfiguration(kubeadmConfig(client));
          String changed = change.apply(text);
          if (!changed.equals(text)) {
            patches.replace(
                once.configMaps().inNamespace("kube-system").withName("kubeadm-config"),
                "/data/ClusterConfiguration",
                text,
                changed);
          }
        });
  }

  /// The same for the kubeconfig in ConfigMap kube-public/cluster-info.
  public void changeClusterInfo(UnaryOperator<String> change) {
    changeText("kube-public", "cluster-info", "kubeconfig", change);
  }

  /// The CAs in that kubeconfig, in base64.
  public Optional<String> clusterInfoCas() {
    return Optional.ofNullable(
            client.configMaps().inNamespace("kube-public").withName("cluster-info").get())
        .map(map -> FromApi.orEmpty(map.getData()).get("kubeconfig"))
        .flatMap(Kubeconfig::cas);
  }

  /// Sets whose clients aggregated servers and controllers accept. API servers only ever add to
  /// that list, so a CA that they have dropped would stay in it.
  public void setClientCas(String key, String pem) {
    changeText(
        "kube-system", "extension-apiserver-authentication", key, old -> old.isEmpty() ? old : pem);
  }

  /// The namespaces whose pods get a `ca.crt` that is not as wanted.
  public List<String> namespacesWithRootCa(Predicate<String> unwanted) {
    return Pages.of(
            client.configMaps().inAnyNamespace().withField("metadata.name", "kube-root-ca.crt"),
            map ->
                Optional.of(map.getMetadata().getNamespace())
                    .filter(_ ->
                        unwanted.test(FromApi.orEmpty(map.getData()).getOrDefault("ca.crt", ""))))
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  /// Changes kube-proxy's kubeconfig.
  public void changeKubeProxy(UnaryOperator<String> change) {
    changeText("kube-system", "kube-proxy", "kubeconfig.conf", change);
  }

  /// Changes each entry of a ConfigMap, if it exists.
  ///
  /// @param change gets the key and the text
  public void changeEach(String namespace, String name, BinaryOperator<String> change) {
    var map = client.configMaps().inNamespace(namespace).withName(name).get();
    if (map != null) {
      FromApi.orEmpty(map.getData())
          .keySet()
          .forEach(key -> changeText(namespace, name, key, text -> change.apply(key, text)));
    }
  }

  public void changeText(String namespace, String name, String key, UnaryOperator<String> change) {
    writes.to(
        "ConfigMap " + namespace + "/" + name,
        Next.kubectl(
            "-n " + namespace + " get configmap " + name + " -o yaml --show-managed-fields"),
        () -> {
          var map = client.configMaps().inNamespace(namespace).withName(name).get();
          String text = map == null ? "" : map.getData().getOrDefault(key, "");
          String changed = change.apply(text);
          if (!changed.equals(text)) {
            patches.replace(
                once.configMaps().inNamespace(namespace).withName(name),
                "/data/" + key,
                text,
                changed);
          }
        });
  }

  private static @Nullable ConfigMap kubeadmConfig(KubernetesClient client) {
    return client.configMaps().inNamespace("kube-system").withName("kubeadm-config").get();
  }

  private static String clusterConfiguration(@Nullable ConfigMap map) {
    if (map == null || map.getData() == null || map.getData().get("ClusterConfiguration") == null) {
      throw new ObserveException(
          Code.CLUSTER_UNREADABLE,
          "ConfigMap kube-system/kubeadm-config with a ClusterConfiguration is missing: kubeadm"
              + " did not create this cluster, or the ConfigMap was deleted",
          Next.kubectl("-n kube-system get configmap kubeadm-config -o yaml"));
    }
    return map.getData().get("ClusterConfiguration");
  }
}
