package io.kubegraft.graft.node;

import io.kubegraft.cluster.node.NodeModel.ModelFile;
import io.kubegraft.graft.copy.CopyRoutes;
import io.kubegraft.graft.copy.PresentFiles;
import io.kubegraft.graft.copy.SteadyWrites;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/// Sends a donor's programs to a newcomer as they are, in one stream. Where the first of them show
/// that the line is slow, and both hosts have a processor to spare, the rest goes compressed.
final class ProgramStream {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration TO_DISK = Duration.ofMinutes(2);

  /// Two looks at what the processors did since they started, and how many there are.
  private static final String PROCESSORS =
      """
      # measure the CPU load
      stat() { sed -n '1s/^cpu *//p' /proc/stat; }
      stat; sleep 1; stat; grep -c '^cpu[0-9]' /proc/stat
      """;

  private final CopyRoutes routes;
  private final String goods;
  private final Host from;
  private final Host to;

  /// @param goods names what all newcomers get that are like this one
  ProgramStream(CopyRoutes routes, String goods, Host from, Host to) {
    this.routes = routes;
    this.goods = goods;
    this.from = from;
    this.to = to;
  }

  void send(List<ModelFile> programs, Work.Progress progress) {
    stream(programs, progress);
    StringBuilder script = new StringBuilder("# write the binaries to disk\nset -e\n");
    // tar keeps the number of an owner that has no name. chown would clear a setuid bit.
    programs.stream()
        .filter(file -> file.mode().length() <= 3)
        .collect(
            Collectors.groupingBy(
                file -> file.owner() + ":" + file.group(),
                Collectors.mapping(ModelFile::path, Collectors.toList())))
        .forEach((owner, paths) ->
            script.append("chown %s %s\n".formatted(Shell.quote(owner), Shell.words(paths))));
    to.must(script + toDisk(programs.stream().map(ModelFile::path).toList()), TO_DISK);
  }

  /// Lines of a script, for files that were just written.
  static String toDisk(List<String> paths) {
    return paths.isEmpty()
        ? ""
        : """
        sync %1$s 2>/dev/null || sync
        if command -v restorecon >/dev/null 2>&1; then restorecon -F %1$s; fi
        """
            .formatted(Shell.words(paths));
  }

  /// Once they are there, the host may send them to others.
  void verify(List<ModelFile> programs) {
    PresentFiles present = PresentFiles.on(to, programs.stream().map(ModelFile::path).toList());
    for (ModelFile program : programs) {
      if (present.size(program.path()) != program.size() || !present.isLike(program)) {
        throw new StepException(
            Code.COPY_FAILED,
            "%s: %s %s after copying, expected %s bytes"
                .formatted(
                    to.name(), program.path(), present.inWords(program.path()), program.size()),
            Next.on(to.name(), "df -h " + Shell.word(program.path())).thenApply());
      }
    }
    routes.has(goods, to);
  }

  String inWords(List<ModelFile> programs) {
    return "binaries: "
        + programs.size()
        + routes.detour(from, to).map(why -> " (through this machine: " + why + ")").orElse("");
  }

  private void stream(List<ModelFile> programs, Work.Progress progress) {
    LinkSpeed.Trial trial = LinkSpeed.trial(programs);
    long total = bytes(programs);
    Duration took = plain(trial.first(), 0, total, progress);
    if (trial.rest().isEmpty()) {
      return;
    }
    long done = bytes(trial.first());
    if (LinkSpeed.isSlow(done, took) && hasSpare(from) && hasSpare(to)) {
      compressed(trial.rest(), progress);
    } else {
      plain(trial.rest(), done, total, progress);
    }
  }

  private static boolean hasSpare(Host host) {
    return LinkSpeed.hasSpareProcessor(host.must(PROCESSORS, LIMIT));
  }

  Duration plain(List<ModelFile> programs, long before, long total, Work.Progress progress) {
    return routes.copy(
        goods,
        from,
        "# send binaries\n" + tar(programs),
        to,
        "# receive binaries\n" + SteadyWrites.during("tar -C / -xpf - && cat >/dev/null"),
        passed -> progress.at("binaries", Math.min(before + passed, total), total));
  }

  /// A pipe's status is its last command's, so tar's goes around gzip: an archive that tar has
  /// broken off is never taken for whole.
  void compressed(List<ModelFile> programs, Work.Progress progress) {
    routes.copy(
        goods,
        from,
        "# send binaries, compressed\nexec 3>&1\nstatus=$({ {\n"
            + tar(programs)
            + "echo $? >&4\n} | gzip -1 >&3; } 4>&1)\nexit \"$status\"\n",
        to,
        "# receive binaries\n"
            + SteadyWrites.during("gzip -dc | { tar -C / -xpf - && cat >/dev/null; }"),
        passed -> progress.at("binaries, compressed", passed, 0));
  }

  private static String tar(List<ModelFile> programs) {
    StringBuilder list = new StringBuilder();
    programs.forEach(file -> list.append(file.path().substring(1)).append('\n'));
    return "tar -C / -h --no-recursion -cf - -T /dev/stdin <<'LIST'\n" + list + "LIST\n";
  }

  private static long bytes(List<ModelFile> programs) {
    return programs.stream().mapToLong(ModelFile::size).sum();
  }
}
