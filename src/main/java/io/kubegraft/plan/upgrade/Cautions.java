package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.Node;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.release.Minor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What stays as it is, and may not fit the new Kubernetes. None of it is known to break, so it
/// refuses nothing.
///
/// @param runtimesGo names of the nodes that get a new containerd
public record Cautions(UpgradeFindings found, Minor target, Set<String> runtimesGo) {
  /// The oldest of kubeadm's own list, which has only kernels with long support.
  private static final Minor KERNEL = new Minor(5, 4);

  private static final Minor KERNEL_SINCE = new Minor(1, 35);

  /// What containerd's makers name for Kubernetes 1.36 and newer, and for those before.
  private static final Minor CONTAINERD_2_SINCE = new Minor(1, 36);

  private static final Minor CONTAINERD_2 = new Minor(2, 2);
  private static final Minor CONTAINERD_1 = new Minor(1, 7);

  /// @param tested by its own minor version, the newest Kubernetes that its makers test it with
  private record Network(String name, Pattern image, TreeMap<Minor, Minor> tested) {
    Network(String name, String image, String pairs) {
      this(name, Pattern.compile(".*" + image + ":v(\\d+\\.\\d+)\\..*"), new TreeMap<>());
      for (String pair : pairs.split(" ", -1)) {
        String[] versions = pair.split("=", -1);
        tested.put(Minor.parse(versions[0]).orElseThrow(), Minor.parse(versions[1]).orElseThrow());
      }
    }
  }

  /// From the pages "System requirements" of Calico and "Kubernetes Compatibility" of Cilium.
  private static final List<Network> NETWORKS =
      List.of(
          new Network(
              "Calico",
              "calico/node",
              "3.23=1.23 3.24=1.25 3.25=1.26 3.26=1.27 3.27=1.29 3.28=1.30 3.29=1.32 3.30=1.35 3.31=1.35 3.32=1.36"),
          new Network(
              "Cilium",
              "cilium/cilium",
              "1.12=1.24 1.13=1.26 1.14=1.27 1.15=1.29 1.16=1.30 1.17=1.32 1.18=1.33"));

  public List<Note> notes() {
    return Stream.of(network(), storage(), kernels(), containerd(), authority())
        .flatMap(Optional::stream)
        .map(Note::new)
        .toList();
  }

  private Optional<String> network() {
    String look = "check whether it supports Kubernetes " + target;
    for (Network network : NETWORKS) {
      Optional<Minor> runs =
          found.state().daemonSets().stream()
              .flatMap(set -> set.images().stream())
              .flatMap(image -> minor(network.image(), image).stream())
              .min(Minor::compareTo);
      if (runs.isPresent()) {
        String stays = network.name() + " " + runs.get() + " is not upgraded";
        // An older one was tested with no newer Kubernetes than its successor.
        return Optional.ofNullable(network.tested().ceilingEntry(runs.get()))
            .filter(known -> known.getValue().compareTo(target) < 0)
            .map(known ->
                "%s, and upstream tests it with no Kubernetes newer than %s: upgrade it first, or stop at %2$s"
                    .formatted(stays, known.getValue()))
            .or(() ->
                network.tested().containsKey(runs.get())
                    ? Optional.empty()
                    : Optional.of(stays + "; " + look));
      }
    }
    return Optional.of("the pod network is not upgraded; " + look);
  }

  private static Optional<Minor> minor(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.matches() ? Minor.parse(found.group(1)) : Optional.empty();
  }

  private Optional<String> storage() {
    return Optional.of(found.surroundings().storageDrivers())
        .filter(drivers -> !drivers.isEmpty())
        .map(drivers ->
            "check whether these storage drivers support Kubernetes %s: %s"
                .formatted(target, Many.names(drivers)));
  }

  private Optional<String> kernels() {
    return named(
            found.state().nodes().stream()
                .filter(node -> target.compareTo(KERNEL_SINCE) >= 0)
                .filter(node -> isOlder(node.kernel(), KERNEL)))
        .map(nodes ->
            "kubeadm %s supports no kernel older than %s, unless its distribution does: %s"
                .formatted(target, KERNEL, nodes));
  }

  private Optional<String> containerd() {
    Minor least = target.compareTo(CONTAINERD_2_SINCE) < 0 ? CONTAINERD_1 : CONTAINERD_2;
    return named(
            found.state().nodes().stream()
                .filter(node -> !runtimesGo.contains(node.name()))
                .filter(node -> isOlder(node.containerRuntime(), least)))
        .map(nodes ->
            "upstream tests no containerd older than %s with Kubernetes %s, and these hosts keep one: %s"
                .formatted(least, target, nodes));
  }

  private static boolean isOlder(String version, Minor least) {
    return Minor.in(version)
        .filter(_ -> version.matches("(containerd://)?\\d.*"))
        .filter(it -> it.compareTo(least) < 0)
        .isPresent();
  }

  private static Optional<String> named(Stream<Node> nodes) {
    return Optional.of(nodes.map(Node::name).toList()).filter(it -> !it.isEmpty()).map(Many::names);
  }

  private Optional<String> authority() {
    return found
        .surroundings()
        .caEnds()
        .map(day ->
            "the cluster CA expires on %s, and with it the certificates that the upgrade renews; `kubegraft certs renew --extend-ca 10y` extends it"
                .formatted(day));
  }
}
