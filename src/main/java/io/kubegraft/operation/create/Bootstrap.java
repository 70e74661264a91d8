package io.kubegraft.operation.create;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.cluster.host.HostFacts;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSetup;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.CreationProbe;
import io.kubegraft.observe.host.HostPodsProbe;
import io.kubegraft.observe.host.HostProbe;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.operation.fetch.ArtifactCollector;
import io.kubegraft.operation.fetch.ArtifactSource;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.create.BootstrapPlan;
import io.kubegraft.plan.create.CreateAdmission;
import io.kubegraft.plan.create.CreateArtifacts;
import io.kubegraft.plan.create.CreateFindings;
import io.kubegraft.plan.create.CreateInput;
import io.kubegraft.plan.step.Bundle;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.release.Architecture;
import io.kubegraft.remote.Host;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The part of `create` that runs before there is an API.
record Bootstrap(
    CreateInput input, ArtifactSource source, Optional<BackupKey> backupKey, CertificateHosts hosts)
    implements HostOperation<CertificateHosts, Bootstrap.Found> {
  /// @param artifacts empty if there are refusals: nothing is downloaded for unfit hosts
  record Found(CreateFindings hosts, List<Refusal> refusals, Optional<CreateArtifacts> artifacts) {}

  @Override
  public CertificateHosts open(Inventory inventory, HostLogins ssh) {
    return hosts;
  }

  @Override
  public Found survey(CertificateHosts hosts) {
    List<Refusal> refusals = input.refusals();
    CreateFindings found =
        CreateFindings.of(
            input.blueprint(),
            Answered.of(
                hosts.fleet(),
                refusals.isEmpty() ? hosts.names() : List.of(),
                hosts.forks(),
                this::read));
    if (refusals.isEmpty()) {
      refusals = CreateAdmission.ofHosts(found);
    }
    if (refusals.isEmpty()) {
      Map<String, List<String>> ports = CreateAdmission.connections(found);
      found =
          new CreateFindings(
              found.blueprint(),
              found.hosts(),
              Answered.of(
                      hosts.fleet(),
                      hosts.names(),
                      hosts.forks(),
                      host -> HostProbe.reaches(host, ports.getOrDefault(host.name(), List.of())))
                  .read());
      refusals = CreateAdmission.ofConnections(found);
    }
    return new Found(
        found, refusals, refusals.isEmpty() ? Optional.of(artifacts(found)) : Optional.empty());
  }

  private CreateFindings.Found read(Host host) {
    HostSetup setup = hosts.spec().host(host.name()).orElseThrow().setup();
    CreationState state = CreationProbe.read(host);
    HostFacts facts =
        new HostProbe()
            .look(
                host,
                HostProbe.Ask.standard()
                    .withSysctls(setup.sysctls().keySet())
                    .withPackages(setup.packages()));
    return new CreateFindings.Found(
        facts,
        state,
        backupKey.filter(_ -> facts.cluster().pods()).map(_ -> HostPodsProbe.read(host)));
  }

  private CreateArtifacts artifacts(CreateFindings found) {
    NavigableMap<Architecture, Set<Bundle.Use>> needs = new TreeMap<>();
    for (HostSpec host : found.newHosts()) {
      needs
          .computeIfAbsent(
              Architecture.parse(found.on(host).facts().architecture()).orElseThrow(),
              _ -> new TreeSet<>())
          .addAll(CreateArtifacts.uses(host));
    }
    return new ArtifactCollector(source, found.blueprint())
        .forCluster(
            needs,
            found.newHosts().stream()
                .anyMatch(host ->
                    host.isNode()
                        && ArtifactCollector.needsStaticContainerd(found.on(host).facts())));
  }

  /// Each host's first step checks it again.
  @Override
  public Found surveyAgain(CertificateHosts hosts, Found before) {
    return before;
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    return found
        .artifacts()
        .map(artifacts -> BootstrapPlan.plan(input, found.hosts(), artifacts))
        .orElseGet(() -> Plan.refused(found.refusals()));
  }

  @Override
  public CertificateSurvey certificates(Found found) {
    return CertificateSurvey.none();
  }

  @Override
  public List<String> claimedHosts(Found found) {
    return input.blueprint().hosts().stream()
        .filter(host -> host.is(Role.CONTROL_PLANE) || host.is(Role.ETCD))
        .map(HostSpec::name)
        .filter(host -> found.hosts().hosts().on(host).isPresent())
        .toList();
  }

  @Override
  public boolean leavesACluster() {
    return false;
  }
}
