package io.kubegraft.operation.create;

import io.kubegraft.backup.BackupKey;
import io.kubegraft.backup.BackupReader;
import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.host.CreationState;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.Inventory;
import io.kubegraft.layout.BackedUpCluster;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.host.Answered;
import io.kubegraft.observe.host.CreationProbe;
import io.kubegraft.observe.host.Fingerprint;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.operation.fetch.ArtifactSource;
import io.kubegraft.operation.grow.Grow;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.create.CompletionPlan;
import io.kubegraft.plan.create.CreateInput;
import io.kubegraft.plan.grow.GrowthFindings;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.HostLogins;
import io.kubegraft.session.HostOperation;
import io.kubegraft.session.RefusedException;
import io.kubegraft.session.Session;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Joins and verifies the nodes of a new cluster. Until its first control plane is up, [Bootstrap]
/// runs instead.
public record Create(
    CreateInput input, ArtifactSource source, Optional<BackupKey> backupKey, Grow grow)
    implements ClusterOperation<Create.Found> {
  public record Found(GrowthFindings growth, CreationState.Stage stage) {}

  /// @throws RefusedException if a cluster can't be rebuilt from it
  public static BackedUpCluster readBackup(Path file, BackupKey key) {
    BackupReader.WithFiles backup = BackupReader.withFiles(file, key);
    Map<String, Map<String, String>> texts = new HashMap<>();
    backup
        .hosts()
        .forEach((host, files) ->
            files.forEach((path, bytes) ->
                texts
                    .computeIfAbsent(host, _ -> new HashMap<>())
                    .put(path, new String(bytes, StandardCharsets.UTF_8))));
    try {
      return new BackedUpCluster(backup.contents(), texts, Create::certificates);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(
          Code.NOT_SUPPORTED,
          "kubegraft can't rebuild a cluster from " + file + ": " + e.getMessage(),
          Next.here("gpg --decrypt " + Shell.word(file.toString()) + " | tar -t")
              .as("lists its snapshot and files, for a manual restore"));
    }
  }

  private static List<BackedUpCluster.Certificate> certificates(String pem) {
    return Certificates.in(pem, "a certificate of the backup").stream()
        .map(one ->
            new BackedUpCluster.Certificate(
                Fingerprint.ofBase64Pem(Certificates.encoded(List.of(one))).orElseThrow(),
                Certificates.names(one)))
        .toList();
  }

  @Override
  public Optional<HostOperation<?, ?>> instead(Inventory inventory, HostLogins ssh) {
    ClusterSpec spec = input.blueprint().spec();
    String first = input.blueprint().first();
    CertificateHosts hosts = CertificateHosts.of(spec, spec.namesWithRole(), inventory, ssh);
    if (input.refusals().isEmpty()
        && Answered.of(hosts.fleet(), List.of(first), 1, CreationProbe::read)
            .on(first)
            .filter(CreationState::isBootstrapped)
            .isPresent()) {
      hosts.close();
      return Optional.empty();
    }
    return Optional.of(new Bootstrap(input, source, backupKey, hosts));
  }

  @Override
  public Found survey(Session session) {
    return new Found(
        grow.survey(session),
        CreationProbe.read(session.fleet().host(input.blueprint().first())).stage());
  }

  @Override
  public Found surveyAgain(Session session, Found before) {
    return new Found(grow.surveyAgain(session, before.growth()), before.stage());
  }

  @Override
  public Plan plan(ClusterSpec spec, Found found) {
    return new CompletionPlan(
            input.blueprint(), found.stage(), state(found), !grow.scope().accepted().skipTrial())
        .plan(grow.plan(spec, found.growth()));
  }

  @Override
  public ClusterState state(Found found) {
    return found.growth().state();
  }

  @Override
  public Next then(Plan plan) {
    return Next.kubegraft("kubeconfig").as("prints an admin kubeconfig");
  }
}
