package io.kubegraft.plan.etcd;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Minor;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Whether the control planes as they are today can work with a backup's data.
///
/// @param accepted keys that may have been rotated since (`--accept-rotated`)
public record BackupFit(BackupContents backup, Set<Rotated> accepted) {
  public static final Note REVISION_UNKNOWN =
      new Note(
          "no member reports the latest revision. If the cluster was already restored since"
              + " this backup, clients may have seen a higher revision than it gets now: in that"
              + " case, restart all pods that watch the API");

  public List<Refusal> refusals(Collection<ControlPlaneKeys> planes) {
    return planes.stream().flatMap(plane -> refusals(plane).stream()).distinct().toList();
  }

  private List<Refusal> refusals(ControlPlaneKeys plane) {
    List<Rotated> changed = Stream.of(Rotated.values()).filter(key -> differs(key, plane)).toList();
    // Nothing in etcd's data depends on etcd's own CA.
    List<Rotated> open =
        changed.stream().filter(key -> key != Rotated.ETCD_CA && !accepted.contains(key)).toList();
    if (open.containsAll(List.of(Rotated.CA, Rotated.SERVICE_ACCOUNT_KEY))) {
      return List.of(
          new Refusal(
              Code.RESTORE,
              "%s is from another cluster (%s on %s): it has a different CA and service account key"
                  .formatted(
                      backup.file(),
                      backup.manifest().cluster(),
                      Many.names(backup.manifest().hosts())),
              Next.words(
                  "use a backup of this cluster, or that cluster's inventory. Only if you have rotated"
                      + " both keys since, name each with --accept-rotated")));
    }
    return Stream.concat(
            newer("Kubernetes", backup.manifest().kubernetes(), plane.kubernetes()).stream(),
            open.stream().map(this::rotated))
        .toList();
  }

  /// More encryption keys than then do no harm.
  public boolean differs(Rotated key, ControlPlaneKeys plane) {
    List<String> then = backup.manifest().keys().getOrDefault(key.id(), List.of());
    List<String> now = plane.digests().getOrDefault(key.id(), List.of());
    return key == Rotated.ENCRYPTION_KEY ? !now.containsAll(then) : !now.equals(then);
  }

  private Refusal rotated(Rotated key) {
    return new Refusal(
        Code.RESTORE,
        "%s is from before the %s was changed: %s"
            .formatted(backup.file(), key.inWords(), consequence(key)),
        Next.words("use a newer backup, if there is one")
            .then(
                Next.applyWith("--accept-rotated " + key.id())
                    .as("or this, if you will fix that manually")));
  }

  private static String consequence(Rotated key) {
    return switch (key) {
      case CA, ETCD_CA, FRONT_PROXY_CA ->
          "ConfigMaps such as cluster-info and extension-apiserver-authentication get the old CA back";
      case SERVICE_ACCOUNT_KEY ->
          "the tokens in its Secrets are no longer accepted, and must be reissued";
      case ENCRYPTION_KEY ->
          "the API servers can't read its Secrets until their encryption file has the old key again, which is in the backup";
    };
  }

  /// No older program promises to read what a newer one has stored.
  public Optional<Refusal> newer(String program, String then, String now) {
    return ahead(then, now) <= 0
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.RESTORE,
                "%s is from %s %s, and the cluster runs the older %s"
                    .formatted(backup.file(), program, then, now),
                Next.words("upgrade the cluster first, or use an older backup")));
  }

  private static int ahead(String one, String other) {
    return Minor.in(one).flatMap(it -> Minor.in(other).map(it::aheadOf)).orElse(0);
  }

  public List<Note> notes(Collection<ControlPlaneKeys> planes) {
    String then = backup.manifest().kubernetes();
    Stream<Note> versions =
        planes.stream()
            .map(ControlPlaneKeys::kubernetes)
            .distinct()
            .filter(now -> !now.equals(then) || Minor.in(now).isEmpty())
            .map(now ->
                new Note(
                    Minor.in(now).isEmpty() || Minor.in(then).isEmpty()
                        ? "the API server's image has no version: check that the backup is not from a newer Kubernetes"
                        : "the backup is from Kubernetes %s. The hosts keep %s, but kubeadm-config, kube-proxy and CoreDNS revert, and need their old images. Afterwards, run `kubegraft upgrade --to %2$s`"
                            .formatted(then, now)));
    return Stream.concat(
            versions,
            accepted.stream()
                .sorted()
                .filter(key ->
                    key != Rotated.ETCD_CA
                        && planes.stream().anyMatch(plane -> differs(key, plane)))
                .map(key -> new Note(consequence(key) + " (--accept-rotated)")))
        .toList();
  }
}
