package io.kubegraft.plan.upgrade;

import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Minor;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.util.List;
import java.util.Optional;

/// Which file of a companion's release is taken where the usual one will not do. A folder need not
/// have it: the companion then stays as it is.
public record CompanionChoice(UpgradeFindings found) {
  /// The static archive of containerd, where the host's glibc is too old for the usual one.
  CompanionFile programs(
      Companion companion, Version version, Architecture machine, KubeletSetup host) {
    CompanionFile usual = CompanionFile.programs(companion, version);
    return lacksGlibc(usual, machine, host).isPresent()
        ? CompanionFile.staticContainerd(version)
        : usual;
  }

  /// The glibc that a host lacks for these programs, if the folder has no static ones either.
  Optional<Minor> obstacle(
      Companion companion, Version version, Architecture machine, KubeletSetup host) {
    return lacksGlibc(CompanionFile.programs(companion, version), machine, host)
        .filter(_ -> found.stored(CompanionFile.staticContainerd(version), machine).isEmpty());
  }

  private Optional<Minor> lacksGlibc(CompanionFile file, Architecture machine, KubeletSetup host) {
    return found
        .stored(file, machine)
        .flatMap(stored -> found.verdicts().lacksGlibc(stored.shown(), host.glibc()));
  }

  /// The newer CoreDNS that the folder has in the place of this one.
  Optional<StoredCompanion> insteadOf(CompanionFile dns) {
    return found.companions().stream()
        .filter(it ->
            it.file().companion() == Companion.COREDNS
                && it.file().version().compareTo(dns.version()) > 0)
        .filter(it -> found.stored(dns, it.architecture()).isEmpty())
        .findFirst();
  }

  /// Files without which a plan is made, and something may stay behind.
  public List<Lacking> wished(UpgradeRequest wanted) {
    return found.companions().stream()
        .flatMap(stored ->
            wished(stored, wanted)
                .filter(file -> found.stored(file, stored.architecture()).isEmpty())
                .map(file -> new Lacking(List.of(), List.of(file), List.of(stored.architecture())))
                .stream())
        .distinct()
        .toList();
  }

  private Optional<CompanionFile> wished(StoredCompanion stored, UpgradeRequest wanted) {
    if (stored.file().companion() == Companion.COREDNS) {
      return wanted
          .companions()
          .dns(wanted.to().minor())
          .map(version -> CompanionFile.image(Companion.COREDNS, version));
    }
    return found.kubelets().values().stream()
        .filter(host -> lacksGlibc(stored.file(), stored.architecture(), host).isPresent())
        .findAny()
        .map(_ -> CompanionFile.staticContainerd(stored.file().version()));
  }
}
