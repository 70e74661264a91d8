package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.rolling.Dependents;
import io.kubegraft.cluster.rolling.Dependents.Setting;
import io.kubegraft.cluster.rolling.Dependents.Volume;
import io.kubegraft.cluster.rolling.Dependents.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Reads what may depend on a node: PersistentVolumes, and what workloads give their pods.
///
/// ConfigMaps are asked for one by one. So only those of DaemonSets, and of workloads in the host's
/// network are read, as the operators of pod networks are. Secrets are not read.
public final class DependentsReader {
  /// By which volumes from before node affinity name their zones, joined by `__`.
  private static final List<String> ZONE_LABELS =
      List.of("topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone");

  /// The attributes in which the CSI drivers for NFS, SMB and iSCSI name their server.
  private static final List<String> CSI_SERVERS =
      List.of("server", "source", "targetPortal", "portal");

  private final KubernetesClient client;

  /// By namespace and name.
  private final Map<List<String>, Map<String, String>> configMaps = new HashMap<>();

  DependentsReader(KubernetesClient client) {
    this.client = client;
  }

  /// @param kept which settings are of interest
  public Dependents read(Predicate<Setting> kept) {
    return new Dependents(
        volumes(),
        Stream.of(
                Pages.of(
                    client.apps().daemonSets().inAnyNamespace(),
                    set -> settings(set, set.getSpec().getTemplate().getSpec(), kept)),
                Pages.of(
                    client.apps().deployments().inAnyNamespace(),
                    set -> settings(set, set.getSpec().getTemplate().getSpec(), kept)),
                Pages.of(
                    client.apps().statefulSets().inAnyNamespace(),
                    set -> settings(set, set.getSpec().getTemplate().getSpec(), kept)))
            .flatMap(List::stream)
            .flatMap(List::stream)
            .toList());
  }

  public List<Volume> volumes() {
    return Pages.of(client.persistentVolumes(), DependentsReader::volume).stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Volume> volume(PersistentVolume found) {
    PersistentVolumeSpec spec = found.getSpec();
    Optional<String> path =
        Optional.ofNullable(spec.getLocal())
            .map(local -> local.getPath())
            .or(() -> Optional.ofNullable(spec.getHostPath()).map(folder -> folder.getPath()));
    List<DaemonSet.Term> affinity = affinity(found);
    Optional<String> server = server(spec);
    // Its provisioner can't finish deleting it while its node is dead.
    boolean deleted =
        found.getMetadata().getDeletionTimestamp() != null
            && (found.getStatus() == null || !"Bound".equals(found.getStatus().getPhase()));
    return deleted || (path.isEmpty() && affinity.isEmpty() && server.isEmpty())
        ? Optional.empty()
        : Optional.of(
            new Volume(
                found.getMetadata().getName(),
                Optional.ofNullable(spec.getClaimRef())
                    .map(claim -> claim.getNamespace() + "/" + claim.getName()),
                path,
                affinity,
                server));
  }

  private static Optional<String> server(PersistentVolumeSpec spec) {
    return Optional.ofNullable(spec.getNfs())
        .map(nfs -> nfs.getServer())
        .or(() -> Optional.ofNullable(spec.getIscsi()).map(iscsi -> iscsi.getTargetPortal()))
        .or(() ->
            Stream.ofNullable(spec.getCsi())
                .map(csi -> FromApi.orEmpty(csi.getVolumeAttributes()))
                .flatMap(attributes ->
                    CSI_SERVERS.stream().flatMap(key -> Stream.ofNullable(attributes.get(key))))
                .findFirst());
  }

  private static List<DaemonSet.Term> affinity(PersistentVolume found) {
    Map<String, String> labels = FromApi.orEmpty(found.getMetadata().getLabels());
    return Optional.ofNullable(found.getSpec().getNodeAffinity())
        .map(affinity -> affinity.getRequired())
        .map(nodes ->
            FromApi.orEmpty(nodes.getNodeSelectorTerms()).stream().map(FromApi::term).toList())
        .orElseGet(() ->
            ZONE_LABELS.stream()
                .flatMap(label -> Optional.ofNullable(labels.get(label)).stream())
                .flatMap(zones -> ZONE_LABELS.stream().map(label -> in(label, zones)))
                .toList());
  }

  private static DaemonSet.Term in(String label, String zones) {
    return new DaemonSet.Term(
        List.of(new DaemonSet.Expression(label, "In", List.of(zones.split("__")))));
  }

  private List<Setting> settings(HasMetadata owner, PodSpec pod, Predicate<Setting> kept) {
    Workload workload =
        new Workload(
            HasMetadata.getKind(owner.getClass()),
            owner.getMetadata().getNamespace(),
            owner.getMetadata().getName());
    List<Container> containers =
        Stream.concat(
                FromApi.orEmpty(pod.getInitContainers()).stream(),
                FromApi.orEmpty(pod.getContainers()).stream())
            .toList();
    List<Setting> all = new ArrayList<>();
    containers.forEach(container -> own(workload, container, all));
    FromApi.orEmpty(pod.getHostAliases())
        .forEach(alias ->
            all.add(
                new Setting(
                    workload,
                    Optional.empty(),
                    "hostAliases",
                    alias.getIp()
                        + " "
                        + String.join(" ", FromApi.orEmpty(alias.getHostnames())))));
    FromApi.orEmpty(pod.getVolumes()).stream()
        .flatMap(volume -> Stream.ofNullable(volume.getNfs()))
        .forEach(
            nfs -> all.add(new Setting(workload, Optional.empty(), "nfs.server", nfs.getServer())));
    if (workload.kind().equals("DaemonSet") || Boolean.TRUE.equals(pod.getHostNetwork())) {
      Stream.concat(containers.stream().flatMap(DependentsReader::inVariables), mounted(pod))
          .forEach(used -> values(workload, used, all));
    }
    return all.stream().distinct().filter(kept).toList();
  }

  private static void own(Workload workload, Container container, List<Setting> all) {
    for (EnvVar variable : FromApi.orEmpty(container.getEnv())) {
      all.add(
          new Setting(
              workload, Optional.empty(), variable.getName(), FromApi.text(variable.getValue())));
    }
    String flag = "";
    for (String word :
        Stream.concat(
                FromApi.orEmpty(container.getCommand()).stream(),
                FromApi.orEmpty(container.getArgs()).stream())
            .toList()) {
      String[] parts =
          word.matches("(?s)--?[\\w.-]+=.*") ? word.split("=", 2) : new String[] {flag, word};
      all.add(new Setting(workload, Optional.empty(), parts[0], parts[1]));
      flag = word.matches("--[\\w.-]+") ? word : "";
    }
  }

  /// @param keys empty for all
  private record Used(String configMap, List<String> keys) {
    static Used of(String configMap, List<KeyToPath> items) {
      return new Used(configMap, FromApi.orEmpty(items).stream().map(KeyToPath::getKey).toList());
    }
  }

  private static Stream<Used> inVariables(Container container) {
    return Stream.concat(
        FromApi.orEmpty(container.getEnvFrom()).stream()
            .flatMap(source -> Stream.ofNullable(source.getConfigMapRef()))
            .map(map -> new Used(map.getName(), List.of())),
        FromApi.orEmpty(container.getEnv()).stream()
            .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
            .flatMap(source -> Stream.ofNullable(source.getConfigMapKeyRef()))
            .map(map -> new Used(map.getName(), List.of(map.getKey()))));
  }

  private static Stream<Used> mounted(PodSpec pod) {
    return FromApi.orEmpty(pod.getVolumes()).stream()
        .flatMap(volume ->
            Stream.concat(
                Stream.ofNullable(volume.getConfigMap())
                    .map(map -> Used.of(map.getName(), map.getItems())),
                Stream.ofNullable(volume.getProjected())
                    .flatMap(projected -> FromApi.orEmpty(projected.getSources()).stream())
                    .flatMap(source -> Stream.ofNullable(source.getConfigMap()))
                    .map(map -> Used.of(map.getName(), map.getItems()))));
  }

  private void values(Workload workload, Used used, List<Setting> all) {
    configMaps
        .computeIfAbsent(
            List.of(workload.namespace(), used.configMap()),
            _ -> data(workload.namespace(), used.configMap()))
        .forEach((key, text) -> {
          if (used.keys().isEmpty() || used.keys().contains(key)) {
            all.add(new Setting(workload, Optional.of(used.configMap()), key, text));
          }
        });
  }

  /// One that is optional may not be there.
  private Map<String, String> data(String namespace, String name) {
    return Pages.patiently(() ->
            Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(name).get()))
        .map(ConfigMap::getData)
        .orElse(Map.of());
  }
}
