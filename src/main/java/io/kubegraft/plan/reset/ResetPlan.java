package io.kubegraft.plan.reset;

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
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.RemovalAction;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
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

  private Stream<ClusterTies> ownTies() {
    return cas.getOrDefault(ca(), List.of()).stream().map(host -> on(host).ties());
  }

  /// What the operator must type. Without an admin.conf, only the CA tells clusters apart.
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

  public Plan plan() {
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
    List<Step> steps = steps(going, etcdCas);
    return new Plan(
        steps,
        List.of(),
        List.of(),
        steps.isEmpty() ? List.of(new Note("no host belongs to a cluster")) : notes(),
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

  private List<Step> steps(List<String> going, List<String> etcdCas) {
    StepList steps = new StepList();
    List<Step> last =
        going.stream()
            .filter(host -> !isCore(host))
            .map(host ->
                steps
                    .in(Phase.RESET_WORKERS)
                    .add(
                        host,
                        clean(host),
                        "workers go first: their pod network needs the API",
                        List.of()))
            .toList();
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

  private List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    notes.add(
        new Note(
            found
                .stored()
                .map(keys ->
                    "everything in the cluster %s is lost: %d Secrets, %d PersistentVolume objects, and the namespaces %s"
                        .formatted(
                            name(),
                            keys.of("secrets").size(),
                            keys.of("persistentvolumes").size(),
                            Many.names(keys.names("namespaces"))))
                .orElse(
                    "everything in the cluster "
                        + name()
                        + " is lost; no etcd member responds to list it")));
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
