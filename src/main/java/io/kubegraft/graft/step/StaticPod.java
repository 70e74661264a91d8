package io.kubegraft.graft.step;

import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A static pod of a control plane, and the ways to start it anew. Its processes are found by
/// processes.sh: never a workload's of the same name.
///
/// @param name of its manifest and its program, such as `kube-apiserver`
public record StaticPod(Host host, String name) {
  public static final String API_SERVER = "kube-apiserver";
  public static final String CONTROLLER_MANAGER = "kube-controller-manager";

  private static final String PROCESSES = "observe/host/processes.sh";
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final Duration SWAP_LIMIT = Duration.ofMinutes(3);
  private static final Duration BACK_OFF_LIMIT = Duration.ofMinutes(6);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final System.Logger LOG = System.getLogger(StaticPod.class.getName());

  /// What a step knows of the program in the pod.
  public interface Server {
    /// Such as `API server`.
    String title();

    int port();

    /// What a step changes in this manifest, for messages.
    String settings(String manifest);

    /// The flags by which a process shows that it was not started from this manifest, if any.
    Optional<String> difference(String manifest, List<String> flags);

    /// Why it does not serve, as the end of a sentence; empty if it does.
    Optional<String> notReady();

    /// Of a failure.
    Code code();

    Next next();
  }

  /// @param code of a failure
  public ManagedFile manifest(Code code) {
    return new ManagedFile(host, "/etc/kubernetes/manifests/" + name + ".yaml", code);
  }

  public List<String> pids() {
    return host.must(
            script("find the processes of " + name).then("pod_processes \"$component\""), LIMIT)
        .lines()
        .toList();
  }

  /// A kubelet that runs starts it again. It gets three seconds to end by itself: an API server has
  /// closed its port by then, and only waits for watches.
  public void end() {
    host.must(ending(), LIMIT);
  }

  /// For a caller that looks afterwards at what still runs.
  void tryToEnd() {
    host.run(ending(), LIMIT);
  }

  private Script ending() {
    return script("stop " + name).then("end_pod \"$component\" 30");
  }

  /// Gives it another text of a file that it reads when it starts. One that does not run reads it
  /// later.
  ///
  /// The file is not taken back if the pod is late: after a few restarts, as in an outage, the
  /// kubelet waits up to five minutes before the next one.
  public void restartWith(ManagedFile file, String text, Progress progress) {
    boolean ran = !pids().isEmpty();
    file.change(text, this::end);
    if (ran) {
      new Waiting(BACK_OFF_LIMIT, PAUSE, progress)
          .diagnosing(Diagnosis.of(host, Scope.STATIC_PODS))
          .until(
              () ->
                  pids().isEmpty()
                      ? Optional.of(host.name() + ": " + name + " has not started again")
                      : Optional.empty(),
              Code.NODE_FILE,
              Next.on(host.name(), "journalctl -u kubelet -n 30"));
    }
  }

  /// With another manifest. If it does not come up, the old one is put back and waited for, and the
  /// step fails with what was seen. A copy of the old one stays in /etc/kubernetes.
  ///
  /// @param limit how long the kubelet may take to see a manifest, and the server to come up
  public void change(String text, Server server, Duration limit, Progress progress) {
    SoleManifests.demand(host, List.of(name));
    PodRollout rollout = rollout(server, limit, progress);
    String before = rollout.manifest().text();
    // Not beside it: a kubelet takes what lies in that folder for a pod.
    rollout.manifest().backUpAs("/etc/kubernetes/" + name + ".yaml");
    try {
      rollout.replace(
          text.equals(before) ? rollout.outdated(text) : rollout.processes().listening(), text);
    } catch (StepException why) {
      if (!Rollback.appliesTo(why)) {
        throw why;
      }
      String log = Rollback.log(this::logs);
      String result =
          Rollback.to(
              "the old manifest, with " + server.settings(before),
              () -> Rollback.failureOf(() -> rollout.replace(rollout.outdated(before), before)));
      throw new StepException(
          server.code(),
          "%s: its %s did not start with %s: %s\n%s%s"
              .formatted(
                  host.name(),
                  server.title(),
                  server.settings(text),
                  why.getMessage(),
                  result,
                  log),
          server.next().as("shows why; when that is fixed:").thenApply(),
          why);
    }
  }

  /// Replaces the manifest with the same short gap, for a caller that verifies and rolls back by
  /// itself.
  ///
  /// @return whether the old server has stopped
  public boolean handOver(String text, int port, Duration limit) {
    PodProcesses processes = new PodProcesses(host, name, port);
    return new PodHandover(manifest(Code.NODE_FILE), processes, limit)
        .to(text, processes.listening());
  }

  /// The same for a pod that another one on this host can't do without: that one is kept down
  /// meanwhile, so that its clients go elsewhere. Whether it may go back is for the caller to
  /// judge.
  public void changeWithClientDown(String text, StaticPod client) {
    String next = "/etc/kubernetes/kubegraft-" + name + ".next";

    FileMode mode = host.modeOf(manifest(Code.NODE_FILE).path());
    host.write(next, text.getBytes(StandardCharsets.UTF_8), mode);
    new DetachedScript(
            host,
            name,
            script("change the manifest")
                .with("next", next)
                .with("client", client.name())
                .file("graft/step/pod-swap.sh"))
        .run(SWAP_LIMIT);
  }

  /// While another program changes the manifest: the same short gap as with a change of our own.
  /// The kubelet alone would give the old server half a minute for its watches, and then put the
  /// new one off.
  public void whileChangedBy(Runnable other, int port, Duration limit) {
    PodProcesses processes = new PodProcesses(host, name, port);
    List<PodProcesses.Running> old = processes.listening();
    ManagedFile manifest = manifest(Code.NODE_FILE);
    String before = manifest.text();
    Thread following =
        Thread.ofVirtual()
            .start(() -> {
              try {
                new PodHandover(manifest, processes, limit)
                    .follow(before, otherThan(before, manifest), old);
              } catch (RemoteException | StepException e) {
                // Interrupted, or the connection is lost: the kubelet does it in its own time.
                LOG.log(System.Logger.Level.INFO, "{0}: {1}", host.name(), e.getMessage());
              }
            });
    try {
      other.run();
    } finally {
      following.interrupt();
    }
  }

  /// Ends only by a change or an interruption. kubeadm takes the old file away first.
  private String otherThan(String before, ManagedFile manifest) {
    while (true) {
      Optional<String> text =
          host.read(manifest.path())
              .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
              .filter(it -> !it.isEmpty() && !it.equals(before));
      if (text.isPresent()) {
        return text.get();
      }
      Waiting.pause(PAUSE, "the manifest of " + name + " has not changed", Next.none());
    }
  }

  /// Waits until it runs with the manifest that is there, and is ready.
  public void await(Server server, Duration limit, Progress progress) {
    PodRollout rollout = rollout(server, limit, progress);
    String text = rollout.manifest().text();
    rollout.await(rollout.outdated(text), text);
  }

  /// Why that is not so now; empty if it is.
  public Optional<String> missing(Server server) {
    PodRollout rollout = rollout(server, LIMIT, (_, _, _) -> {});
    return rollout.missing(rollout.manifest().text());
  }

  /// Shows an operator why it does not start.
  public Next logCommand() {
    return Next.on(
        host.name(),
        "journalctl -u kubelet -n 30; tail -n 30 /var/log/pods/kube-system_%s-*/%s/*.log"
            .formatted(name, name));
  }

  /// The newest first. A kubelet begins a file for each start.
  public List<String> logFiles() {
    return host.run(script("list the logs of " + name).then("pod_logs \"$component\""), LIMIT)
        .stdout()
        .lines()
        .toList();
  }

  /// The ends of the kubelet's log, etcd's and its own.
  public String logs() {
    try {
      return "--- kubelet log:\n"
          + host.run(
                  Script.of("read the logs", "graft/step/control-plane-logs.sh")
                      .with("component", name)
                      .then("control_plane_logs etcd \"$component\""),
                  LIMIT)
              .stdout()
              .strip();
    } catch (RemoteException e) {
      return "its log can't be read: " + e.getMessage();
    }
  }

  private PodRollout rollout(Server server, Duration limit, Progress progress) {
    return new PodRollout(
        manifest(server.code()),
        new PodProcesses(host, name, server.port()),
        server,
        limit,
        progress);
  }

  private Script script(String title) {
    return Script.of(title, PROCESSES).with("component", name);
  }
}
