package io.kubegraft.plan.backup;

import io.kubegraft.cluster.CertificateSurvey;
import io.kubegraft.cluster.ControlPlaneKeys;
import io.kubegraft.cluster.HostAnswers;
import io.kubegraft.cluster.MemberData;
import io.kubegraft.cluster.StoredKeys;
import java.util.Optional;

/// What a restore is planned from. All of it is read on hosts, without the API.
///
/// @param hosts all of the inventory: their certificates say what each is
/// @param planes of the control planes
/// @param revision the highest that any member is known to have
/// @param present empty if etcd does not serve
/// @param room free in the folder for the backup of the present
public record RestoreFindings(
    CertificateSurvey hosts,
    HostAnswers<MemberData> members,
    HostAnswers<ControlPlaneKeys> planes,
    long revision,
    Optional<Present> present,
    long room) {
  /// @param host whose member has told it
  public record Present(String host, StoredKeys stored, long bytes) {}
}
