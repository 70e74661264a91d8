package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ControlPlaneModel;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.value.Linked;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.controlplane.ComponentDifferences;
import io.kubegraft.plan.etcd.EtcdCertificatePlan;
import io.kubegraft.plan.etcd.MemberAdmission;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.host.Fitness;
import io.kubegraft.plan.host.FitnessRow;
import io.kubegraft.plan.host.Libc;
import io.kubegraft.plan.host.OsFamily;
import io.kubegraft.plan.host.OwnName;
import io.kubegraft.plan.host.WantedSetup;
import io.kubegraft.plan.node.BalancerNames;
import io.kubegraft.plan.node.Clones;
import io.kubegraft.plan.node.KubeletStart;
import io.kubegraft.plan.node.NetworkSetup;
import io.kubegraft.plan.node.NodeSteps;
import io.kubegraft.plan.node.SiteCas;
import io.kubegraft.plan.node.Versions;
import io.kubegraft.plan.role.Collisions;
import io.kubegraft.plan.role.DonorModels;
import io.kubegraft.plan.role.Donors;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostIdentities;
import io.kubegraft.plan.role.Models;
import io.kubegraft.plan.role.NetworkStore;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.role.OtherSettings;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.LeftOutException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Judges each newcomer by itself: either it is fit, and known what to model it on, or it is left
/// out with the reason. One host's trouble is no other's.
final class Admission {
  private final ClusterSpec spec;
  private final ClusterState state;
  private final Models models;
  private final Scope scope;
  private final List<HostSpec> newcomers;
  private final DonorModels donorModels;
  private final MemberAdmission members;

  Admission(ClusterSpec spec, ClusterState state, Models models, Scope scope) {
    this.spec = spec;
    this.state = state;
    this.models = models;
    this.scope = scope;
    this.newcomers = Newcomers.all(spec, state, scope);
    this.donorModels = new DonorModels(state, models);
    this.members = new MemberAdmission(spec, state, models);
  }

  sealed interface Answer {
    record Fit(Graft graft) implements Answer {}

    record Out(LeftOut leftOut) implements Answer {}
  }

  /// One for each newcomer, by name.
  List<Answer> answers() {
    return newcomers.stream().map(this::answer).toList();
  }

  private Answer answer(HostSpec host) {
    try {
      return new Answer.Fit(graft(host));
    } catch (LeftOutException e) {
      return new Answer.Out(e.leftOut());
    }
  }

  private Graft graft(HostSpec host) {
    boolean controlPlane = Newcomers.isNewControlPlane(host, state);
    boolean worker = Newcomers.isNewWorker(host, state);
    boolean etcd = Newcomers.isNewMember(host, state);
    if (Newcomers.isHalfDemoted(host, state)) {
      throw out(Promotion.halfDemoted(host));
    }
    if (Newcomers.isPromoted(host, state)) {
      outIf(Promotion.trouble(host, state, models.prerequisites()));
    }
    boolean external = EtcdHosts.isExternal(state);
    if (controlPlane) {
      outIf(withoutEndpoint(host));
    }
    if ((controlPlane || etcd) && !external) {
      outIf(StackedAdmission.trouble(host, state));
    }
    outIf(Collisions.find(host, spec, state));
    outIf(notSeen(host));
    HostFacts facts = state.facts(host.name()).orElseThrow();
    if (controlPlane && !external && !etcd) {
      outIf(StackedAdmission.voterWithoutData(host, facts));
    }
    outIf(Collisions.alias(host, facts, state));
    outIf(HostIdentities.withoutAddress(host, facts));
    if (controlPlane || worker) {
      outIf(Versions.trouble(host, state));
    }
    Optional<Graft.AsNode> node =
        controlPlane || worker ? Optional.of(asNode(host, facts, controlPlane)) : Optional.empty();
    Optional<Graft.AsMember> member =
        etcd && external ? Optional.of(members.asMember(host, facts)) : Optional.empty();
    if (getsCertificates(host)) {
      outIf(members.noSigner(host));
    }
    Expectations expectations = expectations(host, node, member);
    List<FitnessRow> rows = Fitness.judge(facts, expectations);
    List<FitnessRow> unfit = Fitness.unfit(rows);
    if (!unfit.isEmpty()) {
      throw out(unfit(host, unfit));
    }
    return new Graft(
        host,
        facts,
        new Action.Prepare(expectations, Fitness.mends(rows)),
        node,
        member,
        etcd && !external);
  }

  /// kubeadm refuses a further control plane then.
  private Optional<LeftOut> withoutEndpoint(HostSpec host) {
    return state.settings().controlPlaneEndpoint().isPresent()
        ? Optional.empty()
        : Optional.of(
            new LeftOut(
                host.name(),
                Code.ENDPOINT,
                "it can't become a control plane yet: the cluster has no control plane endpoint"
                    + " (controlPlaneEndpoint), only the address of "
                    + state.api().coordinator(),
                Next.kubegraft("endpoint api.example.org:6443")
                    .as("with a DNS name or virtual IP for the API servers")
                    .thenPlan()));
  }

  private Optional<LeftOut> notSeen(HostSpec host) {
    return switch (state.host(host.name()).orElse(HostState.notLookedAt())) {
      case HostState.Seen _ -> Optional.empty();
      case HostState.Unreachable(Problem problem) ->
          Optional.of(
              new LeftOut(
                  host.name(),
                  problem.code(),
                  "it can't be checked"
                      + (state.node(host.nodeName()).isEmpty()
                          ? ", and it is not a node of the cluster: "
                          : ": ")
                      + problem.what(),
                  problem.next().thenPlan()));
    };
  }

  private Graft.AsNode asNode(HostSpec host, HostFacts facts, boolean controlPlane) {
    outIf(OtherSettings.otherRuntime(host));
    HostSpec donor =
        (controlPlane
                ? Donors.ofControlPlane(host, facts, spec, state, scope)
                : donorOfWorker(host)
                    .filter(_ ->
                        !Donors.needsOwnBinaries(facts, state)
                            || models.bundleFor(facts).isPresent()))
            .orElseThrow(() -> out(noDonor(host, facts, controlPlane)));
    NodeModel model = models.as(donorModels.read(models.nodes(), host, donor), host.name());
    Optional<ControlPlaneModel> more =
        controlPlane
            ? Optional.of(donorModels.read(models.controlPlanes(), host, donor))
            : Optional.empty();
    Graft.AsNode as = new Graft.AsNode(donor, model, more);
    outIf(Versions.skew(host, donor, model, controlPlane, state));
    if (controlPlane) {
      more.ifPresent(
          running -> outIf(ComponentDifferences.leftOut(host.name(), running, state.settings())));
      outIf(EtcdCertificatePlan.unreachablePath(host, state, models));
    }
    if (!Newcomers.isPromoted(host, state)) {
      checkNodeFiles(host, facts, as);
    }
    return as;
  }

  /// Whether the donor's node files would work on the host. A promoted worker keeps its own.
  private void checkNodeFiles(HostSpec host, HostFacts facts, Graft.AsNode as) {
    HostSpec donor = as.donor();
    NodeModel model = as.model();
    outIf(
        KubeletStart.trouble(
            host,
            facts,
            OwnName.wanted(host, donor, state).orElse(facts.hostname()),
            donor,
            model,
            HostIdentities.ofNewcomer(host, facts, state)));
    outIf(Clones.trouble(host, state));
    outIf(steps(host, facts, as).troubleWithFiles());
    HostFacts donors = state.facts(donor.name()).orElseThrow();
    outIf(SiteCas.trouble(host.name(), facts.packages(), donors.packages(), model));
    steps(host, facts, as)
        .networkNeedsEtcdCertificates(scope.accepted().daemonSets())
        .ifPresent(daemonSet -> {
          throw out(
              host,
              Code.NOT_SUPPORTED,
              "the pods of DaemonSet "
                  + daemonSet
                  + " need etcd client certificates on the host, and this version can't create"
                  + " them",
              Next.words(NetworkSetup.withKubespray(host))
                  .then(
                      Next.kubegraft("plan --accept-daemonset " + daemonSet)
                          .as(
                              "if the node does not need this pod, for example a monitoring agent")));
        });
  }

  private NodeSteps steps(HostSpec host, HostFacts facts, Graft.AsNode as) {
    return new NodeSteps(
        spec,
        state,
        NodeToBe.of(host, facts, as.donor(), as.model(), as.controlPlane().isPresent(), state));
  }

  private Optional<HostSpec> donorOfWorker(HostSpec host) {
    List<HostSpec> donors = Donors.ofWorker(host, spec, state, scope);
    return donors.stream()
        .filter(donor -> donorModels.isRead(models.nodes(), donor))
        .findFirst()
        .or(() -> Donors.silentWorker(spec, state))
        .or(() -> donors.stream().findFirst());
  }

  private LeftOut noDonor(HostSpec host, HostFacts facts, boolean controlPlane) {
    return new LeftOut(
        host.name(),
        Code.DONOR,
        scope
                .donor()
                .filter(name -> !controlPlane || isLiveControlPlane(name))
                .map(name -> name + " can't be its donor: ")
                .orElse("there is no donor for it: ")
            + "a donor must be a Ready "
            + (controlPlane || !Donors.hasReadyWorker(spec, state) ? "control plane" : "worker")
            + " of the inventory with architecture "
            + facts.architecture()
            + ", containerd as its runtime, and an OS "
            + (OsFamily.of(facts) == OsFamily.OTHER
                ? "like " + facts.osName()
                : "of the " + OsFamily.of(facts).inWords() + ", like " + facts.osName()),
        Next.kubectl("get nodes -o wide"));
  }

  /// `--donor` counts for new control planes only where it names one.
  private boolean isLiveControlPlane(String name) {
    return Newcomers.liveControlPlanes(spec, state).stream()
        .anyMatch(host -> host.name().equals(name));
  }

  private boolean getsCertificates(HostSpec host) {
    return EtcdCertificatePlan.areUsed(state)
        && (Newcomers.isNewMember(host, state)
            || Newcomers.isNewControlPlane(host, state)
            || !NetworkStore.certificateDirectories(state).isEmpty());
  }

  private static LeftOut unfit(HostSpec host, List<FitnessRow> rows) {
    return new LeftOut(
        host.name(),
        rows.getFirst().code().orElseThrow(),
        "it failed the preflight checks:\n"
            + rows.stream().map(FitnessRow::inWords).collect(Collectors.joining("\n")),
        Next.all(rows.stream().map(FitnessRow::next)));
  }

  private Expectations expectations(
      HostSpec host, Optional<Graft.AsNode> node, Optional<Graft.AsMember> member) {
    HostSpec donor =
        node.map(Graft.AsNode::donor).or(() -> member.map(Graft.AsMember::donor)).orElseThrow();
    HostFacts coordinator = looked(state.api().coordinator());
    Expectations.Donor like =
        Expectations.Donor.of(donor.name(), looked(donor.name()), host.setup().sysctls());
    String endpoint = Endpoint.forJoining(spec, state);
    return new Expectations(
        host.name(),
        host.nodeName(),
        host.ip(),
        Newcomers.isNewWorker(host, state),
        Newcomers.isNewControlPlane(host, state),
        Newcomers.isNewMember(host, state),
        getsCertificates(host),
        node.map(as -> as.model().packages().keySet()).orElse(java.util.Set.of()),
        Optional.of(
            node.map(as -> steps(host, looked(host.name()), as).like(like))
                .map(it ->
                    models
                        .bundleFor(looked(host.name()))
                        .map(own -> it.on(own.architecture()))
                        .orElse(it))
                .orElse(like)
                .bringing(member.map(this::programs).orElse(List.of()))
                .keeping(member.map(Graft.AsMember::model))),
        Optional.of(
            new Expectations.Cluster(
                state.settings().caFingerprint(),
                state.api().version(),
                state.nodes().stream()
                    .filter(other -> other.ready().isHealthy())
                    .map(Node::kernel)
                    .collect(Collectors.toSet()),
                endpoint,
                node.map(as -> BalancerNames.lines(as.model(), spec, state))
                    .flatMap(lines -> BalancerNames.byAddress(endpoint, lines))
                    .orElse(endpoint),
                state.api().coordinator(),
                coordinator.skewMillis(),
                coordinator.skewErrorMillis(),
                neighbours(host),
                EtcdHosts.memberAt(host, state).isPresent())),
        WantedSetup.of(host, donor, state));
  }

  private List<Linked> programs(Graft.AsMember member) {
    return Libc.running(member.model().linked(), looked(member.donor().name()).release().libc());
  }

  private HostFacts looked(String host) {
    return state
        .facts(host)
        .orElseThrow(() -> new IllegalArgumentException(host + " was not inspected"));
  }

  /// Whom the host must not be the same as: every live node, and the other newcomers.
  private List<Expectations.Neighbour> neighbours(HostSpec host) {
    Stream<Expectations.Neighbour> live = state.nodes().stream().map(Expectations.Neighbour::of);
    Stream<Expectations.Neighbour> others =
        newcomers.stream()
            .filter(other -> !other.name().equals(host.name()))
            .filter(other -> state.node(other.nodeName()).isEmpty())
            .flatMap(other -> state.facts(other.name()).stream().map(f -> neighbour(other, f)));
    return Stream.concat(live, others).toList();
  }

  /// Its addresses are the inventory's business, which has no two hosts at one; what else a machine
  /// has (a bridge's, a local cache's) others may have, too.
  private static Expectations.Neighbour neighbour(HostSpec host, HostFacts facts) {
    return new Expectations.Neighbour(
        host.nodeName(), java.util.Set.of(), facts.machineId(), facts.productUuid());
  }

  private static void outIf(Optional<LeftOut> trouble) {
    trouble.ifPresent(leftOut -> {
      throw out(leftOut);
    });
  }

  private static LeftOutException out(HostSpec host, Code code, String what, Next next) {
    return out(new LeftOut(host.name(), code, what, next));
  }

  private static LeftOutException out(LeftOut leftOut) {
    return new LeftOutException(leftOut);
  }
}
