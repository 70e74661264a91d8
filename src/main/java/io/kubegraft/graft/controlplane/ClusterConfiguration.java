package io.kubegraft.graft.controlplane;

import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/// Edits the text of kubeadm's ClusterConfiguration by its structure. What is not edited keeps its
/// place, its value and how it is quoted: the document is never turned into values and back, in
/// which a `"1.20"` or `0644` could become something else.
final class ClusterConfiguration {
  private static final Next NEXT =
      Next.kubectl("-n kube-system get configmap kubeadm-config -o yaml");

  private static final List<String> ENDPOINTS = List.of("etcd", "external", "endpoints");
  private static final List<String> HTTP_ENDPOINTS = List.of("etcd", "external", "httpEndpoints");

  private final MappingNode root;

  private ClusterConfiguration(MappingNode root) {
    this.root = root;
  }

  static ClusterConfiguration of(String text) {
    if (yaml().compose(new StringReader(text)) instanceof MappingNode root) {
      return new ClusterConfiguration(root);
    }
    throw new StepException(
        Code.KUBEADM_CONFIG, "the ClusterConfiguration is not a YAML mapping", NEXT);
  }

  String text() {
    StringWriter text = new StringWriter();
    yaml().serialize(root, text);
    return text.toString();
  }

  Optional<String> apiVersion() {
    return child(root, "apiVersion")
        .filter(ScalarNode.class::isInstance)
        .map(node -> ((ScalarNode) node).getValue());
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
    MappingNode external =
        child(root, "etcd")
            .flatMap(etcd -> child(etcd, "external"))
            .filter(MappingNode.class::isInstance)
            .map(MappingNode.class::cast)
            .orElseThrow(() ->
                new StepException(
                    Code.KUBEADM_CONFIG,
                    "kubeadm-config has no external etcd (etcd.external), so these can't be added: "
                        + String.join(", ", endpoints),
                    NEXT));
    boolean http = followHttp(endpoints);
    put(external, "endpoints", sequence(endpoints));
    if (http) {
      put(external, "httpEndpoints", sequence(endpoints));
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
    put(mapping(root, "apiServer"), "certSANs", sequence(all));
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
        child(root, "apiServer").map(MappingNode.class::cast).orElseThrow(),
        "certSANs",
        sequence(
            sans().stream()
                .filter(name -> !dropped.contains(Certificates.canonical(name)))
                .toList()));
  }

  boolean hasEndpoint(String endpoint) {
    return child(root, "controlPlaneEndpoint")
        .filter(node -> node instanceof ScalarNode scalar && scalar.getValue().equals(endpoint))
        .isPresent();
  }

  void setEndpoint(String endpoint) {
    if (!hasEndpoint(endpoint)) {
      put(root, "controlPlaneEndpoint", scalar(endpoint));
    }
  }

  void setVersion(String version) {
    put(root, "kubernetesVersion", scalar(version));
  }

  /// Sets `etcd.local.imageTag`.
  void setEtcdTag(String tag) {
    put(mapping(mapping(root, "etcd"), "local"), "imageTag", scalar(tag));
  }

  /// Sets `dns.imageTag` where there is one.
  ///
  /// @return whether there is one
  boolean followDnsTag(String tag) {
    boolean there = child(root, "dns").flatMap(dns -> child(dns, "imageTag")).isPresent();
    if (there) {
      put(mapping(root, "dns"), "imageTag", scalar(tag));
    }
    return there;
  }

  /// An empty one is added where there is none.
  private static MappingNode mapping(MappingNode parent, String key) {
    return child(parent, key)
        .filter(MappingNode.class::isInstance)
        .map(MappingNode.class::cast)
        .orElseGet(() -> {
          MappingNode empty = new MappingNode(Tag.MAP, new ArrayList<>(), FlowStyle.BLOCK);
          put(parent, key, empty);
          return empty;
        });
  }

  /// For a phase of kubeadm that shall write elsewhere.
  void setCertificatesDir(String folder) {
    put(root, "certificatesDir", scalar(folder));
  }

  private List<String> missingSans(Collection<String> names) {
    Set<String> there = sans().stream().map(Certificates::canonical).collect(Collectors.toSet());
    return names.stream()
        .filter(name -> !there.contains(Certificates.canonical(name)))
        .distinct()
        .toList();
  }

  private List<String> sans() {
    return items(List.of("apiServer", "certSANs"));
  }

  private List<String> items(List<String> path) {
    Optional<Node> node = Optional.of(root);
    for (String key : path) {
      node = node.flatMap(parent -> child(parent, key));
    }
    List<String> items = new ArrayList<>();
    if (node.isPresent() && node.get() instanceof SequenceNode sequence) {
      for (Node item : sequence.getValue()) {
        if (item instanceof ScalarNode scalar) {
          items.add(scalar.getValue());
        }
      }
    }
    return items;
  }

  private static Optional<Node> child(Node parent, String key) {
    if (parent instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        if (isKey(entry, key)) {
          return Optional.of(entry.getValueNode());
        }
      }
    }
    return Optional.empty();
  }

  private static void put(MappingNode parent, String key, Node value) {
    List<NodeTuple> entries = parent.getValue();
    for (int i = 0; i < entries.size(); i++) {
      if (isKey(entries.get(i), key)) {
        entries.set(i, new NodeTuple(entries.get(i).getKeyNode(), value));
        return;
      }
    }
    // An empty mapping is written {}; with something in it, it is written as the others are.
    parent.setFlowStyle(FlowStyle.BLOCK);
    entries.add(new NodeTuple(scalar(key), value));
  }

  private static boolean isKey(NodeTuple entry, String key) {
    return entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key);
  }

  private static SequenceNode sequence(List<String> items) {
    List<Node> nodes = new ArrayList<>();
    items.forEach(item -> nodes.add(scalar(item)));
    return new SequenceNode(Tag.SEQ, nodes, FlowStyle.BLOCK);
  }

  private static ScalarNode scalar(String text) {
    return new ScalarNode(Tag.STR, text, null, null, ScalarStyle.PLAIN);
  }

  private static Yaml yaml() {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(FlowStyle.BLOCK);
    options.setWidth(4096);
    options.setSplitLines(false);
    return new Yaml(new SafeConstructor(new LoaderOptions()), new Representer(options), options);
  }
}
