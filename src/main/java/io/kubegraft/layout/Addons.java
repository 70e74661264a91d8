package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.ImageReference;
import io.kubegraft.release.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The pod network and metrics-server: which release of their makers is installed, and what is
/// changed in it.
public record Addons(Blueprint blueprint) {
  private static final String CALICO = "v3.31.7";
  private static final String FLANNEL = "v0.28.4";
  private static final String CILIUM = "1.19.3";
  private static final String METRICS_SERVER = "v0.8.1";
  private static final Pattern WORKLOAD =
      Pattern.compile("(?m)^kind: *\"?(DaemonSet|Deployment|StatefulSet|Job|Pod|List)\\b");

  /// @param values as JSON
  public record HelmRelease(Artifact.Chart chart, String name, String namespace, String values) {}

  private Settings settings() {
    return blueprint.settings();
  }

  public String networkTitle() {
    return switch (settings().network()) {
      case "calico" -> "Calico " + CALICO;
      case "flannel" -> "Flannel " + FLANNEL;
      case "cilium" -> "Cilium " + CILIUM;
      default -> "the pod network";
    };
  }

  /// The makers tag these files and publish no checksum, so kubegraft pins one.
  public Optional<Artifact.Manifest> networkManifest() {
    return switch (settings().network()) {
      case "calico" ->
          Optional.of(
              manifest(
                  "projectcalico/calico/raw/" + CALICO + "/manifests/calico-vxlan.yaml",
                  "calico-" + CALICO,
                  "324475bc90d0fc6b432092b91a011190fdaed47823fcc936762ea58507c6a5a3"));
      case "flannel" ->
          Optional.of(
              manifest(
                  "flannel-io/flannel/raw/" + FLANNEL + "/Documentation/kube-flannel.yml",
                  "flannel-" + FLANNEL,
                  "0bd380eb4954227c903bdea96dc9254650badd2d45ebe31978a47c3ffe2e9727"));
      default -> Optional.empty();
    };
  }

  public Optional<Artifact.Manifest> metricsManifest() {
    return Optional.of(
            manifest(
                "kubernetes-sigs/metrics-server/releases/download/"
                    + METRICS_SERVER
                    + "/components.yaml",
                "metrics-server-" + METRICS_SERVER,
                ""))
        .filter(_ -> settings().isOn(Setting.METRICS_SERVER_ENABLED));
  }

  private Artifact.Manifest manifest(String path, String name, String sha256) {
    return new Artifact.Manifest(
        blueprint.mirrors().sites().github(),
        path,
        Sha256.parse(sha256),
        "manifests/" + name + ".yaml");
  }

  public Optional<HelmRelease> networkChart() {
    if (settings().network().equals("cilium")) {
      return Optional.of(
          new HelmRelease(
              new Artifact.Chart(blueprint.mirrors().files("helm.cilium.io"), "cilium", CILIUM),
              "cilium",
              "kube-system",
              ciliumValues()));
    }
    return settings()
        .find(Setting.CUSTOM_CNI_CHART_REF)
        .filter(_ -> settings().network().equals("custom_cni"))
        .map(reference -> reference.replaceFirst(".*/", ""))
        .map(name ->
            new HelmRelease(
                new Artifact.Chart(
                    settings().text(Setting.CUSTOM_CNI_CHART_REPOSITORY_URL),
                    name,
                    settings().text(Setting.CUSTOM_CNI_CHART_VERSION)),
                settings().find(Setting.CUSTOM_CNI_CHART_RELEASE_NAME).orElse(name),
                settings().text(Setting.CUSTOM_CNI_CHART_NAMESPACE),
                YamlTree.merge(YamlTree.object(), settings().value(Setting.CUSTOM_CNI_CHART_VALUES))
                    .toString()));
  }

  /// A chart names its images only when it is rendered.
  List<ImageReference> chartImages() {
    return settings().network().equals("cilium")
        ? List.of(
            ImageReference.of("quay.io/cilium/cilium:v" + CILIUM),
            ImageReference.of("quay.io/cilium/operator-generic:v" + CILIUM))
        : List.of();
  }

  /// Images go by tag, as they are imported. Envoy runs inside the agent, which saves a third
  /// image.
  private String ciliumValues() {
    String registry = blueprint.mirrors().prefix("quay.io");
    String[] endpoint = blueprint.nodesEndpoint().split(":", 2);
    ObjectNode values =
        YamlTree.object()
            .put("k8sServiceHost", endpoint[0])
            .put("k8sServicePort", endpoint[1])
            .put("kubeProxyReplacement", !blueprint.hasKubeProxy());
    values
        .putObject("image")
        .put("repository", registry + "/cilium/cilium")
        .put("useDigest", false);
    values
        .putObject("operator")
        .put("replicas", Math.min(2, blueprint.nodes().size()))
        .putObject("image")
        .put("repository", registry + "/cilium/operator")
        .put("useDigest", false);
    // The agent waits for the operator, which has no other node yet.
    if (!blueprint.firstHost().taints().isEmpty()) {
      values.withArray("/operator/tolerations").addObject().put("operator", "Exists");
    }
    values.putObject("envoy").put("enabled", false);
    values
        .putObject("ipam")
        .put("mode", "cluster-pool")
        .putObject("operator")
        .put("clusterPoolIPv4MaskSize", settings().value(Setting.KUBE_NETWORK_NODE_PREFIX).asInt())
        .putArray("clusterPoolIPv4PodCIDRList")
        .add(settings().text(Setting.KUBE_PODS_SUBNET));
    return YamlTree.merge(values, settings().value(Setting.CILIUM_EXTRA_VALUES)).toString();
  }

  /// The images that a manifest runs.
  ///
  /// @throws IllegalArgumentException if it is not YAML
  public static List<ImageReference> images(String manifest) {
    return YamlTree.documents(manifest).stream()
        .filter(document -> WORKLOAD.matcher(document).find())
        .flatMap(document -> YamlTree.parse(document).findValuesAsText("image").stream())
        .flatMap(name -> ImageReference.parse(name).stream())
        .distinct()
        .toList();
  }

  /// One of the makers' manifests, with this cluster's settings and mirrors.
  public String adapted(String manifest) {
    return YamlTree.join(YamlTree.documents(manifest).stream().map(this::adaptedDocument));
  }

  private String adaptedDocument(String document) {
    if (!WORKLOAD.matcher(document).find() && !document.contains("net-conf.json:")) {
      return document;
    }
    ObjectNode object = YamlTree.parse(document);
    for (JsonNode container : object.findParents("image")) {
      ImageReference.parse(container.get("image").asText())
          .ifPresent(
              image -> ((ObjectNode) container).put("image", blueprint.mirrors().name(image)));
    }
    boolean nftables = settings().text(Setting.KUBE_PROXY_MODE).equals("nftables");
    String pods = settings().text(Setting.KUBE_PODS_SUBNET);
    switch (object.at("/metadata/name").asText()) {
      case "calico-node" -> {
        variable(object, "CALICO_IPV4POOL_CIDR").put("value", pods);
        variable(object, "CALICO_IPV4POOL_VXLAN").put("value", "Always");
        variable(object, "IP_AUTODETECTION_METHOD").put("value", "kubernetes-internal-ip");
        variable(object, "FELIX_NFTABLESMODE").put("value", nftables ? "Enabled" : "Disabled");
      }
      case "kube-flannel-cfg" ->
          object
              .withObjectProperty("data")
              .put(
                  "net-conf.json",
                  YamlTree.parse(object.at("/data/net-conf.json").asText())
                      .put("Network", pods)
                      .put("EnableNFTables", nftables)
                      .toString());
      // Otherwise Flannel takes the interface of the default route, whatever the node's address is.
      case "kube-flannel-ds" ->
          variable(object, "FLANNELD_IFACE")
              .withObject("/valueFrom/fieldRef")
              .put("fieldPath", "status.hostIP");
      case "metrics-server" -> {
        object.withArray("/spec/template/spec/containers/0/args").add("--kubelet-insecure-tls");
        object
            .withArray("/spec/template/spec/tolerations")
            .addObject()
            .put("key", "node-role.kubernetes.io/control-plane")
            .put("effect", "NoSchedule");
      }
      default -> {}
    }
    return object.toString();
  }

  /// An environment variable of a workload's first container; added if it is not there.
  private static ObjectNode variable(ObjectNode workload, String name) {
    ArrayNode env = workload.withArray("/spec/template/spec/containers/0/env");
    return env.valueStream()
        .filter(it -> it.path("name").asText().equals(name))
        .map(ObjectNode.class::cast)
        .findFirst()
        .orElseGet(() -> env.addObject().put("name", name));
  }
}
