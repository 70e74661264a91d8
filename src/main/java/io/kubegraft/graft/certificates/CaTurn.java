package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.StaticPod;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of one host in a stage of a CA's rotation. Each stage before the drop has the host
/// trust both, so a worker may begin with any of them.
final class CaTurn {

  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration PAUSE = Duration.ofMillis(500);
  private static final Pattern SIGNING =
      Pattern.compile(
          "(--cluster-signing-[a-z-]*cert-file[=\\s\"',-]+/[^\\s\"',\\]]+?)(?:%s)?(?=[\\s\"',\\]]|$)"
              .formatted(Pattern.quote(Rotated.SIGNER)));

  private final Function<String, Host> hosts;
  private final Host host;
  private final TrustAction.Turn action;
  private final Rotation rotation;
  private final TrustFiles files;
  private final X509Certificate kept;
  private final X509Certificate dropped;
  private final CaChange change;

  CaTurn(Function<String, Host> hosts, Host host, TrustAction.Turn action, Rotation rotation) {
    this.hosts = hosts;
    this.host = host;
    this.action = action;
    this.rotation = rotation;
    this.files = new TrustFiles(host);
    this.kept = copy(hosts, action.source(), rotation.kept());
    this.dropped = copy(hosts, action.source(), rotation.dropped());
    this.change = new CaChange(CertificateProbe.digest(kept), CertificateProbe.digest(dropped));
  }

  static X509Certificate copy(Function<String, Host> hosts, Pair source, String end) {
    TrustFiles there = new TrustFiles(hosts.apply(source.host()));
    return CertificateProbe.chain(there.encoded(source.path() + end)).stream()
        .findFirst()
        .orElseThrow(
            () -> there.failure(Code.ROTATION, source.path() + end + " has no certificate"));
  }

  void changeFiles() {
    if (action.stage() == Stage.DROP) {
      drop();
      return;
    }
    HostCertificates has = read();
    Optional<Pair> own = action.own();
    // The manifest before the bundle: a controller manager does not start with a bundle to sign by.
    own.filter(_ -> signsForPods(has)).ifPresent(pair -> signer(pair));
    files.change(has.trust().with(change.both()), all -> with(with(all, dropped), kept));
    if (action.stage() == Stage.USE && own.isPresent()) {
      files.run("from_input \"$1\" <\"$1$2\"", List.of(own.get().key(), rotation.kept()));
      own.filter(_ -> signsForPods(has)).ifPresent(pair -> signer(pair));
      // kubeadm and Kubespray sign with the first of a bundle.
      files.change(
          read().trust().with(change.both()).filter(place -> place.path().equals(own.get().path())),
          all -> all.stream().sorted(Comparator.comparing(it -> !isOf(it, kept))).toList());
    }
  }

  private void drop() {
    HostCertificates has = CertificateProbe.read(host);
    change
        .objection(Stage.DROP, has)
        .ifPresent(why -> {
          throw files.failure(Code.ROTATION, "nothing was dropped, because " + why);
        });
    files.change(
        has.trust().with(change.both()),
        all -> all.stream().filter(it -> !isOf(it, dropped)).toList());
    if (signsForPods(has)) {
      signing("");
    }
    has.of(CertificateUse.ETCD_SERVER)
        .filter(_ -> rotation.what() == Rotated.ETCD_CA)
        .forEach(member ->
            files.sweep(
                member.path(), dropped, has.of(CertificateUse.APISERVER_ETCD_CLIENT).findFirst()));
  }

  private boolean signsForPods(HostCertificates has) {
    return rotation.what() == Rotated.CA && has.isControlPlane();
  }

  private void signer(Pair own) {
    files.call("signer", List.of(own.path(), own.key(), rotation.kept(), rotation.dropped()));
    signing(Rotated.SIGNER);
  }

  private void signing(String end) {
    ManagedFile manifest = new StaticPod(host, "kube-controller-manager").manifest(Code.ROTATION);
    String text = manifest.text();
    if (!signingWith(text, end).equals(text)) {
      manifest.replace(signingWith(text, end));
    }
  }

  static String signingWith(String manifest, String end) {
    return SIGNING.matcher(manifest).replaceAll("$1" + end);
  }

  private static List<X509Certificate> with(List<X509Certificate> all, X509Certificate ca) {
    return all.stream().anyMatch(it -> isOf(it, ca))
        ? all
        : Stream.concat(all.stream(), Stream.of(ca)).toList();
  }

  private static boolean isOf(X509Certificate one, X509Certificate ca) {
    return one.getPublicKey().equals(ca.getPublicKey());
  }

  private HostCertificates read() {
    return CertificateProbe.read(host, List.of());
  }

  CertificateFiles certificates() {
    return new CertificateFiles(
        hosts, host, action.batch(), Optional.of(new CertificateFiles.Succession(kept, dropped)));
  }

  /// A server names the CAs that it trusts in each handshake.
  void awaitServers(Progress progress) {
    if (action.stage() == Stage.TRUST || action.stage() == Stage.DROP) {
      new Waiting(LIMIT, PAUSE, progress)
          .until(
              () -> unread(CertificateProbe.read(host)).map(why -> host.name() + ": " + why),
              Code.ROTATION,
              Next.on(host.name(), "crictl ps -a; journalctl -u kubelet -n 30").thenApply());
    }
  }

  private Optional<String> unread(HostCertificates has) {
    String stays = CertificateProbe.name(kept);
    String goes = CertificateProbe.name(dropped);
    // kubeadm once gave the front proxy's CA the name of the cluster's.
    boolean namesake =
        has.of(CertificateUse.CA)
            .anyMatch(ca -> ca.name().equals(goes) && !change.both().contains(ca.publicKey()));
    for (HostCertificate server : has.all()) {
      boolean ours =
          rotation.what() == Rotated.FRONT_PROXY_CA
              ? server.use() == CertificateUse.APISERVER
              : server.use().isCheckedByOthers()
                  && server.issuer().filter(change.both()::contains).isPresent();
      if (ours && server.shown().isEmpty()) {
        return Optional.of("no server responds with " + server.path());
      }
      boolean kubelet =
          server.use() == CertificateUse.KUBELET_SERVING && rotation.what() == Rotated.CA;
      for (HostCertificate.Shown at :
          ours || kubelet ? server.shown() : List.<HostCertificate.Shown>of()) {
        List<X509Certificate> trusted = files.trustedAt(at.address(), List.of(kept, dropped));
        if (!trusted.contains(kept)
            && (trusted.contains(dropped) || server.use() == CertificateUse.APISERVER)) {
          return Optional.of("the server at " + at.address() + " does not trust " + stays);
        }
        if (action.stage() == Stage.DROP && trusted.contains(dropped) && !namesake) {
          return Optional.of("the server at " + at.address() + " still trusts " + goes);
        }
      }
    }
    return Optional.empty();
  }
}
