package io.kubegraft.operation.fetch;

import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Problem;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.ArtifactDirectory;
import io.kubegraft.release.CompanionFetch;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.CompanionFolder;
import io.kubegraft.release.Fetch;
import io.kubegraft.release.Mirrors;
import io.kubegraft.release.Patience;
import io.kubegraft.release.ReleaseFolder;
import io.kubegraft.release.ReleaseSite;
import io.kubegraft.release.Sites;
import io.kubegraft.release.Trouble;
import io.kubegraft.release.TroubleException;
import io.kubegraft.release.Version;
import io.kubegraft.session.InputException;
import io.kubegraft.session.RefusedException;
import io.kubegraft.view.run.TransferView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Fetches releases and companions to a folder, and shows that on standard error.
///
/// @param mend what to do about an address that is none
public record Downloads(
    Sites sites,
    Path folder,
    Map<String, String> environment,
    Patience patience,
    FetchTroubles troubles,
    Next mend) {
  /// What became of a companion's file.
  ///
  /// @param isNew whether it was downloaded now
  /// @param trouble why it is not there
  public record Got(
      CompanionFile file, Architecture architecture, boolean isNew, Optional<Trouble> trouble) {}

  /// From the mirrors that an inventory names.
  public static Downloads of(Mirrors mirrors, Path folder) {
    return new Downloads(
        mirrors.sites(),
        folder,
        System.getenv(),
        Patience.USUAL,
        new FetchTroubles(Next.apply(), Optional.empty()),
        Next.edit("the inventory", "fix dl_k8s_io_url, github_url, files_repo or kube_image_repo"));
  }

  /// @param otherwise how to continue without these files
  public RefusedException refused(List<Trouble> found, Next otherwise) {
    List<Problem> problems = troubles.problems(found);
    return new RefusedException(
        problems.getFirst().code(),
        problems.stream().map(Problem::what).collect(Collectors.joining("\n")),
        Next.all(problems.stream().map(Problem::next)).then(otherwise));
  }

  /// @throws InputException if an address is none
  public void checkAddresses() {
    List.of(sites.kubernetes(), sites.github(), sites.registry())
        .forEach(address -> site(address).close());
  }

  /// @throws TroubleException if the site knows none of one
  public List<Version> versions(List<AskedRelease> asked) {
    try (ReleaseSite site = site(sites.kubernetes())) {
      return asked.stream().map(each -> each.on(site)).distinct().toList();
    }
  }

  /// @throws TroubleException before anything is fetched
  public List<Fetch.Result> releases(
      Collection<Version> versions, Collection<Architecture> machines) {
    try (ReleaseSite site = site(sites.kubernetes())) {
      return showing(
          watcher -> new Fetch(site, new ReleaseFolder(folder), watcher).fetch(versions, machines));
    }
  }

  public <T> T showing(Function<Fetch.Watcher, T> fetching) {
    try (TransferView view = view()) {
      return fetching.apply(new Shown(view, troubles));
    }
  }

  public List<Got> companions(Collection<CompanionFile> files, Collection<Architecture> machines) {
    List<Got> all = new ArrayList<>();
    // A site that does not answer is not waited for again; by whether it is the registry.
    Map<Boolean, Trouble> silent = new HashMap<>();
    try (ReleaseSite github = site(sites.github());
        ReleaseSite registry = site(sites.registry());
        TransferView view = view()) {
      CompanionFetch fetch =
          new CompanionFetch(
              github, registry, new CompanionFolder(folder), new Shown(view, troubles));
      for (CompanionFile file : files) {
        for (Architecture machine : machines) {
          Got got =
              Optional.ofNullable(silent.get(file.isImage()))
                  .map(why -> new Got(file, machine, false, Optional.of(why)))
                  .orElseGet(() -> fetched(fetch, file, machine));
          got.trouble()
              .filter(Trouble.NoAnswer.class::isInstance)
              .ifPresent(trouble -> silent.put(file.isImage(), trouble));
          all.add(got);
        }
      }
    }
    return all;
  }

  /// @return why it could not be downloaded, if so
  List<Trouble> artifact(Artifact artifact) {
    try (ReleaseSite site = site(artifact.site())) {
      showing(watcher -> new ArtifactDirectory(folder).fetch(artifact, site, watcher));
      return List.of();
    } catch (TroubleException e) {
      return List.of(e.trouble());
    }
  }

  private static Got fetched(CompanionFetch fetch, CompanionFile file, Architecture machine) {
    try {
      return new Got(file, machine, fetch.fetch(file, machine), Optional.empty());
    } catch (TroubleException e) {
      return new Got(file, machine, false, Optional.of(e.trouble()));
    }
  }

  private ReleaseSite site(String address) {
    return ReleaseSite.at(address, environment, patience)
        .orElseThrow(() ->
            new InputException(FetchTroubles.withoutLogin(address) + " is not a valid URL", mend));
  }

  private TransferView view() {
    return TransferView.onStandardError(
        environment, "Interrupted: the same command resumes the download.");
  }

  private record Shown(TransferView view, FetchTroubles troubles) implements Fetch.Watcher {
    @Override
    public void arrived(Path file, long here, long size) {
      view.arrived(file.toString(), here, size);
    }

    @Override
    public void fetched(Path file, long size) {
      view.say(file.toString(), Sizes.inWords(size), true);
    }

    @Override
    public void brokeOff(Path file, Trouble why) {
      view.say(file.toString(), "retrying: " + troubles.brief(why), false);
    }
  }
}
