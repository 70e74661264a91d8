package io.kubegraft.graft.image;

import io.kubegraft.graft.copy.SteadyWrites;
import io.kubegraft.graft.step.Work;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The kubelet's images in a host's containerd, through its own `ctr`.
record ImageStore(Host host, String platform) {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String CTR = "ctr -n k8s.io images ";

  private static final Duration TO_UNPACK = Duration.ofHours(1);

  /// ctr's default snapshotter does not work on every file system, and the runtime may use another.
  /// Another process, such as a scanner, can also hold its temporary mount for a moment.
  private static final Pattern SNAPSHOTTER_ERROR =
      Pattern.compile(
          "snapshotter not loaded|failed to unmount .*resource busy"
              + "|failed to (mount|convert whiteout) .*(invalid argument|no such device|not permitted|not supported)");

  /// Label of the images that kubegraft has pinned.
  private static final String PINNED = "io.kubegraft.pinned";

  /// By name. ctr ends badly where it can't tell of one of them, and tells of all others.
  Map<String, StoredImage> images() {
    Output output = host.run(Script.of("list images").text() + CTR + "check", LIMIT);
    if (!output.ok() && output.stdout().isBlank()) {
      throw output.failure(host.name());
    }
    return StoredImage.byName(output.stdout());
  }

  /// Of these images those that are worth a pin. They may lie unused for long, and a kubelet that
  /// is short of disk space deletes such images first; no registry may have them.
  static List<String> toPin(List<String> images) {
    return images.stream()
        .filter(image -> image.matches(".*/(kube-proxy|coredns):[^/@]+"))
        .toList();
  }

  /// Of these, by kubegraft.
  List<String> pinned(List<String> images) {
    return images.isEmpty()
        ? images
        : host.must(
                Script.of("list pinned images").text()
                    + CTR
                    + "ls -q "
                    + Shell.quote("labels.\"" + PINNED + "\""),
                LIMIT)
            .lines()
            .filter(images::contains)
            .toList();
  }

  List<String> unpinned(List<String> images) {
    List<String> pinned = pinned(images);
    return images.stream().filter(image -> !pinned.contains(image)).toList();
  }

  /// The version that was pinned before it is set free.
  void pin(String image) {
    host.must(
        Script.of("pin an image", "graft/image/pin.sh").with("image", image).with("mark", PINNED),
        LIMIT);
  }

  /// The beginning of a script that prints images as an archive; their names follow.
  ///
  /// `--local`: containerd 2 would have its daemon write the archive, and ctr, which passes it on,
  /// ends well before it has passed on all of it when whoever reads is slower.
  String exporting() {
    return Script.of("export images").text() + CTR + "export " + flags("export") + "- ";
  }

  /// What comes before {@link #exporting}, and takes its place where it can: with less work, and
  /// without the blobs that the other host has.
  static String exportingFor(ImageStore other, List<String> images) {
    String present =
        other
            .host()
            .run(Script.of("list the blobs of images").then("ctr -n k8s.io content ls -q"), LIMIT)
            .stdout();
    return Script.of("export images", "graft/image/export.sh")
        .with("present", present)
        .arguments(images)
        .then("export_blobs \"$@\"")
        .text();
  }

  /// A script that takes an archive in, and reads to the end of its input. {@link #unpack} follows.
  ///
  /// `--platform`: containerd 1 would also look for what of an image is for like processors (386
  /// beside amd64), which no archive of one platform has.
  String importing() {
    return Script.of("import images").text()
        + SteadyWrites.during(
            CTR + "import " + flags("import") + "--no-unpack - && cat >/dev/null");
  }

  /// Unpacks several images at once, the largest first. An import would unpack them in sequence, on
  /// one CPU.
  ///
  /// @return a remark for the step's result; empty if all are unpacked
  String unpack(List<String> names, Work.Progress progress) {
    List<String> digests = packed(names, images());
    if (digests.isEmpty()) {
      return "";
    }
    progress.at("unpacking images");
    Output output =
        host.run(
            Script.of("unpack images", "graft/image/unpack.sh")
                .arguments(digests)
                .then(SteadyWrites.during("unpack \"$@\"")),
            TO_UNPACK);
    if (!output.ok() && !onlySnapshotterErrors(output.stderr())) {
      throw output.failure(host.name());
    }
    return output.ok()
        ? ""
        : "; containerd will unpack them on first use: " + Reason.of(output.failure(host.name()));
  }

  /// Parallel unpacks share one stderr, where ctr also logs warnings. Each failure is one line,
  /// from ctr or, if ctr was killed, from xargs.
  private static boolean onlySnapshotterErrors(String stderr) {
    List<String> errors =
        stderr
            .lines()
            .filter(line -> line.startsWith("ctr: ") || line.startsWith("xargs: "))
            .toList();
    return !errors.isEmpty() && errors.stream().allMatch(SNAPSHOTTER_ERROR.asPredicate());
  }

  /// The digests of those that are complete but not unpacked, as after a killed run.
  static List<String> packed(List<String> names, Map<String, StoredImage> present) {
    return names.stream()
        .flatMap(name -> Stream.ofNullable(present.get(name)))
        .filter(image -> image.whole() && !image.unpacked())
        .sorted(Comparator.comparingLong(StoredImage::bytes).reversed())
        .map(StoredImage::digest)
        .distinct()
        .toList();
  }

  private String flags(String command) {
    String help =
        host.run(Script.of("read the options of ctr").text() + CTR + command + " --help", LIMIT)
            .stdout();
    return Stream.of("--platform", "--local")
        .filter(flag -> help.lines().anyMatch(line -> line.strip().startsWith(flag + " ")))
        .map(flag -> flag.equals("--platform") ? flag + " " + Shell.quote(platform) : flag)
        .map(flag -> flag + " ")
        .collect(Collectors.joining());
  }
}
