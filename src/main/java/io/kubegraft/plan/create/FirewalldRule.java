package io.kubegraft.plan.create;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The rule that a firewalld that stays enabled must trust the pod subnet. Otherwise it rejects the
/// packets that a node forwards to its pods, whichever ports are open.
record FirewalldRule(CreateFindings found) {
  /// Its advice also opens all ports, so that following it once is enough.
  Optional<Refusal> refusal() {
    if (!runsOn(found.blueprint().firstHost())) {
      return Optional.empty();
    }
    List<HostSpec> hosts = found.newHosts().stream().filter(this::runsOn).toList();
    List<String> blocking =
        hosts.stream().filter(it -> it.isNode() && !trustsPods(it)).map(HostSpec::name).toList();
    if (blocking.isEmpty()) {
      return Optional.empty();
    }
    Next next =
        Next.all(
            hosts.stream()
                .filter(host -> !host.isNode() || !trustsPods(host))
                .map(host -> Next.on(host.name(), commands(host))));
    if (overlayPort().isEmpty()) {
      next = next.then(Next.words("also open the ports of your pod network"));
    }
    return Optional.of(
        new Refusal(
            Code.HOST_FIREWALL,
            "%s: firewalld does not trust the pod subnet %s, so no pod could reach another"
                .formatted(Many.names(blocking), pods().text()),
            next.then(
                    Next.words(
                        "alternatively, run systemctl disable --now firewalld on every host"))
                .thenApply()));
  }

  private boolean runsOn(HostSpec host) {
    return found.on(host).facts().firewalls().contains("firewalld");
  }

  private boolean trustsPods(HostSpec host) {
    Cidr pods = pods();
    return found.on(host).state().trustedSources().stream()
        .flatMap(source -> Cidr.parse(source).stream())
        .anyMatch(source -> source.overlaps(pods) && source.prefix() <= pods.prefix());
  }

  private Cidr pods() {
    return found.blueprint().subnet(Setting.KUBE_PODS_SUBNET);
  }

  private String commands(HostSpec host) {
    List<String> ports = new ArrayList<>();
    if (host.is(Role.CONTROL_PLANE)) {
      ports.add(Blueprint.API_PORT + "/tcp");
    }
    if (host.is(Role.ETCD)) {
      ports.add("2379-2380/tcp");
    }
    String trust = "";
    if (host.isNode()) {
      ports.add(Node.KUBELET_PORT + "/tcp");
      overlayPort().ifPresent(ports::add);
      trust = " && firewall-cmd --permanent --zone=trusted --add-source=" + pods().text();
    }
    return "firewall-cmd --permanent --add-port="
        + String.join(" --add-port=", ports)
        + trust
        + " && firewall-cmd --reload";
  }

  /// Empty unless kubegraft installs the pod network.
  private Optional<String> overlayPort() {
    if (found.blueprint().backup().isPresent()) {
      return Optional.empty();
    }
    return switch (found.blueprint().settings().network()) {
      case "calico" -> Optional.of("4789/udp");
      case "flannel", "cilium" -> Optional.of("8472/udp");
      default -> Optional.empty();
    };
  }
}
