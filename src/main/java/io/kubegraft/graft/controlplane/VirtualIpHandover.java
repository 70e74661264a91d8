package io.kubegraft.graft.controlplane;

import io.kubegraft.cluster.controlplane.VirtualIp;
import io.kubegraft.cluster.controlplane.VirtualIpRole;
import io.kubegraft.graft.step.DelegatingWork;
import io.kubegraft.graft.step.Heartbeat;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.Probed;
import io.kubegraft.observe.ServerProbes;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Step;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.remote.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Moves the virtual IP off a control plane before a step stops its API server.
///
/// 1. Nothing happens unless the host holds the address right now.
/// 2. kube-vip is frozen, and keepalived is stopped for the length of the step.
/// 3. Another control plane must get the address, and the endpoint must respond there. Otherwise
///    the host takes the address back, and the step fails before it has changed anything.
///
/// What can't be moved stays, and `EndpointImpact` announces that in the plan.
///
/// @param controlPlanes inventory names of all that may take over, including those that join
/// @param gapAccepted whether the operator would rather have a gap than a failed step
public record VirtualIpHandover(
    LiveCluster cluster,
    Fleet fleet,
    VirtualIp virtualIp,
    List<String> controlPlanes,
    boolean gapAccepted) {

  /// A kubelet waits up to five minutes before it restarts a kube-vip that has crashed often.
  private static final Duration CANDIDATE_LIMIT = Duration.ofMinutes(6);

  /// kube-vip's lease lasts 5 or 15 s by default.
  private static final Duration TAKEOVER_LIMIT = Duration.ofSeconds(45);

  /// Nobody has the address while keepalived is stopped and no backup takes over.
  private static final Duration VRRP_LIMIT = Duration.ofSeconds(5);

  /// A new kube-vip leader may send its first gratuitous ARP only at the next 3 s tick.
  private static final Duration ANNOUNCEMENT = Duration.ofMillis(3_500);

  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final Duration HEARTBEAT = Duration.ofSeconds(10);
  private static final long TIMER_SECONDS = 30;

  /// For a step that restarts or stops its host's API server or kube-vip.
  public Work around(Step step, Work work) {
    return new DelegatingWork(work) {
      @Override
      public String act(Progress progress) {
        VirtualIpHost own = on(step.host());
        VirtualIpRole role = own.role();
        boolean keepalived = role.manager() == VirtualIpRole.Manager.KEEPALIVED;
        // A step that releases the address for good stops keepalived itself.
        if (!role.holds()
            || !role.canYield()
            || (keepalived && step.action().has(Effect.ReleasesVirtualIp.class))) {
          return super.act(progress);
        }
        List<VirtualIpHost> candidates = candidates(step.host(), progress);
        // With two holders, a takeover could not be seen.
        if (candidates.isEmpty() || candidates.stream().anyMatch(VirtualIpHost::holds)) {
          return super.act(progress);
        }
        if (keepalived) {
          return withoutKeepalived(own, candidates, work, progress);
        }
        moveKubeVip(own, candidates, progress);
        return super.act(progress);
      }
    };
  }

  private VirtualIpHost on(String host) {
    return new VirtualIpHost(fleet.host(host), virtualIp.addresses());
  }

  /// Empty for a host that is gone, such as one that this run has already removed.
  private Optional<VirtualIpRole> roleOf(String host) {
    try {
      return Optional.of(on(host).role());
    } catch (RemoteException _) {
      return Optional.empty();
    }
  }

  /// Waits until one of them runs its manager.
  private List<VirtualIpHost> candidates(String holder, Progress progress) {
    List<VirtualIpHost> candidates = new ArrayList<>();
    Optional<String> failure =
        new Waiting(gapAccepted ? Duration.ZERO : CANDIDATE_LIMIT, Duration.ofSeconds(2), progress)
            .timeout(
                () -> {
                  candidates.clear();
                  boolean running = false;
                  for (String name : controlPlanes) {
                    if (name.equals(holder)) {
                      continue;
                    }
                    Optional<VirtualIpRole> role = roleOf(name).filter(VirtualIpRole::isCandidate);
                    if (role.isPresent()) {
                      candidates.add(on(name));
                      running |= role.get().running();
                    }
                  }
                  return candidates.isEmpty() || running
                      ? Optional.empty()
                      : Optional.of("kube-vip or keepalived runs on no other control plane");
                },
                Next.apply());
    if (failure.isPresent()) {
      failUnlessAccepted(holder, candidates, failure.get());
      return List.of();
    }
    return candidates;
  }

  private void moveKubeVip(VirtualIpHost own, List<VirtualIpHost> candidates, Progress progress) {
    progress.at("handing over the virtual IP");
    own.run("freeze_kube_vip " + TIMER_SECONDS);
    Optional<String> failure;
    try (Heartbeat _ = new Heartbeat(HEARTBEAT, true, () -> own.run("extend"))) {
      failure = awaitTakeover(candidates, TAKEOVER_LIMIT, progress);
      if (failure.isEmpty()) {
        Waiting.pause(ANNOUNCEMENT, "interrupted while the virtual IP moved", Next.apply());
      }
    }
    own.run(failure.isEmpty() ? "end_kube_vip \"$@\"" : "thaw_kube_vip");
    failure
        .or(() -> awaitEndpoint(own, progress))
        .ifPresent(why -> failUnlessAccepted(own.host().name(), candidates, why));
  }

  private String withoutKeepalived(
      VirtualIpHost own, List<VirtualIpHost> candidates, Work work, Progress progress) {
    progress.at("handing over the virtual IP");
    own.run("pause_keepalived " + TIMER_SECONDS);
    String done;
    try (Heartbeat _ = new Heartbeat(HEARTBEAT, false, () -> own.run("extend"))) {
      Optional<String> failure =
          awaitTakeover(candidates, VRRP_LIMIT, progress).or(() -> awaitEndpoint(own, progress));
      if (failure.isPresent()) {
        own.run("resume_keepalived");
        failUnlessAccepted(own.host().name(), candidates, failure.get());
      }
      done = work.act(progress);
    }
    // After a failed step the host may have no API server, and the timer starts keepalived later.
    own.run("resume_keepalived");
    return done;
  }

  private Optional<String> awaitTakeover(
      List<VirtualIpHost> candidates, Duration limit, Progress progress) {
    return new Waiting(limit, PAUSE, progress)
        .timeout(
            () ->
                candidates.stream().anyMatch(VirtualIpHost::holds)
                    ? Optional.empty()
                    : Optional.of("no other control plane has taken over the virtual IP"),
            Next.apply());
  }

  private Optional<String> awaitEndpoint(VirtualIpHost own, Progress progress) {
    try (ServerProbes probes = cluster.probes()) {
      Probed endpoint = probes.controlPlaneEndpoint(virtualIp.endpoint());
      return new Waiting(TAKEOVER_LIMIT, PAUSE, progress)
          .timeout(
              () -> {
                if (own.holds()) {
                  return Optional.of("the virtual IP is still on " + own.host().name());
                }
                return endpoint.read(Duration.ofSeconds(2)).answered()
                    ? Optional.empty()
                    : Optional.of(virtualIp.endpoint() + " does not respond on its new host");
              },
              Next.apply());
    }
  }

  private void failUnlessAccepted(String holder, List<VirtualIpHost> candidates, String why) {
    if (gapAccepted) {
      return;
    }
    throw new StepException(
        Code.VIRTUAL_ADDRESS,
        "%s: its API server was left running, because the virtual IP could not be handed over: %s"
            .formatted(holder, why),
        Next.on(
                candidates.getFirst().host().name(),
                "crictl ps -a --name kube-vip; journalctl -n 20 -u keepalived")
            .thenApply()
            .then(
                Next.applyWith("--accept-downtime " + Impact.API)
                    .as("continues, with a gap at " + virtualIp.endpoint())));
  }
}
