package io.kubegraft.plan.upgrade;

import io.kubegraft.inventory.HostSpec;
import io.kubegraft.plan.step.Refusal;
import io.kubegraft.plan.upgrade.UpgradePath.Pass;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.Minor;
import io.kubegraft.release.Release;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Has the folder of releases all that the way needs, and is it whole?
public record Supplies(UpgradeFindings found, UpgradeRequest wanted, LiveHosts hosts) {
  /// @param needed minor versions on the way
  /// @param releases what is there of each
  /// @param newest of the API servers
  public Optional<Lacking> releases(
      List<Minor> needed, Map<Minor, Version> releases, Version newest) {
    List<WantedVersion> missing =
        needed.stream()
            .flatMap(minor -> Stream.of(minor, UpgradePath.kubeadm(minor)))
            .distinct()
            .filter(minor ->
                Optional.ofNullable(releases.get(minor))
                    // What runs already is not taken back unasked.
                    .filter(it ->
                        !it.minor().equals(newest.minor())
                            || it.compareTo(newest) >= 0
                            || wanted.to().takesBack(newest))
                    .isEmpty())
            .map(wanted.to()::onTheWay)
            .toList();
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(new Lacking(missing, List.of(), List.copyOf(hosts.machines())));
  }

  public Optional<Lacking> companions(List<Pass> passes, CompanionWay way) {
    Set<CompanionFile> files = new LinkedHashSet<>();
    List<Architecture> machines = new ArrayList<>();
    for (Pass pass : passes) {
      for (HostSpec host : hosts.withMembers()) {
        for (CompanionFile file : way.needs(pass.version(), host)) {
          hosts
              .architecture(host)
              .filter(machine -> found.stored(file, machine).isEmpty())
              .ifPresent(machine -> {
                files.add(file);
                machines.add(machine);
              });
        }
      }
    }
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(new Lacking(List.of(), List.copyOf(files), machines));
  }

  /// @param from the oldest API server
  public Refusal refusal(Lacking lacking, Version from) {
    List<String> releases = lacking.releases().stream().map(WantedVersion::toString).toList();
    String kept =
        lacking.companions().stream()
            .map(CompanionFile::companion)
            .distinct()
            .map(Companion::toString)
            .collect(Collectors.joining(","));
    return new Refusal(
        Code.UPGRADE_REFUSED,
        "the upgrade from %s to %s needs releases that are not in %s: %s"
            .formatted(
                from,
                wanted.to(),
                wanted.folder(),
                Stream.concat(
                        releases.stream(),
                        lacking.companions().stream().map(CompanionFile::toString))
                    .collect(Collectors.joining(", "))),
        fetch(releases.isEmpty() ? List.of(wanted.to().toString()) : releases, lacking.machines())
            .then(fromNode(lacking, from))
            .thenApply()
            .then(
                wanted.to().isContinued() && !releases.isEmpty()
                    ? Next.words(
                        "or name another patch release with --to: the control planes get it too")
                    : Next.none())
            .then(
                kept.isEmpty()
                    ? Next.none()
                    : Next.applyWith("--keep " + kept).as("or without upgrading these")));
  }

  /// Where the control planes have arrived, and only other nodes are behind.
  private Next fromNode(Lacking lacking, Version from) {
    LiveVersions versions = new LiveVersions(found);
    boolean runs =
        lacking.releases().size() == 1
            && wanted.to().minor().equals(from.minor())
            && lacking.releases().getFirst().minor().equals(from.minor())
            && wanted.to().exactly().orElse(from).equals(from);
    Map<Architecture, HostSpec> sources = new EnumMap<>(Architecture.class);
    hosts.all().stream()
        .filter(host -> runs && hosts.isControlPlane(host) && hosts.isReached(host))
        .filter(host -> versions.kubelet(host.nodeName()).equals(from))
        .forEach(host -> hosts.architecture(host).ifPresent(it -> sources.putIfAbsent(it, host)));
    return sources.keySet().containsAll(lacking.machines())
        ? Next.all(sources.values().stream().map(host -> fromNode(host, from)))
        : Next.none();
  }

  private Next fromNode(HostSpec host, Version version) {
    List<String> words = new ArrayList<>(List.of("fetch " + version.numbers()));
    words.add("--into " + Shell.word(wanted.folder()));
    words.add("--from-node " + Shell.word(host.name()));
    words.addAll(wanted.companions().words());
    return Next.kubegraft(String.join(" ", words)).as("or this, without internet access");
  }

  private Next fetch(List<String> versions, List<Architecture> machines) {
    return Next.here(fetchCommand(versions, machines));
  }

  String fetchCommand(List<String> versions, List<Architecture> machines) {
    return Stream.of(
            Stream.of("kubegraft fetch"),
            versions.stream(),
            Stream.of("--into " + Shell.word(wanted.folder())),
            machines.stream().map(each -> "--arch " + each),
            wanted.companions().words().stream())
        .flatMap(words -> words)
        .collect(Collectors.joining(" "));
  }

  public List<Refusal> damaged() {
    return Stream.concat(
            found.releases().stream()
                .map(release ->
                    damaged(
                        release.files().stream().map(Release.Stored::shown),
                        release.version().toString(),
                        release.architecture())),
            Stream.of(Architecture.values())
                .map(machine ->
                    damaged(
                        found.companions().stream()
                            .filter(stored -> stored.architecture() == machine)
                            .map(StoredCompanion::shown),
                        wanted.to().toString(),
                        machine)))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Refusal> damaged(Stream<String> paths, String version, Architecture machine) {
    List<String> files = paths.filter(found.verdicts().damaged()::contains).toList();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Refusal(
                Code.UPGRADE_REFUSED,
                "these files can't be read, or have a different checksum than when they were fetched: "
                    + String.join(", ", files),
                Next.here("rm " + Shell.words(files))
                    .then(fetch(List.of(version), List.of(machine)))
                    .thenApply()));
  }
}
