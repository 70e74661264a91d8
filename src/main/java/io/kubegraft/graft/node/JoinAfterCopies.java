package io.kubegraft.graft.node;

import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.step.Work;
import io.kubegraft.remote.Host;

/// A join that begins when the host has stopped giving its programs to other new hosts. Once it is
/// a node, the pod network's installer replaces programs in /opt/cni/bin, and they are no longer
/// the donor's.
public record JoinAfterCopies(CopyRoutes routes, Host host, Work join) implements Work {
  /// Every run begins with this, also for a host that has joined already.
  @Override
  public boolean check() {
    routes.stopServing(NodeFiles.PROGRAMS, host);
    return join.check();
  }

  @Override
  public String act(Progress progress) {
    return join.act(progress);
  }

  @Override
  public void verify(Progress progress) {
    join.verify(progress);
  }
}
