package io.kubegraft.plan.create;

import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.Reach;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.inventory.Setting;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Architecture;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Decides whether a cluster may be created on these hosts. One unfit host refuses the whole plan.
public final class CreateAdmission {
  private final CreateFindings found;
  private final Blueprint blueprint;
  private final List<HostSpec> hosts;
  private final List<HostSpec> controlPlanes;
  private final List<HostSpec> members;
  private final List<Refusal> refusals = new ArrayList<>();

  private CreateAdmission(CreateFindings found) {
    this.found = found;
    this.blueprint = found.blueprint();
    this.hosts = blueprint.hosts();
    this.controlPlanes = blueprint.spec().with(Role.CONTROL_PLANE);
    this.members = blueprint.members();
  }

  /// All that can be decided without connections between the hosts.
  public static List<Refusal> ofHosts(CreateFindings found) {
    CreateAdmission admission = new CreateAdmission(found);
    // Each check relies on the earlier ones.
    for (Runnable check :
        List.<Runnable>of(
            admission::reachable, admission::addressed, admission::unused, admission::fit)) {
      if (admission.refusals.isEmpty()) {
        check.run();
      }
    }
    return admission.refusals;
  }

  private void reachable() {
    found
        .hosts()
        .unread()
        .forEach((host, problem) ->
            refusals.add(
                new Refusal(problem.code(), Problem.on(host, problem.what()), problem.next())));
  }

  private void addressed() {
    hosts.stream()
        .filter(host -> host.ip().filter(ip -> !ip.contains(":")).isEmpty())
        .forEach(host ->
            refusals.add(
                new Refusal(
                    Code.ADDRESS_UNKNOWN,
                    host.name()
                        + " has no known IPv4 address; kubegraft creates IPv4 clusters only",
                    Next.edit("the inventory", "set ip=ADDRESS for " + host.name()))));
  }

  private void unused() {
    Map<String, List<String>> reasons = new LinkedHashMap<>();
    hosts.forEach(host ->
        objection(host)
            .ifPresent(
                why -> reasons.computeIfAbsent(why, _ -> new ArrayList<>()).add(host.name())));
    reasons.forEach((why, names) ->
        refusals.add(
            new Refusal(
                Code.HOST_LEFTOVER,
                Many.names(names) + ": " + why,
                Next.kubegraft("status")
                    .as("shows the cluster; kubegraft apply adds hosts to it")
                    .then(
                        Next.kubegraft("reset --plan")
                            .as("shows what destroying it would lose")))));
  }

  /// Why a host's data may be another cluster's. A marker alone proves nothing: it can outlive the
  /// data that it was written for.
  private Optional<String> objection(HostSpec host) {
    HostFacts.Leftovers leftovers = found.on(host).facts().cluster();
    CreationState own = found.on(host).state();
    if (found.isSurvivor(host)
        || (leftovers.none()
            && !leftovers.pods()
            && leftovers.ca().isEmpty()
            && own.etcdCa().isEmpty())) {
      return Optional.empty();
    }
    if (!found.isResumed(host)) {
      return Optional.of(
          host.name().equals(blueprint.first()) && own.stage() == CreationState.Stage.BOOTSTRAP
              ? "an interrupted create used another version, name, subnet, pod network, proxy mode, etcd group or backup. Run it again as it was, or reset the hosts"
              : "found data of an existing cluster");
    }
    CreationState first = found.first().state();
    boolean foreignEtcd =
        leftovers.etcdData()
            && (first.clusterCa().isEmpty()
                || own.etcdCa().isEmpty()
                || !own.etcdCa().equals(first.etcdCa()));
    // Otherwise a signer that was wiped would generate a second CA.
    boolean otherSigner =
        !own.etcdCa().isEmpty()
            && !own.etcdCa().equals(found.on(members.getFirst()).state().etcdCa());
    boolean joined = !host.name().equals(blueprint.first()) && leftovers.ca().isPresent();
    boolean upgraded =
        !own.apiServer().isEmpty() && !own.apiServer().equals(blueprint.kubernetes().toString());
    return Optional.of(
            "found data that does not match the interrupted create on " + blueprint.first())
        .filter(_ -> foreignEtcd || otherSigner || joined || upgraded);
  }

  private void fit() {
    HostChecks checks = new HostChecks(found);
    for (HostSpec host : found.newHosts()) {
      HostFacts facts = found.on(host).facts();
      if (Architecture.parse(facts.architecture()).isEmpty()
          || (host.is(Role.CONTROL_PLANE)
              && !facts.architecture().equals(found.first().facts().architecture()))) {
        refusals.add(
            new Refusal(
                Code.HOST_SYSTEM,
                "%s is %s; hosts must be amd64 or arm64, and all control planes the same"
                    .formatted(host.name(), facts.architecture()),
                Next.edit("the inventory", "use another host")));
      } else if (!found.isResumed(host)) {
        checks.refusal(host).ifPresent(refusals::add);
      }
    }
    new FirewalldRule(found).refusal().ifPresent(refusals::add);
    for (Setting setting : List.of(Setting.KUBE_PODS_SUBNET, Setting.KUBE_SERVICE_ADDRESSES)) {
      Cidr subnet = blueprint.subnet(setting);
      found.newHosts().stream()
          .filter(host -> !found.isResumed(host))
          .flatMap(host ->
              networks(host)
                  .filter(subnet::overlaps)
                  .map(it ->
                      "(%s) overlaps %s on %s".formatted(subnet.text(), it.text(), host.name())))
          .findFirst()
          .ifPresent(why -> refusals.add(CreateInput.refusal(blueprint.settings(), setting, why)));
    }
  }

  private Stream<Cidr> networks(HostSpec host) {
    return Stream.concat(
            host.ip().map(ip -> ip + "/32").stream(),
            found.on(host).facts().network().prefixes().entrySet().stream()
                .map(it -> it.getKey() + "/" + it.getValue())
                .sorted())
        .flatMap(text -> Cidr.parse(text).stream());
  }

  /// For each host, the host:port that it must try.
  public static Map<String, List<String>> connections(CreateFindings found) {
    CreateAdmission admission = new CreateAdmission(found);
    List<String> old = OldServers.of(found);
    return admission.hosts.stream()
        .collect(
            Collectors.toMap(
                HostSpec::name,
                host -> Stream.concat(admission.needed(host), old.stream()).distinct().toList()));
  }

  private Stream<String> needed(HostSpec from) {
    return Stream.of(
            ports(
                from.isNode(),
                controlPlanes,
                host -> Blueprint.address(host) + ":" + Blueprint.API_PORT),
            ports(
                from.is(Role.CONTROL_PLANE) || from.is(Role.ETCD),
                members,
                host -> Blueprint.memberAddress(host) + ":2379"),
            ports(from.is(Role.ETCD), members, host -> Blueprint.memberAddress(host) + ":2380"),
            ports(
                true,
                from.is(Role.CONTROL_PLANE) ? blueprint.nodes() : List.of(),
                host -> host.ip().orElseThrow() + ":" + Node.KUBELET_PORT))
        .flatMap(all -> all);
  }

  /// A firewall that the plan turns off is no obstacle.
  private Stream<String> ports(
      boolean needed, List<HostSpec> targets, Function<HostSpec, String> endpoint) {
    return targets.stream()
        .filter(host ->
            needed
                && (!host.isNode()
                    || found.on(host).facts().firewalls().isEmpty()
                    || !found.first().facts().firewalls().isEmpty()))
        .map(endpoint);
  }

  /// Nothing listens yet, so a port is open if the host itself refuses the connection.
  public static List<Refusal> ofConnections(CreateFindings found) {
    CreateAdmission admission = new CreateAdmission(found);
    List<String> old = OldServers.of(found);
    Map<String, List<String>> closed = new TreeMap<>();
    for (HostSpec host : admission.hosts) {
      Map<String, Reach> reaches = found.reaches().getOrDefault(host.name(), Map.of());
      Optional<Refusal> alive = OldServers.refusal(host.name(), old, reaches);
      if (alive.isPresent()) {
        return List.of(alive.get());
      }
      admission
          .needed(host)
          .filter(port -> reaches.get(port) != Reach.OPEN && reaches.get(port) != Reach.REFUSED)
          .forEach(port -> closed.computeIfAbsent(port, _ -> new ArrayList<>()).add(host.name()));
    }
    return closed.isEmpty()
        ? List.of()
        : List.of(
            new Refusal(
                Code.PORT_CLOSED,
                Many.lines(
                    closed.entrySet().stream()
                        .map(it ->
                            "%s can't be reached from %s"
                                .formatted(it.getKey(), Many.names(it.getValue())))
                        .toList()),
                Next.words("open these TCP ports in the firewalls on and between the hosts")
                    .thenApply()));
  }
}
