package io.kubegraft.plan.reset;

import io.kubegraft.cluster.etcd.SnapshotSource;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.ClusterTies;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Cidr;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.node.CleaningCheck;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.EtcdAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.RemovalAction.Unmount.Volumes;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Removes a cluster from all of its hosts.
///
/// The cluster is the one whose CA the inventory's control planes have. They are cleaned last,
/// because only they identify its other hosts, also to a run that resumes this one. For the same
/// reason no host is skipped: the whole plan is refused instead.
public final class ResetPlan {
  /// Not the directory of other snapshots, where `recover` would offer this one to a later cluster.
  private static final String SNAPSHOTS = "/var/backups/kubegraft/before-reset";

  /// A resumed reset takes another snapshot, which must not replace the first one.
  private static final int KEEP_ALL = 1000;

  private final ClusterSpec spec;
  private final ResetFindings found;
  private final SortedMap<String, ResetFindings.Found> hosts;

  /// The control planes by CA.
  private final SortedMap<String, List<String>> cas = new TreeMap<>();

  public ResetPlan(ResetFindings found) {
    this.spec = found.spec();
    this.found = found;
    this.hosts = found.hosts().read();
    hosts.keySet().stream()
        .filter(this::isListedAsControlPlane)
        .forEach(host ->
            leftovers(host)
                .ca()
                .ifPresent(ca -> cas.computeIfAbsent(ca, _ -> new ArrayList<>()).add(host)));
  }

  private boolean isListedAsControlPlane(String host) {
    return spec.host(host).filter(it -> it.is(Role.CONTROL_PLANE)).isPresent();
  }

  private ResetFindings.Found on(String host) {
    return Objects.requireNonNull(hosts.get(host));
  }

  private HostFacts.Leftovers leftovers(String host) {
    return on(host).facts().cluster();
  }

  private String ca() {
    return cas.isEmpty() ? "" : cas.firstKey();
  }

  private List<String> controlPlanes() {
    return cas.getOrDefault(ca(), List.of());
  }

  private Stream<ClusterTies> ownTies() {
    return controlPlanes().stream().map(host -> on(host).ties());
  }

  /// The start of the UID of the namespace kube-system, as in a backup's file name.
  public Optional<String> id() {
    return found
        .uid()
        .or(() ->
            found.members().values().stream().flatMap(it -> it.clusterUid().stream()).findFirst())
        .map(uid -> uid.split("-")[0])
        .or(found::recordedId);
  }

  /// What the operator must type: most clusters have the same default name.
  public String nameWithId() {
    return name() + id().map(id -> "-" + id).orElse("");
  }

  /// Without an admin.conf, only the CA tells clusters apart.
  public String name() {
    return ownTies()
        .flatMap(ties -> ties.name().stream())
        .findFirst()
        .orElse(ca().isEmpty() ? "leftovers" : ca().substring(0, 8));
  }

  /// Whether only files are left, as when the last phase was interrupted: the name may be gone too.
  public boolean isAlreadyDestroyed() {
    return ownTies().allMatch(ties -> ties.name().isEmpty())
        && hosts.keySet().stream()
            .noneMatch(host -> leftovers(host).pods() || on(host).ties().hasData());
  }

  /// @param snapshot false for `--no-snapshot`
  public Plan plan(boolean snapshot) {
    if (cas.size() > 1) {
      return Plan.refused(
          new Refusal(
              Code.REMOVAL,
              "the inventory's hosts belong to different clusters: "
                  + cas.values().stream().map(Many::names).collect(Collectors.joining("; ")),
              Next.edit("the inventory", "list only the hosts of one cluster")));
    }
    List<String> etcdCas =
        ownTies().flatMap(ties -> ties.trustedEtcdCa().stream()).distinct().sorted().toList();
    List<String> going =
        hosts.keySet().stream()
            .filter(host ->
                !leftovers(host).none()
                    || leftovers(host).pods()
                    || leftovers(host).ca().isPresent())
            .toList();
    List<Refusal> refusals = refusals(going, etcdCas);
    if (!refusals.isEmpty()) {
      return Plan.refused(refusals);
    }
    Optional<String> snapshotHost = snapshot ? snapshotHost(going) : Optional.empty();
    List<Step> steps = steps(going, etcdCas, snapshotHost);
    return new Plan(
        steps,
        List.of(),
        List.of(),
        steps.isEmpty() ? List.of(new Note("no host belongs to a cluster")) : notes(snapshotHost),
        spec.withJumps(new TreeSet<>(going)));
  }

  private List<Refusal> refusals(List<String> going, List<String> etcdCas) {
    List<Refusal> refusals = new ArrayList<>();
    found
        .hosts()
        .unread()
        .forEach((host, problem) ->
            refusals.add(
                new Refusal(
                    problem.code(),
                    Problem.on(host, problem.what()),
                    problem
                        .next()
                        .then(
                            Next.edit(
                                "the inventory", "remove " + host + " if it is gone for good")))));
    for (String host : going) {
      if (on(host).facts().hasEventsEtcd()) {
        refusals.add(
            new Refusal(
                Code.NOT_SUPPORTED,
                host + " runs an events etcd, which kubegraft does not remove",
                Next.on(
                        host,
                        "systemctl disable --now etcd-events && mv %1$s %1$s.old"
                            .formatted(HostFacts.EVENTS_ETCD))
                    .thenApply()));
      }
      objection(host, etcdCas)
          .ifPresent(why ->
              refusals.add(
                  new Refusal(
                      Code.REMOVAL,
                      host + " can't be reset: " + why,
                      Next.edit(
                          "the inventory",
                          "list the hosts of one cluster, including its control planes"))));
    }
    if (found
        .stored()
        .filter(keys -> Collections.frequency(keys.names("namespaces"), "kube-system") > 1)
        .isPresent()) {
      refusals.add(
          new Refusal(
              Code.NOT_SUPPORTED,
              "etcd also stores another cluster, under another --etcd-prefix",
              Next.edit("the inventory", "remove the etcd hosts to keep etcd")));
    }
    return refusals;
  }

  private Optional<String> objection(String host, List<String> etcdCas) {
    return CleaningCheck.objection(leftovers(host), leftovers(host).pods(), ca(), true)
        .or(() ->
            Optional.of(
                    "it has etcd data, and no API server of this cluster trusts that member's CA")
                .filter(_ -> !on(host).ties().mayDeleteMember(etcdCas)));
  }

  private boolean isMember(String host) {
    // An interrupted restore leaves the manifest of a stacked member in another directory.
    return leftovers(host).hasEtcdConfiguration() || on(host).ties().memberCa().isPresent();
  }

  private boolean isCore(String host) {
    return isMember(host)
        || isListedAsControlPlane(host)
        || on(host).ties().trustedEtcdCa().isPresent();
  }

  /// The first member that responds, preferably one with quorum.
  private Optional<String> snapshotHost(List<String> going) {
    return found.members().entrySet().stream()
        .filter(member -> going.contains(member.getKey()))
        .min(Comparator.comparing(member -> !member.getValue().seesLeader()))
        .map(Map.Entry::getKey);
  }

  /// @return the steps that everything else waits for
  private List<Step> prepare(StepList steps, Optional<String> snapshotHost) {
    StepList.Section section = steps.in(Phase.RESET_PREPARE);
    List<Step> prepared = new ArrayList<>();
    if (snapshotHost.isPresent()) {
      SnapshotSource member = Objects.requireNonNull(found.members().get(snapshotHost.get()));
      prepared.add(
          section.add(
              snapshotHost.get(),
              new EtcdAction.Snapshot(
                  member.name(), member.clientUrl(), SNAPSHOTS, KEEP_ALL, Optional.empty()),
              "nothing is stopped or deleted without it; --no-snapshot skips it",
              List.of()));
    }
    Optional<String> id = id();
    if (id.isPresent()) {
      for (String host : controlPlanes()) {
        prepared.add(
            section.add(
                host,
                new RemovalAction.RecordId(id.get()),
                "a resumed reset needs it once etcd is gone",
                List.of()));
      }
    }
    return prepared;
  }

  /// One round on all nodes. The control planes wait for the other nodes, so that later steps can
  /// wait for them alone: otherwise the plan would grow with the square of the nodes.
  ///
  /// @return the steps that end the round
  private List<Step> unmount(
      StepList.Section section, List<String> going, Volumes volumes, String why, List<Step> after) {
    RemovalAction action = new RemovalAction.Unmount(volumes, ca());
    List<Step> first = new ArrayList<>(after);
    for (String host : going) {
      if (leftovers(host).ca().isPresent() && !controlPlanes().contains(host)) {
        first.add(section.add(host, action, why, after));
      }
    }
    return controlPlanes().isEmpty()
        ? first
        : controlPlanes().stream().map(host -> section.add(host, action, why, first)).toList();
  }

  private List<Step> steps(
      List<String> going, List<String> etcdCas, Optional<String> snapshotHost) {
    StepList steps = new StepList();
    List<Step> prepared = prepare(steps, snapshotHost);
    List<Step> withoutNfs =
        unmount(
            steps.in(Phase.RESET_NFS),
            going,
            Volumes.NFS,
            "their server may be a pod that has a CSI volume",
            prepared);
    List<Step> unmounted =
        unmount(
            steps.in(Phase.RESET_CSI),
            going,
            Volumes.CSI,
            "their data must be written while the storage system's pods still run",
            withoutNfs);
    List<Step> workers =
        going.stream()
            .filter(host -> !isCore(host))
            .map(host ->
                steps
                    .in(Phase.RESET_WORKERS)
                    .add(
                        host,
                        clean(host),
                        "workers go first: their pod network needs the API",
                        unmounted))
            .toList();
    List<Step> last = workers.isEmpty() ? unmounted : workers;
    List<String> core =
        going.stream()
            .filter(this::isCore)
            .sorted(Comparator.comparing(host -> on(host).ties().trustedEtcdCa().isPresent()))
            .toList();
    for (String host : core) {
      if (leftovers(host).ca().isPresent()) {
        last =
            List.of(
                steps
                    .in(Phase.RESET_STOP)
                    .add(
                        host,
                        new RemovalAction.StopControlPlane(nodeName(host)),
                        new Disruption.Stops("the kubelet and the control plane", host),
                        "its pods leave the pod network while an API server still runs",
                        last));
      }
    }
    List<Step> stopped = last;
    List<Step> deleted =
        core.stream()
            .filter(this::isMember)
            .map(host ->
                steps
                    .in(Phase.RESET_ETCD)
                    .add(
                        host,
                        new RemovalAction.DeleteMember(etcdCas),
                        "this can't be undone without a backup",
                        stopped))
            .toList();
    core.stream()
        .filter(host -> leftovers(host).ca().isPresent() || !isMember(host))
        .forEach(host ->
            steps
                .in(Phase.CLEAN)
                .add(
                    host,
                    clean(host),
                    "the host can then join a cluster again",
                    deleted.isEmpty() ? stopped : deleted));
    return steps.all();
  }

  private String nodeName(String host) {
    return spec.host(host).map(HostSpec::nodeName).orElse(host);
  }

  private RemovalAction clean(String host) {
    return new RemovalAction.CleanHost(
        nodeName(host),
        ca(),
        found
            .cluster()
            .flatMap(state -> state.settings().podSubnet())
            .map(Cidr::all)
            .orElse(List.of())
            .stream()
            .map(Cidr::text)
            .toList(),
        spec.hosts().stream().flatMap(it -> it.address().stream()).sorted().toList());
  }

  private List<Note> notes(Optional<String> snapshotHost) {
    List<Note> notes = new ArrayList<>();
    notes.add(
        new Note(
            found
                .stored()
                .map(keys ->
                    "everything in the cluster %s is lost: %d Secrets, %d PersistentVolume objects, and the namespaces %s"
                        .formatted(
                            nameWithId(),
                            keys.of("secrets").size(),
                            keys.of("persistentvolumes").size(),
                            Many.names(keys.names("namespaces"))))
                .orElse(
                    "everything in the cluster "
                        + nameWithId()
                        + " is lost; no etcd member responds to list it")));
    notes.add(
        new Note(
            snapshotHost.isPresent()
                ? "the snapshot does not contain the cluster's CAs and keys, which are deleted; only a backup can rebuild the cluster"
                : "no etcd snapshot is taken"
                    + (found.members().isEmpty() ? ", because no member responds" : "")));
    List<String> others =
        found.cluster().stream()
            .flatMap(state -> state.nodes().stream())
            .map(Node::name)
            .filter(
                node -> spec.namesWithRole().stream().map(this::nodeName).noneMatch(node::equals))
            .toList();
    if (!others.isEmpty()) {
      notes.add(
          new Note(
              "these nodes have no role in the inventory, and keep running their pods: "
                  + Many.names(others)));
    }
    notes.add(
        new Note(
            "the data of volumes stays, and so do the etcd snapshots in /var/backups, which contain every Secret"));
    return notes;
  }
}
