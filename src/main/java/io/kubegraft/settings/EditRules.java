package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.cluster.value.Cidr;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The edits that must never be made. The plan checks them, and each step again before it writes.
public final class EditRules {
  private record Rule(Set<Subject> subjects, String keys, String why) {}

  private static final Set<Subject> CONTROL_PLANE =
      Set.of(Subject.API_SERVER, Subject.CONTROLLER_MANAGER, Subject.SCHEDULER);
  private static final List<Rule> FIXED =
      List.of(
          new Rule(
              CONTROL_PLANE,
              "--(service-cluster-ip-range|cluster-cidr|node-cidr-mask-size.*|allocate-node-cidrs)",
              "existing pods and Services would keep addresses of the old ranges"),
          new Rule(
              CONTROL_PLANE,
              "--(etcd-(servers|servers-overrides|prefix)|encryption-provider-config|storage-media-type)",
              "the API servers could no longer read each other's data"),
          new Rule(
              CONTROL_PLANE,
              "--(secure-port|advertise-address)",
              "clients and probes depend on that address"),
          new Rule(
              Set.of(Subject.API_SERVER),
              "--(client-ca-file|tls-(cert|private-key)-file|service-account-(issuer|key-file|signing-key-file))",
              "existing credentials would stop working"),
          new Rule(
              Set.of(Subject.API_SERVER),
              "/etc/kubernetes/(ssl|pki)/(ca\\.|sa\\.|apiserver|front-proxy|etcd/).*",
              "that file belongs to the cluster's own certificates"),
          new Rule(
              Set.of(Subject.ETCD),
              "ETCD_(NAME|(DATA|WAL)_DIR|INITIAL_CLUSTER.*|.*_(PEER|CLIENT)_URLS|FORCE_NEW_CLUSTER|CONFIG_FILE)",
              "it defines the member's identity or data"),
          new Rule(
              Set.of(Subject.KUBELET),
              "cgroup(Driver|Root|sPerQOS)|containerRuntimeEndpoint|staticPodPath",
              "the kubelet would lose track of its running pods"),
          new Rule(
              Set.of(Subject.KUBELET),
              "clusterDomain",
              "pods and certificates have the old domain"));

  /// The kubelet overwrites these at its next start, or with `protectKernelDefaults` refuses to
  /// start.
  private static final Map<String, String> OF_THE_KUBELET =
      Map.of(
          "vm.overcommit_memory",
          "1",
          "vm.panic_on_oom",
          "0",
          "kernel.panic",
          "10",
          "kernel.panic_on_oops",
          "1",
          "kernel.keys.root_maxkeys",
          "1000000",
          "kernel.keys.root_maxbytes",
          "25000000");

  private EditRules() {}

  /// Why an edit is refused on any cluster.
  public static Optional<String> forbidden(Edit edit) {
    DesiredValue to = edit.to();
    if (to.subject() == Subject.SYSCTLS
        && !to.key().endsWith(ConfigFiles.AT_BOOT)
        && edit.from().isEmpty()) {
      return Optional.of("the kernel has no such parameter");
    }
    return FIXED.stream()
        .filter(rule -> rule.subjects.contains(to.subject()) && to.key().matches(rule.keys))
        .map(Rule::why)
        .findFirst()
        .or(() -> to.value().flatMap(value -> forbiddenValue(to, value)));
  }

  private static Optional<String> forbiddenValue(DesiredValue to, String value) {
    return switch (to.key()) {
      case "--authorization-mode" ->
          Optional.of("without Node and RBAC, kubelets and administrators are locked out")
              .filter(_ -> !List.of(value.split(",")).containsAll(List.of("Node", "RBAC")));
      case "--enable-admission-plugins AlwaysDeny" -> Optional.of("nobody could write to the API");
      case "net.ipv4.ip_forward" ->
          Optional.of("pods would lose their network").filter(_ -> value.equals("0"));
      case "--bind-address" ->
          Optional.of("clients use both the loopback and the node's address")
              .filter(
                  _ -> to.subject() == Subject.API_SERVER && !value.matches("0\\.0\\.0\\.0|::"));
      default ->
          Optional.ofNullable(OF_THE_KUBELET.get(to.key()))
              .filter(it -> !it.equals(value))
              .map("the kubelet requires the value "::concat);
    };
  }

  /// Whether the kubelet would reject its saved CPU or memory assignments, or the NUMA placement of
  /// its pods. The node is then drained first.
  public static boolean needsDrain(List<Edit> edits, ConfigFiles files) {
    List<DesiredValue> changes =
        edits.stream()
            .filter(it -> it.to().subject() == Subject.KUBELET && !it.keepsEffectiveValue())
            .map(Edit::to)
            .toList();
    Predicate<String> changed = keys -> changes.stream().anyMatch(it -> it.key().matches(keys));
    return changed.test("(cpu|memory)ManagerPolicy.*|reservedMemory")
        || (changed.test("reservedSystemCPUs|\\w+Reserved/cpu")
            && files.kubelet().path("cpuManagerPolicy").asText().equalsIgnoreCase("static"))
        || (changed.test("topologyManager.*")
            && files
                .with(changes)
                .kubelet()
                .path("topologyManagerPolicy")
                .asText()
                .matches("restricted|single-numa-node"));
  }

  /// @param size of the largest member's database
  public static Optional<String> quotaTooSmall(List<Edit> edits, long size) {
    return edits.stream()
        .filter(it -> it.to().key().equals("ETCD_QUOTA_BACKEND_BYTES"))
        .map(it ->
            it.to()
                .value()
                .filter(value -> value.matches("[1-9]\\d{0,17}"))
                .map(Long::parseLong)
                .orElse(2L << 30))
        .filter(quota -> quota < size + size / 10)
        .findFirst()
        .map(_ -> "etcd would soon be read-only: its database already has " + size + " bytes");
  }

  /// A NoExecute taint evicts pods at once, whatever their disruption budgets allow. So the node
  /// must be cordoned, and have no workload left that does not tolerate it.
  public static Optional<String> evicts(List<Edit> edits, Node node, List<PodInfo> pods) {
    for (Edit edit : edits) {
      String key = edit.to().key();
      if (!key.endsWith(":NoExecute") || edit.to().value().isEmpty()) {
        continue;
      }
      Set<String> tolerations =
          Set.of("*", key.substring(ConfigFiles.TAINT.length(), key.lastIndexOf(':')));
      if (!node.unschedulable()
          || pods.stream()
              .filter(pod -> !pod.isOfDaemonSet() && !pod.mirror())
              .anyMatch(pod -> Collections.disjoint(pod.tolerates(), tolerations))) {
        return Optional.of("a NoExecute taint ignores disruption budgets, so drain the node first");
      }
    }
    return Optional.empty();
  }

  /// Why an address can't be the cluster's upstream DNS server. A loop crashes every CoreDNS pod.
  public static Optional<String> badUpstream(String address, String serviceSubnets) {
    if (Cidr.parse(address).isEmpty()) {
      return Optional.of("is not an IP address");
    }
    return Cidr.all("127.0.0.0/8,::1/128,169.254.20.10/32,169.254.25.10/32," + serviceSubnets)
        .stream()
        .filter(it -> it.contains(address))
        .findFirst()
        .map(_ -> "would send queries back to the cluster's own DNS");
  }

  /// The kubelet probes an etcd pod at its metrics URL, and kills it if nothing listens there.
  public static Optional<String> movesProbe(List<Edit> edits, JsonNode probe) {
    String host = probe.path("host").asText("127.0.0.1");
    int port = probe.path("port").asInt(2381);
    List<String> serving =
        Stream.of(host, "0.0.0.0", "[::]").map(it -> "http://" + it + ":" + port).toList();
    return edits.stream()
        .map(Edit::to)
        .filter(it ->
            it.key().equals("ETCD_LISTEN_METRICS_URLS")
                && Stream.of(it.value().orElse("").split(",")).noneMatch(serving::contains))
        .findFirst()
        .map(_ -> "the pod's probes need " + serving.getFirst() + " among the metrics URLs");
  }
}
