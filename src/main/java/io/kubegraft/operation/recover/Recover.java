package io.kubegraft.operation.recover;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.diagram.Diagram;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.etcd.BackupFit;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.Confirmation;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// A cluster that has lost its quorum for good continues with what is left.
///
/// @param backupKey opens the backup
/// @param grower the operator of `kubegraft apply`, which grows the cluster again afterwards
public record Recover(Optional<BackupFit> backup, Optional<BackupKey> backupKey, Operator grower)
    implements HostOperation<LostCluster, LostCluster.Judged> {
  @Override
  public LostCluster open(Inventory inventory, HostLogins ssh) {
    return LostCluster.of(inventory, ssh, backup);
  }

  @Override
  public LostCluster.Judged survey(LostCluster hosts) {
    return hosts.look();
  }

  @Override
  public Plan plan(ClusterSpec spec, LostCluster.Judged found) {
    return found.plan();
  }

  @Override
  public CertificateSurvey certificates(LostCluster.Judged found) {
    return found.certificates();
  }

  @Override
  public List<String> preface(LostCluster.Judged found) {
    List<String> lines = new ArrayList<>(List.of("What survives of the cluster:"));
    found.recovery().found().forEach(line -> lines.add("  " + line));
    lines.add("");
    return lines;
  }

  @Override
  public Confirmation confirmation(LostCluster.Judged found) {
    String home = found.recovery().home().orElseThrow();
    return new Confirmation.Name(
        home,
        "the host that will run etcd",
        "etcd would run on " + home,
        "if the plan is what you want, and the lost hosts are permanently off");
  }

  @Override
  public Optional<Supplier<Diagram>> diagram(ClusterSpec spec, LostCluster.Judged found) {
    return found.outage().map(outage -> () -> Diagram.of(spec, outage));
  }

  @Override
  public Next then(ClusterSpec spec, LostCluster.Judged found, Plan plan) {
    return found.recovery().then();
  }

  @Override
  public Operator afterwards(Operator during) {
    return grower;
  }
}
