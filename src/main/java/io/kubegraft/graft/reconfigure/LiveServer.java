package io.kubegraft.graft.reconfigure;

import com.fasterxml.jackson.databind.JsonNode;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.graft.controlplane.HealthGate;
import io.kubegraft.graft.controlplane.LiveControlPlanes;
import io.kubegraft.graft.etcd.MemberReload;
import io.kubegraft.graft.step.Components;
import io.kubegraft.graft.step.SoleManifests;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.UnitLog;
import io.kubegraft.graft.step.Work;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.ServedCertificate;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.settings.ConfigFiles;
import io.kubegraft.settings.DesiredValue;
import io.kubegraft.settings.Edit;
import io.kubegraft.settings.EditRules;
import io.kubegraft.settings.Flags;
import io.kubegraft.settings.Subject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// etcd or a static pod of the control plane, verified by its command line and by requests.
final class LiveServer implements LiveComponent {
  /// The first start may find its port still in use.
  private static final int STARTS = 3;

  private final LiveCluster cluster;
  private final Host host;
  private final Subject subject;
  private final ConfigFiles original;
  private final StaticPod pod;
  private final Set<String> logFiles = new HashSet<>();
  private int earlierStarts;

  /// The controller manager's processes before its API server restarts.
  private List<String> controllerPids = List.of();

  private final Set<Instant> renewals = new HashSet<>();

  LiveServer(LiveCluster cluster, Host host, Subject subject, ConfigFiles original) {
    this.cluster = cluster;
    this.host = host;
    this.subject = subject;
    this.original = original;
    this.pod = new StaticPod(host, subject.title());
  }

  private boolean isService() {
    return subject == Subject.ETCD && original.hasEtcdService();
  }

  @Override
  public Optional<String> rejection(List<Edit> edits, ConfigFiles edited) {
    ServerTrial trial =
        new ServerTrial(host, subject, edits.stream().map(Edit::to).toList(), edited);
    return subject == Subject.ETCD
        ? trial
            .ofEtcd()
            .or(() ->
                isService()
                    ? Optional.empty()
                    : EditRules.movesProbe(edits, original.manifest(subject).probe()))
        : trial.ofPod(original.manifest(subject));
  }

  @Override
  public void prepare(List<Edit> edits, Work.Progress progress) {
    if (!isService()) {
      SoleManifests.demand(host, List.of(pod.name()));
      logFiles.addAll(pod.logFiles());
      earlierStarts = logFiles.size();
    }
    MemberReload.prepare(
        cluster.etcd(),
        Optional.of(subject)
            .filter(Subject.ETCD::equals)
            .map(_ -> new MemberReload(host, cluster.etcd()).member().id()),
        HealthGate.ofAll(new LiveControlPlanes(cluster, Set.of()), "before a restart"),
        progress);
    if (restartsApiServer()) {
      controllerPids = new StaticPod(host, StaticPod.CONTROLLER_MANAGER).pids();
    }
  }

  @Override
  public void load(ConfigFiles edited) {
    Optional<String> manifest = edited.text(subject.manifest());
    if (isService()) {
      host.must(
          "# restart etcd\nsystemctl reset-failed etcd.service; systemctl restart etcd.service",
          startLimit());
    } else if (subject == Subject.ETCD) {
      pod.changeWithClientDown(manifest.orElseThrow(), new StaticPod(host, StaticPod.API_SERVER));
    } else if (manifest.equals(original.text(subject.manifest()))) {
      pod.end();
    } else if (!pod.handOver(manifest.orElseThrow(), port(subject), LIMIT)) {
      throw new StepException(
          Code.RECONFIGURE, "the kubelet did not apply the new manifest", Next.none());
    }
  }

  /// An etcd pod is replaced while the kubelet is stopped.
  @Override
  public String reloadScript() {
    return isService()
        ? "restart_unit etcd"
        : "end_pod " + pod.name() + " 30; systemctl --no-block start kubelet.service";
  }

  private int port(Subject server) {
    return original
        .manifest(server)
        .flags()
        .get("--secure-port")
        .map(Integer::parseInt)
        .orElse(
            switch (server) {
              case CONTROLLER_MANAGER -> 10257;
              case SCHEDULER -> 10259;
              default -> 6443;
            });
  }

  @Override
  public Optional<String> missing(List<DesiredValue> values, ConfigFiles files, boolean restored) {
    List<String> words =
        LiveComponent.inspect(host, "started_with", subject.title(), List.of())
            .stdout()
            .lines()
            .map(word ->
                word.startsWith("ETCD_")
                    ? "--" + Flags.name(word.split("=")[0]) + word.replaceFirst("[^=]*", "")
                    : word)
            .toList();
    if (words.isEmpty()) {
      logFiles.addAll(isService() ? List.of() : pod.logFiles());
      if (!restored && logFiles.size() - earlierStarts >= STARTS) {
        throw new StepException(Code.RECONFIGURE, "it exits after each start", Next.none());
      }
      return Optional.of(subject.title() + " is not running");
    }
    Flags flags = new Flags(words);
    return values.stream()
        .filter(it -> Flags.isKey(it.key()) && !it.isMetBy(flags.get(it.key())))
        .findFirst()
        .map(it ->
            "%s runs with %s %s".formatted(subject.title(), it.key(), it.show(flags.get(it.key()))))
        .or(() -> new Components(host).unstable(subject.title()))
        .or(() ->
            subject == Subject.ETCD
                ? unhealthy("etcd", cluster.etcd().state().health())
                : Optional.empty())
        .or(() -> isService() ? Optional.empty() : failedProbe(files.manifest(subject).probe()))
        .or(() ->
            subject == Subject.CONTROLLER_MANAGER
                    && !flags.get("--leader-elect").orElse("").equalsIgnoreCase("false")
                ? leaderless(flags)
                : Optional.empty())
        .or(() -> restartsApiServer() ? lockedOut() : Optional.empty());
  }

  private boolean restartsApiServer() {
    return subject == Subject.API_SERVER || (subject == Subject.ETCD && !isService());
  }

  /// A controller manager that lost its lease has restarted by itself. Another exit would only
  /// double the kubelet's delay before its next start.
  @Override
  public void afterStart(Work.Progress progress) {
    if (controllerPids.isEmpty()) {
      return;
    }
    Components components = new Components(host);
    if (new StaticPod(host, StaticPod.CONTROLLER_MANAGER).pids().equals(controllerPids)) {
      components.restartControllerManager(progress);
    }
    components.awaitStable(List.of(StaticPod.CONTROLLER_MANAGER), progress);
    // A rollback restarts the API server once more.
    controllerPids = new StaticPod(host, StaticPod.CONTROLLER_MANAGER).pids();
  }

  private static Optional<String> unhealthy(String name, Health health) {
    return health.isHealthy() ? Optional.empty() : Optional.of(name + " is " + health.inWords());
  }

  /// The kubelet would kill such a pod only minutes later, after the confirmation.
  private Optional<String> failedProbe(JsonNode probe) {
    if (!probe.path("scheme").asText().equals("HTTPS") || probe.has("httpHeaders")) {
      return Optional.empty();
    }
    try (Host.Tunnel tunnel = host.tunnel(probe.path("host").asText(address()), port(subject));
        ServedCertificate connection =
            ServedCertificate.at(tunnel.localPort(), Duration.ofSeconds(5))) {
      String status = connection.probe(probe.path("path").asText());
      if (status.endsWith(" 401")) {
        throw new StepException(
            Code.RECONFIGURE,
            "it rejects the kubelet's liveness probe, which is anonymous",
            Next.none());
      }
      return Optional.of("its liveness probe gets " + status).filter(_ -> !status.endsWith(" 200"));
    } catch (IOException e) {
      return Optional.of("its liveness probe fails: " + PlainWords.of(e));
    }
  }

  private String address() {
    return original
        .manifest(Subject.API_SERVER)
        .flags()
        .get("--advertise-address")
        .orElse("127.0.0.1");
  }

  /// Controllers only start in the leader, and a bad flag may crash it then. So the last instance
  /// that can lead is never given up.
  private Optional<String> leaderless(Flags flags) {
    cluster
        .api()
        .settingsApi()
        .steadyRenewal(flags.get("--leader-elect-resource-name").orElse(subject.title()))
        .ifPresent(renewals::add);
    return Optional.of("no controller manager has stayed the leader yet")
        .filter(_ -> renewals.size() < 2);
  }

  private Optional<String> lockedOut() {
    if (original.text(Subject.API_SERVER.manifest()).isEmpty()) {
      return Optional.empty();
    }

    try (LiveCluster.ApiFrom own =
        cluster.apiFrom(
            host, "https://" + HostPort.of(address(), String.valueOf(port(Subject.API_SERVER))))) {
      Optional<String> unready = unhealthy("its API server", own.api().ready());
      if (unready.isEmpty()) {
        own.api().settingsApi().tryWrite();
      }
      return unready;
    }
  }

  /// A member reads its whole database before it serves.
  @Override
  public Duration startLimit() {
    return subject == Subject.ETCD ? Duration.ofMinutes(5) : LIMIT;
  }

  @Override
  public Optional<String> log() {
    return isService()
        ? Optional.of(UnitLog.orWhyNot(host, "etcd", 12))
        : pod.logFiles().stream()
            .findFirst()
            .map(file ->
                host.run("tail -n 6 " + Shell.quote(file) + " | cut -d ' ' -f 4-", LIMIT).stdout());
  }
}
