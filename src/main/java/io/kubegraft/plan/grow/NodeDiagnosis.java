package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeHealth;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.cluster.value.HostAnswers;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.Grafting;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Why a node is NotReady, and the command that fixes it.
///
/// @param host its inventory name
public record NodeDiagnosis(String host, String cause, Next next, Kind kind) {
  public enum Kind {
    /// The node is installed, and something on it fails.
    FAULT,
    /// The node's machine is blank, so `apply` joins it again.
    REINSTALLED,
    /// The machine at the host's address may not be the node's, which may still run its pods.
    UNKNOWN_MACHINE
  }

  /// The hosts of live nodes that are NotReady.
  public static List<String> candidates(ClusterSpec spec, ClusterState state) {
    return spec.hosts().stream()
        .filter(host ->
            state
                .node(host.nodeName())
                .filter(node -> !node.ready().isHealthy() && !Grafting.isUnfinished(node))
                .isPresent())
        .map(HostSpec::name)
        .toList();
  }

  /// One for each host that shows a cause.
  public static List<NodeDiagnosis> all(
      ClusterSpec spec, ClusterState state, HostAnswers<NodeHealth> found) {
    Stream<NodeDiagnosis> read =
        found.read().entrySet().stream()
            .flatMap(it ->
                spec
                    .host(it.getKey())
                    .flatMap(host -> state.node(host.nodeName()))
                    .flatMap(node -> of(it.getKey(), node, it.getValue()))
                    .stream());
    Stream<NodeDiagnosis> newKey =
        found.unread().entrySet().stream()
            .filter(it -> it.getValue().code() == Code.SSH_HOST_KEY_CHANGED)
            .map(it ->
                new NodeDiagnosis(
                    it.getKey(),
                    "its SSH host key has changed: it was reinstalled, or another machine has its address",
                    it.getValue().next(),
                    Kind.UNKNOWN_MACHINE));
    return Stream.concat(read, newKey).toList();
  }

  /// The first fault in the order in which one causes the next: disk, runtime, kubelet.
  static Optional<NodeDiagnosis> of(String host, Node node, NodeHealth health) {
    if (!health.configured()) {
      return Optional.of(blank(host, node, health));
    }
    if (health.fullDisk().isPresent()) {
      String mount = Shell.word(health.fullDisk().get());
      return fault(
          host,
          "the file system " + mount + " is full",
          Next.on(host, "df -hi " + mount + "; du -xh -d 3 " + mount + " | sort -h | tail")
              .as("shows what to delete"));
    }
    return Optional.of(health.containerd())
        .filter(_ -> node.containerRuntime().startsWith("containerd"))
        .flatMap(unit -> ofUnit(host, unit))
        .or(() ->
            health
                .missingBinary()
                .flatMap(path ->
                    fault(
                        host,
                        "the kubelet binary " + path + " is missing",
                        Next.words(
                            "copy " + path + " from a node that runs " + node.kubeletVersion()))))
        .or(() -> ofUnit(host, health.kubelet()));
  }

  /// Only a machine with the node's own address and hardware is taken for that node.
  private static NodeDiagnosis blank(String host, Node node, NodeHealth health) {
    Set<String> addresses =
        health.addresses().stream().map(Addresses::canonical).collect(Collectors.toSet());
    if (node.internalIp().map(Addresses::canonical).filter(addresses::contains).isEmpty()) {
      return new NodeDiagnosis(
          host,
          "the machine at its SSH address has no Kubernetes configuration, and does not have the node's address "
              + node.internalIp().orElse("(none)"),
          Next.edit("the inventory", "check ansible_host of " + host),
          Kind.UNKNOWN_MACHINE);
    }
    if (health.temporaryRoot()) {
      return new NodeDiagnosis(
          host,
          "it runs a rescue or installer system",
          Next.words("boot " + host + " from its disk"),
          Kind.UNKNOWN_MACHINE);
    }
    if (!(node.ready() instanceof Health.Unknown)) {
      return new NodeDiagnosis(
          host,
          "the host has no Kubernetes configuration, but a kubelet has just reported for its node",
          Next.kubegraft("apply").as("in a minute, if the host was reinstalled"),
          Kind.UNKNOWN_MACHINE);
    }
    // Without DMI, the kubelet reports the machine ID, which has no dashes and changes with the OS.
    if (node.systemUuid().contains("-")
        && !health.productUuid().equalsIgnoreCase(node.systemUuid())) {
      return new NodeDiagnosis(
          host,
          "another, blank machine has its address: its product UUID is %s, and the node's is %s"
              .formatted(health.productUuid(), node.systemUuid()),
          replace(host).as("only if the node's old machine is powered off for good"),
          Kind.UNKNOWN_MACHINE);
    }
    return new NodeDiagnosis(
        host,
        "the host has no Kubernetes configuration: it was reinstalled or reset",
        Next.kubegraft("apply").as("deletes the old Node, and joins the host again"),
        Kind.REINSTALLED);
  }

  private static Next replace(String host) {
    return Next.kubegraft("replace %1$s %1$s --offline".formatted(Shell.word(host)));
  }

  private static Optional<NodeDiagnosis> ofUnit(String host, NodeHealth.Unit unit) {
    String name = unit.name();
    return switch (unit.state()) {
      case "missing" ->
          fault(
              host,
              "the unit " + name + ".service is missing",
              Next.words("copy the unit from another node"));
      case "inactive" ->
          fault(host, name + " is stopped", Next.on(host, "systemctl enable --now " + name));
      case "failed", "activating" ->
          fault(
              host,
              name + " fails at startup" + unit.lastError().map(it -> ": " + it).orElse(""),
              Next.on(host, "journalctl -u " + name + " -n 50 --no-pager")
                  .then(Next.on(host, "systemctl restart " + name).as("after you fix that")));
      default -> Optional.empty();
    };
  }

  private static Optional<NodeDiagnosis> fault(String host, String cause, Next next) {
    return Optional.of(new NodeDiagnosis(host, cause, next, Kind.FAULT));
  }

  /// For a plan that rejoins no host. The inventory asks for a node on each of them, so a blank or
  /// unknown machine never leads to "no changes".
  public static Plan addTo(Plan plan, List<NodeDiagnosis> diagnoses) {
    Plan result = plan;
    for (NodeDiagnosis it : diagnoses) {
      if (it.kind() != Kind.FAULT) {
        Next next =
            it.kind() == Kind.REINSTALLED
                ? replace(it.host())
                    .as("shows why it can't rejoin yet, and has the options to continue")
                : it.next();
        result = result.with(new LeftOut(it.host(), Code.NODE_REINSTALLED, it.cause(), next));
      } else if (plan.steps().stream().noneMatch(step -> step.host().equals(it.host()))) {
        result = result.with(new Note(it.host() + ": " + it.cause(), List.of(), it.next()));
      }
    }
    return result;
  }
}
