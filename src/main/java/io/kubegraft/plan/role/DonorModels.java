package io.kubegraft.plan.role;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.HostState;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.LeftOutException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import java.util.Map;

/// What was read of a donor, for the newcomer that needs it.
public final class DonorModels {
  private final ClusterState state;
  private final Models models;

  public DonorModels(ClusterState state, Models models) {
    this.state = state;
    this.models = models;
  }

  /// It may have been out of reach at the first look, and not at the second.
  public boolean isRead(Map<String, ?> read, HostSpec donor) {
    return read.containsKey(donor.name()) && state.facts(donor.name()).isPresent();
  }

  /// @param read one kind of {@link Models}
  public <T> T read(Map<String, T> read, HostSpec host, HostSpec donor) {
    T model = read.get(donor.name());
    if (model == null || !isRead(read, donor)) {
      throw new LeftOutException(silentDonor(host, donor));
    }
    return model;
  }

  private LeftOut silentDonor(HostSpec host, HostSpec donor) {
    String why =
        switch (state.host(donor.name()).orElse(HostState.notLookedAt())) {
          case HostState.Unreachable(Problem problem) -> problem.what();
          case HostState.Seen _ ->
              models.troubles().getOrDefault(donor.name(), "its node files could not be read");
        };
    return new LeftOut(
        host.name(),
        Code.DONOR,
        "its donor " + donor.name() + " can't be read: " + why,
        Next.kubegraft("plan --donor HOST")
            .as(
                "another Ready "
                    + (state.node(donor.nodeName()).filter(Node::controlPlane).isPresent()
                        ? "control plane"
                        : "worker")));
  }
}
