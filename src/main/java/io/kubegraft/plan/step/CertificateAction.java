package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.BY_THE_COORDINATOR;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Lane.PROXIES;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.cluster.certificates.CertificateUse;
import io.kubegraft.plan.step.Disruption.Restarts;
import io.kubegraft.plan.step.Effect.Repairs;
import io.kubegraft.problem.Code;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a step does to certificates. Each needs hosts alone: there may be no API to ask.
public sealed interface CertificateAction extends Action {
  /// A certificate that is made anew, with a new key and the names that it has.
  ///
  /// @param signer empty for one that signs itself, and for an answer
  /// @param days for which it is valid
  /// @param answer what a CA elsewhere has signed: PEM in base64
  record Item(
      CertificateUse use,
      String path,
      Optional<Signer> signer,
      long days,
      Optional<String> answer) {
    public Item(CertificateUse use, String path, Optional<Signer> signer, long days) {
      this(use, path, signer, days, Optional.empty());
    }

    String inWords() {
      return path
          + (answer.isPresent() ? ", signed by its external CA" : ", for " + days + " days");
    }
  }

  /// A CA's certificate that lasts longer than its copies.
  ///
  /// @param publicKey a digest of it
  /// @param host which has it in the file `path`
  record Longer(String publicKey, String host, String path) {}

  /// @param key path of the CA's key there
  record Signer(String host, String key) {}

  /// What is renewed together on one host.
  ///
  /// @param restarts static pods, and `kubelet`
  /// @param worker empty for a control plane or an etcd host
  record Batch(List<Item> items, List<String> restarts, Optional<Worker> worker) {
    public static final String KUBELET = Restarts.KUBELET;

    public Batch {
      items = List.copyOf(items);
      restarts = List.copyOf(restarts);
    }

    /// Without certificates.
    public static Batch restarting(List<String> restarts) {
      return new Batch(List.of(), restarts, Optional.empty());
    }

    public Batch withRestarts(List<String> others) {
      return new Batch(items, others, worker);
    }

    public boolean has(CertificateUse use) {
      return items.stream().anyMatch(item -> item.use() == use);
    }

    public boolean isEmpty() {
      return items.isEmpty() && restarts.isEmpty();
    }

    public Disruption disruption(String host) {
      return restarts.isEmpty() ? Disruption.none() : new Restarts(restarts, host);
    }

    List<String> inWords() {
      return Stream.concat(
              Stream.of(items.size())
                  .filter(count -> count > 0)
                  .map(count -> "renew " + count + (count == 1 ? " certificate" : " certificates")),
              restarts.stream().map(program -> "restart " + program))
          .toList();
    }

    Stream<String> signers() {
      return items.stream().flatMap(item -> item.signer().stream()).map(Signer::host).distinct();
    }
  }

  /// A step that puts a batch in place.
  sealed interface Installing extends CertificateAction {
    Batch batch();

    @Override
    default String headline() {
      return String.join(", ", batch().inWords());
    }

    @Override
    default List<String> details() {
      return batch().items().stream().map(Item::inWords).toList();
    }

    @Override
    default String inWords() {
      return headline() + (batch().items().isEmpty() ? "" : ": " + String.join("; ", details()));
    }

    @Override
    default List<PlannedFile> writes() {
      return batch().items().stream()
          .map(item ->
              new PlannedFile(item.path(), "kubegraft", "with a key generated on the host", 0))
          .toList();
    }
  }

  /// Installs and proves them. What is not proven is taken back.
  ///
  /// @param through control planes, of which any one tells of leases
  /// @param core whether its host is a control plane or a member of etcd
  record Renew(Batch batch, List<String> through, boolean core) implements Installing {
    public Renew {
      through = List.copyOf(through);
    }

    /// After a host that could not be revived.
    @Override
    public boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }

    /// No server restarts, so another one that is down is no reason to let these expire.
    @Override
    public Handling handling() {
      boolean quiet = !core && batch.restarts().isEmpty();
      return new Handling(
          "renew",
          quiet ? OPEN : PROXIES,
          quiet ? IF_IT_DISRUPTS : BY_THE_COORDINATOR,
          core ? WITH_WATCH : WITHOUT_WATCH,
          CHANGES_HOST,
          List.of());
    }

    @Override
    public List<String> others() {
      return Stream.concat(batch.signers(), through.stream()).distinct().toList();
    }
  }

  /// For a new loopback certificate.
  record RestartApiServer() implements CertificateAction {
    @Override
    public Handling handling() {
      return new Handling(
          "loopback", ALONE, IF_IT_DISRUPTS_WITH_PATIENCE, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "restart kube-apiserver";
    }
  }

  /// Of a cluster that is down. Other hosts give the order only: one that fails keeps none down.
  sealed interface Reviving extends CertificateAction {
    @Override
    default boolean setsAside(Code failure) {
      return true;
    }

    @Override
    default boolean takesTurn(boolean ofSameHost) {
      return !ofSameHost;
    }
  }

  /// Installs them, and waits for nothing.
  record Install(Batch batch) implements Installing, Reviving {
    @Override
    public Handling handling() {
      return new Handling(
          "revive", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of(new Repairs()));
    }

    @Override
    public List<String> others() {
      return batch.signers().toList();
    }
  }

  /// Waits until what was installed is in use, and deletes the old files.
  ///
  /// @param through control planes, of which any one tells of leases
  record Prove(Batch batch, List<String> through) implements Reviving {
    public Prove {
      through = List.copyOf(through);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "prove", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of(new Repairs()));
    }

    @Override
    public String inWords() {
      return "wait until the new certificates work, then delete the old ones";
    }

    @Override
    public List<String> others() {
      return through;
    }
  }

  /// Gives a CA a new certificate with the same key, on a host that has that key.
  record Extend(Longer ca, String key, long days) implements CertificateAction {
    @Override
    public Handling handling() {
      return new Handling(
          "extend-ca", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "reissue %s with the same key, for %d days".formatted(ca.path(), days);
    }

    @Override
    public List<PlannedFile> writes() {
      return List.of(new PlannedFile(ca.path(), "kubegraft", "with a later expiry date", 0));
    }
  }

  /// Replaces the copies of CAs that have expired, restarts their readers and waits for nothing.
  record Rescue(List<Longer> cas, List<String> files, CaReaders readers) implements Reviving {
    public Rescue {
      cas = List.copyOf(cas);
      files = List.copyOf(files);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "revive-ca", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of(new Repairs()));
    }

    @Override
    public String inWords() {
      return "replace the expired CA in " + String.join(", ", files) + readers.inWords();
    }

    @Override
    public List<String> others() {
      return cas.stream().map(Longer::host).distinct().toList();
    }

    @Override
    public List<PlannedFile> writes() {
      return files.stream().map(path -> new PlannedFile(path, "kubegraft", "its CA", 0)).toList();
    }
  }

  /// Makes a key that waits on the host, and writes the request for it where kubegraft runs.
  ///
  /// @param subject that the request has, for the operator to check
  /// @param ca a digest of the public key of the CA that has signed the old certificate
  /// @param worker empty for a control plane or an etcd host
  record Ask(
      CertificateUse use,
      String path,
      String file,
      String subject,
      String ca,
      Optional<Worker> worker)
      implements CertificateAction {
    @Override
    public Handling handling() {
      return new Handling("request", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "generate a key for %s, and write the signing request %s (%s)"
          .formatted(path, file, subject);
    }
  }
}
