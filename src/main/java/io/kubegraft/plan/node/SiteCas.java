package io.kubegraft.plan.node;

import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.Optional;
import java.util.TreeSet;

/// The CAs that a site has added to those that its nodes trust.
public final class SiteCas {
  private static final String PACKAGE = "ca-certificates";

  private SiteCas() {}

  /// A copied CA counts only once a program of that package has put it into the host's bundle.
  public static Optional<LeftOut> trouble(
      String host, HostFacts.Packages own, HostFacts.Packages donors, NodeModel donor) {
    if (donor.site().trusted().isEmpty()
        || !donors.installed().contains(PACKAGE)
        || own.installed().contains(PACKAGE)
        || own.hasRepository()) {
      return Optional.empty();
    }
    return Optional.of(
        new LeftOut(
            host,
            Code.HOST_TOOLS,
            "it has no package %s and no package repository, so it can't trust the CAs that %s trusts: %s"
                .formatted(
                    PACKAGE, donor.host(), Many.names(new TreeSet<>(donor.site().trusted()))),
            Next.words("install the package " + PACKAGE + " on " + host).thenPlan()));
  }
}
