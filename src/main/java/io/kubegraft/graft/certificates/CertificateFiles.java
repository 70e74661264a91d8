package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.call.Certificates;
import io.kubegraft.observe.host.CertificateProbe;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The files of one batch on its host: new ones go in, and the old ones are deleted or come back.
record CertificateFiles(
    Function<String, Host> hosts, Host host, Batch batch, Optional<Succession> succession) {

  /// In a rotation: one CA signs in the place of another.
  record Succession(X509Certificate kept, X509Certificate dropped) {}

  /// In memory, and root's alone.
  static final String FOLDER = "/run/kubegraft-certificates";

  /// systemd itself gives a service 90 seconds to stop.
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private record Made(String folder, String encoded, String ca) {}

  CertificateFiles(Function<String, Host> hosts, Host host, Batch batch) {
    this(hosts, host, batch, Optional.empty());
  }

  /// All are signed before the first file is touched.
  void install(Progress progress) {
    HostCertificates found = read();
    found
        .wrongClock()
        .ifPresent(why -> {
          throw new StepException(
              Code.CERTIFICATE_CLOCK,
              host.name() + ": " + why,
              Next.on(host.name(), "timedatectl").thenApply());
        });
    try {
      // A copy of admin.conf stays a copy.
      Map<String, Made> byOld = new HashMap<>();
      Map<HostCertificate, Made> all = new LinkedHashMap<>();
      for (Item item : batch.items()) {
        progress.at("signing " + item.path());
        HostCertificate old = find(found, item);
        String folder = FOLDER + "/" + all.size();
        all.put(old, byOld.computeIfAbsent(old.encoded(), _ -> make(folder, item, old, found)));
      }
      progress.at("installing them");
      all.forEach((old, made) ->
          host.must(
              script("install " + old.path())
                  .arguments(
                      List.of(
                          made.folder(),
                          old.path(),
                          old.keyPath(),
                          old.encoded(),
                          made.encoded(),
                          made.ca()))
                  .then("install_pair \"$@\""),
              LIMIT));
    } finally {
      host.run("rm -rf " + FOLDER, LIMIT);
    }
  }

  private Made make(String folder, Item item, HostCertificate old, HostCertificates found) {
    if (item.answer().isPresent()) {
      host.must(
          script("find the key of the request")
              .arguments(List.of(folder, old.keyPath(), item.answer().get()))
              .then("answered \"$@\""),
          LIMIT);
      return new Made(folder, item.answer().get(), issuer(item, old, found).path());
    }
    List<X509Certificate> chain = CertificateProbe.chain(old.encoded());
    Optional<HostCertificate> ca = item.signer().map(_ -> issuer(item, old, found));
    Instant now = Instant.now();
    try {
      Reissue reissue =
          new Reissue(
              old,
              batch.worker(),
              SuccessorKey.on(host, old, folder, ""),
              succession.map(Succession::dropped).stream().toList());
      List<X509Certificate> next = new ArrayList<>();
      next.add(
          reissue.signed(
              ca.map(it -> TrustFiles.ca(it.encoded(), it.publicKey()).orElseThrow()),
              now.minusSeconds(2 * HostCertificates.MOST_SKEW),
              now.plus(Duration.ofDays(item.days())),
              item.signer()
                  .map(signer -> Elsewhere.on(hosts.apply(signer.host()), signer.key()))
                  .orElseGet(() -> Elsewhere.on(host, folder + "/new.key"))));
      next.addAll(chain.subList(1, ca.isPresent() && succession.isEmpty() ? chain.size() : 1));
      return new Made(folder, Certificates.encoded(next), ca.map(HostCertificate::path).orElse(""));
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw failure(item, String.valueOf(e.getMessage()));
    }
  }

  private HostCertificate issuer(Item item, HostCertificate old, HostCertificates found) {
    return succession
        .map(it ->
            found
                .of(CertificateUse.CA)
                .filter(ca -> ca.publicKey().equals(CertificateProbe.digest(it.kept())))
                .findFirst())
        .orElseGet(() -> found.issuerOf(old))
        .orElseThrow(() -> failure(item, "its CA is not on this host"));
  }

  /// @param verified whether the kubelet must stay up
  void restart(boolean verified, Progress progress) {
    if (verified) {
      new Programs(host).restart(batch.restarts(), progress);
    } else {
      new Programs(host).restartUnverified(batch.restarts(), progress);
    }
  }

  HostCertificates read() {
    return CertificateProbe.read(
        host,
        Stream.concat(batch.items().stream().map(Item::path), batch.restarts().stream()).toList());
  }

  void forgetOld(HostCertificates found) {
    each(found, _ -> true, "proven");
  }

  /// Never to a certificate that has expired.
  ///
  /// @return whether any came back
  boolean takeBack() {
    HostCertificates found = read();
    long now = Instant.now().getEpochSecond();
    Predicate<HostCertificate> good = it -> it.replaces().filter(ends -> ends > now).isPresent();
    return each(found, good, "take_back") && each(found, good, "forget");
  }

  private boolean each(HostCertificates found, Predicate<HostCertificate> which, String function) {
    List<String> files =
        batch.items().stream()
            .flatMap(item -> lookUp(found, item).stream())
            .filter(which)
            .flatMap(it -> Stream.of(it.path(), it.keyPath()))
            .toList();
    host.must(
        script("see to the old certificates")
            .arguments(files)
            .then("while [ $# -gt 0 ]; do %s \"$1\" \"$2\"; shift 2; done".formatted(function)),
        LIMIT);
    return !files.isEmpty();
  }

  /// @return the first line of the answer of this host's API server to a client with it
  String answerTo(HostCertificate client) {
    return host.run(
            script("query the API server")
                .arguments(List.of(FOLDER, client.keyPath(), client.encoded()))
                .then("trap 'rm -rf \"$1\"' EXIT; trap 'exit 143' TERM HUP; accepted \"$@\""),
            LIMIT)
        .stdout()
        .strip();
  }

  HostCertificate find(HostCertificates found, Item item) {
    return lookUp(found, item).orElseThrow(() -> failure(item, "it no longer exists"));
  }

  private static Optional<HostCertificate> lookUp(HostCertificates found, Item item) {
    return found.of(item.use()).filter(it -> it.path().equals(item.path())).findFirst();
  }

  private static Script script(String title) {
    return Script.of(title, "graft/certificates/files.sh");
  }

  private StepException failure(Item item, String why) {
    return new StepException(
        Code.CERTIFICATE_RENEWAL,
        "%s: %s was not renewed: %s".formatted(host.name(), item.path(), why),
        Next.kubegraft("certs").thenApply());
  }
}
