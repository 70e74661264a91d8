package io.kubegraft.operation.defrag;

import io.kubegraft.cluster.EtcdState;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.MemberDataProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.store.DefragPlan;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Fleet;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.Browser;
import io.kubegraft.session.Consent;
import io.kubegraft.session.DownException;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.OfflineRun;
import io.kubegraft.session.RunSettings;
import io.kubegraft.view.run.Views;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Defragments a full store whose API servers have ended, by an {@link OfflineRun}: one that can't
/// write does not start.
public record FullOutage(DownException down, OfflineRun run) {
  /// Shows the plan.
  public Plan plan() {
    try (Fleet fleet = fleet()) {
      Plan plan = planFor(fleet);
      run.show(plan);
      return plan;
    }
  }

  /// @return the exit code
  public int carryOut(RunSettings settings) {
    try (Fleet fleet = fleet();
        Browser browser = settings.browser(RunFolder.root(System.getenv()))) {
      Plan plan = planFor(fleet);
      if (run.output().format() == Views.Format.TEXT || plan.steps().isEmpty()) {
        run.show(plan);
      }
      if (plan.steps().isEmpty()) {
        return ExitCode.REFUSED;
      }
      new Consent(settings.yes(), run.output().format())
          .ask("Type yes to apply: ", Next.applyWith("--yes").as("if the plan is what you want"));
      return run.carryOut(
          new OfflineRun.Confirmed(
              down.spec(),
              fleet,
              plan,
              () -> planFor(fleet),
              planes(fleet),
              Optional.empty(),
              Next.none(),
              Optional.empty()),
          browser);
    }
  }

  private List<String> hosts() {
    return List.copyOf(down.outage().hosts().keySet());
  }

  private Fleet fleet() {
    return run.ssh().fleet(run.inventory(), hosts());
  }

  private List<String> planes(Fleet fleet) {
    return CertificateProbe.ofFiles(fleet, hosts(), run.ssh().forks()).controlPlanes();
  }

  private Plan planFor(Fleet fleet) {
    List<String> planes = planes(fleet);
    try (LiveCluster cluster =
        LiveCluster.on(fleet.host(planes.stream().findFirst().orElseThrow(() -> down)))) {
      EtcdState etcd = cluster.etcd().state();
      if (!etcd.isFull()) {
        throw down;
      }
      Map<String, String> hosts = new TreeMap<>();
      MemberDataProbe.survey(fleet, hosts(), run.ssh().forks())
          .read()
          .forEach((host, data) ->
              etcd.members().stream()
                  .filter(member -> member.name().equals(data.name()))
                  .forEach(member -> hosts.put(member.id(), host)));
      return DefragPlan.of(
          down.spec(),
          Defragment.store(fleet, run.ssh().forks(), cluster.etcd(), etcd, hosts, planes));
    }
  }
}
