package io.kubegraft.graft.certificates;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.graft.step.ManagedFile;
import io.kubegraft.graft.step.Waiting;
import io.kubegraft.graft.step.Work.Progress;
import io.kubegraft.observe.LiveCluster;
import io.kubegraft.observe.api.AccountTokens;
import io.kubegraft.observe.host.EncryptionFile;
import io.kubegraft.plan.step.TrustAction.Pair;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One API server in a stage of the rotation of a key that all of them share. If it does not come
/// up, the file of the stage before comes back: all others can live with that.
record KeyTurn(Host host, Pair own, Stage stage, Rotation rotation, ServerRestart servers) {

  private static final Pattern PUBLIC =
      Pattern.compile("-----BEGIN PUBLIC KEY-----([^-]+)-----END PUBLIC KEY-----\\R?");

  void run(Progress progress) {
    TrustFiles files = new TrustFiles(host);
    Consumer<Progress> all = servers.gate().get();
    all.accept(progress);
    boolean encrypts = rotation.what() == Rotated.ENCRYPTION_KEY;
    ManagedFile file =
        new ManagedFile(
            host, encrypts || stage == Stage.USE ? own.key() : own.path(), Code.ROTATION);
    if (encrypts && stage == Stage.DROP && !file.isLoadDue()) {
      file.backUp();
    }
    file.change(
        encrypts ? ofEncryption(files) : ofAccounts(files),
        () -> {
          servers.apiServer(progress);
          if (!encrypts) {
            awaitKeys(files, progress);
          }
        });
    all.accept(progress);
  }

  static EncryptionFile original(TrustFiles files, Pair own, Rotation rotation) {
    return EncryptionFile.of(files.text(own.key() + rotation.what().from()));
  }

  private String ofEncryption(TrustFiles files) {
    String secret = files.text(own.key() + rotation.what().to()).strip();
    try {
      EncryptionFile before = original(files, own, rotation);
      before.demandOwn(files.text(own.key()), rotation, secret);
      return before.at(stage, rotation, secret);
    } catch (IllegalArgumentException e) {
      throw files.failure(Code.ROTATION, own.key() + " " + e.getMessage());
    }
  }

  private String ofAccounts(TrustFiles files) {
    if (stage == Stage.USE) {
      return files.text(own.key() + rotation.kept());
    }
    return publicKeys(
        files.text(own.path()),
        files.text(own.path() + rotation.kept()),
        stage == Stage.DROP
            ? Optional.of(files.text(own.path() + rotation.dropped()))
            : Optional.empty());
  }

  /// Other keys of the file stay.
  static String publicKeys(String text, String kept, Optional<String> dropped) {
    String rest =
        PUBLIC
            .matcher(text)
            .replaceAll(block ->
                dropped.filter(it -> id(it).equals(id(block.group()))).isPresent()
                    ? ""
                    : Matcher.quoteReplacement(block.group()));
    return PUBLIC.matcher(rest).results().anyMatch(block -> id(block.group()).equals(id(kept)))
        ? rest
        : (rest.isBlank() ? "" : rest.stripTrailing() + "\n") + kept;
  }

  /// Of the first public key of a PEM text.
  static String id(String pem) {
    return AccountTokens.keyId(
        Base64.getMimeDecoder()
            .decode(PUBLIC.matcher(pem).results().findFirst().orElseThrow().group(1)));
  }

  private void awaitKeys(TrustFiles files, Progress progress) {
    String kept = id(files.text(own.path() + rotation.kept()));
    String dropped = id(files.text(own.path() + rotation.dropped()));
    try (LiveCluster cluster = LiveCluster.on(host)) {
      AccountTokens tokens = cluster.api().accountTokens();
      new Waiting(Duration.ofSeconds(30), Duration.ofMillis(500), progress)
          .until(
              () -> {
                List<String> accepted = tokens.accepted();
                boolean right =
                    accepted.contains(kept)
                        && accepted.contains(dropped) == (stage != Stage.DROP)
                        && (stage == Stage.TRUST || tokens.signing().equals(kept));
                return right
                    ? Optional.empty()
                    : Optional.of(
                        host.name()
                            + ": its API server does not sign or accept tokens as configured");
              },
              Code.ROTATION,
              Next.kubectl("get --raw /openid/v1/jwks").thenApply());
    }
  }
}
