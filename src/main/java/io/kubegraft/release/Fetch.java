package io.kubegraft.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Fetches releases to a folder. What is there already stays as it is.
public final class Fetch {
  private final ReleaseSite site;
  private final ReleaseFolder folder;
  private final Watcher watcher;

  public Fetch(ReleaseSite site, ReleaseFolder folder, Watcher watcher) {
    this.site = site;
    this.folder = folder;
    this.watcher = watcher;
  }

  /// Whoever is told meanwhile, by several threads. Files are called by their path in the folder.
  public interface Watcher {
    /// @param size of the whole file; 0 if the site does not say
    void arrived(Path file, long here, long size);

    void fetched(Path file, long size);

    /// It is tried again.
    void brokeOff(Path file, Trouble why);
  }

  /// What became of a release.
  ///
  /// @param fetched how many files are new; the others were there
  /// @param troubles of files that are missing; the release is complete if there are none
  public record Result(
      Version version,
      Architecture architecture,
      Path folder,
      int fetched,
      List<Trouble> troubles) {
    public Result {
      troubles = List.copyOf(troubles);
    }
  }

  /// @throws TroubleException before anything is fetched: there is no such version, no answer or no
  ///   room, or the folder can't be written to
  public List<Result> fetch(Collection<Version> versions, Collection<Architecture> architectures) {
    List<Wanted> wanted = Wanted.all(versions, architectures);
    Map<Wanted, Standing> before = new Inspection(site, folder).look(wanted);
    List<Standing.Missing> missing =
        before.values().stream()
            .filter(Standing.Missing.class::isInstance)
            .map(Standing.Missing.class::cast)
            .toList();
    prepare(missing);
    Map<Wanted, Standing> after = new HashMap<>(before);
    SideBySide.each(missing, this::fetched)
        .forEach((each, standing) -> after.put(each.wanted(), standing));
    List<Result> results = new ArrayList<>();
    for (Version version : versions) {
      for (Architecture architecture : architectures) {
        results.add(result(version, architecture, before, after));
      }
    }
    return results;
  }

  /// Is there room, and can it be written to?
  private void prepare(List<Standing.Missing> missing) {
    long needed = 0;
    for (Standing.Missing each : missing) {
      needed += Math.max(0, each.size() - prepare(each.wanted()));
    }
    if (needed > 0) {
      try {
        long free = Files.getFileStore(folder.root()).getUsableSpace();
        if (free < needed) {
          throw new TroubleException(new Trouble.NoRoom(folder.root(), needed, free));
        }
      } catch (IOException e) {
        throw new TroubleException(new Trouble.Unwritten(folder.root(), e));
      }
    }
  }

  /// @return how much of the file is here
  private long prepare(Wanted wanted) {
    Path place = folder.of(wanted.version(), wanted.architecture());
    try {
      Files.createDirectories(place);
      Files.delete(Files.createTempFile(place, ".", ".tmp"));
      folder.reopen(wanted.version(), wanted.architecture());
      // What has this name now is not what was published.
      Files.deleteIfExists(folder.file(wanted.version(), wanted.architecture(), wanted.file()));
      Path begun = folder.begun(wanted.version(), wanted.architecture(), wanted.file());
      return Files.exists(begun) ? Files.size(begun) : 0;
    } catch (IOException e) {
      throw new TroubleException(new Trouble.Unwritten(place, e));
    }
  }

  private Standing fetched(Standing.Missing missing) {
    Wanted wanted = missing.wanted();
    Path file = folder.file(wanted.version(), wanted.architecture(), wanted.file());
    Path name = folder.root().relativize(file);
    try {
      new Download(
              site,
              site.address(wanted.version(), wanted.architecture(), wanted.file()),
              missing.sum(),
              file)
          .run(
              here -> watcher.arrived(name, here, missing.size()),
              why -> watcher.brokeOff(name, why));
      if (!wanted.file().isImage()) {
        // Not everywhere possible, such as on a USB stick, and only needed to try it here.
        boolean _ = file.toFile().setExecutable(true, false);
      }
      watcher.fetched(name, Files.size(file));
      return new Standing.There(missing.sum());
    } catch (TroubleException e) {
      return new Standing.Unavailable(e.trouble());
    } catch (IOException e) {
      return new Standing.Unavailable(new Trouble.Unwritten(file, e));
    }
  }

  private Result result(
      Version version,
      Architecture architecture,
      Map<Wanted, Standing> before,
      Map<Wanted, Standing> after) {
    Map<ReleaseFile, Sha256> sums = new EnumMap<>(ReleaseFile.class);
    List<Trouble> troubles = new ArrayList<>();
    int fetched = 0;
    for (Wanted each : Wanted.all(version, architecture).toList()) {
      if (after.get(each) instanceof Standing.There(Sha256 sum)) {
        sums.put(each.file(), sum);
        fetched += before.get(each) instanceof Standing.Missing ? 1 : 0;
      } else if (after.get(each) instanceof Standing.Unavailable(Trouble trouble)) {
        troubles.add(trouble);
      }
    }
    Path place = folder.of(version, architecture);
    if (troubles.isEmpty()) {
      try {
        if (!isComplete(version, architecture, sums)) {
          folder.complete(version, architecture, sums);
        }
      } catch (IOException e) {
        troubles.add(new Trouble.Unwritten(place, e));
      }
    }
    return new Result(version, architecture, place, fetched, troubles);
  }

  /// A folder that is only read must not be written to.
  private boolean isComplete(
      Version version, Architecture architecture, Map<ReleaseFile, Sha256> sums)
      throws IOException {
    Optional<Release> known = folder.release(version, architecture);
    return known.isPresent()
        && known.get().files().stream()
            .allMatch(stored -> stored.sha256().equals(sums.get(stored.file())));
  }
}
