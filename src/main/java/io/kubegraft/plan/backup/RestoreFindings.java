package io.kubegraft.plan.backup;

import io.kubegraft.cluster.backup.StoredKeys;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.cluster.etcd.MemberData;
import io.kubegraft.cluster.host.HostPods;
import io.kubegraft.cluster.value.HostAnswers;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What a restore is planned from. All of it is read on hosts, without the API.
///
/// @param hosts all of the inventory: their certificates say what each is
/// @param planes of the control planes
/// @param revision the highest that any member is known to have
/// @param present empty if etcd does not serve
/// @param unlisted whether etcd has a leader, and its keys could not be read all the same
/// @param room free in the folder for the backup of the present
public record RestoreFindings(
    CertificateSurvey hosts,
    HostAnswers<MemberData> members,
    HostAnswers<ControlPlaneKeys> planes,
    long revision,
    Optional<Present> present,
    boolean unlisted,
    long room,
    HostAnswers<HostPods> pods) {
  /// @param host whose member has told it
  public record Present(String host, StoredKeys stored, long bytes) {}

  /// The members as etcd lists them; empty if it does not. One that has lost its data may have
  /// begun a cluster of its own.
  List<String> listed() {
    return members.read().values().stream()
        .map(MemberData::listed)
        .filter(list -> list.size() > 1 || present.isPresent())
        .max(Comparator.comparingInt(List::size))
        .orElse(List.of());
  }
}
