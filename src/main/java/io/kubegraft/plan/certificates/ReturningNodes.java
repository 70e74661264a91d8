package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Step;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// A node that was off for too long can't come back by itself: its kubelet's certificate has
/// expired. `apply` renews that one, before all else that it does there.
public final class ReturningNodes {
  private ReturningNodes() {}

  /// @param inService hosts that the plan looks at anyway
  /// @return those that are not Ready, and the coordinator, which signs; none if all are Ready
  public static List<String> toRead(ClusterSpec spec, ClusterState state, Set<String> inService) {
    List<String> silent =
        spec.hosts().stream()
            .filter(host -> inService.contains(host.name()))
            .filter(host ->
                state.node(host.nodeName()).filter(node -> !node.ready().isHealthy()).isPresent())
            .map(HostSpec::name)
            .toList();
    return silent.isEmpty()
        ? List.of()
        : Stream.concat(silent.stream(), Stream.of(state.api().coordinator())).distinct().toList();
  }

  /// The same plan, with them.
  public static Plan before(
      Plan plan, ClusterSpec spec, ClusterState state, CertificateSurvey found) {
    List<String> expired =
        found.hosts().keySet().stream()
            .filter(host ->
                found
                    .of(host)
                    .of(CertificateUse.KUBELET_CLIENT)
                    .anyMatch(it -> it.isOrWasInvalid(found.now())))
            .toList();
    if (expired.isEmpty() || !plan.refusals().isEmpty()) {
      return plan;
    }
    Plan own =
        Renewal.ofKubelets(
            spec,
            state,
            new CertificateSurvey(found.now(), found.hosts(), new TreeMap<>()),
            expired);
    Stream<Step> others =
        plan.steps().stream()
            .map(step ->
                step.with(
                    step.id(),
                    Stream.concat(
                            step.after().stream(),
                            own.steps().stream()
                                .filter(it -> it.host().equals(step.host()))
                                .map(Step::id))
                        .toList()));
    // What stands against a renewal stops nothing else.
    Stream<LeftOut> refused =
        own.refusals().stream()
            .flatMap(why ->
                expired.stream()
                    .map(host -> new LeftOut(host, why.code(), why.what(), why.next())));
    TreeSet<String> opens = new TreeSet<>(plan.opens());
    opens.addAll(own.opens());
    return new Plan(
        Stream.concat(own.steps().stream(), others).toList(),
        List.of(),
        Stream.of(plan.leftOut().stream(), own.leftOut().stream(), refused)
            .flatMap(all -> all)
            .toList(),
        Stream.concat(plan.notes().stream(), own.notes().stream()).toList(),
        opens);
  }
}
