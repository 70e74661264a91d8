package io.kubegraft.operation.upgrade;

import io.kubegraft.inventory.ClusterSpec;
import io.kubegraft.operation.fetch.ArtifactSource;
import io.kubegraft.operation.fetch.AskedRelease;
import io.kubegraft.operation.fetch.Downloads;
import io.kubegraft.plan.step.CompanionAction;
import io.kubegraft.plan.upgrade.CompanionChoice;
import io.kubegraft.plan.upgrade.Lacking;
import io.kubegraft.plan.upgrade.Upgrade;
import io.kubegraft.plan.upgrade.UpgradeFindings;
import io.kubegraft.plan.upgrade.UpgradeRequest;
import io.kubegraft.plan.upgrade.WantedVersion;
import io.kubegraft.problem.Next;
import io.kubegraft.release.Companion;
import io.kubegraft.release.Trouble;
import io.kubegraft.release.TroubleException;
import io.kubegraft.release.Version;
import io.kubegraft.session.InputException;
import io.kubegraft.session.RefusedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The releases of an upgrade without `--artifacts`: what its way needs is downloaded, once.
public record ReleaseCache(Downloads downloads) {
  /// `$XDG_CACHE_HOME/kubegraft/releases`, or the same in `~/.cache`.
  public static Path folder(Map<String, String> environment) {
    return Stream.concat(
            Stream.of(environment.getOrDefault("XDG_CACHE_HOME", "")),
            Stream.of(environment.getOrDefault("HOME", ""), System.getProperty("user.home", ""))
                .filter(home -> !home.isEmpty())
                .map(home -> home + "/.cache"))
        .filter(path -> path.startsWith("/"))
        .findFirst()
        .map(path -> Path.of(path, "kubegraft", "releases"))
        .orElseThrow(() ->
            new InputException(
                "there is no cache directory for releases: neither XDG_CACHE_HOME nor HOME is set",
                Next.here("export XDG_CACHE_HOME=/some/directory").thenApply()));
  }

  /// A minor version means its newest release, not the one that was downloaded last month.
  WantedVersion exact(WantedVersion wanted) {
    try {
      return new WantedVersion(
          wanted.minor(), Optional.of(downloads.versions(List.of(asked(wanted))).getFirst()));
    } catch (TroubleException e) {
      throw refused(List.of(e.trouble()), Stream.empty());
    }
  }

  private static AskedRelease asked(WantedVersion wanted) {
    return wanted
        .exactly()
        .<AskedRelease>map(AskedRelease.Exactly::new)
        .orElse(new AskedRelease.Newest(wanted.minor()));
  }

  /// Fetches until the plan lacks nothing: which companions it needs is known only with the
  /// releases of Kubernetes. What it can do without is asked for once; the plan names what is
  /// absent.
  ///
  /// @param looking at the folder as it is then
  UpgradeFindings filled(
      ClusterSpec spec, UpgradeRequest wanted, Supplier<UpgradeFindings> looking) {
    Set<Lacking> needed = new HashSet<>();
    Set<Lacking> asked = new HashSet<>();
    while (true) {
      UpgradeFindings found = looking.get();
      Optional<Lacking> lacking = Upgrade.plan(spec, found, wanted).lacking().filter(needed::add);
      if (lacking.isPresent()) {
        fill(lacking.get());
        continue;
      }
      List<Lacking> wished =
          new CompanionChoice(found).wished(wanted).stream().filter(asked::add).toList();
      if (wished.isEmpty()) {
        return found;
      }
      wished.forEach(it -> downloads.companions(it.companions(), it.machines()));
    }
  }

  /// @throws RefusedException if something can't be had
  void fill(Lacking lacking) {
    List<Trouble> troubles = new ArrayList<>();
    List<Companion> missing = new ArrayList<>();
    try {
      List<Version> versions =
          downloads.versions(lacking.releases().stream().map(ReleaseCache::asked).toList());
      if (!versions.isEmpty()) {
        downloads
            .releases(versions, lacking.machines())
            .forEach(result -> troubles.addAll(result.troubles()));
      }
      downloads
          .companions(lacking.companions(), lacking.machines())
          .forEach(got ->
              got.trouble()
                  .ifPresent(trouble -> {
                    troubles.add(trouble);
                    missing.add(got.file().companion());
                  }));
    } catch (TroubleException e) {
      troubles.add(e.trouble());
    }
    if (!troubles.isEmpty()) {
      throw refused(troubles.stream().distinct().toList(), missing.stream());
    }
  }

  private RefusedException refused(List<Trouble> troubles, Stream<Companion> missing) {
    return downloads.refused(
        troubles,
        Next.all(missing.distinct().map(CompanionAction::keep)).then(ArtifactSource.OFFLINE));
  }
}
