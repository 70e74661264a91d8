package io.kubegraft.plan.node;

import io.kubegraft.cluster.node.NodeModel;
import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.cluster.node.Site;
import io.kubegraft.plan.step.LeftOut;
import io.kubegraft.plan.step.Many;
import io.kubegraft.plan.step.Note;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What becomes of the paths in a newcomer's `kubegraft_extra_files`.
///
/// @param donor with these files among its own
record ExtraPaths(String host, List<String> paths, NodeModel donor) {
  private static final String VARIABLE = "kubegraft_extra_files";
  private static final long LARGEST = 500_000_000;

  /// The first path that can't be copied.
  Optional<LeftOut> trouble() {
    return donor.extras(paths).entrySet().stream()
        .flatMap(extra -> trouble(extra.getValue()).map(why -> out(extra.getKey(), why)).stream())
        .findFirst();
  }

  private static Optional<String> trouble(Site.Extra extra) {
    long bytes = extra.files().stream().mapToLong(ModelFile::size).sum();
    return bytes > LARGEST
        ? Optional.of("has " + Sizes.inWords(bytes) + ", more than " + Sizes.inWords(LARGEST))
        : extra.trouble();
  }

  private LeftOut out(String path, String why) {
    return new LeftOut(
        host,
        Code.HOST_NEEDS,
        "%s has %s for it, but on its donor %s this %s"
            .formatted(VARIABLE, path, donor.host(), why),
        Next.on(donor.host(), "ls -ld " + Shell.word(path))
            .then(Next.words("correct the path in " + VARIABLE + ", or remove it there"))
            .thenPlan());
  }

  List<Note> notes() {
    Map<String, Site.Extra> extras = donor.extras(paths);
    if (extras.isEmpty()) {
      return List.of();
    }
    Set<String> copied = donor.files().stream().map(ModelFile::path).collect(Collectors.toSet());
    Map<String, String> stays = new TreeMap<>();
    extras.values().forEach(extra -> stays.putAll(extra.stays()));
    stays.keySet().removeAll(copied);
    List<Note> notes = new ArrayList<>();
    if (!stays.isEmpty()) {
      notes.add(
          new Note(
              "kubegraft does not copy these files in the directories of %s from %s: %s. A key, or a"
                      .formatted(
                          VARIABLE,
                          donor.host(),
                          Many.names(
                              stays.entrySet().stream()
                                  .map(file -> file.getKey() + " (" + file.getValue() + ")")
                                  .toList()))
                  + " file that names the donor, is copied if the list has its own path"));
    }
    List<String> naming =
        extras.entrySet().stream()
            .filter(extra -> extra.getValue().namesHost())
            .map(Map.Entry::getKey)
            .filter(donor.site().paths()::contains)
            .toList();
    if (!naming.isEmpty()) {
      notes.add(
          new Note(
              "these files of %s are copied unchanged, and contain the name or address of %s: %s"
                  .formatted(VARIABLE, donor.host(), Many.names(naming))));
    }
    return notes;
  }
}
