package io.kubegraft.plan.rolling;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.ApiFront;
import io.kubegraft.cluster.controlplane.VirtualIp;
import io.kubegraft.cluster.controlplane.VirtualIpRole;
import io.kubegraft.cluster.controlplane.VirtualIpRole.Manager;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Disruption;
import io.kubegraft.plan.step.Effect;
import io.kubegraft.plan.step.Impact;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Step;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The gaps at a virtual IP that a handover can't avoid.
public final class EndpointImpact {
  private EndpointImpact() {}

  /// Whether a step needs the virtual IP to be on another host.
  public static boolean needsHandover(Step step, ClusterState state) {
    boolean stackedEtcd = state.settings().etcdEndpoints().isEmpty();
    return step.action().has(Effect.ReleasesVirtualIp.class)
        || step.action().has(Effect.Demotes.class)
        || (step.disrupts() instanceof Disruption.Restarts it && it.includesApiServer())
        || step.restarted().contains(ApiFront.KUBE_VIP)
        || (stackedEtcd
            && step.action().has(Effect.Repairs.class)
            && step.disrupts() instanceof Disruption.Stops)
        || (stackedEtcd && step.restarted().contains(Disruption.Restarts.ETCD));
  }

  public static List<Impact> of(Plan plan, ClusterState state, VirtualIp virtualIp) {
    boolean joins = plan.effects(Effect.JoinsControlPlane.class).findAny().isPresent();
    // ApiImpact announces the restart of the only API server.
    if (state.api().servers().size() == 1 && !joins) {
      return List.of();
    }
    Set<String> gaps = new LinkedHashSet<>();
    for (Step step : plan.steps()) {
      VirtualIpRole role = virtualIp.roles().get(step.host());
      if (role != null && needsHandover(step, state)) {
        gap(step, role, state, virtualIp, joins).ifPresent(gaps::add);
      }
    }
    return gaps.stream().map(ApiImpact::impact).toList();
  }

  private static Optional<String> gap(
      Step step, VirtualIpRole role, ClusterState state, VirtualIp virtualIp, boolean joins) {
    boolean balanced =
        state.api().servers().stream()
            .noneMatch(it -> HostPort.port(virtualIp.endpoint()).equals("" + it.port()));
    if (balanced && !step.action().has(Effect.ReleasesVirtualIp.class)) {
      return Optional.of(
          "slow or failing for some new connections to %s, until its load balancer notices each API server's restart"
              .formatted(virtualIp.endpoint()));
    }
    String down =
        "down at "
            + virtualIp.endpoint()
            + " while the API server that has this address restarts: ";
    long candidates =
        virtualIp.roles().values().stream().filter(VirtualIpRole::isCandidate).count();
    if (role.manager() == Manager.NONE) {
      return role.holds()
          ? Optional.of(down + "neither kube-vip nor keepalived manages it")
          : Optional.empty();
    }
    if (candidates == 1 && !joins) {
      return Optional.of(down + "no other control plane can take it over");
    }
    if (role.manager() == Manager.ROUTED_KUBE_VIP) {
      return Optional.of(down + "kube-vip does not announce it by ARP, so it is not handed over");
    }
    if (role.preempts() && step.part().phase() == Phase.REBOOT) {
      return Optional.of(
          down
              + "keepalived has neither nopreempt nor a track script, and may take it back at boot");
    }
    if (role.manager() == Manager.KUBE_VIP) {
      return role.shared()
          ? Optional.of(
              "down at %s for up to 3 s when kube-vip, which also serves Services, hands over its addresses"
                  .formatted(virtualIp.endpoint()))
          : Optional.empty();
    }
    return role.canYield() || step.action().has(Effect.ReleasesVirtualIp.class)
        ? Optional.empty()
        : Optional.of(
            down + "a keepalived that runs in a pod, or has other addresses, is not stopped");
  }
}
