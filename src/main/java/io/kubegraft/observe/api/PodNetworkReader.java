package io.kubegraft.observe.api;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.kubegraft.cluster.node.AddressPool;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.PodNetwork;
import io.kubegraft.cluster.node.PodNetwork.Allocator;
import io.kubegraft.cluster.node.PodNetwork.Calico;
import io.kubegraft.cluster.node.PodNetwork.Cilium;
import io.kubegraft.cluster.value.Cidr;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads who hands out addresses and peers to nodes: kube-controller-manager, Cilium, Calico.
public final class PodNetworkReader {
  private static final Pattern ON = Pattern.compile("1|t|T|true|TRUE|True");

  /// A selector of Calico's that names nodes one by one.
  private static final Pattern BY_NAME =
      Pattern.compile(
          "kubernetes\\.io/hostname\\s*(?:==\\s*(['\"][^'\"]*['\"])|in\\s*\\{([^}]*)})");

  private final KubernetesClient client;

  public PodNetworkReader(KubeApi api) {
    this.client = api.client();
  }

  /// @param daemonSets tell which pod network there is; no other one is asked for
  public PodNetwork read(List<DaemonSet> daemonSets) {
    return new PodNetwork(
        StaticPods.with(client, "component", "kube-controller-manager").stream()
            .map(PodNetworkReader::flags)
            // With another allocator the cloud has the ranges.
            .filter(flags ->
                flags
                    .getOrDefault("cidr-allocator-type", "RangeAllocator")
                    .equals("RangeAllocator"))
            .map(PodNetworkReader::allocator)
            .distinct()
            .toList(),
        named(daemonSets, "cilium").map(this::cilium).orElse(Cilium.NONE),
        named(daemonSets, "calico-node").map(_ -> calico()).orElse(Calico.NONE));
  }

  private static Optional<DaemonSet> named(List<DaemonSet> daemonSets, String name) {
    return daemonSets.stream().filter(set -> set.name().equals(name)).findFirst();
  }

  /// The last of a name counts; one without a value is `true`.
  private static Map<String, String> flags(Pod pod) {
    Map<String, String> flags = new HashMap<>();
    List<String> words =
        pod.getSpec().getContainers().stream()
            .flatMap(it -> Stream.concat(it.getCommand().stream(), it.getArgs().stream()))
            .toList();
    for (int i = 0; i < words.size(); i++) {
      if (words.get(i).startsWith("--")) {
        String[] flag = words.get(i).substring(2).split("=", 2);
        boolean follows = i + 1 < words.size() && !words.get(i + 1).startsWith("-");
        flags.put(flag[0], flag.length > 1 ? flag[1] : follows ? words.get(i + 1) : "true");
      }
    }
    return flags;
  }

  private static Allocator allocator(Map<String, String> flags) {
    boolean on = ON.matcher(flags.getOrDefault("allocate-node-cidrs", "")).matches();
    return new Allocator(
        Cidr.all(on ? flags.getOrDefault("cluster-cidr", "") : "").stream()
            .map(range ->
                pool(
                    range,
                    Stream.of("node-cidr-mask-size", "node-cidr-mask-size-" + family(range))
                        .map(name -> flags.getOrDefault(name, "")),
                    range.isIpv6() ? 64 : 24))
            .toList(),
        Cidr.all(flags.getOrDefault("service-cluster-ip-range", "")));
  }

  private static String family(Cidr range) {
    return range.isIpv6() ? "ipv6" : "ipv4";
  }

  /// @param sizes the first one that is set counts; 0 means not set
  private static AddressPool pool(Cidr range, Stream<String> sizes, int otherwise) {
    return new AddressPool(
        range,
        sizes
            .filter(size -> size.matches("[1-9][0-9]{0,2}"))
            .map(Integer::parseInt)
            .findFirst()
            .orElse(otherwise));
  }

  private Cilium cilium(DaemonSet agent) {
    Map<String, String> config =
        Optional.ofNullable(
                client.configMaps().inNamespace(agent.namespace()).withName("cilium-config").get())
            .map(map -> FromApi.orEmpty(map.getData()))
            .orElse(Map.of());
    String ipam = config.getOrDefault("ipam", "cluster-pool");
    return new Cilium(
        ipam.equals("kubernetes"),
        Stream.of("ipv4", "ipv6")
            .filter(_ -> ipam.equals("cluster-pool"))
            .filter(family -> !config.getOrDefault("enable-" + family, "").equals("false"))
            .map(family -> "cluster-pool-" + family)
            .flatMap(key ->
                Cidr.all(config.getOrDefault(key + "-cidr", "")).stream()
                    .map(range ->
                        pool(
                            range,
                            Stream.of(config.getOrDefault(key + "-mask-size", "")),
                            range.isIpv6() ? 112 : 24)))
            .toList());
  }

  private Calico calico() {
    List<Map<?, ?>> peers = calico("bgppeers", Stream::of);
    boolean mesh =
        !calico("bgpconfigurations", spec -> Stream.of(field(spec, "nodeToNodeMeshEnabled")))
            .contains("false");
    return new Calico(
        calico(
            "ippools",
            spec ->
                Cidr.parse(field(spec, "cidr")).stream()
                    .filter(_ -> !field(spec, "disabled").equals("true"))
                    .map(range ->
                        pool(
                            range,
                            Stream.of(field(spec, "blockSize")),
                            range.isIpv6() ? 122 : 26))),
        calico("blockaffinities", spec -> Cidr.parse(field(spec, "cidr")).stream()),
        Set.copyOf(peers.stream().flatMap(PodNetworkReader::peered).toList()),
        mesh || peers.stream().anyMatch(PodNetworkReader::isOfAllNodes));
  }

  private static boolean isOfAllNodes(Map<?, ?> peer) {
    return field(peer, "node").isEmpty()
        && Set.of("", "all()").contains(field(peer, "nodeSelector").strip());
  }

  private static Stream<String> peered(Map<?, ?> peer) {
    return Stream.concat(
            Stream.of(field(peer, "node")),
            BY_NAME
                .matcher(field(peer, "nodeSelector"))
                .results()
                .map(named -> Objects.requireNonNullElse(named.group(1), named.group(2)))
                .flatMap(names -> Stream.of(names.split("['\",\\s]+"))))
        .filter(name -> !name.isEmpty());
  }

  /// Nothing where Calico keeps its data in etcd.
  private <T> List<T> calico(String plural, Function<Map<?, ?>, Stream<T>> ofSpec) {
    ResourceDefinitionContext kind =
        new ResourceDefinitionContext.Builder()
            .withGroup("crd.projectcalico.org")
            .withVersion("v1")
            .withPlural(plural)
            .withNamespaced(false)
            .build();
    try {
      return Pages.of(
              client.genericKubernetesResources(kind),
              object ->
                  object.getAdditionalProperties().get("spec") instanceof Map<?, ?> spec
                      ? ofSpec.apply(spec).toList()
                      : List.<T>of())
          .stream()
          .flatMap(List::stream)
          .toList();
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
        return List.of();
      }
      throw e;
    }
  }

  private static String field(Map<?, ?> spec, String name) {
    return Objects.toString(spec.get(name), "");
  }
}
