package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.host.HostConfig;
import io.kubegraft.cluster.node.Node;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Finds the file and the format of each key in one [Store]. A ConfigMap counts as a file with its
/// name, and so does a Node.
///
/// Methods throw `IllegalArgumentException`, with the path, for a file that can't be parsed or
/// edited.
public final class ConfigFiles {
  public static final String KUBEADM = "/etc/kubernetes/kubeadm-config.yaml";
  public static final String ETCD_ENV = "/etc/etcd.env";
  public static final String LABEL = "label ";
  public static final String TAINT = "taint ";

  /// The suffix of the key for a kernel parameter's line in sysctl.d.
  static final String AT_BOOT = " at boot";

  private static final String NODE = "Node";
  private final Store store;
  private final HostConfig config;
  private final Map<String, ConfigDocument> parsed = new HashMap<>();

  public ConfigFiles(Store store, HostConfig config) {
    this.store = store;
    this.config = config;
  }

  public static HostConfig withNode(HostConfig config, Node node) {
    StringBuilder text = new StringBuilder();
    node.labels()
        .forEach(
            (key, value) -> text.append(LABEL).append(key).append('=').append(value).append('\n'));
    node.taints()
        .forEach(taint ->
            text.append(taint.replaceFirst("([^=:]*)=?([^:]*)(:.*)", TAINT + "$1$3=$2\n")));
    return config.with(Map.of(NODE, text.toString()));
  }

  public HostConfig config() {
    return config;
  }

  public Optional<String> text(String path) {
    return Optional.ofNullable(config.files().get(path));
  }

  /// Whether a key belongs here. A cluster may lack Kubespray's file, kube-proxy or nodelocaldns.
  public boolean holds(DesiredValue value) {
    if (store == Store.HOST || !store.holds(value)) {
      return store.holds(value);
    }
    Optional<String> text = text(path(value));
    return (store != Store.KUBEADM_FILE && store != Store.KUBEADM_MAP)
        ? text.isPresent()
        : text.flatMap(it -> ConfigDocument.Embedded.find(it, kind(value)))
            .filter(it -> value.subject() != Subject.ETCD || !it.contains(" external:"))
            .isPresent();
  }

  public String path(DesiredValue value) {
    String key = value.key();
    if (store != Store.HOST) {
      return store.isConfigMap() ? store.configMap() : KUBEADM;
    }
    return switch (value.subject()) {
      case SYSCTLS ->
          key.endsWith(AT_BOOT) ? sysctlFile(key) : "/proc/sys/" + key.replace('.', '/');
      case MIRRORS ->
          key.equals(ContainerdConfig.KEY)
              ? config.containerd()
              : hostsDirectory() + "/" + key + "/hosts.toml";
      case NODE -> NODE;
      case KUBELET -> config.kubelet();
      case ETCD -> hasEtcdService() ? ETCD_ENV : Subject.ETCD.manifest();
      default -> value.isFile() ? key : value.subject().manifest();
    };
  }

  public boolean hasEtcdService() {
    return text(Subject.ETCD.manifest()).isEmpty();
  }

  public String hostsDirectory() {
    return text(config.containerd())
        .flatMap(text ->
            naming(config.containerd(), () -> new ContainerdConfig(text).get(ContainerdConfig.KEY)))
        .orElse(ContainerdConfig.DIRECTORY)
        .split(":")[0];
  }

  /// The file whose line wins at boot, or else Kubespray's.
  private String sysctlFile(String key) {
    return config.files().entrySet().stream()
        .filter(file ->
            file.getKey().startsWith("/etc/sysctl.d/")
                && new ConfigDocument.Lines(file.getValue()).get(key).isPresent())
        .map(Map.Entry::getKey)
        .max(Comparator.naturalOrder())
        .orElse("/etc/sysctl.d/99-sysctl.conf");
  }

  /// The kubelet's configuration file.
  public JsonNode kubelet() {
    return naming(config.kubelet(), () -> new YamlEditor(required(config.kubelet())).get(""));
  }

  public PodManifest manifest(Subject subject) {
    return naming(subject.manifest(), () -> new PodManifest(required(subject.manifest()), subject));
  }

  /// The live value of its key.
  public Optional<String> get(DesiredValue value) {
    String path = path(value);
    return naming(
        path,
        () ->
            parsed
                .computeIfAbsent(value.subject() + path, _ -> open(path, value))
                .get(value.key()));
  }

  /// Throws if a key has neither the value that the plan saw nor the one that it wants.
  public void requireUnchanged(List<Edit> edits) {
    for (Edit edit : edits) {
      if (!edit.undo().isMetBy(get(edit.to())) && !edit.to().isMetBy(get(edit.to()))) {
        throw new IllegalArgumentException(
            path(edit.to()) + ": " + edit.to().key() + " has changed since the plan was made");
      }
    }
  }

  /// A copy with these values. Each is read back from the new text.
  public ConfigFiles with(List<DesiredValue> values) {
    Map<String, String> files = new HashMap<>(config.files());
    ConfigFiles edited =
        new ConfigFiles(
            store,
            new HostConfig(files, config.kubelet(), config.containerd(), config.unconfirmed()));
    // Removals go first, so that a volume can move to another path under the same name.
    for (DesiredValue value :
        values.stream().sorted(Comparator.comparing(it -> it.value().isPresent())).toList()) {
      String path = path(value);
      naming(path, () -> edited.open(path, value).with(value.key(), value.value()))
          .ifPresentOrElse(text -> files.put(path, text), () -> files.remove(path));
    }
    for (DesiredValue value : values) {
      if (!value.isMetBy(edited.get(value))) {
        throw new IllegalArgumentException(
            path(value) + ": " + value.key() + " is set more than once, or can't hold that value");
      }
    }
    return edited;
  }

  private ConfigDocument open(String path, DesiredValue value) {
    Subject subject = value.subject();
    if (store == Store.KUBEADM_FILE || store == Store.KUBEADM_MAP) {
      return ConfigDocument.Embedded.of(
          required(path),
          kind(value),
          yaml ->
              subject == Subject.KUBE_PROXY
                  ? new ConfigDocument.Fields(yaml)
                  : new KubeadmSection(yaml, subject));
    }
    return switch (subject) {
      case SYSCTLS ->
          value.key().endsWith(AT_BOOT)
              ? new ConfigDocument.Lines(text(path).orElse(""))
              : new ConfigDocument.Whole(text(path).map(it -> it.strip().replaceAll("\\s+", " ")));
      case MIRRORS ->
          value.key().equals(ContainerdConfig.KEY)
              ? new ContainerdConfig(required(path))
              : new ConfigDocument.Whole(text(path));
      case NODE -> new ConfigDocument.Lines(required(path));
      case KUBELET, KUBE_PROXY -> new ConfigDocument.Fields(new YamlEditor(required(path)));
      case DNS -> new Corefile(required(path));
      case ETCD ->
          hasEtcdService()
              ? new ConfigDocument.Lines(required(path))
              : new PodManifest(required(path), subject);
      default ->
          value.isFile()
              ? new ConfigDocument.Whole(text(path))
              : new PodManifest(required(path), subject);
    };
  }

  private static String kind(DesiredValue value) {
    return value.subject() == Subject.KUBE_PROXY
        ? "KubeProxyConfiguration"
        : "ClusterConfiguration";
  }

  private String required(String path) {
    return text(path).orElseThrow(() -> new IllegalArgumentException("it does not exist"));
  }

  private static <T> T naming(String path, Supplier<T> call) {
    try {
      return call.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(path + ": " + e.getMessage(), e);
    }
  }
}
