package io.kubegraft.session;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.plan.step.Step;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.run.ClusterLock;
import io.kubegraft.run.ClusterLock.Holder;
import io.kubegraft.run.RunLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The lock of a run that may have no API: a file on each control plane and etcd host, and the
/// cluster's Lease as soon as an API server responds. Two operators may reach different hosts, so
/// one host is not enough. All take them in the order of their names, so one of two runs gets them
/// all.
///
/// @param hosts that have just responded
record HostLocks(Fleet fleet, List<String> hosts, List<String> controlPlanes) implements Locks {
  private static final Duration API = Duration.ofSeconds(3);

  @Override
  public Optional<Holder> atWork() {
    return onHosts().or(() -> controlPlanes.stream().findFirst().flatMap(this::ofLease));
  }

  Optional<Holder> onHosts() {
    return hosts.stream()
        .flatMap(host -> ClusterLock.atWork(fleet.host(host)).stream())
        .findFirst();
  }

  private Optional<Holder> ofLease(String controlPlane) {
    try (LiveCluster cluster = LiveCluster.on(fleet.host(controlPlane))) {
      return cluster.api().readable(API).isHealthy()
          ? ClusterLock.atWork(cluster.api())
          : Optional.empty();
    } catch (ObserveException | RemoteException | KubernetesClientException _) {
      return Optional.empty();
    }
  }

  @Override
  public RunLock acquire(String name, Optional<Holder> over) {
    List<ClusterLock> files = new ArrayList<>();
    try {
      hosts.stream()
          .sorted()
          .forEach(host -> files.add(ClusterLock.acquire(fleet.host(host), name, over)));
    } catch (RuntimeException e) {
      files.forEach(ClusterLock::close);
      throw e;
    }
    LateLock lease = new LateLock(fleet, controlPlanes, name, over);
    return new RunLock() {
      @Override
      public Optional<String> lost() {
        // A host that has died is no reason to stop, and must not slow down every step: only its
        // renewer keeps trying.
        long held = files.stream().filter(file -> file.held() && file.lost().isEmpty()).count();
        return files.stream()
            .flatMap(file -> file.takenOver().stream())
            .findFirst()
            .or(() -> files.stream().findFirst().filter(_ -> held == 0).flatMap(ClusterLock::lost))
            .or(lease::lost);
      }

      @Override
      public void before(Step step) {
        lease.before(step);
      }

      @Override
      public void close() {
        lease.close();
        files.forEach(ClusterLock::close);
      }
    };
  }
}
