package io.kubegraft.graft.step;

import io.kubegraft.cluster.host.ComponentProcess;
import io.kubegraft.graft.step.Diagnosis.Scope;
import io.kubegraft.observe.host.UptimeProbe;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongBiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The long-running processes of a host. One that keeps crashing passes a single health check now
/// and then, so it counts as up only when the same process has run for a while.
public record Components(Host host) {
  public static final String KUBELET = "kubelet";
  public static final long STABLE_SECONDS = 5;

  private static final List<String> SERVICES = List.of(KUBELET, "containerd", "crio");
  private static final List<String> OTHERS =
      List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kube-vip");

  /// systemd gives a service 90 seconds to stop.
  private static final Duration TO_RESTART = Duration.ofMinutes(2);

  /// Enough for a few of systemd's attempts, which are ten seconds apart.
  private static final Duration SERVICE_LIMIT = Duration.ofSeconds(45);

  /// A kubelet waits up to five minutes before it restarts a container that has failed often.
  private static final Duration POD_LIMIT = Duration.ofMinutes(6);

  private static final Duration PAUSE = Duration.ofMillis(500);

  /// Does not wait for the kubelet. systemd refuses to start a unit that has just failed too often,
  /// so that count is reset.
  public void restartKubelet() {
    host.must(
        """
        # restart the kubelet
        systemctl reset-failed kubelet.service 2>/dev/null || :
        systemctl restart kubelet.service
        """,
        TO_RESTART);
  }

  /// Resets the backoff of the controller manager's watches, once a restarted API server is ready.
  /// After several API server restarts in a row, that backoff outlasts a node's grace period, and
  /// healthy nodes and their pods are marked as not ready. Does not wait for the new process.
  public void restartControllerManager(Work.Progress progress) {
    progress.at("restarting " + StaticPod.CONTROLLER_MANAGER);
    new StaticPod(host, StaticPod.CONTROLLER_MANAGER).end();
  }

  /// The components that are up now.
  public Set<String> stable() {
    Map<String, ComponentProcess> running =
        new TreeMap<>(
            UptimeProbe.read(host, Stream.concat(SERVICES.stream(), OTHERS.stream()).toList()));
    running.values().removeIf(process -> process.uptimeSeconds() < STABLE_SECONDS);
    return running.keySet();
  }

  /// Why a component does not count as up now; empty if it does.
  public Optional<String> unstable(String name) {
    return unstable(
        name, UptimeProbe.read(host, List.of(name)).get(name), (_, _) -> STABLE_SECONDS);
  }

  /// @throws StepException if one of them does not stay up
  public Map<String, ComponentProcess> awaitStable(
      Collection<String> names, Work.Progress progress) {
    return awaitStable(names, (_, _) -> STABLE_SECONDS, progress);
  }

  /// @param seconds how long a component's process must have run
  public Map<String, ComponentProcess> awaitStable(
      Collection<String> names,
      ToLongBiFunction<String, ComponentProcess> seconds,
      Work.Progress progress) {
    Map<String, ComponentProcess> running = new HashMap<>();
    for (List<String> group : List.of(SERVICES, OTHERS)) {
      List<String> wanted = group.stream().filter(names::contains).toList();
      if (wanted.isEmpty()) {
        continue;
      }
      boolean services = group.equals(SERVICES);
      Next next =
          Next.on(
                  host.name(),
                  services
                      ? "journalctl -n 50 -u " + String.join(" -u ", wanted)
                      : "crictl ps -a; journalctl -n 50 -u kubelet -u etcd")
              .thenApply();
      Optional<String> failure =
          new Waiting(services ? SERVICE_LIMIT : POD_LIMIT, PAUSE, progress)
              .diagnosing(
                  Diagnosis.of(host, services ? Scope.SERVICES : Scope.STATIC_PODS).require(wanted))
              .timeout(
                  () -> {
                    running.keySet().removeAll(wanted);
                    running.putAll(UptimeProbe.read(host, wanted));
                    return wanted.stream()
                        .flatMap(name -> unstable(name, running.get(name), seconds).stream())
                        .findFirst();
                  },
                  next);
      if (failure.isPresent()) {
        throw new StepException(
            Code.UNSTABLE, failure.get() + "\n" + UnitLog.orWhyNot(host, KUBELET, 5), next);
      }
    }
    return running;
  }

  private Optional<String> unstable(
      String name,
      @Nullable ComponentProcess process,
      ToLongBiFunction<String, ComponentProcess> seconds) {
    if (process == null) {
      return Optional.of("%s: %s is not running".formatted(host.name(), name));
    }
    long needed = seconds.applyAsLong(name, process);
    return Optional.of("%s: %s has not stayed up for %d s".formatted(host.name(), name, needed))
        .filter(_ -> process.uptimeSeconds() < needed);
  }
}
