package io.kubegraft.graft.node;

import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.step.DelegatingWork;
import io.kubegraft.graft.step.Work;
import io.kubegraft.remote.Host;

/// A join that begins when the host has stopped giving its programs to other new hosts. Once it is
/// a node, the pod network's installer replaces programs in /opt/cni/bin, and they are no longer
/// the donor's.
public final class JoinAfterCopies extends DelegatingWork {
  private final CopyRoutes routes;
  private final Host host;

  public JoinAfterCopies(CopyRoutes routes, Host host, Work join) {
    super(join);
    this.routes = routes;
    this.host = host;
  }

  /// Every run begins with this, also for a host that has joined already.
  @Override
  public boolean check() {
    routes.stopServing(NodeFiles.PROGRAMS, host);
    return super.check();
  }
}
