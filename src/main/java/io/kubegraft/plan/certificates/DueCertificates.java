package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.Answer;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.plan.Plan;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.CertificateAction.Signer;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Phase;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.StepList;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which certificates are renewed, who signs them, and what is said of those that can't be.
final class DueCertificates {
  /// One that can't be renewed and ends later than this is only worth a note.
  private static final long URGENT = 30 * HostCertificate.DAY;

  private static final long LEAST_KB = 1024;
  private static final Next EXTEND = Next.kubegraft("certs renew --extend-ca 10y");

  private final CertificateSurvey found;
  private final RenewalRequest wanted;
  private final Workers workers;
  private final long now;
  private final List<String> core;
  private final Set<Refusal> refusals = new LinkedHashSet<>();
  private final List<LeftOut> leftOut = new ArrayList<>();
  private final Set<Note> notes = new LinkedHashSet<>();
  private final Map<String, List<String>> notOurs = new TreeMap<>();

  /// CAs of which every host gets a valid copy by this plan.
  private final Set<String> extended = new HashSet<>();

  private final Map<String, List<CertificateAction.Ask>> requests = new LinkedHashMap<>();

  DueCertificates(CertificateSurvey found, Workers workers, RenewalRequest wanted) {
    this.workers = workers;
    this.found = found;
    this.wanted = wanted;
    this.now = found.now();
    this.core = found.hosts().keySet().stream().filter(this::isCore).toList();
    found
        .unread()
        .forEach((host, why) ->
            leaveOut(
                host, why.code(), "its certificates can't be read: " + why.what(), why.next()));
    clocks();
  }

  /// A control plane or an etcd host, by both the inventory and its own files.
  boolean isCore(String host) {
    return workers.on(host).isEmpty() && found.of(host).isCore();
  }

  /// A clock that is ahead makes good certificates look expired, and would give new ones dates that
  /// nobody else accepts.
  private void clocks() {
    List<String> wrong =
        core.stream().filter(host -> found.of(host).wrongClock().isPresent()).toList();
    if (wrong.isEmpty()) {
      return;
    }
    refuse(
        new Refusal(
            Code.CERTIFICATE_CLOCK,
            "nothing is signed while clocks differ, because a wrong clock looks like an expired certificate:"
                + Many.lines(
                    wrong.stream()
                        .map(host -> host + ": " + found.of(host).wrongClock().orElseThrow())
                        .toList()),
            (wrong.size() == core.size()
                    ? Next.here("date -u").as("must be correct, too")
                    : Next.none())
                .then(Next.all(wrong.stream().limit(Many.LINES).map(DueCertificates::clockOf)))
                .thenApply()));
  }

  private static Next clockOf(String host) {
    return Next.on(host, "timedatectl").as("shows its time, and whether NTP is active");
  }

  /// What is to be renewed on a host; nothing if the host is left out. Asked once for each.
  List<Item> on(String host) {
    HostCertificates has = found.of(host);
    has.damaged()
        .forEach(path ->
            leaveOut(
                host,
                Code.CERTIFICATE_RENEWAL,
                path + " is missing or has no certificate, so there is nothing to renew it from",
                Next.on(host, "ls -l " + Shell.word(path) + "*").as("restore a copy of it")));
    if (has.wrongClock().isPresent()) {
      leaveOut(host, Code.CERTIFICATE_CLOCK, has.wrongClock().orElseThrow(), clockOf(host));
      return List.of();
    }
    has.of(CertificateUse.CA)
        .filter(ca ->
            has.isCore() && has.isNeeded(ca) && ca.isDueWithin(wanted.within().orElse(0L), now))
        .forEach(this::noteEnd);
    Optional<HostCertificate> expired =
        has.of(CertificateUse.CA)
            .filter(ca -> has.isNeeded(ca) && !extended.contains(ca.publicKey()))
            .filter(ca -> has.hasExpired(ca.publicKey(), now))
            .min(Comparator.comparingLong(HostCertificate::ends));
    if (expired.isPresent()) {
      expiredCa(host, "a copy of the CA in %s has expired".formatted(expired.get().path()));
      return List.of();
    }
    if (wanted.extension().isEmpty() && has.trust().isExtending()) {
      notes.add(new Note("the extension of a CA is not finished", List.of(), EXTEND));
    }
    List<HostCertificate> due =
        has.all().stream()
            .filter(it ->
                it.use() != CertificateUse.CA && it.use() != CertificateUse.APISERVER_LOOPBACK)
            .filter(it -> wanted.wants(it, now) || has.isNewerThanItsReader(it, now))
            .toList();
    return due.isEmpty() || !isFit(host)
        ? List.of()
        : due.stream().flatMap(it -> item(host, it).stream()).distinct().toList();
  }

  void extended(String ca) {
    extended.add(ca);
  }

  boolean isFit(String host) {
    Optional<LeftOut> why = unfit(host, found.of(host));
    why.ifPresent(it -> leaveOut(host, it.code(), it.what(), it.next()));
    return why.isEmpty();
  }

  static Optional<LeftOut> unfit(String host, HostCertificates has) {
    if (!has.hasOpenssl()) {
      return Optional.of(
          new LeftOut(
              host,
              Code.CERTIFICATE_RENEWAL,
              "it has no openssl to generate keys with",
              Next.words("install openssl on " + host)));
    }
    return Optional.of(has.freeKb())
        .filter(free -> free < LEAST_KB)
        .map(free ->
            new LeftOut(
                host,
                Code.CERTIFICATE_RENEWAL,
                "a disk with its certificates is full: " + free + " kB are free",
                Next.on(host, "df -h /etc/kubernetes /var/lib/kubelet").as("free 1 MB")));
  }

  private Optional<Item> item(String host, HostCertificate it) {
    Optional<HostCertificate> ca = found.of(host).issuerOf(it);
    if (it.isOfAUser()) {
      notes.add(
          new Note(
              "%s on %s belongs to a user, and is not renewed. It works until %s"
                  .formatted(it.path(), host, HostCertificate.time(it.ends())),
              List.of(),
              Next.on(host, "cp /etc/kubernetes/admin.conf " + Shell.word(it.path()))
                  .as("afterwards, if that file contains nothing else")));
      return Optional.empty();
    }
    if (it.use() == CertificateUse.KUBELET_SERVING && it.rotates()) {
      notes.add(
          new Note(
              "a kubelet's serving certificate is overdue: it gets the next one when its request is approved",
              List.of(),
              Next.kubectl("get csr")));
      return Optional.empty();
    }
    if (ca.isEmpty() && !it.isKubeletsOwn()) {
      return cannot(
          host,
          it,
          "no CA on this host signed it",
          Next.words("have it renewed where it was issued"));
    }
    if (!it.hasKey()) {
      leaveOut(
          host,
          Code.CERTIFICATE_RENEWAL,
          "%s does not have the key of %s, so nothing shows that this certificate is the host's own"
              .formatted(it.keyPath(), it.path()),
          Next.on(host, "ls -l " + Shell.word(it.keyPath()) + "*").as("restore the matching key"));
      return Optional.empty();
    }
    Optional<String> shared = found.of(host).sharesKey(it);
    if (shared.isPresent()) {
      leaveOut(host, Code.CERTIFICATE_RENEWAL, shared.get(), Next.none());
      return Optional.empty();
    }
    if (ca.isEmpty()) {
      return Optional.of(new Item(it.use(), it.path(), Optional.empty(), wanted.daysOf(it, now)));
    }
    Optional<String> foreign = workers.on(host).flatMap(worker -> worker.objection(it));
    if (foreign.isPresent()) {
      return cannot(host, it, foreign.get(), Workers.advice(host, found.of(host), it));
    }
    if (!ca.get().isValid(now) && !extended.contains(ca.get().publicKey())) {
      expiredCa(
          host,
          "the CA in %s is valid only from %s to %s"
              .formatted(
                  ca.get().path(),
                  HostCertificate.time(ca.get().begins()),
                  HostCertificate.time(ca.get().ends())));
      return Optional.empty();
    }
    Optional<Signer> signer = signer(host, ca.get());
    if (signer.isEmpty()) {
      return wanted.requests().isPresent()
          ? elsewhere(host, it, ca.get().publicKey(), wanted.requests().get())
          : cannot(
              host,
              it,
              "no reachable host has the key of its CA",
              Next.applyWith("--csr-dir csrs").as("writes signing requests for that CA"));
    }
    noteLater(it, ca.get());
    return Optional.of(new Item(it.use(), it.path(), signer, wanted.daysOf(it, now)));
  }

  private void expiredCa(String host, String what) {
    String all = what + ", so nothing that it signs is accepted";
    Next next =
        wanted.extension().isEmpty()
            ? EXTEND
            : Next.words(
                "have it reissued by its issuer, and put the result in this file on one host");
    if (core.contains(host)) {
      refuse(new Refusal(Code.CERTIFICATE_RENEWAL, all, next));
    } else {
      leaveOut(host, Code.CERTIFICATE_RENEWAL, all, next);
    }
  }

  /// A request, or what has come of it.
  private Optional<Item> elsewhere(
      String host, HostCertificate it, String ca, RenewalRequest.Requests asked) {
    if (!workers.isTrustedCa(ca)) {
      return cannot(
          host,
          it,
          "no control plane and no etcd host has its CA",
          Next.words("have it renewed where it was issued"));
    }
    HostCertificates has = found.of(host);
    String name = Answer.name(host, has, it);
    String file = asked.folder() + "/" + name;
    Optional<Answer> answer = Optional.ofNullable(asked.answers().get(name));
    boolean installed = answer.filter(one -> one.serial().equals(it.serial())).isPresent();
    if (answer.isPresent() && answer.get().objection().isEmpty()) {
      return Optional.of(
          new Item(it.use(), it.path(), Optional.empty(), 0, answer.map(Answer::encoded)));
    }
    // The folder may still have the answers of last year.
    if (installed && it.begins() > now - URGENT && !isUrgent(it)) {
      return Optional.empty();
    }
    if (answer.isPresent() && !installed) {
      leaveOut(
          host,
          Code.CERTIFICATE_RENEWAL,
          "%s.crt can't replace %s: %s"
              .formatted(file, it.path(), answer.get().objection().orElseThrow()),
          Next.words("have " + file + ".csr signed, with its SANs and key usages"));
    }
    if (has.original(it).equals(it)) {
      requests
          .computeIfAbsent(host, _ -> new ArrayList<>())
          .add(
              new CertificateAction.Ask(
                  it.use(), it.path(), file + ".csr", it.subject(), ca, workers.on(host)));
    }
    return Optional.empty();
  }

  /// The host itself if it can, else the first by name.
  private Optional<Signer> signer(String host, HostCertificate ca) {
    return Stream.concat(Stream.of(host), core.stream())
        .flatMap(name ->
            found
                .of(name)
                .of(CertificateUse.CA)
                .filter(it -> it.hasKey() && it.publicKey().equals(ca.publicKey()))
                .map(it -> new Signer(name, it.keyPath())))
        .findFirst();
  }

  boolean isUrgent(HostCertificate it) {
    return it.isDueWithin(wanted.within().orElse(URGENT), now);
  }

  private Optional<Item> cannot(String host, HostCertificate it, String why, Next next) {
    if (isUrgent(it)) {
      leaveOut(
          host,
          Code.CERTIFICATE_RENEWAL,
          "%s expires %s and can't be renewed: %s"
              .formatted(it.path(), HostCertificate.time(it.stops()), why),
          next);
    } else {
      notOurs.computeIfAbsent(why, _ -> new ArrayList<>()).add(it.path() + " on " + host);
    }
    return Optional.empty();
  }

  /// What hurts later, though this one is renewed.
  private void noteLater(HostCertificate it, HostCertificate ca) {
    if (RenewalRequest.isOfKubespraysEtcd(it)) {
      notes.add(
          new Note(
              "Kubespray's next run reissues etcd's certificates. With"
                  + " force_etcd_cert_refresh=false it may restore the old ones from the first etcd host"));
    } else if (ca.ends() < now + wanted.daysOf(it, now) * HostCertificate.DAY) {
      noteEnd(ca);
    }
    if (it.path().matches("/etc/(calico|cilium)/.*")) {
      notes.add(
          new Note(
              "the pod network reads its etcd client certificate only at startup. Restart its pods"
                  + " afterwards, before the old one expires"));
    }
    if (it.use() == CertificateUse.APISERVER_KUBELET_CLIENT) {
      notes.add(
          new Note(
              "within five minutes each API server closes its connections to kubelets once: restart"
                  + " any kubectl exec, logs or port-forward that is interrupted"));
    }
    if (it.use() == CertificateUse.ADMIN) {
      notes.add(
          new Note(
              "copies of admin.conf on other machines, such as Kubespray's artifacts/admin.conf,"
                  + " keep their old expiry date. Copy them again afterwards"));
    }
  }

  private void noteEnd(HostCertificate ca) {
    if (!extended.contains(ca.publicKey())) {
      notes.add(
          new Note(
              "the CA %s expires %s. Every certificate that it signed stops working then, whatever its own expiry date"
                  .formatted(ca.name(), HostCertificate.time(ca.ends())),
              List.of(),
              EXTEND));
    }
  }

  /// These with the programs that read them only when they start.
  Batch batch(String host, List<Item> items) {
    new TreeMap<>(found.of(host).mounts())
        .forEach((pod, path) -> {
          if (!pod.equals("kube-vip")
              && items.stream().anyMatch(item -> item.path().equals(path))) {
            notes.add(
                new Note(
                    "static pod %s on %s read %s at startup. Restart it afterwards"
                        .formatted(pod, host, path)));
          }
        });
    return new Batch(items, CertificateRestarts.of(found.of(host), items), workers.on(host));
  }

  boolean isLoopbackDue(String host) {
    return found
        .of(host)
        .of(CertificateUse.APISERVER_LOOPBACK)
        .anyMatch(it -> wanted.wants(it, now));
  }

  /// Of the one among these that ends first.
  String why(String host, Batch batch) {
    Set<String> paths = batch.items().stream().map(Item::path).collect(Collectors.toSet());
    List<HostCertificate> old =
        found.of(host).all().stream().filter(it -> paths.contains(it.path())).toList();
    if (old.stream().anyMatch(it -> it.replaces().isPresent())) {
      return "an earlier run did not finish this";
    }
    return old.stream()
        .min(Comparator.comparingLong(HostCertificate::stops))
        .map(first ->
            first.begins() > now
                ? "not valid before " + HostCertificate.time(first.begins())
                : (first.isValid(now) ? "valid until " : "expired ")
                    + HostCertificate.time(first.stops()))
        .orElse("it failed because of an expired certificate");
  }

  void refuse(Refusal refusal) {
    refusals.add(refusal);
  }

  void leaveOut(String host, Code code, String what, Next next) {
    LeftOut one = new LeftOut(host, code, what, next.thenApply());
    if (leftOut.isEmpty() || !leftOut.getLast().equals(one)) {
      leftOut.add(one);
    }
  }

  void note(Note note) {
    notes.add(note);
  }

  Plan plan(ClusterSpec spec, StepList steps) {
    if (!refusals.isEmpty()) {
      return new Plan(List.of(), List.copyOf(refusals), List.of(), List.of(), new TreeSet<>());
    }
    notOurs.forEach((why, places) ->
        notes.add(new Note("not renewed, because " + why + ": " + Many.names(places))));
    requests.forEach((host, all) ->
        all.forEach(ask ->
            steps.in(Phase.REQUESTS).add(host, ask, "no host has the key of its CA", List.of())));
    if (!requests.isEmpty()) {
      notes.add(
          new Note(
              "these are not renewed yet. Have each NAME.csr signed with its SANs and key usages,"
                  + " save the certificate next to it as NAME.crt, and run the same command again"));
    }
    return new Plan(
        steps.all(), List.of(), leftOut, List.copyOf(notes), spec.withJumps(steps.hosts()));
  }

  boolean asks() {
    return !requests.isEmpty();
  }
}
