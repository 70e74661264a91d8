package io.kubegraft.release;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares a folder with what the site publishes. Changes nothing.
record Inspection(ReleaseSite site, ReleaseFolder folder) {
  /// @throws TroubleException if the site does not answer, or knows one of the versions not at all
  Map<Wanted, Standing> look(List<Wanted> wanted) {
    Map<Wanted, Standing> seen = new LinkedHashMap<>();
    // One file first: a site that does not answer is not asked for all of them.
    Standing first = look(wanted.getFirst());
    if (first instanceof Standing.Unavailable(Trouble.NoAnswer trouble)) {
      throw new TroubleException(trouble);
    }
    seen.put(wanted.getFirst(), first);
    seen.putAll(SideBySide.each(wanted.subList(1, wanted.size()), this::look));
    for (Wanted each : wanted) {
      if (Wanted.all(each.version(), each.architecture())
          .allMatch(file -> isUnknown(seen.getOrDefault(file, first)))) {
        throw new TroubleException(
            new Trouble.NoSuchVersion(
                each.version().toString(),
                site.address(each.version(), each.architecture(), each.file())));
      }
    }
    return seen;
  }

  private static boolean isUnknown(Standing standing) {
    return standing instanceof Standing.Unavailable(Trouble.Status(URI _, int status))
        && status == ReleaseSite.NOT_FOUND;
  }

  private Standing look(Wanted wanted) {
    URI address = site.address(wanted.version(), wanted.architecture(), wanted.file());
    Path file = folder.file(wanted.version(), wanted.architecture(), wanted.file());
    try {
      Sha256 sum = site.checksum(address);
      return Files.isRegularFile(file) && Sha256.of(file).equals(sum)
          ? new Standing.There(sum)
          : new Standing.Missing(wanted, sum, site.size(address).orElse(0));
    } catch (TroubleException e) {
      return new Standing.Unavailable(e.trouble());
    } catch (IOException e) {
      return new Standing.Unavailable(new Trouble.Unwritten(file, e));
    }
  }
}
