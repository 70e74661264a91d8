package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdAlarm;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.cluster.value.Health;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.role.HostPort;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.List;
import java.util.Optional;

/// Which members of etcd are not well, on which hosts, and what to do about each.
public final class SickMembers {
  public static final Next DEFRAG =
      Next.kubegraft("defrag").as("frees unused space, and clears the NOSPACE alarm");
  public static final Next DEEP =
      Next.kubegraft("status --deep")
          .as("shows whether a member's data is lost, corrupt or inconsistent");

  private final ClusterSpec spec;
  private final ClusterState state;

  public SickMembers(ClusterSpec spec, ClusterState state) {
    this.spec = spec;
    this.state = state;
  }

  /// What is written there now would be hidden by the disk's old data at the next boot.
  public static Optional<Refusal> unmounted(String host, MemberData data) {
    return data.unmounted()
        .map(place ->
            new Refusal(
                Code.ETCD_UNHEALTHY,
                host + ": etcd has its data on " + place + ", which is not mounted",
                Next.on(host, "mount " + Shell.word(place)).as("before etcd is started")));
  }

  /// One of them.
  ///
  /// @param what who it is, where, and what is wrong with it
  public record Sick(String what, Next next) {}

  public List<Sick> all() {
    return state.etcd().members().stream()
        .filter(member -> !member.health().isHealthy())
        .filter(member -> !onlyRepeats(member))
        .map(this::sick)
        .toList();
  }

  /// Every member tells of an alarm; the one that has raised it says "its".
  private boolean onlyRepeats(EtcdMember member) {
    return EtcdAlarm.in(member.health())
        .filter(alarm -> !raised(member, alarm))
        .filter(alarm -> state.etcd().members().stream().anyMatch(other -> raised(other, alarm)))
        .isPresent();
  }

  private static boolean raised(EtcdMember member, EtcdAlarm alarm) {
    return why(member).contains(alarm.inWords());
  }

  private Sick sick(EtcdMember member) {
    Optional<String> host = EtcdHosts.hostOf(member, spec, state).map(known -> known.name());
    String who =
        "etcd member "
            + (member.name().isEmpty() ? member.id() : member.name())
            + host.map(name -> " on " + name).orElse(" at " + String.join(", ", member.peerUrls()));
    Optional<EtcdAlarm> alarm = EtcdAlarm.in(member.health());
    if (alarm.isPresent()) {
      return new Sick(
          who + ": " + why(member),
          disarming(alarm.get(), host.orElse(state.api().coordinator()), new EtcdCommands(state)));
    }
    if (member.name().isEmpty()) {
      return new Sick(
          who + " was added and never started",
          new EtcdCommands(state)
              .ctl("member remove " + member.id())
              .as("only if no one is about to start this member"));
    }
    String how = member.answers() ? member.health().inWords() : "down: " + why(member);
    return host.map(name -> new Sick(who + " is " + how, back(name)))
        .orElseGet(() ->
            new Sick(
                who + ", an address that no host of the inventory has, is " + how,
                Next.kubegraft("remove " + nameToRemove(member) + " --offline")
                    .as("if its machine is gone")));
  }

  private static String why(EtcdMember member) {
    return switch (member.health()) {
      case Health.Healthy() -> "healthy";
      case Health.Unhealthy(String why, _) -> why;
      case Health.Unknown(String why) -> why;
    };
  }

  /// A host whose node is Ready is on; of any other nobody knows.
  private Next back(String host) {
    Optional<HostSpec> known = spec.host(host);
    if (!EtcdHosts.isExternal(state)
        && known.filter(it -> state.node(it.nodeName()).isEmpty()).isPresent()) {
      // `kubeadm reset` leaves it so where the Node was deleted first, and deletes its data.
      return Next.kubegraft("remove " + host + " --offline")
          .as("its node is gone, and only the member was left behind");
    }
    boolean on =
        known
            .flatMap(it -> state.node(it.nodeName()))
            .filter(node -> node.ready().isHealthy())
            .isPresent();
    return on
        ? new EtcdCommands(state).start(host).then(DEEP)
        : Next.words("power on " + host)
            .then(
                Next.kubegraft("remove " + host + " --offline")
                    .as("instead, if " + host + " is dead"));
  }

  /// Where its Node is still there both go by the node's name.
  private String nameToRemove(EtcdMember member) {
    List<String> addresses = member.peerUrls().stream().map(HostPort::hostOfUrl).toList();
    return state.nodes().stream()
        .filter(node -> node.addresses().stream().anyMatch(addresses::contains))
        .map(Node::name)
        .findFirst()
        .orElse(member.name());
  }

  /// @param host on which a member is
  public static Next disarming(EtcdAlarm alarm, String host, EtcdCommands etcd) {
    return switch (alarm) {
      case NOSPACE -> DEFRAG;
      case CORRUPT ->
          etcd.ctl(host, "endpoint hashkv --cluster -w table")
              .as("shows whose data differs: stop that member, and rename its `member` directory")
              .then(etcd.ctl(host, "alarm disarm").as("afterwards, on another member"))
              .then(DEEP);
    };
  }
}
