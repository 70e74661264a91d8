package io.kubegraft.inventory;

import static io.kubegraft.inventory.InventoryException.unlessThrown;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Makes a [ClusterSpec] of an inventory that has Kubespray's groups.
final class ClusterSpecReader {
  private final Inventory inventory;
  private final Map<String, Integer> places = new HashMap<>();
  private final Map<String, Map<String, String>> settings = new HashMap<>();

  private final Optional<String> roleAdvice;

  /// @param roleAdvice how a host gets a role, if not by Kubespray's groups
  ClusterSpecReader(Inventory inventory, Optional<String> roleAdvice) {
    this.roleAdvice = roleAdvice;
    this.inventory = inventory;
    for (String host : inventory.hostsOf(KubesprayGroups.ETCD)) {
      places.putIfAbsent(host, places.size() + 1);
    }
  }

  ClusterSpec read() {
    new MistypedHosts(inventory).refuse();
    settings.putAll(new NodeSettings(inventory, NodeSettings.OF_A_NODE).of(nodes()));
    new NodeSettings(inventory, NodeSettings.OF_A_MEMBER)
        .of(places.keySet())
        .forEach((host, of) -> settings.merge(host, of, ClusterSpecReader::both));
    List<HostSpec> hosts = new ArrayList<>();
    List<String> bastions = new Bastion(inventory).names();
    for (String name : inventory.hosts()) {
      HostSpec host = host(name);
      if (!host.roles().isEmpty() || !bastions.contains(name)) {
        hosts.add(host);
      }
    }
    requireControlPlane(hosts);
    requireUnique(
        hosts.stream().filter(HostSpec::isNode).toList(),
        "node name",
        host -> Optional.of(host.nodeName()),
        "kube_override_hostname");
    List<HostSpec> used = hosts.stream().filter(host -> !host.roles().isEmpty()).toList();
    requireUnique(used, "address ip", HostSpec::ip, "ip");
    requireUnique(used, "address ip6", HostSpec::ip6, "ip6");
    requireUnique(used, "address access_ip", HostSpec::accessIp, "access_ip");
    requireUnique(used, "etcd_member_name", HostSpec::etcdMemberName, "etcd_member_name");
    return new ClusterSpec(
        hosts,
        bastions.stream().findFirst().map(this::host),
        Set.copyOf(inventory.hostsOf(KubesprayGroups.ROUTE_REFLECTOR)),
        wishes(used));
  }

  private static Map<String, String> both(Map<String, String> one, Map<String, String> other) {
    Map<String, String> both = new LinkedHashMap<>(one);
    both.putAll(other);
    return both;
  }

  private List<String> nodes() {
    return inventory.hosts().stream()
        .filter(host -> {
          Set<Role> roles = inventory.roles(host);
          return roles.contains(Role.CONTROL_PLANE) || roles.contains(Role.WORKER);
        })
        .toList();
  }

  private void requireControlPlane(List<HostSpec> hosts) {
    if (inventory.hosts().isEmpty()) {
      throw InventoryException.in(
          inventory.sources().getFirst(),
          "It has no hosts.",
          "To generate an inventory from a live cluster:\nkubegraft inventory HOST > new.ini");
    }
    if (hosts.stream().noneMatch(host -> host.is(Role.CONTROL_PLANE))) {
      throw InventoryException.in(
          inventory.sources().getFirst(),
          "No host is in group %s; the groups are %s"
              .formatted(KubesprayGroups.CONTROL_PLANE, String.join(", ", inventory.groups())),
          inventory.groups().stream()
              .filter(group -> !group.equals(KubesprayGroups.CONTROL_PLANE))
              .filter(group ->
                  ClosestWord.to(group, List.of(KubesprayGroups.CONTROL_PLANE)).isPresent())
              .findFirst()
              .map(group ->
                  "Is [%s] meant to be [%s]?".formatted(group, KubesprayGroups.CONTROL_PLANE))
              .orElse("List the control planes under [" + KubesprayGroups.CONTROL_PLANE + "]."));
    }
  }

  private void requireUnique(
      List<HostSpec> hosts,
      String what,
      Function<HostSpec, Optional<String>> property,
      String variable) {
    Map<String, HostSpec> owners = new HashMap<>();
    for (HostSpec host : hosts) {
      Optional<String> value = property.apply(host);
      HostSpec owner = value.isEmpty() ? null : owners.putIfAbsent(value.get(), host);
      if (owner != null) {
        throw InventoryException.at(
            inventory.origin(host.name(), variable).orElse(host.origin()),
            "%s and %s both have %s %s, the latter at %s"
                .formatted(
                    host.name(),
                    owner.name(),
                    what,
                    value.get(),
                    inventory.origin(owner.name(), variable).orElse(owner.origin())),
            "Give each host its own " + variable + ".");
      }
    }
  }

  private HostSpec host(String name) {
    Set<Role> roles = inventory.roles(name);
    if (roles.isEmpty()) {
      return bystander(name);
    }
    boolean node = roles.contains(Role.CONTROL_PLANE) || roles.contains(Role.WORKER);
    return new HostSpec(
        name,
        node ? nodeName(name) : text(name, "kube_override_hostname").orElse(name),
        roles,
        address(name, "ip"),
        address(name, "ip6"),
        address(name, "access_ip"),
        connectAddress(name),
        inventory.jump(name),
        node ? labels(name) : Map.of(),
        node ? taints(name) : List.of(),
        text(name, "etcd_member_name"),
        Optional.ofNullable(places.get(name)),
        roles.contains(Role.ETCD)
            ? unlessThrown(() -> text(name, "etcd_access_address"))
                .or(() -> unlessThrown(() -> text(name, "etcd_address")))
            : Optional.empty(),
        settings.getOrDefault(name, Map.of()),
        new HostSetupReader(inventory, name).read(),
        node ? new NodeWishesReader(inventory, name).read() : NodeWishes.NONE,
        inventory.origin(name),
        Optional.empty());
  }

  /// A host without a role: whatever is wrong with what is said of it stops nothing.
  private HostSpec bystander(String name) {
    return new HostSpec(
        name,
        unlessThrown(() -> text(name, "kube_override_hostname")).orElse(name),
        Set.of(),
        unlessThrown(() -> address(name, "ip")),
        unlessThrown(() -> address(name, "ip6")),
        unlessThrown(() -> address(name, "access_ip")),
        unlessThrown(() -> Optional.of(connectAddress(name))).orElse(name),
        unlessThrown(() -> inventory.jump(name)),
        Map.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Map.of(),
        HostSetup.DEFAULT,
        NodeWishes.NONE,
        inventory.origin(name),
        inventory.groupsOf(name).contains(KubesprayGroups.ROUTE_REFLECTOR)
            ? Optional.of("Kubespray's cluster.yml sets up route reflectors (calico_rr)")
            : roleAdvice.or(() -> KubesprayGroups.mistyped(inventory.groupsOf(name))));
  }

  private String connectAddress(String host) {
    return LoginVariable.ADDRESS.of(inventory, host).orElse(host);
  }

  private Optional<String> text(String host, String name) {
    return inventory.string(host, name).map(String::strip).filter(value -> !value.isEmpty());
  }

  private String nodeName(String host) {
    Optional<String> override = text(host, "kube_override_hostname");
    String name = override.orElse(host);
    if (KubernetesNames.isSubdomain(name)) {
      return name;
    }
    Origin place =
        override
            .flatMap(o -> inventory.origin(host, "kube_override_hostname"))
            .orElse(inventory.origin(host));
    String lower = name.toLowerCase(Locale.ROOT).replace('_', '-');
    throw InventoryException.at(
        place,
        name
            + " is not a valid node name: use lower-case letters, digits, - and ., and start and"
            + " end each part with a letter or digit",
        "Rename the host, or give it a node name: kube_override_hostname="
            + (KubernetesNames.isSubdomain(lower) ? lower : "NAME"));
  }

  private Optional<String> address(String host, String variable) {
    Optional<String> address =
        inventory.address(host, variable).map(String::strip).filter(value -> !value.isEmpty());
    address
        .filter(value -> !isIpAddress(value))
        .ifPresent(value -> {
          throw inventory.wrong(
              host,
              variable,
              "must be an IP address, not " + value,
              "Use an IP address; names belong in ansible_host.");
        });
    return address;
  }

  private static boolean isIpAddress(String text) {
    return !text.contains("[") && (Address.isIpv4(text) || Address.isIpv6(text));
  }

  private Map<String, String> labels(String host) {
    Map<String, String> labels = new NodeWishesReader(inventory, host).labels();
    inventory
        .map(host, "node_labels")
        .orElse(Map.of())
        .forEach((key, value) -> {
          String text = value == Null.NULL ? "" : PyText.str(value);
          check(
              host,
              "node_labels",
              () -> {
                KubernetesNames.requireKey(key);
                KubernetesNames.requireLabelValue(text);
              });
          labels.put(key, text);
        });
    return labels;
  }

  private List<Taint> taints(String host) {
    List<Taint> taints = new ArrayList<>();
    for (Object taint : inventory.list(host, "node_taints").orElse(List.of())) {
      check(host, "node_taints", () -> taints.add(Taint.parse(PyText.str(taint))));
    }
    return taints;
  }

  private void check(String host, String variable, Runnable check) {
    try {
      check.run();
    } catch (IllegalArgumentException e) {
      throw inventory.wrong(
          host,
          variable,
          "is not valid in Kubernetes: " + e.getMessage(),
          variable.equals("node_labels")
              ? "Write a dictionary: node_labels: {key: value}."
              : "Write a list: node_taints: [\"key=value:NoSchedule\"].");
    }
  }

  private Map<String, WantedSetting> wishes(List<HostSpec> hosts) {
    Map<String, WantedSetting> wishes = new LinkedHashMap<>();
    for (String variable : ClusterSpec.WISHES) {
      if (differs(variable, hosts)) {
        continue;
      }
      boolean etcds = variable.equals("etcd_data_dir");
      for (HostSpec host : hosts) {
        if (etcds ? host.is(Role.ETCD) : host.isNode()) {
          wanted(host, variable)
              .ifPresent(wanted -> wishes.merge(variable, wanted, (a, b) -> same(variable, a, b)));
        }
      }
    }
    return wishes;
  }

  private static boolean differs(String variable, List<HostSpec> hosts) {
    return NodeSettings.MAY_DIFFER.contains(variable)
        && hosts.stream().anyMatch(host -> host.settings().containsKey(variable));
  }

  private Optional<WantedSetting> wanted(HostSpec host, String variable) {
    Optional<Object> value = inventory.value(host.name(), variable);
    if (variable.equals("kube_version") && value.orElse("") instanceof Number number) {
      throw inventory.wrong(
          host.name(),
          variable,
          "is the number " + PyText.str(number) + ", but a version must be a string",
          "Put quotes around it: kube_version: \"1.33.0\".");
    }
    return text(host.name(), variable)
        .map(text ->
            new WantedSetting(text, inventory.origin(host.name(), variable).orElse(host.origin())));
  }

  private static WantedSetting same(String variable, WantedSetting one, WantedSetting other) {
    UnaryOperator<String> comparable =
        value ->
            value.startsWith("v") && variable.equals("kube_version") ? value.substring(1) : value;
    if (!comparable.apply(one.value()).equals(comparable.apply(other.value()))) {
      throw InventoryException.at(
          other.origin(),
          "%s is %s here and %s at %s, but the cluster can have only one"
              .formatted(variable, other.value(), one.value(), one.origin()),
          "Set it once, for the group k8s_cluster.");
    }
    return one;
  }
}
