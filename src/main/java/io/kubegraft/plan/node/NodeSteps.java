package io.kubegraft.plan.node;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.host.OwnedPackage;
import io.kubegraft.cluster.node.DaemonSet;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.host.Expectations;
import io.kubegraft.plan.role.ControlPlaneTaints;
import io.kubegraft.plan.role.Endpoint;
import io.kubegraft.plan.role.Graft;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.role.HostsLines;
import io.kubegraft.plan.role.NetworkStore;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.role.NodeToBe;
import io.kubegraft.plan.role.ProxyFiles;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.plan.step.Action;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.MadeFile;
import io.kubegraft.plan.step.NodeTrial;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.PlannedFile;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The steps that make one host a node, worker or control plane, each for `Order` to put in its
/// place. Those that a control plane has beyond them are `ControlPlaneSteps`.
public final class NodeSteps {
  private static final List<String> ETCD_CERTIFICATES =
      List.of("/etc/ssl/etcd", "/etc/calico/certs", "/etc/cilium/certs");
  private static final String ROOTS_KUBECONFIG = "/root/.kube/config";

  private final ClusterSpec spec;
  private final ClusterState state;
  private final NodeToBe node;
  private final HostSpec host;
  private final HostFacts facts;
  private final HostSpec donor;
  private final NodeModel model;
  private final Optional<FirstWorker> first;
  private final List<DaemonSet> daemonSets;

  public NodeSteps(ClusterSpec spec, ClusterState state, NodeToBe node) {
    this.spec = spec;
    this.state = state;
    this.node = node;
    this.host = node.host();
    this.facts = node.facts();
    this.donor = node.donor();
    this.first = FirstWorker.of(node, spec, state);
    this.model =
        first.map(FirstWorker::model).orElse(node.model()).withExtras(host.setup().files());
    this.daemonSets =
        state.daemonSets().stream()
            .filter(set -> set.wants(allLabels(), node.taints()))
            .sorted(Comparator.comparing(DaemonSet::fullName))
            .toList();
  }

  public static NodeSteps of(Graft graft, Graft.AsNode as, ClusterSpec spec, ClusterState state) {
    return new NodeSteps(spec, state, NodeToBe.of(graft, as, state));
  }

  /// A DaemonSet (`namespace/name`) whose pods on the node would need etcd client certificates that
  /// kubegraft does not provide.
  ///
  /// @param accepted DaemonSets whose pods it may go without, as the operator said
  public Optional<String> networkNeedsEtcdCertificates(Set<String> accepted) {
    return daemonSets.stream()
        .filter(set -> !accepted.contains(set.fullName()))
        .filter(set ->
            set.hostPaths().stream()
                .filter(path -> !NetworkStore.certificateDirectories(state).contains(path))
                .anyMatch(path -> ETCD_CERTIFICATES.stream().anyMatch(path::startsWith)))
        .map(DaemonSet::fullName)
        .findFirst();
  }

  /// @param more versions by name, that it needs beyond a node's
  public Optional<Step> packages(StepList steps, Map<String, String> more, Step prepare) {
    Map<String, String> packages = new TreeMap<>(more);
    if (!isPromoted()) {
      packages.putAll(model.packages());
    }
    return packages.isEmpty()
        ? Optional.empty()
        : Optional.of(
            steps
                .in(Phase.PREPARE)
                .add(
                    host.name(),
                    new Action.InstallPackages(
                        packages,
                        installed()
                            .filter(it -> it.held() && !isPromoted())
                            .map(OwnedPackage::name)
                            .toList()),
                    "the donor has these packages installed",
                    List.of(prepare)));
  }

  public Step files(StepList steps, Step before) {
    return files(
        steps, before, file -> NodeFile.comesLater(file, model), " with the same architecture");
  }

  /// The same without any binary.
  public Step configuration(StepList steps, Step before) {
    return files(
        steps, before, file -> NodeFile.isBinary(file, model), " with the same configuration");
  }

  private Step files(
      StepList steps, Step before, Predicate<NodeModel.ModelFile> skipped, String likeness) {
    return steps
        .in(Phase.PREPARE)
        .add(
            host.name(),
            new Action.CopyNodeFiles(
                donor.name(),
                node.from(),
                node.to(),
                node.labels(),
                node.taints(),
                Stream.concat(
                        planned(skipped.negate()),
                        made().stream()
                            .filter(file -> file.file().kind() != NodeModel.ModelFile.Kind.FOLDER)
                            .map(MadeFile::planned))
                    .toList(),
                hostsLines(),
                first.isPresent(),
                made(),
                Stream.concat(
                        installed().flatMap(it -> it.files().stream()),
                        planned(skipped).map(PlannedFile::path))
                    .toList(),
                host.setup().files()),
            (first.isPresent() ? "there is no Ready worker; " : "")
                + donor.name()
                + " is a Ready "
                + (node.controlPlane() || first.isPresent() ? "control plane" : "worker")
                + likeness
                + OtherRelease.why(facts, state.facts(donor.name()).orElseThrow()),
            List.of(before));
  }

  private Stream<PlannedFile> planned(Predicate<NodeModel.ModelFile> which) {
    return NodeFile.planned(model.with(model.files().stream().filter(which).toList())).stream();
  }

  /// @param more paths of a control plane's programs
  public Optional<Step> programs(StepList steps, List<String> more, Step runtime) {
    Set<String> fromImages = CniInstallers.paths(daemonSets);
    List<PlannedFile> files =
        Stream.concat(
                planned(file ->
                        NodeFile.comesLater(file, model) && !fromImages.contains(file.path()))
                    .filter(_ -> !isPromoted()),
                more.stream().map(path -> new PlannedFile(path, donor.name(), "", 0)))
            .toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            steps
                .in(Phase.PREPARE)
                .add(
                    host.name(),
                    new Action.CopyPrograms(donor.name(), node.to().addresses().getFirst(), files),
                    isPromoted()
                        ? "the other control planes have it"
                        : "they are copied while the runtime unpacks images",
                    List.of(runtime)));
  }

  /// A name of the API leads where `BalancerNames` says, also if a registry has the same name.
  private List<String> hostsLines() {
    List<String> api = BalancerNames.lines(model, spec, state);
    return Stream.concat(
            api.stream(),
            Registries.hostsLines(model, node.from()).stream()
                .filter(line -> HostsLines.addresses(line.split(" ")[1], api).isEmpty()))
        .toList();
  }

  /// Why it can't be a node with its donor's files.
  public Optional<LeftOut> troubleWithFiles() {
    return extras().trouble().or(() -> dns().trouble());
  }

  private ExtraPaths extras() {
    return new ExtraPaths(host.name(), host.setup().files(), model);
  }

  private NodeDns dns() {
    HostFacts ofDonor = state.facts(donor.name()).orElseThrow();
    return new NodeDns(host.name(), facts.kept().resolver(), ofDonor.kept().resolver(), model);
  }

  /// Packages that bring what would be copied otherwise.
  private Stream<OwnedPackage> installed() {
    return model.settings().owned().stream().filter(it -> model.packages().containsKey(it.name()));
  }

  /// What the host is held against, of the donor.
  public Expectations.Donor like(Expectations.Donor donor) {
    Expectations.Donor as = donor.as(model);
    return first.map(worker -> as.listening(worker.ports())).orElse(as);
  }

  private List<MadeFile> made() {
    return first.map(FirstWorker::made).orElse(List.of());
  }

  /// Whether the node reaches the API servers through an nginx or a haproxy of its own.
  public boolean hasLocalProxy() {
    return first
        .map(FirstWorker::hasNginx)
        .orElseGet(() ->
            model.files().stream()
                .anyMatch(file -> ProxyFiles.isNginx(file) || ProxyFiles.isHaproxy(file)));
  }

  public Step runtime(StepList steps, Step files) {
    return steps
        .in(Phase.PREPARE)
        .add(
            host.name(),
            new Action.StartRuntime(model.runtimeUnit()),
            "the kubelet needs it to start pods",
            List.of(files));
  }

  public Optional<Step> images(StepList steps, List<String> ofDeployments, Step runtime) {
    NodeImages images = NodeImages.of(model, daemonSets, ofDeployments);
    return images.none()
        ? Optional.empty()
        : Optional.of(
            steps
                .in(Phase.PREPARE)
                .add(
                    host.name(),
                    new Action.LoadImages(
                        donor.name(),
                        "linux/" + facts.architecture(),
                        images.needed(),
                        images.useful(),
                        images.notLent()),
                    (node.controlPlane()
                            ? "the control plane and the node's first pods need them"
                            : "the node's first pods need them")
                        + (images.notLent().isEmpty() ? "; no registry is needed" : ""),
                    List.of(runtime)));
  }

  public Step joinAsWorker(StepList steps, List<Step> before) {
    return steps
        .in(Phase.WORKERS)
        .add(
            host.name(),
            new Action.Join(
                state.api().coordinator(),
                donor.name(),
                host.nodeName(),
                Endpoint.forJoining(spec, state),
                state.settings().caPin(),
                node.ignored(state),
                node.labels(),
                node.taints()),
            "the token expires after a few minutes; the cluster CA is verified",
            before);
  }

  public Step kubelet(StepList steps, Phase phase, Collection<Step> after) {
    List<String> own = BalancerNames.own(model, state);
    Collection<Step> before =
        own.isEmpty()
            ? after
            : List.of(
                steps
                    .in(phase)
                    .add(
                        host.name(),
                        new Action.OwnName(own, HostPort.port(Endpoint.coordinator(spec, state))),
                        "as on "
                            + donor.name()
                            + "; until it joined, the name resolved to another host's API server",
                        after));
    String server = first.isPresent() ? model.kubeletServer() : node.own(model.kubeletServer());
    return steps
        .in(phase)
        .add(
            host.name(),
            new Action.FollowSiblings(server, node.labels(), node.taints()),
            "kubeadm join points it to one control plane; "
                + (first.isPresent()
                    ? "workers of this cluster use this address"
                    : "on "
                        + donor.name()
                        + (model.kubeletServer().equals(server)
                            ? " it uses this address"
                            : " it uses the node's own API server")),
            before);
  }

  /// What is done to the host last; nothing where the donor shows none of it.
  public Optional<Step> finish(StepList steps, Step kubelet, Scope.Accepted by) {
    HostFacts.Kept donors = state.facts(donor.name()).orElseThrow().kept();
    NodeDns dns = dns();
    boolean resolver = !isPromoted() && (dns.writesResolvConf() || !dns.clients().isEmpty());
    boolean kubeconfig =
        node.controlPlane() && donors.files().getOrDefault(ROOTS_KUBECONFIG, false);
    return resolver || kubeconfig
        ? Optional.of(
            steps
                .in(Phase.FINISH)
                .add(
                    host.name(),
                    new Action.Finish(
                        donor.name(),
                        host.nodeName(),
                        resolver && dns.writesResolvConf(),
                        kubeconfig,
                        resolver ? dns.clients() : List.of(),
                        Optional.of("kubernetes.default.svc." + state.settings().dnsDomain())
                            .filter(_ -> !isPromoted() && dns.resolvesServices()),
                        resolver ? trial(by) : NodeTrial.SKIPPED),
                    resolver
                        ? "the host can then resolve cluster names; written once cluster DNS responds there"
                        : "kubectl then works for root, as on the other control planes",
                    List.of(kubelet)))
        : Optional.empty();
  }

  /// What the operator should know of the host and what no step does.
  public List<Note> notes() {
    List<Note> notes = new ArrayList<>();
    HostFacts ofDonor = state.facts(donor.name()).orElseThrow();
    notes.addAll(dns().notes());
    notes.addAll(extras().notes());
    Clones.note(host, state).ifPresent(notes::add);
    List<String> registries = Registries.onDonor(model, node.from());
    if (!registries.isEmpty()) {
      notes.add(
          new Note(
              "new nodes pull images from or through %s itself (%s), as its configuration says"
                  .formatted(donor.name(), String.join(", ", registries))));
    }
    facts.firewalls().stream()
        .filter(ofDonor.firewalls()::contains)
        .forEach(unit ->
            notes.add(
                new Note(
                    host.name()
                        + ": "
                        + unit
                        + " is enabled, as on "
                        + donor.name()
                        + ". kubegraft leaves it enabled and does not copy its rules. These ports must be open:"
                        + " 10250 (kubelet)"
                        + (node.controlPlane() ? ", 6443 (API server)" : "")
                        + ", node ports (30000-32767), and the ports of the pod network"
                        + (unit.equals("firewalld")
                            ? ". Pods are reachable only if the zone trusted also has the pod subnet as a source"
                            : ""))));
    Map<String, String> stays = new TreeMap<>(model.settings().stays());
    stays.keySet().removeAll(model.site().paths());
    if (!stays.isEmpty()) {
      notes.add(
          new Note(
              "kubegraft does not copy these files from "
                  + donor.name()
                  + " to new nodes: "
                  + stays.entrySet().stream()
                      .map(file -> file.getKey() + " (" + file.getValue() + ")")
                      .collect(Collectors.joining(", "))));
    }
    first.ifPresent(worker -> notes.addAll(worker.notes(host.name(), donor.name(), state)));
    notes.addAll(OtherRelease.notes(host, facts, donor, ofDonor, model));
    return notes;
  }

  public Step verify(StepList steps, Collection<Step> after, Scope.Accepted by) {
    Set<String> accepted = by.daemonSets();
    List<String> broken = BrokenDaemonSets.everywhere(state);
    List<String> names = daemonSets.stream().map(DaemonSet::fullName).toList();
    return steps
        .in(Phase.FINISH)
        .add(
            host.name(),
            new Action.VerifyNode(
                host.nodeName(),
                node.labels(),
                node.taints(),
                names.stream()
                    .filter(name -> !broken.contains(name) && !accepted.contains(name))
                    .toList(),
                names.stream().filter(broken::contains).toList(),
                names.stream()
                    .filter(name -> !broken.contains(name) && accepted.contains(name))
                    .toList(),
                state
                    .node((isPromoted() ? host : donor).nodeName())
                    .map(Node::taints)
                    .orElse(List.of())
                    .stream()
                    .filter(taint -> !Node.isOfCondition(taint))
                    .toList(),
                trial(by)),
            "the node is ready only when its DaemonSet pods are running"
                + (by.skipTrial() ? "" : ", and a pod there reaches what pods on its peers do"),
            after);
  }

  /// Whether the host is a live worker, which has a node's packages, files and settings already.
  public boolean isPromoted() {
    return Newcomers.isPromoted(host, state);
  }

  private NodeTrial trial(Scope.Accepted by) {
    return NodeTrial.of(
        by.skipTrial(), Optional.of(new NodeTrial.Sibling(donor.name(), donor.nodeName())));
  }

  /// Where the donor's kubelet asks the cluster for the certificate that it serves with. Before the
  /// proof: a run that was killed in between finds the node still begun, and comes back here.
  public Optional<Step> servingCertificate(
      StepList steps, Collection<Step> after, boolean approve) {
    if (isPromoted() || !model.kubelet().servingCertificates()) {
      return Optional.empty();
    }
    Set<String> addresses = new LinkedHashSet<>(node.to().addresses());
    addresses.addAll(facts.addresses());
    Set<String> names = new LinkedHashSet<>(node.to().names());
    names.add(facts.hostname());
    return Optional.of(
        steps
            .in(Phase.FINISH)
            .add(
                host.name(),
                new Action.RequestServing(
                    host.nodeName(), List.copyOf(names), List.copyOf(addresses), approve),
                "kubelets of this cluster use serverTLSBootstrap: without this certificate kubectl"
                    + " logs and exec fail for this node",
                after));
  }

  /// The labels that the node will have, those included that every kubelet sets, and those by which
  /// kubeadm marks a control plane.
  private Map<String, String> allLabels() {
    Map<String, String> all = new TreeMap<>(node.labels());
    all.put("kubernetes.io/os", "linux");
    all.put("beta.kubernetes.io/os", "linux");
    all.put("kubernetes.io/arch", facts.architecture());
    all.put("beta.kubernetes.io/arch", facts.architecture());
    all.put("kubernetes.io/hostname", host.nodeName());
    if (node.controlPlane()) {
      state
          .node(donor.nodeName())
          .map(Node::labels)
          .orElse(Map.of())
          .forEach((key, value) -> {
            if (key.equals(ControlPlaneTaints.MASTER)
                || key.equals(ControlPlaneTaints.CONTROL_PLANE)) {
              all.putIfAbsent(key, value);
            }
          });
    }
    return all;
  }
}
