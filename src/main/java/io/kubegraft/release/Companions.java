package io.kubegraft.release;

import static io.kubegraft.release.Companion.CONTAINERD;
import static io.kubegraft.release.Companion.COREDNS;
import static io.kubegraft.release.Companion.ETCD;
import static io.kubegraft.release.Companion.RUNC;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Which versions of etcd, containerd, runc and CoreDNS go with a Kubernetes, and which lie on the
/// way to them. Those of etcd, containerd and runc are the lab's, where the whole way is run.
/// CoreDNS is what Kubespray installs, and kubeadm knows: kubeadm upgrades no cluster with one that
/// it does not know.
///
/// @param kept those that stay as they are (`--keep`)
/// @param chosen the operator's patch releases in the place of ours (`--with`)
public record Companions(Set<Companion> kept, Map<Companion, Version> chosen) {
  public static final Companions USUAL = new Companions(Set.of(), Map.of());

  /// Older ones have not stored which members have a vote, and 3.6 does not start with that.
  public static final Version ETCD_BEFORE_3_6 = new Version(new Minor(3, 5), 32);

  /// @param since the first Kubernetes that it goes with
  private record Row(Companion companion, Minor since, Version version) {
    Row(Companion companion, String since, String version) {
      this(companion, Minor.parse(since).orElseThrow(), Version.parse(version).orElseThrow());
    }
  }

  /// Of each companion the oldest first.
  private static final List<Row> TABLE =
      List.of(
          new Row(ETCD, "1.27", "3.5.35"),
          new Row(ETCD, "1.35", "3.6.16"),
          new Row(CONTAINERD, "1.36", "2.2.9"),
          new Row(CONTAINERD, "1.36", "2.3.8"),
          new Row(RUNC, "1.36", "1.4.3"),
          new Row(COREDNS, "1.31", "1.11.3"),
          new Row(COREDNS, "1.33", "1.12.0"),
          new Row(COREDNS, "1.34", "1.12.1"),
          new Row(COREDNS, "1.35", "1.12.4"),
          new Row(COREDNS, "1.36", "1.14.2"),
          new Row(COREDNS, "1.37", "1.14.6"));

  /// containerd goes to its next minor version, or from one with long support (1.7, 2.0) to another
  /// (2.3).
  private static final Minor OLDEST_CONTAINERD = new Minor(1, 7);

  private static final Minor CONTAINERD_IN_TWO_STEPS = new Minor(2, 1);

  public Companions {
    kept = Set.copyOf(kept);
    chosen = Map.copyOf(chosen);
  }

  /// Minor versions of which a patch release may be chosen.
  public static List<Minor> known(Companion companion) {
    return rows(companion).map(row -> row.version().minor()).distinct().toList();
  }

  private static Stream<Row> rows(Companion companion) {
    return TABLE.stream().filter(row -> row.companion() == companion);
  }

  private List<Version> upTo(Companion companion, Minor kubernetes) {
    return rows(companion)
        .filter(row -> !kept.contains(companion) && row.since().compareTo(kubernetes) <= 0)
        .map(row ->
            Optional.ofNullable(chosen.get(companion))
                .filter(own -> own.minor().equals(row.version().minor()))
                .orElse(row.version()))
        .toList();
  }

  /// The versions that it takes, one after the other. None where it is new enough, is kept, or is
  /// too old for any of them.
  public List<Version> way(Companion companion, Version running, Minor kubernetes) {
    List<Version> ahead =
        upTo(companion, kubernetes).stream().filter(it -> it.compareTo(running) > 0).toList();
    if (ahead.isEmpty()) {
      return ahead;
    }
    List<Version> atOnce = List.of(ahead.getLast());
    return switch (companion) {
      case ETCD -> running.compareTo(ETCD_BEFORE_3_6) < 0 ? ahead : atOnce;
      case CONTAINERD -> {
        if (running.minor().compareTo(OLDEST_CONTAINERD) < 0) {
          yield List.of();
        }
        yield running.minor().equals(CONTAINERD_IN_TWO_STEPS) ? ahead : atOnce;
      }
      case RUNC, COREDNS -> atOnce;
    };
  }

  /// All that some cluster may need on its way to this Kubernetes.
  public List<CompanionFile> files(Minor kubernetes) {
    List<CompanionFile> files = new ArrayList<>();
    for (Version version : upTo(ETCD, kubernetes)) {
      files.add(CompanionFile.programs(ETCD, version));
      files.add(CompanionFile.image(ETCD, version));
    }
    for (Version version : upTo(CONTAINERD, kubernetes)) {
      files.add(CompanionFile.programs(CONTAINERD, version));
      files.add(CompanionFile.staticContainerd(version));
    }
    upTo(RUNC, kubernetes).forEach(version -> files.add(CompanionFile.programs(RUNC, version)));
    dns(kubernetes).ifPresent(version -> files.add(CompanionFile.image(COREDNS, version)));
    return files;
  }

  /// Empty if it is kept.
  public Optional<Version> dns(Minor kubernetes) {
    return upTo(COREDNS, kubernetes).reversed().stream().findFirst();
  }

  /// The newest CoreDNS that the kubeadm of that version knows: the one that it installs. Empty for
  /// a version beyond our table.
  public static Optional<Version> newestDnsOfKubeadm(Minor kubernetes) {
    if (kubernetes.equals(new Minor(1, 35))) {
      return Version.parse("1.13.1");
    }
    return USUAL
        .dns(kubernetes)
        .filter(_ -> rows(COREDNS).anyMatch(row -> row.since().compareTo(kubernetes) >= 0));
  }

  /// What is looked for in a folder: these files, and each newer CoreDNS. An earlier `fetch` put
  /// one of those there in the place of ours.
  public List<CompanionFile> sought(Minor kubernetes) {
    return Stream.concat(
            files(kubernetes).stream(),
            dns(kubernetes).stream()
                .flatMap(
                    ours -> rows(COREDNS).map(Row::version).filter(it -> it.compareTo(ours) > 0))
                .map(newer -> CompanionFile.image(COREDNS, newer)))
        .toList();
  }

  /// The options that say this.
  public List<String> words() {
    return Stream.concat(
            Stream.of(
                    kept.stream()
                        .sorted()
                        .map(Companion::toString)
                        .collect(Collectors.joining(",")))
                .filter(names -> !names.isEmpty())
                .map(names ->
                    "--keep " + (kept.size() == Companion.values().length ? "all" : names)),
            chosen.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(own -> "--with " + own.getKey() + "=" + own.getValue().numbers()))
        .toList();
  }

  /// The newest version that goes with this Kubernetes, or else the oldest in the table.
  public static Version forNewCluster(Companion companion, Minor kubernetes) {
    return USUAL.upTo(companion, kubernetes).reversed().stream()
        .findFirst()
        .orElseGet(() -> rows(companion).findFirst().orElseThrow().version());
  }

  /// The pinned patch release of a minor version.
  public static Optional<Version> pinned(Companion companion, Minor minor) {
    return rows(companion)
        .map(Row::version)
        .filter(it -> it.minor().equals(minor))
        .reduce((_, last) -> last);
  }
}
