package io.kubegraft.plan.step;

import static io.kubegraft.plan.step.Handling.Guarded.ALWAYS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS;
import static io.kubegraft.plan.step.Handling.Guarded.IF_IT_DISRUPTS_WITH_PATIENCE;
import static io.kubegraft.plan.step.Handling.Lane.ALONE;
import static io.kubegraft.plan.step.Handling.Lane.OPEN;
import static io.kubegraft.plan.step.Handling.Lane.PROXIES;
import static io.kubegraft.plan.step.Handling.Purpose.CHANGES_HOST;
import static io.kubegraft.plan.step.Handling.Watched.WITHOUT_WATCH;
import static io.kubegraft.plan.step.Handling.Watched.WITH_WATCH;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.plan.step.CertificateAction.Batch;
import io.kubegraft.plan.step.CertificateAction.Item;
import io.kubegraft.plan.step.CertificateAction.Longer;
import io.kubegraft.plan.step.Effect.AffectsAllNodes;
import io.kubegraft.plan.step.Effect.InvalidatesTokens;
import io.kubegraft.plan.step.Effect.RestartsKubelet;
import io.kubegraft.plan.step.Effect.RestartsPods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a step does to whom a cluster that works trusts: for a rotation, or for a longer CA.
public sealed interface TrustAction extends Action {

  private static List<Effect> effectsOnHost(CaReaders readers, boolean invalidatesTokens) {
    List<Effect> effects = new ArrayList<>();
    if (readers.etcd() || readers.apiServer()) {
      effects.add(new RestartsKubelet());
    }
    if (invalidatesTokens) {
      effects.add(new InvalidatesTokens());
    }
    return effects;
  }

  private static Handling.Lane lane(boolean core) {
    return core ? ALONE : PROXIES;
  }

  private static Handling.Guarded guarded(boolean core) {
    return core ? IF_IT_DISRUPTS_WITH_PATIENCE : IF_IT_DISRUPTS;
  }

  private static Handling.Watched watched(boolean core) {
    return core ? WITH_WATCH : WITHOUT_WATCH;
  }

  private static List<PlannedFile> changed(Stream<String> paths) {
    return paths.distinct().map(path -> new PlannedFile(path, "kubegraft", "changed", 0)).toList();
  }

  /// The files of what is rotated, on a host that has its key.
  ///
  /// @param path of its certificate or public half; empty if it has none
  record Pair(String host, String path, String key) {}

  /// Notes in the cluster that a rotation begins, or turns round.
  record Begin(Rotated what, boolean back) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling("rotation", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "record in ConfigMap %s that the %s %s is kept"
          .formatted(Rotation.configMap(what), back ? "old" : "new", what.inWords());
    }
  }

  /// Puts the old key and the new one beside the one in use.
  ///
  /// @param donor where they come from; the host itself if it makes the new one
  record Keys(Rotated what, Pair own, Pair donor) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling("new-key", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return (own.equals(donor)
              ? "generate a new " + what.inWords()
              : "copy the new " + what.inWords() + " from " + donor.host())
          + ", next to "
          + own.key();
    }

    @Override
    public List<String> others() {
      return List.of(donor.host());
    }

    @Override
    public List<PlannedFile> writes() {
      return changed(Stream.of(own.key() + what.from(), own.key() + what.to()));
    }
  }

  /// Looks afresh whether a stage may begin, and notes in the cluster that it has.
  ///
  /// @param hosts that are looked at
  /// @param absent workers that it goes on without
  record Gate(Rotated what, Stage stage, Pair source, List<String> hosts, List<String> absent)
      implements TrustAction {
    public Gate {
      hosts = List.copyOf(hosts);
      absent = List.copyOf(absent);
    }

    @Override
    public Handling handling() {
      return new Handling("round", OPEN, ALWAYS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return switch (stage) {
        case KEYS, TRUST -> "start round 1: everything trusts both";
        case USE -> "start round 2, if round 1 is finished everywhere";
        case TOKENS -> "continue with the token holders";
        case READY -> "check that round 2 is finished everywhere, and stop";
        case SERVE -> "start round 3; from here on, no rollback is possible";
        case DROP, TIDY ->
            "check that nothing depends on the one that will be dropped; this can't be undone";
        case RENAME -> "continue with the name that Kubespray gives the key";
        case LATE -> "record that it finished without " + Many.names(absent);
        case FORGET -> "record that it is finished everywhere";
      };
    }

    @Override
    public List<String> others() {
      return Stream.concat(Stream.of(source.host()), hosts.stream()).distinct().toList();
    }
  }

  /// Brings one host to a stage.
  ///
  /// @param source has the copies of both
  /// @param own if the host has the key
  /// @param worker empty for a control plane or an etcd host
  /// @param files that have the CA or the key
  /// @param items certificates that the CA which stays signs
  /// @param through control planes, of which any one tells of leases
  record Turn(
      Rotated what,
      Stage stage,
      String headline,
      Pair source,
      Optional<Pair> own,
      Optional<Worker> worker,
      List<String> files,
      List<Item> items,
      CaReaders readers,
      List<String> through)
      implements TrustAction {
    public Turn {
      files = List.copyOf(files);
      items = List.copyOf(items);
      through = List.copyOf(through);
    }

    public Batch batch() {
      return new Batch(items, readers.programs(), worker);
    }

    @Override
    public Handling handling() {
      boolean core = worker.isEmpty();
      return new Handling(
          stage.round() == 1 ? "trust" : stage.round() == 2 ? "use" : "drop",
          lane(core),
          guarded(core),
          watched(core),
          CHANGES_HOST,
          effectsOnHost(readers, what == Rotated.SERVICE_ACCOUNT_KEY && stage.round() == 3));
    }

    @Override
    public List<String> details() {
      return Stream.concat(files.stream(), items.stream().map(Item::inWords)).toList();
    }

    @Override
    public String inWords() {
      return headline + (details().isEmpty() ? "" : ": " + String.join("; ", details()));
    }

    @Override
    public List<String> others() {
      return Stream.of(Stream.of(source.host()), batch().signers(), through.stream())
          .flatMap(all -> all)
          .distinct()
          .toList();
    }

    @Override
    public List<PlannedFile> writes() {
      return changed(Stream.concat(files.stream(), items.stream().map(Item::path)));
    }
  }

  /// Replaces a host's copies of CAs by those that last longer.
  record Spread(
      List<Longer> cas, List<String> files, CaReaders readers, List<String> through, boolean core)
      implements TrustAction {
    public Spread {
      cas = List.copyOf(cas);
      files = List.copyOf(files);
      through = List.copyOf(through);
    }

    @Override
    public Handling handling() {
      return new Handling(
          "longer-ca",
          lane(core),
          guarded(core),
          watched(core),
          CHANGES_HOST,
          effectsOnHost(readers, false));
    }

    @Override
    public String headline() {
      return "replace each copy with the extended CA" + readers.inWords();
    }

    @Override
    public List<String> details() {
      return files;
    }

    @Override
    public String inWords() {
      return headline() + ": " + String.join("; ", files);
    }

    @Override
    public List<String> others() {
      return Stream.concat(cas.stream().map(Longer::host), through.stream()).distinct().toList();
    }

    @Override
    public List<PlannedFile> writes() {
      return changed(files.stream());
    }
  }

  /// Gives the CAs of a file of its host to aggregated servers, and the cluster's to nodes that
  /// join.
  record Publish(String path, boolean frontProxy) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling(
          "publish-ca",
          OPEN,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new AffectsAllNodes()));
    }

    @Override
    public String inWords() {
      return "write "
          + path
          + " to "
          + (frontProxy ? "" : "cluster-info and ")
          + "extension-apiserver-authentication";
    }
  }

  /// Evicts the pods that ask the API and were there before.
  ///
  /// @param what empty for a longer CA
  /// @param rootCa the file of its host that pods must get first; empty if only tokens are new
  record RestartPods(Optional<Rotated> what, String rootCa, Eviction eviction)
      implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling(
          "restart-pods",
          ALONE,
          IF_IT_DISRUPTS_WITH_PATIENCE,
          WITH_WATCH,
          CHANGES_HOST,
          List.of(new RestartsPods(eviction), new AffectsAllNodes()));
    }

    @Override
    public String inWords() {
      return "evict the pods whose service account has a role, within their disruption budgets";
    }
  }

  /// Has the tokens in Secrets signed by the key that stays.
  record TokenSecrets(Pair source) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling(
          "token-secrets", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "issue new tokens for the Secrets that have one from the key that will be dropped";
    }
  }

  /// Has every encrypted object stored with the key that writes.
  ///
  /// @param before the stage that needs it
  record Rewrite(Pair source, Stage before) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling("rewrite", ALONE, ALWAYS, WITH_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "rewrite every encrypted object, if etcd has any with another key";
    }
  }

  /// Deletes the copies that {@link Keys} has made.
  record Forget(Rotated what, Pair own) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling(
          "forget-key",
          OPEN,
          IF_IT_DISRUPTS,
          WITHOUT_WATCH,
          CHANGES_HOST,
          List.of(new Effect.PreventsRollback()));
    }

    @Override
    public String inWords() {
      return "delete the copies next to " + own.key();
    }
  }

  /// Kubespray's timer runs `kubeadm certs renew`, which must not happen during a rotation of a CA.
  record RenewalTimer(boolean suspend) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling(
          "renewal-timer", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return (suspend ? "suspend" : "resume") + " k8s-certs-renew.timer";
    }
  }

  record End(Rotated what) implements TrustAction {
    @Override
    public Handling handling() {
      return new Handling("rotated", OPEN, IF_IT_DISRUPTS, WITHOUT_WATCH, CHANGES_HOST, List.of());
    }

    @Override
    public String inWords() {
      return "delete ConfigMap " + Rotation.configMap(what);
    }
  }
}
