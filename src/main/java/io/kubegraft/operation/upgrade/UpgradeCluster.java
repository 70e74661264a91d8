package io.kubegraft.operation.upgrade;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.operation.fetch.Downloads;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.upgrade.Upgrade;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.release.Mirrors;
import io.kubegraft.release.Trials;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import io.kubegraft.session.Stops;
import java.nio.file.Path;
import java.util.Optional;

/// Brings the cluster to another version of Kubernetes.
public final class UpgradeCluster implements ClusterOperation<UpgradeFindings> {
  private final Trials trials = new Trials();
  private final Optional<Inventory> mirrors;
  private final Stops stops;

  /// With the exact version, once the cluster or a site has named it.
  private UpgradeRequest wanted;

  /// @param mirrors names the sites for what the folder of releases lacks; empty for no downloads
  public UpgradeCluster(UpgradeRequest wanted, Optional<Inventory> mirrors, Stops stops) {
    this.wanted = wanted;
    this.mirrors = mirrors;
    this.stops = stops;
  }

  @Override
  public UpgradeFindings survey(Session session) {
    UpgradeSurvey survey = look(session);
    KubeApi api = session.cluster().api();
    wanted = wanted.to(wanted.to().in(session.spec(), api.nodes().all(), api.releases().read()));
    if (mirrors.isEmpty()) {
      return survey.with(wanted, trials);
    }
    ReleaseCache cache = cache(session, mirrors.get());
    wanted = wanted.to(wanted.to().meaning(cache.exact(wanted.to()).exactly().orElseThrow()));
    return cache.filled(session.spec(), wanted, () -> survey.with(wanted, trials));
  }

  @Override
  public UpgradeFindings surveyAgain(Session session, UpgradeFindings before) {
    return look(session).with(wanted, trials);
  }

  private static UpgradeSurvey look(Session session) {
    return UpgradeSurvey.look(
        session.fleet(), session.cluster(), session.spec(), session.forks(), session.settling());
  }

  private ReleaseCache cache(Session session, Inventory inventory) {
    return new ReleaseCache(
        Downloads.of(
            new Mirrors(
                variable -> inventory.string(session.cluster().coordinator().name(), variable)),
            Path.of(wanted.folder())));
  }

  @Override
  public Plan plan(ClusterSpec spec, UpgradeFindings found) {
    return stops.toldIn(Upgrade.plan(spec, found, wanted).plan());
  }

  @Override
  public Stops stops() {
    return stops;
  }

  @Override
  public ClusterState state(UpgradeFindings found) {
    return found.state();
  }

  @Override
  public boolean waitsForRestarts() {
    return true;
  }
}
