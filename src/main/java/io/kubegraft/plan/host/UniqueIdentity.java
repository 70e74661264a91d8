package io.kubegraft.plan.host;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.plan.host.Expectations.Cluster;
import io.kubegraft.plan.host.Expectations.Neighbour;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What must be a host's own and no other node's: names, addresses, identities.
public final class UniqueIdentity {
  /// As Kubernetes has node names (and Kubespray checks them).
  private static final String NODE_NAME =
      "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*";

  /// A node's name is the value of its label kubernetes.io/hostname, too.
  private static final int LONGEST_NODE_NAME = 63;

  /// What boards carry whose maker never filled it in.
  private static final String DUMMY_UUID = "(.)\\1{31}|03000200040005000006000700080009";

  public static final String NEW_MACHINE_ID =
      "rm -f /etc/machine-id /var/lib/dbus/machine-id && systemd-machine-id-setup";

  private UniqueIdentity() {}

  static List<FitnessRow> rows(HostFacts facts, Expectations expectations) {
    List<Neighbour> others = others(facts, expectations);
    List<FitnessRow> rows = new ArrayList<>();
    rows.add(hostname(facts, expectations, others));
    rows.add(machineId(facts, expectations, others));
    rows.add(productUuid(facts, expectations, others));
    expectations.ip().ifPresent(ip -> rows.add(ip(facts, ip, expectations.host())));
    addresses(facts, expectations, others).ifPresent(rows::add);
    return rows;
  }

  /// Whether the host is a node of the cluster already: it carries the cluster's CA, and the node
  /// of its name has its machine-id. The CA need not be in a kubelet.conf: a join that begins anew
  /// takes that away before the Node object.
  static boolean isNode(HostFacts facts, Expectations expectations) {
    return self(facts, expectations).isPresent();
  }

  private static Optional<Neighbour> self(HostFacts facts, Expectations expectations) {
    return expectations
        .cluster()
        .filter(cluster -> facts.cluster().ca().equals(Optional.of(cluster.caFingerprint())))
        .flatMap(cluster ->
            cluster.nodes().stream()
                .filter(node -> node.name().equals(expectations.nodeName()))
                .filter(node -> node.machineId().equals(facts.machineId()))
                .findFirst());
  }

  private static List<Neighbour> others(HostFacts facts, Expectations expectations) {
    Optional<Neighbour> self = self(facts, expectations);
    return expectations.cluster().map(Cluster::nodes).orElse(List.of()).stream()
        .filter(node -> !self.equals(Optional.of(node)))
        .toList();
  }

  private static FitnessRow hostname(
      HostFacts facts, Expectations expectations, List<Neighbour> others) {
    String wanted = "a name that no other node has";
    String name = expectations.nodeName();
    Next set = Next.on(expectations.host(), OwnName.renaming(name));
    if (!isNodeName(name)) {
      return FitnessRow.unfit(
          "hostname",
          "node name `" + name + "`",
          "lower-case letters, digits, `-` and `.`, 63 characters at most",
          Code.HOST_NAME,
          Next.edit("the inventory", "another name for " + expectations.host()));
    }
    if (facts.hostname().isEmpty()) {
      return FitnessRow.unknown("hostname", wanted, Next.on(expectations.host(), "hostname"));
    }
    Optional<String> next = OwnName.next(facts, expectations);
    Optional<Neighbour> same =
        named(others, name).or(() -> named(others, next.orElse(facts.hostname())));
    if (same.isPresent()) {
      boolean nodeName = same.get().name().equals(name);
      return FitnessRow.unfit(
          "hostname",
          (nodeName ? "node name `" + name : "hostname `" + next.orElse(facts.hostname()))
              + "` belongs to a live node",
          wanted,
          Code.HOST_NAME,
          nodeName ? Next.edit("the inventory", "another name for " + expectations.host()) : set);
    }
    if (next.isPresent()) {
      return FitnessRow.mendable(
          "hostname",
          facts.hostname(),
          next.get(),
          new Mend.Hostname(facts.hostname(), next.get()));
    }
    return FitnessRow.of(
        "hostname",
        !OwnName.isNone(facts.hostname()),
        facts.hostname(),
        wanted,
        Code.HOST_NAME,
        set);
  }

  static boolean isNodeName(String name) {
    return name.length() <= LONGEST_NODE_NAME && name.matches(NODE_NAME);
  }

  private static Optional<Neighbour> named(List<Neighbour> nodes, String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    return first(nodes, node -> node.name().equals(lower));
  }

  private static FitnessRow machineId(
      HostFacts facts, Expectations expectations, List<Neighbour> others) {
    String wanted = "an ID that no other node has";
    if (!facts.machineId().matches("[0-9a-f]{32}")) {
      return FitnessRow.unfit(
          "machine-id",
          facts.machineId().isEmpty() ? "none" : "`" + facts.machineId() + "`",
          wanted,
          Code.HOST_CLONED,
          Next.on(expectations.host(), NEW_MACHINE_ID));
    }
    // A clone that is a live node already keeps its ID when it gets another role.
    return first(
            others,
            node -> node.machineId().equals(facts.machineId()) && !hasOtherUuid(facts, node))
        .filter(_ -> !isNode(facts, expectations))
        .map(twin ->
            FitnessRow.unfit(
                "machine-id",
                facts.machineId() + ", which is " + twin.name() + "'s: a cloned machine",
                wanted,
                Code.HOST_CLONED,
                Next.on(expectations.host(), NEW_MACHINE_ID + " && reboot")))
        .orElseGet(() -> FitnessRow.fit("machine-id", facts.machineId(), wanted));
  }

  /// Containers and many boards have none; then machine-id alone tells hosts apart, as for kubelet.
  private static FitnessRow productUuid(
      HostFacts facts, Expectations expectations, List<Neighbour> others) {
    String wanted = "no other node's";
    String uuid = plain(facts.productUuid());
    if (uuid.isEmpty() || uuid.matches(DUMMY_UUID)) {
      return FitnessRow.fit(
          "product_uuid", uuid.isEmpty() ? "none" : "none (the vendor's placeholder)", wanted);
    }
    return first(others, node -> plain(node.systemUuid()).equals(uuid))
        .map(twin ->
            FitnessRow.unfit(
                "product_uuid",
                facts.productUuid() + ", which is " + twin.name() + "'s: a cloned machine",
                wanted,
                Code.HOST_CLONED,
                Next.words(
                    "set a new UUID for the virtual machine "
                        + expectations.host()
                        + " in its hypervisor (libvirt: virsh edit, delete the <uuid> line),"
                        + " then stop and start it")))
        .orElseGet(() -> FitnessRow.fit("product_uuid", facts.productUuid(), wanted));
  }

  /// Kubernetes tells clones apart by their product UUIDs. Without DMI, a kubelet reports the
  /// machine ID instead.
  private static boolean hasOtherUuid(HostFacts facts, Neighbour node) {
    return Stream.of(plain(facts.productUuid()), plain(node.systemUuid()))
            .filter(uuid ->
                !uuid.isEmpty() && !uuid.matches(DUMMY_UUID) && !uuid.equals(facts.machineId()))
            .distinct()
            .count()
        == 2;
  }

  private static String plain(String uuid) {
    return uuid.toLowerCase(Locale.ROOT).replace("-", "").strip();
  }

  private static FitnessRow ip(HostFacts facts, String ip, String host) {
    String wanted = ip + " (the inventory's ip)";
    if (facts.addresses().isEmpty()) {
      return FitnessRow.unknown("address", wanted, Next.on(host, "ip -br address"));
    }
    return FitnessRow.of(
        "address",
        facts.addresses().stream()
            .anyMatch(address -> Addresses.canonical(address).equals(Addresses.canonical(ip))),
        String.join(", ", facts.addresses().stream().sorted().toList()),
        wanted,
        Code.ADDRESS_UNKNOWN,
        Next.on(host, "ip -br address")
            .as("shows the host's addresses: set one of them as ip in the inventory"));
  }

  /// An address that a live node is known by, found on this host, too. Addresses that every node
  /// has (a local DNS cache's, the service addresses of ipvs) are no node's own.
  private static Optional<FitnessRow> addresses(
      HostFacts facts, Expectations expectations, List<Neighbour> others) {
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<String> mine = facts.addresses().stream().map(Addresses::canonical).toList();
    List<String> wishes = expectations.ip().map(Addresses::canonical).stream().toList();
    Optional<Neighbour> twin =
        first(
            others,
            node ->
                node.addresses().stream()
                    .map(Addresses::canonical)
                    .anyMatch(address -> mine.contains(address) || wishes.contains(address)));
    return Optional.of(
        twin.map(node ->
                FitnessRow.unfit(
                    "unique address",
                    "has an address of " + node.name() + " (" + shared(node, mine, wishes) + ")",
                    "no other node's",
                    Code.ADDRESS_TAKEN,
                    Next.on(expectations.host(), "ip -br address")
                        .then(Next.kubectl("get nodes -o wide"))
                        .as("compare them to find the two machines")))
            .orElseGet(
                () -> FitnessRow.fit("unique address", "no other node's", "no other node's")));
  }

  private static String shared(Neighbour node, List<String> mine, List<String> wishes) {
    return node.addresses().stream()
        .map(Addresses::canonical)
        .filter(address -> mine.contains(address) || wishes.contains(address))
        .sorted()
        .findFirst()
        .orElseThrow();
  }

  private static Optional<Neighbour> first(List<Neighbour> nodes, Predicate<Neighbour> rule) {
    return nodes.stream().filter(rule).findFirst();
  }
}
