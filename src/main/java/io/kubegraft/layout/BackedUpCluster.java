package io.kubegraft.layout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.backup.BackupManifest;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.SettingPlace;
import io.kubegraft.inventory.Settings;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Companions;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Version;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a backup says about its cluster's settings and addresses.
public final class BackedUpCluster {
  private static final Pattern ADDRESS = Pattern.compile("--advertise-address=([\\d.]+)");
  private static final Pattern MEMBER =
      Pattern.compile("(?m)^ETCD_ADVERTISE_CLIENT_URLS=\"?https?://([\\w.-]+:\\d+)");

  /// Files that name their host, or that kubeadm and kubegraft write again.
  private static final Pattern OF_ONE_HOST =
      Pattern.compile(
          "/etc/kubernetes/((manifests|ssl/etcd|tmp)/.*|(admin|super-admin|kubelet|bootstrap-kubelet|controller-manager|scheduler)\\.conf.*"
              + "|kube(let|adm)[.-].*|ssl/(apiserver(-\\w+-client)?|front-proxy-client)\\.(crt|key)|.*(\\.old.*|~|\\.kubegraft.*))");

  private static final Pattern CLIENT_URL =
      Pattern.compile("(?<=--etcd-servers=|--advertise-client-urls=)(\\S+)");
  private static final String API_SERVER = "/etc/kubernetes/manifests/kube-apiserver.yaml";

  private final BackupContents contents;
  private final Map<String, Map<String, String>> hosts;
  private final Map<String, String> controlPlane;
  private final ObjectNode configuration;
  private final List<Certificate> cas;

  /// @param fingerprint its SHA-256
  public record Certificate(String fingerprint, Set<String> names) {}

  /// @param hosts the text of each host's files, by path
  /// @param certificates parses a PEM text
  /// @throws IllegalArgumentException with the reason, if the cluster can't be rebuilt
  public BackedUpCluster(
      BackupContents contents,
      Map<String, Map<String, String>> hosts,
      Function<String, List<Certificate>> certificates) {
    this.contents = contents;
    this.hosts = new TreeMap<>(hosts);
    this.controlPlane = Objects.requireNonNull(hosts.get(controlPlaneHost()));
    Version version =
        Version.parse(manifest().kubernetes())
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "its Kubernetes, " + manifest().kubernetes() + ", is not a release"));
    this.configuration =
        RestoredConfiguration.of(
            this::file,
            manifest().cluster(),
            version.minor(),
            kubelet().path("clusterDomain").asText("cluster.local"));
    if (configuration.at("/apiServer/certSANs").isEmpty()) {
      configuration
          .withObjectProperty("apiServer")
          .set(
              "certSANs",
              YamlTree.array(
                  certificates.apply(file("/etc/kubernetes/pki/apiserver.crt")).stream()
                      .flatMap(it -> it.names().stream())
                      .toList()));
    }
    this.cas =
        certificates.apply(
            file(sharedFiles().getOrDefault(LayoutFile.CERTIFICATES + "/ca.crt", "")));
    // kubeadm would silently generate one that is missing.
    for (String name :
        List.of("ca.crt", "front-proxy-ca.crt", "front-proxy-ca.key", "sa.pub", "sa.key")) {
      if (!sharedFiles().containsKey(LayoutFile.CERTIFICATES + "/" + name)) {
        throw new IllegalArgumentException("it does not contain " + name);
      }
    }
    String _ = etcdHost();
    for (String subnet : List.of("serviceSubnet", "podSubnet")) {
      String range = configuration.path("networking").path(subnet).asText();
      if (!range.isEmpty() && Cidr.parse(range).filter(it -> !it.isIpv6()).isEmpty()) {
        throw new IllegalArgumentException("its " + subnet + " is not one IPv4 range");
      }
    }
  }

  /// @param fingerprint SHA-256 of a certificate
  public boolean hasCa(String fingerprint) {
    return cas.stream().anyMatch(ca -> ca.fingerprint().equals(fingerprint));
  }

  ObjectNode kubelet() {
    return YamlTree.parse(
        controlPlane.getOrDefault(LayoutFile.KUBELET_CONFIG, file("/var/lib/kubelet/config.yaml")));
  }

  public BackupContents contents() {
    return contents;
  }

  public BackupManifest manifest() {
    return contents.manifest();
  }

  /// The host whose Kubernetes files are restored.
  public String controlPlaneHost() {
    return hostWith(
        "a control plane with the cluster CA's key",
        paths ->
            Stream.of("apiserver", "controller-manager", "scheduler")
                    .allMatch(name -> paths.contains(API_SERVER.replace("apiserver", name)))
                && paths.stream()
                    .map(RestoredConfiguration::inLayout)
                    .anyMatch((LayoutFile.CERTIFICATES + "/ca.key")::equals));
  }

  /// The host whose etcd CA is restored.
  public String etcdHost() {
    return hostWith("the etcd CA's key", paths -> etcdCaIn(paths).isPresent());
  }

  /// The old paths of that CA's certificate and key, by their new paths.
  public SortedMap<String, String> etcdCa() {
    List<String> pair = etcdCaIn(hosts.getOrDefault(etcdHost(), Map.of()).keySet()).orElseThrow();
    return new TreeMap<>(
        Map.of(
            LayoutFile.ETCD_CERTIFICATES + "/ca.pem",
            pair.getFirst(),
            LayoutFile.ETCD_CERTIFICATES + "/ca-key.pem",
            pair.getLast()));
  }

  private static Optional<List<String>> etcdCaIn(Set<String> paths) {
    return Stream.of(
            List.of(
                LayoutFile.ETCD_CERTIFICATES + "/ca.pem",
                LayoutFile.ETCD_CERTIFICATES + "/ca-key.pem"),
            List.of("/etc/kubernetes/pki/etcd/ca.crt", "/etc/kubernetes/pki/etcd/ca.key"))
        .filter(paths::containsAll)
        .findFirst();
  }

  private String hostWith(String what, Predicate<Set<String>> has) {
    return hosts.entrySet().stream()
        .filter(host -> has.test(host.getValue().keySet()))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("it does not contain " + what));
  }

  /// A file of the control plane; empty if it has none.
  private String file(String path) {
    return controlPlane.getOrDefault(path, "");
  }

  ObjectNode configuration() {
    return configuration.deepCopy();
  }

  /// The control plane's keys and policies, and the other files that its pods mount. Old paths by
  /// new ones.
  public SortedMap<String, String> sharedFiles() {
    List<String> mounts =
        Stream.concat(
                Stream.of("/etc/kubernetes", "/etc/containerd/certs.d"),
                configuration.findValuesAsText("hostPath").stream())
            .map(path -> path.replaceFirst("/*$", "/"))
            .toList();
    return controlPlane.keySet().stream()
        .filter(path -> mounts.stream().anyMatch((path + "/")::startsWith))
        .filter(path ->
            !OF_ONE_HOST.matcher(RestoredConfiguration.inLayout(path)).matches()
                && !path.startsWith("/etc/ssl/etcd/"))
        .sorted()
        .collect(
            Collectors.toMap(
                RestoredConfiguration::inLayout, path -> path, (_, later) -> later, TreeMap::new));
  }

  /// The pinned release of its minor version, unless the backup's own is newer.
  Optional<Version> etcd() {
    return Version.parse(manifest().etcd())
        .map(own ->
            Companions.pinned(Companion.ETCD, own.minor())
                .filter(it -> it.compareTo(own) > 0)
                .orElse(own));
  }

  /// Its members' values for the settings that the inventory leaves unset. A database may not fit
  /// the default quota.
  Map<String, String> etcdTuning(Settings inventory) {
    Map<String, String> tuning = new LinkedHashMap<>();
    Stream.of(Setting.values())
        .filter(it ->
            it.place() == SettingPlace.ETCD
                && it.key().startsWith("ETCD_")
                && inventory.origin(it).isEmpty())
        .forEach(setting ->
            matches(Pattern.compile("(?m)^" + setting.key() + "=\"?(\\w+)"), "/etc/etcd.env")
                .findFirst()
                .ifPresent(value -> tuning.put(setting.key(), value)));
    if (inventory.origin(Setting.ETCD_QUOTA_BACKEND_BYTES).isEmpty()) {
      matches(
              Pattern.compile("--quota-backend-bytes=(\\d+)"),
              "/etc/kubernetes/manifests/etcd.yaml")
          .findFirst()
          .ifPresent(bytes -> tuning.put(Setting.ETCD_QUOTA_BACKEND_BYTES.key(), bytes));
    }
    return tuning;
  }

  private Stream<String> matches(Pattern pattern, String path) {
    return hosts.values().stream()
        .flatMap(files -> pattern.matcher(files.getOrDefault(path, "")).results())
        .map(found -> found.group(1));
  }

  private Stream<String> serverAddresses() {
    return matches(ADDRESS, API_SERVER);
  }

  /// host:port of its etcd members and API servers.
  public List<String> servers() {
    return Stream.of(
            matches(MEMBER, "/etc/etcd.env"),
            Stream.of(API_SERVER, "/etc/kubernetes/manifests/etcd.yaml")
                .flatMap(path -> matches(CLIENT_URL, path))
                .flatMap(urls -> Stream.of(urls.split(",")))
                .map(url -> url.replaceFirst(".*//", "")),
            serverAddresses().map(address -> address + ":" + Blueprint.API_PORT))
        .flatMap(all -> all)
        .filter(server -> server.matches("(?!127\\.|localhost:)[\\w.-]+:\\d+"))
        .distinct()
        .sorted()
        .toList();
  }

  /// Its control plane endpoint, unless that was one of its hosts.
  Optional<String> balancer() {
    String endpoint = configuration.path("controlPlaneEndpoint").asText();
    String host = endpoint.replaceFirst(":\\d+$", "");
    boolean ofHost =
        Stream.concat(serverAddresses(), Stream.of("", "localhost", "127.0.0.1"))
                .anyMatch(host::equals)
            || servers().stream().anyMatch(server -> server.startsWith(host + ":"));
    return ofHost
        ? Optional.empty()
        : Optional.of(host.equals(endpoint) ? host + ":" + Blueprint.API_PORT : endpoint);
  }

  /// Its values of the settings that can't change, and its Kubernetes version.
  public Map<Setting, String> fixedSettings() {
    Map<Setting, String> fixed = new EnumMap<>(Setting.class);
    fixed.put(Setting.KUBE_VERSION, manifest().kubernetes());
    for (Setting setting : Setting.values()) {
      if (setting.place() == SettingPlace.CLUSTER && !setting.key().isEmpty()) {
        Optional.ofNullable(configuration.at("/" + setting.key().replace('.', '/')).textValue())
            .ifPresent(value -> fixed.put(setting, value));
      }
    }
    return fixed;
  }

  /// The inventory's settings, completed with the backup's.
  public Settings complete(Settings inventory) {
    Settings all = inventory;
    for (Map.Entry<Setting, String> fixed : fixedSettings().entrySet()) {
      all = all.orElse(fixed.getKey(), TextNode.valueOf(fixed.getValue()));
    }
    return all.orElse(
        Setting.KUBE_IMAGE_REPO,
        TextNode.valueOf(configuration.path("imageRepository").asText(Sites.REGISTRY)));
  }
}
