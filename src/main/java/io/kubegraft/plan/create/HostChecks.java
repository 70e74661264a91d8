package io.kubegraft.plan.create;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.inventory.Settings;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Fitness;
import io.kubegraft.plan.host.FitnessRow;
import io.kubegraft.plan.host.NodeBaseline;
import io.kubegraft.plan.host.OsFamily;
import io.kubegraft.plan.host.OwnName;
import io.kubegraft.plan.host.WantedSetup;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Hint;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Architecture;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The preflight checks of `apply`, for the hosts of a new cluster.
final class HostChecks {
  private final CreateFindings found;
  private final Settings settings;
  private final String proxyMode;

  /// Hosts by each value that must be unique, so that no host is compared with all others.
  private final Map<String, List<HostSpec>> owners = new HashMap<>();

  HostChecks(CreateFindings found) {
    this.found = found;
    this.settings = found.blueprint().settings();
    this.proxyMode = found.blueprint().hasKubeProxy() ? settings.text(Setting.KUBE_PROXY_MODE) : "";
    for (HostSpec host : found.blueprint().hosts()) {
      identifiers(host)
          .forEach(value -> owners.computeIfAbsent(value, _ -> new ArrayList<>()).add(host));
    }
  }

  private Stream<String> identifiers(HostSpec host) {
    HostFacts facts = found.on(host).facts();
    return Stream.of(facts.machineId(), facts.productUuid(), host.ip().orElseThrow())
        .filter(value -> !value.isEmpty());
  }

  Action.Prepare prepare(HostSpec host) {
    Expectations expectations = expectations(host);
    return new Action.Prepare(
        expectations, Fitness.mends(Fitness.judge(found.on(host).facts(), expectations)));
  }

  Optional<Refusal> refusal(HostSpec host) {
    HostFacts facts = found.on(host).facts();
    List<FitnessRow> rows = new ArrayList<>(Fitness.judge(facts, expectations(host)));
    if (host.isNode() && proxyMode.equals("nftables")) {
      rows.add(NodeBaseline.nftables(facts));
    }
    if (host.isNode() && proxyMode.equals("ipvs") && found.on(host).state().container()) {
      rows.add(NodeBaseline.ipvsInContainer(facts));
    }
    // A backup's pod network may be another one, or older.
    if (host.isNode()
        && settings.network().equals("calico")
        && found.blueprint().backup().isEmpty()
        && Architecture.parse(facts.architecture()).equals(Optional.of(Architecture.AMD64))) {
      rows.add(NodeBaseline.calicoCpu(found.on(host).state().cpuFlags(), host.name()));
    }
    List<FitnessRow> unfit = Fitness.unfit(rows);
    boolean lacksMode =
        unfit.stream()
            .anyMatch(row -> row.check().contains("ip_vs") || row.wanted().contains("nftables"));
    return unfit.stream()
        .findFirst()
        .map(first ->
            new Refusal(
                first.code().orElseThrow(),
                host.name()
                    + " failed the preflight checks:\n"
                    + unfit.stream().map(FitnessRow::inWords).collect(Collectors.joining("\n")),
                new Next(
                        Next.all(unfit.stream().map(FitnessRow::next)).hints().stream()
                            .map(hint ->
                                hint instanceof Hint.Without
                                    ? new Hint.Edit("the inventory", "remove " + host.name(), "")
                                    : hint)
                            .toList())
                    .then(
                        lacksMode
                            ? Next.edit("the inventory", "kube_proxy_mode: iptables")
                                .as("works with this kernel")
                            : Next.none())));
  }

  private Expectations expectations(HostSpec host) {
    Blueprint blueprint = found.blueprint();
    HostFacts facts = found.on(host).facts();
    HostFacts first = found.first().facts();
    boolean ipvs = proxyMode.equals("ipvs");
    Map<String, String> sysctls = new HashMap<>();
    sysctls.put(
        "net.ipv4.ip_local_reserved_ports", settings.text(Setting.KUBE_APISERVER_NODE_PORT_RANGE));
    host.setup().sysctls().forEach((key, value) -> value.ifPresent(it -> sysctls.put(key, it)));
    // containerd starts no container on a kernel with AppArmor unless the host has its parser.
    List<String> packages =
        Stream.concat(
                Stream.of("apparmor")
                    .filter(_ ->
                        OsFamily.of(facts) == OsFamily.DEBIAN
                            && !found.on(host).state().container()),
                Stream.of("ipset", "ipvsadm").filter(_ -> ipvs))
            .toList();
    return new Expectations(
        host.name(),
        host.nodeName(),
        host.ip(),
        host.is(Role.WORKER),
        host.is(Role.CONTROL_PLANE),
        host.is(Role.ETCD),
        host.is(Role.CONTROL_PLANE) || host.is(Role.ETCD),
        Set.of(),
        Optional.of(
            NodeBaseline.of(
                facts.architecture(),
                host.isNode() ? first : facts,
                NodeBaseline.modules(ipvs),
                sysctls,
                blueprint.hasLocalProxies() ? Set.of(Blueprint.API_PORT) : Set.of())),
        Optional.of(
            new Expectations.Cluster(
                "",
                blueprint.kubernetes().toString(),
                Set.of(),
                "",
                "",
                blueprint.first(),
                first.skewMillis(),
                first.skewErrorMillis(),
                lookalikes(host),
                false)),
        new WantedSetup(
            OwnName.wanted(host, facts, true),
            packages,
            host.setup().packages(),
            !host.setup().stopsFapolicyd()));
  }

  private List<Expectations.Neighbour> lookalikes(HostSpec host) {
    return identifiers(host)
        .flatMap(value ->
            owners.getOrDefault(value, List.of()).stream()
                .filter(other -> !other.name().equals(host.name()))
                .limit(1))
        .map(other ->
            new Expectations.Neighbour(
                other.nodeName(),
                Set.of(other.ip().orElseThrow()),
                found.on(other).facts().machineId(),
                found.on(other).facts().productUuid()))
        .toList();
  }
}
