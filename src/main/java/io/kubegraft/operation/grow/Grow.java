package io.kubegraft.operation.grow;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.controlplane.Derived;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.NodeHealthProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.certificates.ReturningNodes;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.plan.grow.NodeDiagnosis;
import io.kubegraft.plan.grow.Planner;
import io.kubegraft.plan.role.Scope;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Makes the cluster what the inventory says: adds hosts, and puts right what has fallen behind.
///
/// @param bundles empty if every new host must have a donor of its own architecture
public record Grow(Scope scope, Optional<WorkerBundles> bundles)
    implements ClusterOperation<GrowthFindings> {
  public Grow(Scope scope) {
    this(scope, Optional.empty());
  }

  @Override
  public GrowthFindings survey(Session session) {
    GrowthFindings found =
        withPrerequisites(
            session,
            session.spec(),
            Survey.look(
                session.fleet(), session.cluster(), session.spec(), scope, session.forks()));
    // A host that has just not answered is not waited for again.
    Set<String> read =
        found.references().hosts().entrySet().stream()
            .filter(host ->
                !(host.getValue() instanceof Derived.OnHost.NotSeen unseen) || unseen.newHostKey())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return new GrowthFindings(
        found.state(),
        found
            .models()
            .withBundles(
                bundles
                    .map(it -> it.collect(session.spec(), scope, found.state(), found.models()))
                    .orElse(Map.of())),
        found.references(),
        CertificateProbe.survey(
            session.fleet(),
            ReturningNodes.toRead(session.spec(), found.state(), read),
            session.forks()),
        NodeDiagnosis.all(
            session.spec(),
            found.state(),
            NodeHealthProbe.survey(
                session.fleet(),
                NodeDiagnosis.candidates(session.spec(), found.state()).stream()
                    .filter(read::contains)
                    .toList(),
                session.forks(),
                Duration.ofSeconds(30))));
  }

  /// For a cluster as it will be when other steps are done.
  public GrowthFindings survey(Session session, ClusterSpec spec, ClusterState state) {
    return withPrerequisites(
        session, spec, Survey.look(session.fleet(), state, spec, scope, session.forks()));
  }

  private GrowthFindings withPrerequisites(
      Session session, ClusterSpec spec, GrowthFindings found) {
    found.models().nodes().values().forEach(session.donors()::seen);
    return PrerequisiteSurvey.look(
        session.fleet(), session.cluster(), spec, scope, session.forks(), found);
  }

  @Override
  public GrowthFindings surveyAgain(Session session, GrowthFindings before) {
    return new GrowthFindings(
        session.cluster().read().with(before.state().hosts()),
        before.models(),
        before.references(),
        before.certificates(),
        before.diagnoses());
  }

  @Override
  public Plan plan(ClusterSpec spec, GrowthFindings found) {
    return NodeDiagnosis.addTo(
        ReturningNodes.before(
            Planner.plan(spec, found.state(), found.models(), scope, found.references()),
            spec,
            found.state(),
            found.certificates()),
        found.diagnoses());
  }

  @Override
  public ClusterState state(GrowthFindings found) {
    return found.state();
  }

  @Override
  public Next planCommand() {
    return Next.plan();
  }
}
