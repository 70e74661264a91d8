package io.kubegraft.plan.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.plan.role.HostReferences;
import io.kubegraft.plan.role.Models;
import java.util.List;

/// What is known before hosts are added.
///
/// @param state with the facts of the hosts that {@link HostsToRead} named
/// @param references of hosts in service whose files were looked at
/// @param certificates of nodes that are not Ready
/// @param diagnoses of the same nodes
public record GrowthFindings(
    ClusterState state,
    Models models,
    HostReferences references,
    CertificateSurvey certificates,
    List<NodeDiagnosis> diagnoses) {
  public GrowthFindings(ClusterState state, Models models, HostReferences references) {
    this(state, models, references, CertificateSurvey.none(), List.of());
  }

  public GrowthFindings(ClusterState state, Models models) {
    this(state, models, HostReferences.NONE);
  }
}
