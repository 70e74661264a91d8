package io.kubegraft.inventory;

import java.util.Collection;
import java.util.EnumSet;
import java.util.Set;

/// A node of the cluster, as far as an inventory is concerned.
///
/// @param addresses and names, as it reports them
/// @param workloads whether it runs those of users
/// @param members those of its addresses at which a member of etcd runs as a service of the host
/// @param unfinished whether it is still being added: it may lack the marks of its role
public record LiveNode(
    String name,
    Collection<String> addresses,
    boolean controlPlane,
    boolean workloads,
    Collection<String> members,
    boolean unfinished) {
  Role kind() {
    return controlPlane ? Role.CONTROL_PLANE : Role.WORKER;
  }

  Set<Role> roles() {
    Set<Role> roles = EnumSet.of(kind());
    if (workloads) {
      roles.add(Role.WORKER);
    }
    if (!members.isEmpty()) {
      roles.add(Role.ETCD);
    }
    return roles;
  }
}
