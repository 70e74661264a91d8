package io.kubegraft.operation.reboot;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.BootFacts;
import io.kubegraft.cluster.host.RebootMark;
import io.kubegraft.cluster.node.Node;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.BootProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.reboot.RebootFindings;
import io.kubegraft.plan.reboot.RebootHosts;
import io.kubegraft.plan.reboot.RebootPlan;
import io.kubegraft.plan.reboot.RebootRequest;
import io.kubegraft.run.SharedSurvey;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import io.kubegraft.session.Stops;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Reboots hosts of a cluster that works.
public record Reboot(RebootRequest wanted, Stops stops)
    implements ClusterOperation<RebootFindings> {
  @Override
  public RebootFindings survey(Session session) {
    return survey(session, Map.of());
  }

  /// A host that was told to reboot may have done so by now.
  @Override
  public RebootFindings surveyAgain(Session session, RebootFindings before) {
    return survey(session, before.hosts().read());
  }

  private RebootFindings survey(Session session, Map<String, BootFacts> known) {
    KubeApi api = session.cluster().api();
    ClusterState state = session.settling().look(session.cluster()::read);
    Map<String, RebootMark> marks = api.reboots().all();
    List<HostSpec> hosts = RebootHosts.concerned(session.spec(), state, wanted, marks);
    return new RebootFindings(
        state,
        api.pods()
            .read(state.nodes().stream().map(Node::name).collect(Collectors.toSet()), _ -> false),
        api.webhooks().ofPods(),
        Answered.of(
            session.fleet(),
            hosts.stream().map(HostSpec::name).toList(),
            session.forks(),
            host ->
                Optional.ofNullable(known.get(host.name()))
                    .filter(_ -> !marks.containsKey(host.name()))
                    .orElseGet(() -> BootProbe.read(host))),
        marks,
        ownBootId(),
        SharedSurvey.endpointUse(session.cluster(), state));
  }

  private static String ownBootId() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException e) {
      return "";
    }
  }

  @Override
  public Plan plan(ClusterSpec spec, RebootFindings found) {
    return stops.toldIn(RebootPlan.of(spec, found, wanted));
  }

  @Override
  public ClusterState state(RebootFindings found) {
    return found.state();
  }

  @Override
  public boolean waitsForRestarts() {
    return true;
  }

  @Override
  public void ended(Session session) {
    KubeApi api = session.cluster().api();
    long now = api.time().instant().getEpochSecond();
    api.reboots()
        .forget(mark -> mark.round().equals(wanted.round()) || (mark.back() && mark.isStale(now)));
  }
}
