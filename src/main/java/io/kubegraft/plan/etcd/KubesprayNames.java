package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.etcd.EtcdMember;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.plan.role.EtcdHosts;
import io.kubegraft.plan.step.Note;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Kubespray calls a member `etcd_member_name`, or else `etcdN` by its host's position in the group
/// `etcd`. Positions change when a line is deleted; its next run then writes the other name into
/// /etc/etcd.env and restarts the member.
public final class KubesprayNames {
  private KubesprayNames() {}

  /// The lines that keep the names, if one would change. They are for all members, so that the
  /// order of the group does not matter any more.
  ///
  /// @param after the cluster at the end of the run
  /// @param deleted hosts that are then deleted from the group
  public static Optional<Note> note(
      ClusterSpec spec, ClusterState after, Collection<String> deleted) {
    if (!EtcdHosts.isExternal(after)) {
      return Optional.empty();
    }
    List<HostSpec> group =
        spec.with(Role.ETCD).stream()
            .filter(host -> !deleted.contains(host.name()))
            .sorted(Comparator.comparing(host -> host.etcdPlace().orElse(0)))
            .toList();
    boolean yaml =
        group.stream().anyMatch(host -> host.origin().fileName().matches(".*\\.(ya?ml|json)"));
    List<String> renamed = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < group.size(); i++) {
      HostSpec host = group.get(i);
      String name = EtcdHosts.memberAt(host, after).map(EtcdMember::name).orElse("");
      if (name.isEmpty() || host.etcdMemberName().equals(Optional.of(name))) {
        continue;
      }
      String kubesprays = host.etcdMemberName().orElse("etcd" + (i + 1));
      if (!kubesprays.equals(name)) {
        renamed.add(name + " to " + kubesprays);
      }
      lines.add(
          yaml
              ? "%s: {etcd_member_name: '%s'}".formatted(host.name(), name.replace("'", "''"))
              : host.name() + " etcd_member_name=" + Shell.word(name));
    }
    return renamed.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Note(
                "afterwards, Kubespray would rename and restart etcd members (%s). To keep their names, %s:"
                    .formatted(
                        String.join(", ", renamed),
                        yaml
                            ? "set this variable for these hosts in the inventory"
                            : "add these lines to the [all] section of the inventory"),
                lines));
  }
}
