package io.kubegraft.graft.step;

import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.Symptoms.Container;
import io.kubegraft.graft.step.Symptoms.ContainerLog;
import io.kubegraft.graft.step.Symptoms.JournalLine;
import io.kubegraft.graft.step.Symptoms.PodError;
import io.kubegraft.graft.step.Symptoms.Unit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Finds the deepest failing dependency in a host's {@link Symptoms}, and decides whether it can
/// heal. A wrong "permanent" fails a run that would have succeeded, so that verdict needs a known
/// error that has persisted since the wait began and since the last change of configuration.
final class RootCause {
  /// A kubelet repeats the error of a pod that still fails at least every 90 s.
  static final Duration RECENT = Duration.ofMinutes(2);

  private static final int EXITS = 3;

  /// A kubelet retries its registration every 7 s, and kube-proxy needs a moment for its rules.
  private static final long RETRY_SECONDS = 10;

  /// The host reads its clock this much later than the wait's duration was measured, at most.
  private static final long PROBE_DELAY_SECONDS = 5;

  /// A container that has run for this long after a crash has recovered.
  private static final long RECOVERY_SECONDS = 60;

  /// These lists are in the order of dependency.
  private static final List<String> RUNTIMES = List.of("containerd", "crio");

  private static final List<String> STATIC_PODS =
      List.of(
          "etcd",
          "kube-apiserver",
          "kube-vip",
          "nginx-proxy",
          "haproxy",
          "kube-controller-manager",
          "kube-scheduler");
  private static final List<String> NETWORK_AND_DNS =
      List.of(
          "tigera-operator",
          "calico-typha",
          "calico-node",
          "canal",
          "cilium-operator",
          "cilium",
          "kube-flannel",
          "kube-flannel-ds",
          "kube-router",
          "kube-ovn-cni",
          "antrea-agent",
          "weave-net",
          "coredns",
          "nodelocaldns",
          "node-local-dns");
  private static final String KUBE_PROXY = "kube-proxy";

  /// What a DaemonSet or Deployment appends to its name. Kubernetes uses no vowels there.
  private static final String SUFFIX = "(-[b-df-hj-np-tv-z2-9]{6,10})?-[b-df-hj-np-tv-z2-9]{5}";

  private static final Pattern NO_ROOM =
      Pattern.compile("found to reclaim resources|didn't have enough resource");

  private final Symptoms symptoms;
  private final Wait wait;
  private final List<Cause> causes = new ArrayList<>();

  /// The wait that is being diagnosed.
  ///
  /// @param required see {@link Diagnosis#require}
  /// @param awaitsKubeadm whether kubeadm is about to replace the kubelet's configuration
  /// @param settling how long a failure must persist to be permanent
  record Wait(
      Scope scope,
      Set<String> required,
      boolean awaitsKubeadm,
      Duration waited,
      Duration settling) {}

  /// @param log the file or command that shows more
  record Cause(String text, String log, Outlook outlook) {}

  /// From the most to the least important.
  enum Outlook {
    /// The wait can't succeed without a fix.
    PERMANENT,
    FAILING,
    /// It fails, as it does for some seconds during every start.
    STARTING,
    /// The container has crashed, but runs at the moment.
    RESTARTED
  }

  private RootCause(Symptoms symptoms, Wait wait) {
    this.symptoms = symptoms;
    this.wait = wait;
  }

  /// The names of the pods whose symptoms {@link #find} needs.
  static Set<String> pods(Wait wait) {
    Set<String> pods = new LinkedHashSet<>();
    if (wait.scope() != Scope.SERVICES) {
      pods.addAll(STATIC_PODS);
    }
    if (wait.scope() == Scope.NODE) {
      pods.add(KUBE_PROXY);
      pods.addAll(workloads(wait));
    }
    return pods;
  }

  private static Set<String> workloads(Wait wait) {
    Set<String> workloads = new LinkedHashSet<>(NETWORK_AND_DNS);
    wait.required().stream()
        .filter(name -> name.contains("/"))
        .map(name -> name.substring(name.indexOf('/') + 1))
        .sorted()
        .forEach(workloads::add);
    return workloads;
  }

  static Optional<Cause> find(Symptoms symptoms, Wait wait) {
    RootCause search = new RootCause(symptoms, wait);
    search.checkServices();
    if (wait.scope() != Scope.SERVICES) {
      STATIC_PODS.forEach(search::checkPod);
      search.checkRegistration();
    }
    if (wait.scope() == Scope.NODE) {
      search.checkPod(KUBE_PROXY);
      search.checkKubernetesService();
      workloads(wait).forEach(search::checkPod);
    }
    // The sort is stable, so the deepest of equally important causes stays first.
    return search.causes.stream().sorted(Comparator.comparing(Cause::outlook)).findFirst();
  }

  private void checkServices() {
    boolean hasRuntime =
        RUNTIMES.stream()
            .map(symptoms.units()::get)
            .anyMatch(unit -> unit != null && unit.state().equals("running"));
    if (!hasRuntime) {
      RUNTIMES.forEach(this::checkUnit);
    }
    // Until kubeadm has configured it, a kubelet is expected to be stopped or to exit.
    if (!isUnconfigured()) {
      checkUnit(Components.KUBELET);
    }
    if (wait.scope() != Scope.SERVICES) {
      checkUnit("etcd");
    }
  }

  private void checkUnit(String name) {
    Unit unit = symptoms.units().get(name);
    if (unit == null) {
      return;
    }
    String log = "journalctl -u " + name;
    // A host may keep the unit of an etcd member that it no longer has.
    if (unit.isStopped() && !name.equals("etcd")) {
      causes.add(new Cause(name + " is not running", log, Outlook.FAILING));
    } else if (unit.hasFailed()) {
      List<Optional<LogCause>> exits = exits(unit, 0);
      String quote = exits.isEmpty() ? "" : quote(exits.getLast());
      boolean permanent = wait.required().contains(name) && repeatsConfigurationError(unit);
      causes.add(new Cause(name + " has exited" + quote, log, outlook(permanent)));
    }
  }

  private boolean repeatsConfigurationError(Unit unit) {
    List<Optional<LogCause>> exits = exits(unit, lastChange());
    if (exits.size() < EXITS || symptoms.now() < settled(lastChange())) {
      return false;
    }
    return Set.copyOf(exits.subList(exits.size() - EXITS, exits.size())).size() == 1
        && exits.getLast().filter(LogCause::isConfigurationError).isPresent();
  }

  /// The cause of each process's exit, the oldest first.
  private static List<Optional<LogCause>> exits(Unit unit, long after) {
    Map<String, List<String>> byProcess = new LinkedHashMap<>();
    for (JournalLine line : unit.journal()) {
      if (line.time() > after) {
        byProcess.computeIfAbsent(line.pid(), _ -> new ArrayList<>()).add(line.text());
      }
    }
    return byProcess.values().stream().map(LogCause::of).toList();
  }

  private void checkPod(String name) {
    PodError error = null;
    for (PodError candidate : symptoms.errors()) {
      if (belongsTo(candidate, name)) {
        error = candidate;
      }
    }
    if (error == null) {
      return;
    }
    if (error.reason().equals(PodError.REJECTED)) {
      checkRejection(name, error);
    } else if (symptoms.now() - error.time() <= RECENT.toSeconds()) {
      if (error.reason().equals("CrashLoopBackOff")) {
        checkCrash(name, error);
      } else {
        checkStart(name, error);
      }
    }
  }

  /// A DaemonSet replaces a rejected pod. A static pod is tried again only when its manifest
  /// changes or the kubelet restarts.
  private void checkRejection(String name, PodError error) {
    boolean isStatic = STATIC_PODS.contains(name);
    boolean outdated =
        isStatic
            ? symptoms.manifests().getOrDefault(name, Long.MAX_VALUE) > error.time()
            : symptoms.now() - error.time() > RECENT.toSeconds();
    if (outdated || hasStartedSince(name, error)) {
      return;
    }
    boolean permanent =
        isStatic
            && isRequired(name, error)
            && NO_ROOM.matcher(error.message()).find()
            && symptoms.now() >= settled(Math.max(lastChange(), error.time()));
    String reason =
        error
            .message()
            .replaceFirst(
                ".*found to reclaim resources: \\[(.*?),? ?]", "the node lacks resources: $1");
    causes.add(
        new Cause(
            "the kubelet rejected " + name + ": " + LogCause.quote(reason),
            "journalctl -u kubelet",
            outlook(permanent)));
  }

  private void checkCrash(String name, PodError error) {
    Optional<Container> running = running(error);
    boolean runs = running.isPresent();
    if (runs
        ? symptoms.now() - running.get().started() > RECOVERY_SECONDS
        : hasStartedSince(name, error)) {
      return;
    }
    String subject =
        error.container().equals(name) ? name : name + " (container " + error.container() + ")";
    Optional<ContainerLog> log =
        logs(error.uid() + "/" + error.container() + "/").stream().skip(runs ? 1 : 0).findFirst();
    Optional<LogCause> cause = log.flatMap(it -> LogCause.of(it.lines()));
    String path = log.map(ContainerLog::path).orElse("journalctl -u kubelet");
    if (runs) {
      causes.add(
          new Cause(subject + " restarted after a crash" + quote(cause), path, Outlook.RESTARTED));
      return;
    }
    // Other pods read ConfigMaps, whose changes take a minute or two to reach them.
    boolean permanent =
        STATIC_PODS.contains(name)
            && error.container().equals(name)
            && isRequired(name, error)
            && cause.filter(LogCause::isConfigurationError).isPresent()
            && log.filter(it -> it.restarts() >= EXITS - 1 && it.modified() >= settled(name))
                .isPresent();
    causes.add(new Cause(subject + " keeps crashing" + quote(cause), path, outlook(permanent)));
  }

  private void checkStart(String name, PodError error) {
    if (running(error).isPresent() || hasStartedSince(name, error)) {
      return;
    }
    boolean permanent =
        error.reason().equals("InvalidImageName")
            && isRequired(name, error)
            && error.time() >= settled(name);
    String message = error.message().replaceFirst(".*rpc error: code = \\w+ desc = ", "");
    String reason = error.reason().isEmpty() ? "" : error.reason() + ": ";
    causes.add(
        new Cause(
            name + " can't start: " + reason + LogCause.quote(message),
            "journalctl -u kubelet",
            outlook(permanent)));
  }

  private void checkRegistration() {
    symptoms
        .unregistered()
        .filter(line -> symptoms.now() - line.time() <= RETRY_SECONDS)
        .ifPresent(line ->
            causes.add(
                new Cause(
                    "the kubelet can't register its Node: " + LogCause.quote(line.text()),
                    "journalctl -u kubelet",
                    Outlook.STARTING)));
  }

  private void checkKubernetesService() {
    for (Container proxy : symptoms.running()) {
      if (symptoms.deadService().isEmpty()
          || !proxy.name().equals(KUBE_PROXY)
          || symptoms.now() - proxy.started() < RETRY_SECONDS) {
        continue;
      }
      Optional<ContainerLog> log = logs("_" + proxy.pod() + "_").stream().findFirst();
      Optional<LogCause> error =
          log.flatMap(it -> LogCause.of(it.lines()))
              .filter(it -> it.severity() != LogCause.Severity.OTHER);
      causes.add(
          new Cause(
              "kube-proxy runs, but the kubernetes Service (%s) does not respond%s"
                  .formatted(
                      symptoms.deadService().get(),
                      error.map(it -> "; its last error: " + it.line()).orElse("")),
              log.map(ContainerLog::path).orElse("crictl logs"),
              Outlook.FAILING));
    }
  }

  /// A workload may be named like a static pod, but the API server gives it a UID with dashes.
  private static boolean belongsTo(PodError error, String name) {
    if (!STATIC_PODS.contains(name)) {
      return error.pod().matches(Pattern.quote(name) + SUFFIX);
    }
    boolean isStatic =
        error.uid().isEmpty() ? !error.pod().matches(".*" + SUFFIX) : !error.uid().contains("-");
    return isStatic && error.pod().startsWith(name + "-");
  }

  private boolean isRequired(String name, PodError error) {
    return wait.required()
        .contains(STATIC_PODS.contains(name) ? name : error.namespace() + "/" + name);
  }

  private Optional<Container> running(PodError error) {
    return symptoms.running().stream()
        .filter(it -> it.pod().equals(error.pod()) && it.name().equals(error.container()))
        .findFirst();
  }

  /// Whether the pod has got past the error, or another pod has replaced it.
  private boolean hasStartedSince(String name, PodError error) {
    return symptoms.running().stream()
        .filter(it -> it.started() >= error.time() && it.namespace().equals(error.namespace()))
        .anyMatch(
            it -> it.pod().equals(error.pod()) || it.pod().matches(Pattern.quote(name) + SUFFIX));
  }

  /// The newest first.
  private List<ContainerLog> logs(String partOfPath) {
    return symptoms.logs().stream()
        .filter(log -> log.path().contains(partOfPath))
        .distinct()
        .sorted(Comparator.comparingInt(ContainerLog::restarts).reversed())
        .toList();
  }

  private boolean isUnconfigured() {
    return wait.awaitsKubeadm() && symptoms.configured() < began() - PROBE_DELAY_SECONDS;
  }

  private long began() {
    return symptoms.now() - wait.waited().toSeconds();
  }

  /// Failures up to this time may belong to an earlier configuration.
  private long lastChange() {
    return Math.max(began(), symptoms.configured());
  }

  private long settled(String pod) {
    return settled(Math.max(lastChange(), symptoms.manifests().getOrDefault(pod, 0L)));
  }

  private long settled(long change) {
    return change + wait.settling().toSeconds();
  }

  private Outlook outlook(boolean permanent) {
    return permanent && !isUnconfigured() ? Outlook.PERMANENT : Outlook.FAILING;
  }

  private static String quote(Optional<LogCause> cause) {
    return cause.map(it -> ": " + it.line()).orElse("");
  }
}
