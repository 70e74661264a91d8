package io.kubegraft.plan.certificates;

import io.kubegraft.cluster.certificates.CertificateSurvey;
import io.kubegraft.cluster.certificates.HostCertificates;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.certificates.SharedKey;
import io.kubegraft.plan.certificates.Rotating.Task;
import io.kubegraft.plan.step.CaReaders;
import io.kubegraft.plan.step.CertificateAction;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.TrustAction;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// The service account key, or the encryption key: all control planes have the same, and API
/// servers read it only when they start.
///
/// @param keys by control plane
/// @param tokenSecrets names of the Secrets that have a token
record RotatingKey(
    CertificateSurvey survey,
    Rotation rotation,
    SortedMap<String, SharedKey> keys,
    List<String> tokenSecrets)
    implements Rotating {

  private static final CaReaders API_SERVER = new CaReaders(List.of(), false, true);

  private boolean encrypts() {
    return rotation.what() == Rotated.ENCRYPTION_KEY;
  }

  @Override
  public List<String> obstacles() {
    List<String> why = new ArrayList<>();
    keys.forEach((host, key) -> key.obstacle().ifPresent(what -> why.add(host + ": " + what)));
    if (why.isEmpty()
        && rotation.isUnderWay()
        && keys.values().stream().map(SharedKey::digest).distinct().count() != 1) {
      why.add("the control planes do not all have the same one");
    }
    return why;
  }

  @Override
  public Next look() {
    return Next.all(
        keys.keySet().stream()
            .map(host ->
                Next.on(
                    host,
                    "grep -r -e --encryption -e --service-account /etc/kubernetes/manifests")));
  }

  @Override
  public List<Stage> stages() {
    List<Stage> stages = new ArrayList<>();
    if (!rotation.back()) {
      stages.add(Stage.TRUST);
    }
    if (!rotation.back() || rotation.used()) {
      stages.addAll(encrypts() ? List.of(Stage.USE) : List.of(Stage.USE, Stage.TOKENS));
    }
    stages.addAll(List.of(Stage.READY, Stage.DROP));
    if (!rotation.back() && keys.values().stream().anyMatch(SharedKey::keepsName)) {
      stages.addAll(List.of(Stage.RENAME, Stage.TIDY));
    }
    return stages;
  }

  @Override
  public List<Pair> holders() {
    return keys.entrySet().stream()
        .map(it -> new Pair(it.getKey(), it.getValue().publicPath(), it.getValue().path()))
        .toList();
  }

  @Override
  public boolean hasCopies() {
    return keys.values().stream().anyMatch(key -> key.shown().contains(Stage.KEYS));
  }

  @Override
  public Optional<Task> task(String host, Stage stage) {
    if (stage == Stage.TOKENS) {
      return holdersOfTokens(survey.of(host));
    }
    return Optional.ofNullable(keys.get(host))
        .flatMap(key ->
            headline(stage)
                .map(headline ->
                    new Task(
                        headline,
                        List.of(encrypts() || stage == Stage.USE ? key.path() : key.publicPath()),
                        List.of(),
                        API_SERVER,
                        stage.round() < 3 && !key.shown().contains(stage))));
  }

  private Optional<String> headline(Stage stage) {
    return switch (stage) {
      case TRUST ->
          Optional.of(encrypts() ? "decrypt with both keys" : "accept tokens signed by either key");
      case USE ->
          Optional.of((encrypts() ? "encrypt with " : "sign with ") + rotation.keptInWords());
      case DROP -> Optional.of("drop " + rotation.droppedInWords());
      case RENAME -> Optional.of("encrypt with the new key under the old key's name");
      case TIDY -> Optional.of("drop the new key's temporary name");
      default -> Optional.empty();
    };
  }

  /// Both keep their tokens in memory, for up to a day.
  private static Optional<Task> holdersOfTokens(HostCertificates has) {
    List<String> programs = new ArrayList<>();
    if (has.isControlPlane()) {
      programs.add("kube-controller-manager");
    }
    has.node().ifPresent(_ -> programs.add(CertificateAction.Batch.KUBELET));
    return Optional.of(new CaReaders(programs, false, false))
        .filter(_ -> !programs.isEmpty())
        .map(readers -> new Task("request new tokens", List.of(), List.of(), readers, false));
  }

  @Override
  public List<TrustAction> before(Stage stage, Pair source) {
    if (encrypts()) {
      return stage == Stage.READY || stage == Stage.DROP || stage == Stage.TIDY
          ? List.of(new TrustAction.Rewrite(source, stage))
          : List.of();
    }
    // Not before: a token ends as soon as its Secret has another one.
    return stage == Stage.DROP ? List.of(new TrustAction.TokenSecrets(source)) : List.of();
  }

  @Override
  public Optional<Stage> podsAfter() {
    return Optional.of(Stage.TOKENS).filter(stages()::contains);
  }

  @Override
  public List<Note> beforeTheEnd() {
    if (encrypts()) {
      return List.of(
          new Note(
              "older etcd snapshots need the key that will be dropped. --finish leaves a"
                  + " timestamped copy of the file with both keys next to it: keep that with the"
                  + " snapshots. A new snapshot also has old values until etcd is compacted and"
                  + " defragmented"),
          new Note(
              "Kubespray takes the key from the control planes of its run, unless"
                  + " kube_encrypt_token is passed with -e. After --finish, put the new key there and in"
                  + " credentials/kube_encrypt_token.creds: with the old one, no Secret could be read",
              List.of(),
              Next.on(
                      keys.firstKey(),
                      "sed -n 's/.*secret: //p' "
                          + Shell.word(keys.firstEntry().getValue().path())
                          + " | head -n 1 | base64 -d")
                  .as("after --finish: prints it")));
    }
    return List.of(
        new Note(
            "--finish invalidates all tokens signed by %s, including those from `kubectl create token`. Anything that validates tokens outside the cluster needs the other public key before that"
                    .formatted(rotation.droppedInWords())
                + (tokenSecrets.isEmpty()
                    ? ""
                    : ". It gives these Secrets new tokens, which their users must fetch; a Secret that is"
                        + " created after round 2 keeps its token: "
                        + Many.names(tokenSecrets))));
  }
}
