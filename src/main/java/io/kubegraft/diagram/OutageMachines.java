package io.kubegraft.diagram;

import io.kubegraft.cluster.Outage;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.etcd.EtcdFaultTolerance;
import io.kubegraft.plan.role.EtcdHosts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The machines of the inventory while no API server answers: which control planes and etcd members
/// are off. Workers were not asked.
final class OutageMachines {
  private final Outage outage;
  private final Map<String, EtcdMember> members = new HashMap<>();

  private OutageMachines(ClusterSpec spec, Outage outage) {
    this.outage = outage;
    for (EtcdMember member : outage.etcd().members()) {
      EtcdHosts.hostOf(member, spec).ifPresent(host -> members.put(host, member));
    }
  }

  static Diagram diagram(ClusterSpec spec, Outage outage) {
    OutageMachines machines = new OutageMachines(spec, outage);
    return new Diagram(
        "Now",
        "cluster",
        "",
        EtcdFaultTolerance.of(outage.etcd())
            .map(EtcdFaultTolerance::inWords)
            .orElseGet(() -> outage.etcd().health().inWords()),
        new ApiAccess.Unknown(),
        spec.hosts().stream()
            .filter(host -> !host.roles().isEmpty())
            .map(machines::machine)
            .toList());
  }

  private Machine machine(HostSpec host) {
    Optional<Outage.Seen> seen = Optional.ofNullable(outage.hosts().get(host.name()));
    Optional<EtcdMember> member = Optional.ofNullable(members.get(host.name()));
    State login = seen.map(it -> state(it.login())).orElse(State.UNKNOWN);
    // A host that is off runs nothing; of one that is up each part has to be asked.
    State unasked = login == State.OFF ? State.OFF : State.UNKNOWN;
    List<Part> parts = new ArrayList<>();
    List<String> troubles = new ArrayList<>();
    if (host.is(Role.CONTROL_PLANE)) {
      Optional<Health> api = seen.filter(_ -> login != State.OFF).flatMap(Outage.Seen::api);
      parts.add(new Part(Part.Kind.CONTROL_PLANE, api.map(OutageMachines::state).orElse(unasked)));
      api.ifPresent(it -> troubles.addAll(LiveMachines.troubles("API server", it)));
    }
    if (host.is(Role.ETCD)) {
      parts.add(
          member.map(LiveMachines::part).orElseGet(() -> new Part(Part.Kind.ETCD_VOTER, unasked)));
      member
          .filter(_ -> login != State.OFF)
          .ifPresent(it -> troubles.addAll(LiveMachines.troubles("etcd", it.health())));
    }
    if (host.is(Role.WORKER)) {
      parts.add(new Part(Part.Kind.WORKER, unasked));
    }
    return new Machine(
            host.name(),
            host.address(),
            "",
            login,
            seen.map(it -> why(it.login())).orElse(State.UNKNOWN.word()),
            parts)
        .with(troubles);
  }

  private static State state(Health health) {
    return switch (health) {
      case Health.Healthy() -> State.SERVING;
      case Health.Unhealthy _ -> State.OFF;
      case Health.Unknown _ -> State.UNKNOWN;
    };
  }

  private static String why(Health login) {
    return switch (login) {
      case Health.Healthy() -> "up";
      case Health.Unhealthy(String why, _) -> why;
      case Health.Unknown(String why) -> why;
    };
  }
}
