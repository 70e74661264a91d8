package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.CaChange;
import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.HostCertificate;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.HostTrust;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.plan.certificates.Rotating.Task;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.CertificateAction.Signer;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The CA of the cluster, of etcd, or of the front proxy.
final class RotatingCa implements Rotating {

  private final CertificateSurvey survey;
  private final Rotation rotation;
  private final List<String> core;
  private final String coordinator;
  private final List<String> secrets;
  private final CaChange change;

  /// @param core by the inventory: what a worker says of itself gets it no key
  /// @param secrets with a certificate of the CA that goes
  RotatingCa(
      CertificateSurvey survey,
      Rotation rotation,
      List<String> core,
      String coordinator,
      List<String> secrets) {
    this.survey = survey;
    this.rotation = rotation;
    this.core = core;
    this.coordinator = coordinator;
    this.secrets = secrets;
    this.change = CaChange.among(rotation, core.stream().map(survey::of).toList());
  }

  private boolean isFrontProxys() {
    return rotation.what() == Rotated.FRONT_PROXY_CA;
  }

  private boolean isEtcds() {
    return rotation.what() == Rotated.ETCD_CA;
  }

  @Override
  public List<String> obstacles() {
    List<String> why = new ArrayList<>();
    if (holders().isEmpty()) {
      why.add(
          "no control plane or etcd host has its key: an external CA must be replaced by its issuer");
    }
    survey
        .hosts()
        .forEach((host, has) -> obstacle(host, has).ifPresent(what -> why.add(host + ": " + what)));
    return why;
  }

  @Override
  public Next look() {
    return Next.kubegraft("certs").as("shows what each host has");
  }

  private Optional<String> obstacle(String host, HostCertificates has) {
    Optional<HostCertificate> own = has.signing(change.both());
    if (own.filter(ca -> !ca.issuer().equals(Optional.of(ca.publicKey()))).isPresent()) {
      return Optional.of("another CA signed " + own.get().path() + ", and must sign the next one");
    }
    if (!isEtcds() && has.isControlPlane() && own.isEmpty() && !holders().isEmpty()) {
      return Optional.of("this control plane does not have its key");
    }
    for (HostCertificate it : change.toReplace(has)) {
      if (Rotated.caOf(it.use()) != rotation.what()) {
        return Optional.of("it also signed " + it.path() + ", which should have its own CA");
      }
      if (!it.hasKey() && takesPart(host)) {
        return Optional.of(it.keyPath() + " does not have the key of " + it.path());
      }
      if (has.sharesKey(it).isPresent() && takesPart(host)) {
        return has.sharesKey(it);
      }
    }
    return Optional.ofNullable(has.trust().obstacles().get(rotation.what()))
        .filter(_ -> rotation.isUnderWay());
  }

  private boolean takesPart(String host) {
    return rotation.what().concernsWorkers() || core.contains(host);
  }

  @Override
  public List<Stage> stages() {
    boolean use = !rotation.back() || rotation.used();
    return Stream.of(Stage.TRUST, Stage.USE, Stage.READY, Stage.SERVE, Stage.DROP)
        .filter(stage -> stage == Stage.TRUST ? !rotation.back() : stage != Stage.USE || use)
        .toList();
  }

  @Override
  public List<Pair> holders() {
    return core.stream()
        .flatMap(host ->
            survey.of(host).signing(change.both()).stream()
                .map(ca -> new Pair(host, ca.path(), ca.keyPath())))
        .toList();
  }

  @Override
  public boolean hasCopies() {
    return core.stream().anyMatch(host -> CaChange.of(rotation, survey.of(host)).isPresent());
  }

  @Override
  public Optional<Task> task(String host, Stage stage) {
    HostCertificates has = survey.of(host);
    List<String> places = has.trust().filesWith(change.both());
    if (places.isEmpty() || !takesPart(host)) {
      return Optional.empty();
    }
    CaReaders readers = CaReaders.of(has, change.both());
    return switch (stage) {
      case TRUST ->
          Optional.of(
              new Task(
                  "trust both CAs",
                  places,
                  List.of(),
                  readers,
                  change.distrusting(has).isPresent()));
      case USE ->
          Optional.of(
              signing(
                  host, false, isFrontProxys() ? "sign with " : "client certificates signed by "));
      case SERVE ->
          Optional.of(signing(host, true, "server certificates signed by "))
              .filter(task -> core.contains(host) && !task.items().isEmpty());
      // A request is authenticated once: a watch of an old certificate lasts as long as its server.
      case DROP ->
          Optional.of(
              new Task(
                  "trust only " + rotation.keptInWords(),
                  places,
                  List.of(),
                  new CaReaders(
                      readers.programs(),
                      readers.etcd(),
                      readers.apiServer() || has.isControlPlane()),
                  has.trust().with(List.of(change.dropped())).findAny().isPresent()));
      default -> Optional.empty();
    };
  }

  /// Before the last round the servers keep theirs; in it, whatever else is left comes along.
  private Task signing(String host, boolean last, String words) {
    HostCertificates has = survey.of(host);
    Pair holder =
        holders().stream().min(Comparator.comparing(it -> !it.host().equals(host))).orElseThrow();
    Optional<Signer> signer = Optional.of(new Signer(holder.host(), holder.key()));
    List<HostCertificate> old =
        change.toReplace(has).stream().filter(it -> last || !it.use().isCheckedByOthers()).toList();
    List<Item> items =
        old.stream()
            .map(it ->
                new Item(it.use(), it.path(), signer, RenewalRequest.ALL.daysOf(it, survey.now())))
            .toList();
    return new Task(
        words + rotation.keptInWords(),
        !last && holder.host().equals(host) ? List.of(holder.key()) : List.of(),
        items,
        new CaReaders(CertificateRestarts.of(has, items), false, false),
        !items.isEmpty());
  }

  @Override
  public List<TrustAction> before(Stage stage, Pair source) {
    boolean changed =
        stage == Stage.USE ? !rotation.back() : stage == Stage.LATE || stage == Stage.FORGET;
    return isEtcds() || !changed
        ? List.of()
        : survey.of(coordinator).signing(change.both()).stream()
            .<TrustAction>map(ca -> new TrustAction.Publish(ca.path(), isFrontProxys()))
            .toList();
  }

  @Override
  public Optional<Stage> podsAfter() {
    return Optional.of(Stage.TRUST).filter(_ -> rotation.what() == Rotated.CA && !rotation.back());
  }

  @Override
  public Optional<Refusal> holdsTheEnd() {
    // Such as Calico's Typha, which would fail at its next start. No tenant may hold a rotation up.
    return Optional.of(secrets.stream().filter(name -> name.startsWith("kube-system/")).toList())
        .filter(own -> !own.isEmpty())
        .map(own ->
            new Refusal(
                Code.ROTATION,
                "%s can't be dropped: it signed the certificates in these Secrets:%s"
                    .formatted(rotation.droppedInWords(), Many.lines(own)),
                Next.words(signAnew() + ", or delete those that nothing uses").thenApply()));
  }

  private String signAnew() {
    Pair holder = holders().getFirst();
    return "sign new certificates with %s and %s on %s, update the Secrets, and restart their pods"
        .formatted(holder.path(), holder.key(), holder.host());
  }

  @Override
  public List<Note> beforeTheEnd() {
    List<Note> notes = new ArrayList<>(ofClients());
    if (!secrets.isEmpty()) {
      notes.add(
          new Note(
              "%s signed the certificates in these Secrets. Between round 2 and --finish, %s:"
                  .formatted(rotation.droppedInWords(), signAnew()),
              secrets));
    }
    return notes;
  }

  private List<Note> ofEtcdsClients() {
    List<String> others =
        survey.hosts().keySet().stream().filter(host -> !takesPart(host)).toList();
    List<String> workers =
        others.stream().filter(host -> !change.toReplace(survey.of(host)).isEmpty()).toList();
    List<Note> notes = new ArrayList<>();
    notes.add(
        new Note(
            "after --finish, etcd accepts only certificates signed by %s. Before that, issue new ones to other etcd clients, such as backups and monitoring"
                    .formatted(rotation.keptInWords())
                + (workers.isEmpty()
                    ? ""
                    : ". The ones that Kubespray put on workers, in case the pod network uses etcd, are unchanged: "
                        + Many.names(workers))));
    List<String> roots =
        others.stream()
            .flatMap(host ->
                survey
                    .of(host)
                    .trust()
                    .with(List.of(change.dropped()))
                    .filter(HostTrust.Place::isOfTheSystem)
                    .map(place -> place.path() + " on " + host))
            .toList();
    if (!roots.isEmpty()) {
      notes.add(
          new Note(
              "these workers keep trusting %s for every site and registry. On each, delete the file, run update-ca-certificates (Red Hat: update-ca-trust), and restart containerd:"
                  .formatted(rotation.droppedInWords()),
              roots));
    }
    if (core.stream()
        .flatMap(host -> survey.of(host).all().stream())
        .anyMatch(RenewalRequest::isOfKubespraysEtcd)) {
      notes.add(
          new Note(
              "--finish deletes Kubespray's copies of other hosts' certificates. Its first run"
                  + " afterwards reissues them, and must not use --limit"));
    }
    return notes;
  }

  private List<Note> ofClients() {
    if (isEtcds()) {
      return ofEtcdsClients();
    }
    if (isFrontProxys()) {
      return List.of(
          new Note(
              "aggregated API servers, such as metrics-server, read this CA from a ConfigMap."
                  + " Restart those that read it only at startup: between round 2 and --finish, and again"
                  + " afterwards",
              List.of(),
              Next.kubectl("get apiservices").as("after --finish: all must be available")));
    }
    List<Note> notes = new ArrayList<>();
    notes.add(
        new Note(
            "after --finish, only kubeconfigs with %s work. Before that, copy admin.conf again to where you use it (Kubespray: artifacts/admin.conf), and give its CAs and new certificates to users and clients outside the cluster"
                .formatted(rotation.keptInWords()),
            List.of(),
            Next.on(coordinator, "cat /etc/kubernetes/admin.conf").as("after round 2")));
    notes.add(
        new Note(
            "until --finish, anyone with an old administrator or kubelet certificate can have the"
                + " new CA sign one through the API. Both can also get tokens: after such a leak,"
                + " rotate service-account-key and delete the bootstrap tokens. If a control plane's"
                + " files have leaked, also rotate front-proxy-ca, etcd-ca and encryption-key",
            List.of(),
            Next.kubectl("get csr").as("shows those of the last hour")));
    List<String> copies =
        new ArrayList<>(survey.otherKubeconfigs(place -> place.has(change.dropped())));
    survey
        .hosts()
        .forEach((host, has) -> {
          has.all().stream()
              .filter(it -> it.isOfAUser() && it.issuer().equals(Optional.of(change.dropped())))
              .forEach(it -> copies.add(it.path() + " on " + host));
          new TreeMap<>(has.mounts())
              .forEach((pod, path) -> {
                if (!path.endsWith(".conf")) {
                  notes.add(
                      new Note(
                          "static pod %s on %s has read %s, which --finish replaces. Restart it afterwards"
                              .formatted(pod, host, path)));
                } else if (!pod.equals("kube-vip")) {
                  copies.add("the static pod " + pod + " on " + host);
                }
              });
        });
    if (!copies.isEmpty()) {
      notes.add(
          new Note(
              "these kubeconfigs are not changed. Before --finish each needs %s, and a certificate signed by it:"
                  .formatted(rotation.keptInWords()),
              copies));
    }
    return notes;
  }
}
