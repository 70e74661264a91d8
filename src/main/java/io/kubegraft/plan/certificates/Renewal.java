package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.controlplane.ApiSoundness;
import io.kubegraft.plan.controlplane.EtcdEndpoints;
import io.kubegraft.plan.role.Newcomers;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.ControlPlaneAction;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.Step;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Renews the certificates of a cluster that works: control planes and members of etcd one after
/// the other, then workers. The control planes' kubelets restart last.
public final class Renewal {
  /// @param leaders host names of those whose controller manager or scheduler has the lease
  /// @param published if CAs are to be extended
  public record Found(
      ClusterState state,
      CertificateSurvey certificates,
      Set<String> leaders,
      Optional<Extension.Published> published,
      Map<String, Answer> answers) {
    public Found(ClusterState state, CertificateSurvey certificates, Set<String> leaders) {
      this(state, certificates, leaders, Optional.empty(), Map.of());
    }
  }

  private final ClusterSpec spec;
  private final Found found;
  private final ClusterState state;
  private final CertificateSurvey survey;
  private final Workers workers;
  private final DueCertificates due;
  private final StepList steps = new StepList();
  private final RenewalSteps renewing;
  private final Extension extension;

  /// What is renewed on each control plane or member.
  private final Map<String, List<Item>> ofCore = new LinkedHashMap<>();

  /// The latest step on a control plane or member.
  private List<Step> last = List.of();

  private Renewal(ClusterSpec spec, Found found, RenewalRequest wanted) {
    this.spec = spec;
    this.found = found;
    this.state = found.state();
    this.survey = found.certificates();
    this.workers = Workers.of(spec, survey);
    this.due = new DueCertificates(survey, workers, wanted);
    this.renewing = new RenewalSteps(due, steps, List.of(state.api().coordinator()));
    this.extension = new Extension(survey, wanted, due, steps, false);
  }

  public static Plan plan(ClusterSpec spec, Found found, RenewalRequest wanted) {
    return new Renewal(spec, found, wanted.answered(found.answers())).plan(wanted);
  }

  /// Only what has expired on these nodes.
  static Plan ofKubelets(
      ClusterSpec spec, ClusterState state, CertificateSurvey survey, List<String> hosts) {
    Renewal renewal = new Renewal(spec, new Found(state, survey, Set.of()), RenewalRequest.EXPIRED);
    for (String host : hosts) {
      if (renewal.due.isCore(host)) {
        renewal.due.leaveOut(
            host,
            Code.CERTIFICATES_EXPIRED,
            "its kubelet's certificate has expired",
            Next.kubegraft("certs renew"));
      } else {
        renewal.worker(host, List.of());
      }
    }
    return renewal.due.plan(spec, renewal.steps);
  }

  private Plan plan(RenewalRequest wanted) {
    List<String> names = wanted.names();
    new ApiSoundness(spec, state, List.of()).always().ifPresent(due::refuse);
    if (survey.needsRevival()) {
      due.refuse(
          new Refusal(
              Code.CERTIFICATES_EXPIRED,
              "control plane or etcd certificates have expired: that needs another plan",
              Next.kubegraft("certs renew")));
    }
    // The holders of a lease and of the virtual IP go last, so each changes hands only once.
    List<String> hosts =
        survey.hosts().keySet().stream()
            .sorted(
                Comparator.comparing((String host) ->
                        state
                            .api()
                            .holdsVirtualIp(spec.host(host).map(HostSpec::nodeName).orElse(host)))
                    .thenComparing(host -> found.leaders().contains(survey.of(host).hostname())))
            .toList();
    List<Step> spread =
        wanted
            .extension()
            .map(longer ->
                extension.spread(
                    hosts.stream().filter(host -> !survey.of(host).isDown(survey.now())).toList(),
                    state.api().coordinator(),
                    found.published().orElseThrow(),
                    longer.eviction()))
            .orElse(List.of());
    last = spread;
    hosts.stream().filter(due::isCore).forEach(this::core);
    hosts.stream().filter(due::isLoopbackDue).forEach(this::loopback);
    names.forEach(this::name);
    configuration(names);
    hosts.stream().filter(host -> !due.isCore(host)).forEach(host -> worker(host, spread));
    ofCore.forEach((host, items) -> last = renewing.kubelet(host, items, last));
    strangers();
    CertificateRestarts.alone(steps.all(), state).ifPresent(due::note);
    if (steps.all().isEmpty() && !due.asks()) {
      due.note(
          new Note(
              "nothing is renewed now. This lists when each certificate expires:",
              List.of(),
              Next.kubegraft("certs")));
    }
    return due.plan(spec, steps);
  }

  /// Nothing could be proven on a host whose servers are down, and it must hold up no other.
  private void core(String host) {
    List<Item> items = due.on(host);
    Optional<String> node = survey.of(host).node();
    boolean unready =
        state.api().servers().stream()
            .anyMatch(
                server -> node.equals(Optional.of(server.node())) && !server.ready().isHealthy());
    if (!items.isEmpty() && (unready || !survey.of(host).serves())) {
      due.leaveOut(
          host,
          Code.API_NOT_READY,
          "its API server or its etcd member is down, so new certificates could not be verified",
          Next.on(host, "crictl ps -a; journalctl -n 50 -u kubelet -u etcd")
              .as("shows why; when it is up:")
              .thenApply());
    } else {
      last = renewing.core(host, items, last);
      ofCore.put(host, items);
    }
  }

  private void worker(String host, List<Step> after) {
    List<Item> items = due.on(host);
    boolean down = survey.of(host).isDown(survey.now());
    if ((down || !items.isEmpty()) && mayReturn(host)) {
      List<Step> rescue =
          down ? extension.rescue(Phase.NODE_CERTIFICATES, host, List.of()) : List.of();
      renewing.worker(host, items, rescue.isEmpty() ? after : rescue);
    }
  }

  /// With a new certificate its kubelet would register, whatever has happened since.
  private boolean mayReturn(String host) {
    HostCertificates has = survey.of(host);
    if (workers.isDeleted(host, state)) {
      due.leaveOut(
          host,
          Code.CERTIFICATE_RENEWAL,
          "it is no longer a node of this cluster, so its certificates are not renewed",
          Next.edit("the inventory", "remove " + host + " from it, or reinstall it"));
      return false;
    }
    int behind =
        Minor.in(state.api().version())
            .flatMap(api -> Minor.in(has.kubelet()).map(api::aheadOf))
            .orElse(0);
    if (behind > Minor.SKEW && has.isDown(survey.now())) {
      due.leaveOut(
          host,
          Code.CERTIFICATE_RENEWAL,
          "its kubelet %s is too old to rejoin Kubernetes %s"
              .formatted(has.kubelet(), state.api().version()),
          Next.kubegraft("remove " + host).as("then add it again"));
      return false;
    }
    return true;
  }

  private void loopback(String host) {
    Optional<String> sick =
        state.api().servers().stream()
            .filter(server -> !server.ready().isHealthy())
            .map(server -> "the API server on " + server.node() + " is " + server.ready().inWords())
            .findFirst();
    String ends =
        survey
            .of(host)
            .of(CertificateUse.APISERVER_LOOPBACK)
            .map(it -> "its in-memory certificate expires " + HostCertificate.time(it.ends()))
            .findFirst()
            .orElseThrow();
    if (sick.isPresent()) {
      due.leaveOut(
          host,
          Code.API_NOT_READY,
          "its API server must restart, because %s. It is not restarted while %s"
              .formatted(ends, sick.get()),
          Next.kubegraft("status").as("shows how to fix that; afterwards:").thenApply());
      return;
    }
    last =
        List.of(
            steps
                .in(Phase.CERTIFICATES)
                .add(
                    host,
                    new CertificateAction.RestartApiServer(),
                    new Restarts(Restarts.API_SERVER, host),
                    ends + "; it generates a new one only at startup",
                    last));
  }

  private void name(String name) {
    for (HostSpec host : Newcomers.liveControlPlanes(spec, state)) {
      boolean lacks =
          Optional.ofNullable(survey.hosts().get(host.name())).stream()
              .flatMap(has -> has.of(CertificateUse.APISERVER))
              .anyMatch(it -> !EtcdEndpoints.lacking(List.of(name), it.altNames()).isEmpty());
      if (lacks && !signs(survey.of(host.name()))) {
        due.refuse(
            new Refusal(
                Code.CERTIFICATE_RENEWAL,
                "%s can't be added on %s: that host does not have the key of the CA"
                    .formatted(name, host.name()),
                Next.words(
                    "have your CA issue the API servers' certificates with this name, and install them")));
      } else if (lacks) {
        last =
            List.of(
                steps
                    .in(Phase.CERTIFICATES)
                    .add(
                        host.name(),
                        new ControlPlaneAction.NameApiServer(host.nodeName(), name),
                        "the server is not restarted",
                        last));
      }
    }
  }

  private static boolean signs(HostCertificates has) {
    return has.of(CertificateUse.APISERVER)
        .flatMap(it -> it.issuer().stream())
        .anyMatch(issuer ->
            has.of(CertificateUse.CA).anyMatch(ca -> ca.hasKey() && ca.publicKey().equals(issuer)));
  }

  private void configuration(List<String> names) {
    List<String> lacking = EtcdEndpoints.lacking(names, state.settings().certSans());
    if (lacking.isEmpty()) {
      return;
    }
    steps
        .in(Phase.CERTIFICATES)
        .add(
            state.api().coordinator(),
            new ControlPlaneAction.KubeadmConfig(
                state.settings().etcdEndpoints().stream().sorted().toList(),
                lacking,
                List.of(),
                Optional.empty()),
            "kubeadm adds these SANs for every control plane that joins",
            last);
    due.note(
        new Note(
            "If Kubespray manages this cluster, it takes the names from its inventory. Add them to"
                + " this list in group_vars/k8s_cluster/k8s-cluster.yml:",
            Stream.concat(
                    Stream.of("supplementary_addresses_in_ssl_keys:"),
                    names.stream().map(name -> "  - \"" + name + "\""))
                .toList()));
  }

  private void strangers() {
    Set<String> known = new HashSet<>(spec.nodeNames().values());
    List<String> others =
        state.nodes().stream()
            .map(it -> it.name())
            .filter(name -> !known.contains(name))
            .sorted()
            .toList();
    if (!others.isEmpty()) {
      due.note(
          new Note(
              "not in the inventory, so their certificates are unchanged: " + Many.names(others)));
    }
  }
}
