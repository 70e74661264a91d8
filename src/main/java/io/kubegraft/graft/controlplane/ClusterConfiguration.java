package io.kubegraft.graft.controlplane;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.settings.YamlEditor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Edits kubeadm's ClusterConfiguration.
final class ClusterConfiguration {
  private static final Next NEXT =
      Next.kubectl("-n kube-system get configmap kubeadm-config -o yaml");
  private static final String ENDPOINTS = "etcd/external/endpoints";
  private static final String HTTP_ENDPOINTS = "etcd/external/httpEndpoints";
  private static final String SANS = "apiServer/certSANs";

  private final YamlEditor yaml;

  private ClusterConfiguration(YamlEditor yaml) {
    this.yaml = yaml;
  }

  static ClusterConfiguration of(String text) {
    try {
      return new ClusterConfiguration(new YamlEditor(text));
    } catch (IllegalArgumentException e) {
      throw new StepException(
          Code.KUBEADM_CONFIG, "the ClusterConfiguration is not a YAML mapping", NEXT, e);
    }
  }

  String text() {
    return yaml.text();
  }

  Optional<String> apiVersion() {
    return yaml.get("apiVersion").asOptional().map(JsonNode::asText);
  }

  boolean hasEtcdEndpoints(Collection<String> endpoints) {
    return endpoints.isEmpty()
        || (Set.copyOf(items(ENDPOINTS)).equals(Set.copyOf(endpoints))
            && (!followHttp(endpoints)
                || Set.copyOf(items(HTTP_ENDPOINTS)).equals(Set.copyOf(endpoints))));
  }

  /// Whether etcd answers HTTP where it answers everything else, so that its list for that is the
  /// same one. Where it has a port of its own for it, nothing is known of new members'.
  private boolean followHttp(Collection<String> endpoints) {
    Set<String> ports =
        endpoints.stream().map(ClusterConfiguration::port).collect(Collectors.toSet());
    List<String> http = items(HTTP_ENDPOINTS);
    return !http.isEmpty() && http.stream().allMatch(url -> ports.contains(port(url)));
  }

  private static String port(String url) {
    return url.substring(url.lastIndexOf(':') + 1).replace("/", "");
  }

  /// Sets `etcd.external.endpoints`. None means that etcd is none of this step's business.
  void setEtcdEndpoints(List<String> endpoints) {
    if (hasEtcdEndpoints(endpoints)) {
      return;
    }
    if (!yaml.get("etcd/external").isObject()) {
      throw new StepException(
          Code.KUBEADM_CONFIG,
          "kubeadm-config has no external etcd (etcd.external), so these can't be added: "
              + String.join(", ", endpoints),
          NEXT);
    }
    boolean http = followHttp(endpoints);
    put(ENDPOINTS, endpoints);
    if (http) {
      put(HTTP_ENDPOINTS, endpoints);
    }
  }

  boolean hasSans(Collection<String> names) {
    return missingSans(names).isEmpty();
  }

  /// Adds to `apiServer.certSANs` what is not there yet.
  void addSans(Collection<String> names) {
    List<String> missing = missingSans(names);
    if (missing.isEmpty()) {
      return;
    }
    List<String> all = new ArrayList<>(sans());
    all.addAll(missing);
    put(SANS, all);
  }

  /// Whether `apiServer.certSANs` has none of these.
  boolean hasNone(Collection<String> names) {
    return missingSans(names).size() == Set.copyOf(names).size();
  }

  /// Takes them out of `apiServer.certSANs`.
  void dropSans(Collection<String> names) {
    if (hasNone(names)) {
      return;
    }
    Set<String> dropped = names.stream().map(Certificates::canonical).collect(Collectors.toSet());
    put(
        SANS,
        sans().stream().filter(name -> !dropped.contains(Certificates.canonical(name))).toList());
  }

  boolean hasEndpoint(String endpoint) {
    return yaml.get("controlPlaneEndpoint").asText().equals(endpoint);
  }

  void setEndpoint(String endpoint) {
    if (!hasEndpoint(endpoint)) {
      put("controlPlaneEndpoint", endpoint);
    }
  }

  void setVersion(String version) {
    put("kubernetesVersion", version);
  }

  /// Sets `etcd.local.imageTag`.
  void setEtcdTag(String tag) {
    put("etcd/local/imageTag", tag);
  }

  /// Sets `dns.imageTag` where there is one.
  ///
  /// @return whether there is one
  boolean followDnsTag(String tag) {
    boolean there = yaml.get("dns").has("imageTag");
    if (there) {
      put("dns/imageTag", tag);
    }
    return there;
  }

  /// For a phase of kubeadm that shall write elsewhere.
  void setCertificatesDir(String folder) {
    put("certificatesDir", folder);
  }

  private List<String> missingSans(Collection<String> names) {
    Set<String> there = sans().stream().map(Certificates::canonical).collect(Collectors.toSet());
    return names.stream()
        .filter(name -> !there.contains(Certificates.canonical(name)))
        .distinct()
        .toList();
  }

  private List<String> sans() {
    return items(SANS);
  }

  private List<String> items(String path) {
    return yaml.get(path).valueStream().map(JsonNode::asText).toList();
  }

  private void put(String path, String value) {
    yaml.set(path, TextNode.valueOf(value));
  }

  private void put(String path, List<String> items) {
    yaml.set(
        path,
        JsonNodeFactory.instance
            .arrayNode()
            .addAll(items.stream().map(TextNode::valueOf).toList()));
  }
}
