package io.kubegraft.operation.certificates;

import io.kubegraft.cluster.ClusterState;
import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.SharedKey;
import io.kubegraft.cluster.rolling.ApiPods;
import io.kubegraft.cluster.value.NameOrder;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.inventory.HostSpec;
import io.kubegraft.inventory.Role;
import io.kubegraft.observe.api.AccountTokens;
import io.kubegraft.observe.api.KubeApi;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.observe.host.SharedKeyProbe;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.certificates.RotationRequest;
import io.kubegraft.plan.certificates.Rounds;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ClusterOperation;
import io.kubegraft.session.Session;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Replaces a CA or a key of a cluster that works.
public record Rotate(RotationRequest wanted) implements ClusterOperation<Rounds.Found> {

  @Override
  public Rounds.Found survey(Session session) {
    KubeApi api = session.cluster().api();
    Rotated what = wanted.what();
    CertificateSurvey certificates =
        CertificateProbe.survey(session.fleet(), session.spec().namesWithRole(), session.forks());
    List<Rotation> rotations = api.rotations().all();
    Optional<Rotation> begun = rotations.stream().filter(it -> it.what() == what).findFirst();
    Rotation rotation = begun.map(wanted::goesOnWith).orElse(Rotation.begun(what, ""));
    boolean turns = begun.filter(it -> !it.equals(rotation)).isPresent();
    boolean unlisted =
        what == Rotated.SERVICE_ACCOUNT_KEY && api.accountTokens().accepted().isEmpty();
    SortedMap<String, SharedKey> keys = new TreeMap<>(NameOrder.COUNTED);
    session.spec().with(Role.CONTROL_PLANE).stream()
        .map(HostSpec::name)
        .filter(host -> !what.isCa() && certificates.controlPlanes().contains(host))
        .forEach(host ->
            keys.put(
                host,
                unlisted
                    ? SharedKey.unfit(
                        "its API server does not list its keys at /openid/v1/jwks, so nothing could be"
                            + " verified: --service-account-issuer must be an https URL")
                    : SharedKeyProbe.read(session.fleet().host(host), rotation)));
    return new Rounds.Found(
        session.cluster().read(),
        certificates,
        Renew.leaders(api),
        rotations,
        keys,
        what.concernsWorkers()
            ? api.pods().asking(podsBefore(api, turns), wanted.eviction().scratch())
            : ApiPods.NONE,
        switch (what) {
          case CA, ETCD_CA, FRONT_PROXY_CA -> signedByTheDropped(api, certificates, rotation);
          case SERVICE_ACCOUNT_KEY ->
              api.accountTokens().stored().stream().map(AccountTokens.Stored::fullName).toList();
          case ENCRYPTION_KEY -> List.of();
        });
  }

  private static List<String> signedByTheDropped(
      KubeApi api, CertificateSurvey found, Rotation rotation) {
    List<HostCertificates> core =
        found.hosts().values().stream().filter(HostCertificates::isCore).toList();
    String dropped = CaChange.among(rotation, core).dropped();
    return core.stream()
        .flatMap(has -> has.of(CertificateUse.CA))
        .flatMap(file -> CertificateProbe.chain(file.encoded()).stream())
        .filter(ca -> CertificateProbe.digest(ca).equals(dropped))
        .findFirst()
        .map(ca -> api.tlsSecrets().with(chain -> dependsOn(chain, ca)))
        .orElse(List.of());
  }

  /// People put ca.crt behind a certificate, and during a rotation that file has both CAs.
  private static boolean dependsOn(List<X509Certificate> chain, X509Certificate ca) {
    return chain.stream()
        .filter(
            one -> one.equals(chain.getFirst()) || !one.getPublicKey().equals(ca.getPublicKey()))
        .anyMatch(one -> CertificateProbe.isSignedBy(one, ca));
  }

  /// When the service account key turns round, all pods are old again.
  private Optional<Instant> podsBefore(KubeApi api, boolean turns) {
    return api.rotations()
        .podsBefore(Rotation.configMap(wanted.what()))
        .filter(_ -> wanted.what().isCa() || !turns);
  }

  @Override
  public Plan plan(ClusterSpec spec, Rounds.Found found) {
    return Rounds.plan(spec, found, wanted);
  }

  @Override
  public ClusterState state(Rounds.Found found) {
    return found.state();
  }

  @Override
  public boolean waitsForRestarts() {
    return true;
  }

  @Override
  public boolean goesOnDuringARotation() {
    return true;
  }

  @Override
  public Next then(Plan plan) {
    return plan.steps().getLast().action() instanceof TrustAction.Gate gate
            && gate.stage() == Rotation.Stage.READY
        ? Next.kubegraft("certs rotate " + wanted.what().id() + " --finish")
            .as("when you have acted on the plan's notes")
        : Next.none();
  }
}
