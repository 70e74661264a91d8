package io.kubegraft.plan.node;

import io.kubegraft.cluster.node.DaemonSet.Term;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.rolling.Dependents.Volume;
import io.kubegraft.cluster.rolling.Occupancy;
import io.kubegraft.cluster.rolling.PodInfo;
import io.kubegraft.plan.host.Addresses;
import io.kubegraft.plan.role.BeforeAndAfter;
import io.kubegraft.plan.role.RemovalRequest;
import io.kubegraft.plan.role.RemovalRequest.RemovedHost;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// PersistentVolumes that the cluster loses with the nodes that leave. Asked for the plan, and
/// again when a node is cordoned.
public final class TiedVolumes {
  private final RemovalRequest leavers;
  private final boolean comesBack;

  /// By node name, were nobody to take its place.
  private final Map<String, List<Volume>> tied = new TreeMap<>();

  /// By host, though its successor comes.
  private final Map<String, List<Volume>> lost = new TreeMap<>();

  public TiedVolumes(BeforeAndAfter change, Occupancy occupancy, RemovalRequest leavers) {
    this.leavers = leavers;
    this.comesBack = leavers.comesBack(change.spec());
    Predicate<List<Term>> staying = matchedBy(change.after().nodes());
    Optional<Node> successor =
        leavers
            .successor()
            .flatMap(change.spec()::host)
            .filter(host -> host.isNode())
            .map(
                host -> Node.toBe(host.nodeName(), Optional.empty(), host.labels(), List.of(), ""));
    Map<String, List<Volume>> served = served(change, occupancy.dependents().volumes(), leavers);
    for (RemovedHost leaver : change.going()) {
      leaver
          .node()
          .ifPresent(node -> {
            List<Volume> there =
                of(node, occupancy.on(node.name()), occupancy.dependents().volumes(), staying);
            tied.put(node.name(), there);
            lost.put(
                leaver.host(),
                Stream.concat(
                        there.stream()
                            .filter(volume ->
                                volume.path().isPresent()
                                    || successor
                                        .filter(it -> matches(volume.affinity(), it))
                                        .isEmpty()),
                        served.getOrDefault(leaver.host(), List.of()).stream())
                    .distinct()
                    .toList());
          });
    }
    lost.values().removeIf(List::isEmpty);
  }

  /// By host: those that nodes mount from it.
  private static Map<String, List<Volume>> served(
      BeforeAndAfter change, List<Volume> volumes, RemovalRequest leavers) {
    Mentions mentions = new Mentions(change.going(), change.before());
    Set<String> takenOver = leavers.takenOver(change.spec());
    Map<String, List<Volume>> served = new HashMap<>();
    for (Volume volume : volumes) {
      volume
          .server()
          .flatMap(mentions::asServer)
          .filter(it -> !takenOver.contains(Addresses.canonical(it.word())))
          .ifPresent(
              it -> served.computeIfAbsent(it.host().host(), _ -> new ArrayList<>()).add(volume));
    }
    return served;
  }

  /// Those that no node that stays can use, and those in a folder of the node that one of its pods
  /// uses: on another node that pod would find an empty folder.
  ///
  /// @param staying from {@link #matchedBy}
  public static List<Volume> of(
      Node node, Collection<PodInfo> pods, List<Volume> volumes, Predicate<List<Term>> staying) {
    Set<String> claims =
        Evictions.leaving(pods).stream()
            .flatMap(pod -> pod.claims().stream().map(claim -> pod.namespace() + "/" + claim))
            .collect(Collectors.toSet());
    return volumes.stream()
        .filter(volume ->
            (volume.path().isPresent() && volume.claim().filter(claims::contains).isPresent())
                || (matches(volume.affinity(), node) && !staying.test(volume.affinity())))
        .sorted(Comparator.comparing(Volume::name))
        .toList();
  }

  /// Whether one of these nodes matches a node affinity. The volumes of a zone all have the same
  /// one, so it is worked out once.
  public static Predicate<List<Term>> matchedBy(List<Node> nodes) {
    Map<List<Term>, Boolean> known = new HashMap<>();
    return affinity ->
        known.computeIfAbsent(
            affinity, _ -> nodes.stream().anyMatch(node -> matches(affinity, node)));
  }

  private static boolean matches(List<Term> affinity, Node node) {
    return affinity.stream().anyMatch(term -> term.matches(node));
  }

  /// Names of those that the plan has judged.
  List<String> on(String node) {
    return tied.getOrDefault(node, List.of()).stream().map(Volume::name).toList();
  }

  public Optional<Refusal> refusal() {
    if (lost.isEmpty() || comesBack || leavers.accepted().volumeLoss()) {
      return Optional.empty();
    }
    Next look =
        Next.all(
            all()
                .limit(Many.LINES)
                .map(volume ->
                    volume.claim().isPresent()
                        ? Next.kubectl("describe pv " + Shell.word(volume.name()))
                        : Next.kubectl("delete pv " + Shell.word(volume.name()))
                            .as("no claim is bound to it")));
    Next move =
        leavers.offline() || all().allMatch(volume -> volume.claim().isEmpty())
            ? Next.none()
            : Next.words(
                "move the data to volumes that other nodes can use, then delete these claims and"
                    + " volumes; for volumes of a zone, add a node in that zone");
    return Optional.of(
        new Refusal(
            Code.STILL_NEEDED,
            "these PersistentVolumes are on no remaining node: their data would be left behind,"
                + " and their pods would stay Pending or start without it:"
                + Many.lines(
                    lost.entrySet().stream()
                        .flatMap(host ->
                            host.getValue().stream()
                                .map(volume -> host.getKey() + ": " + volume.inWords()))
                        .toList()),
            look.then(move)
                .then(
                    Next.applyWith("--accept-volume-loss")
                        .as(
                            all().anyMatch(volume -> volume.server().isPresent())
                                ? "if their server keeps running there, or the cluster does not need them"
                                : "if the cluster does not need them; their data is not deleted"))));
  }

  /// A host that is only cleaned and added again has its volumes afterwards.
  public Optional<Note> note() {
    if (lost.isEmpty() || (comesBack && !leavers.offline())) {
      return Optional.empty();
    }
    String volumes = Many.names(all().map(Volume::inWords).toList());
    return Optional.of(
        new Note(
            comesBack
                ? "these PersistentVolumes have their data only if the reinstall kept it: "
                    + volumes
                : "these PersistentVolumes are left behind: "
                    + volumes
                    + (all().anyMatch(volume -> volume.server().isPresent())
                        ? ". Those that the host serves work only as long as it runs"
                        : ". A pod gets a new, empty volume when you delete its claim and the pod")));
  }

  private Stream<Volume> all() {
    return lost.values().stream().flatMap(List::stream).distinct();
  }
}
