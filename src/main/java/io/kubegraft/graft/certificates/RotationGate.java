package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Lets a stage begin only if the hosts, or etcd, show that the one before is finished.
record RotationGate(Fleet fleet, LiveCluster cluster, TrustAction.Gate action, Rotation rotation) {

  private static final int FORKS = 20;

  void pass() {
    List<String> objections = rotation.what().isCa() ? ofHosts() : ofValues();
    if (!objections.isEmpty()) {
      throw new StepException(
          Code.ROTATION,
          "the rotation can't continue, and nothing was dropped:" + Many.lines(objections),
          Next.apply());
    }
    cluster.api().rotations().save(rotation.at(action.stage(), action.absent()), false);
  }

  private List<String> ofHosts() {
    if (action.stage().isBefore(Stage.USE) || Stage.DROP.isBefore(action.stage())) {
      return List.of();
    }
    CaChange change =
        new CaChange(
            CertificateProbe.digest(CaTurn.copy(fleet::host, action.source(), rotation.kept())),
            CertificateProbe.digest(CaTurn.copy(fleet::host, action.source(), rotation.dropped())));
    CertificateSurvey found = CertificateProbe.survey(fleet, action.hosts(), FORKS);
    List<String> objections = new ArrayList<>();
    found.unread().forEach((host, why) -> objections.add(host + " can't be read: " + why.what()));
    found
        .hosts()
        .forEach((host, has) ->
            change
                .objection(action.stage(), has)
                .ifPresent(why -> objections.add(host + ": " + why)));
    return objections;
  }

  private List<String> ofValues() {
    return rotation.what() == Rotated.ENCRYPTION_KEY
            && Set.of(Stage.READY, Stage.DROP, Stage.TIDY).contains(action.stage())
        ? new Reencryption(
                cluster,
                fleet.host(action.source().host()),
                action.source(),
                rotation,
                action.stage())
            .stale().stream()
                .map(key -> "etcd has " + key + " encrypted with the key that will be dropped")
                .toList()
        : List.of();
  }
}
