package io.kubegraft.graft.image;

import io.kubegraft.graft.copy.SteadyWrites;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.graft.step.Work;
import io.kubegraft.plan.step.Sizes;
import io.kubegraft.plan.step.UpgradeAction.ReleasedFile;
import io.kubegraft.plan.step.UpgradeAction.SendRelease;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Shell;
import io.kubegraft.release.Sha256;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/// Sends a release from this machine to a host: programs to a folder, images to its containerd,
/// under the names by which the cluster runs them.
///
/// Each file is compared with its checksum before it leaves.
public final class ReleaseSending implements Work {
  /// A slow line is no failure. {@link Host#feed} detects one that has stalled.
  private static final Duration LIMIT = Duration.ofHours(6);

  private static final Duration TO_NAME = Duration.ofMinutes(1);

  private final Host host;
  private final SendRelease action;
  private final StagedPrograms programs;
  private final ImageStore images;
  private final boolean pins;

  public ReleaseSending(Host host, SendRelease action) {
    this(host, action, true);
  }

  public ReleaseSending(Host host, SendRelease action, boolean pins) {
    this.pins = pins;
    this.host = host;
    this.action = action;
    this.programs = new StagedPrograms(host, action.version(), action.files());
    this.images = new ImageStore(host, action.platform());
  }

  @Override
  public boolean check() {
    if (!programs.missing().isEmpty()) {
      return false;
    }
    Map<String, StoredImage> stored = storedImages();
    return missingImages(stored).isEmpty()
        && ImageStore.packed(imageNames(), stored).isEmpty()
        && unpinned().isEmpty();
  }

  private List<String> unpinned() {
    return !pins ? List.of() : images.unpinned(ImageStore.toPin(imageNames()));
  }

  private Map<String, StoredImage> storedImages() {
    // A host that only runs etcd has no containerd to ask.
    return imageNames().isEmpty() ? Map.of() : images.images();
  }

  private List<ReleasedFile> missingImages(Map<String, StoredImage> there) {
    return action.files().stream()
        .filter(file ->
            file.image()
                .filter(image ->
                    Optional.ofNullable(there.get(image)).filter(StoredImage::usable).isEmpty())
                .isPresent())
        .toList();
  }

  @Override
  public String act(Progress progress) {
    List<ReleasedFile> absent = programs.missing();
    List<ReleasedFile> unknown = missingImages(storedImages());
    long total =
        absent.stream().mapToLong(ReleasedFile::bytes).sum()
            + unknown.stream().mapToLong(ReleasedFile::bytes).sum();
    long done = 0;
    for (ReleasedFile file : absent) {
      send(file, storing(file.name()), progress, done, total);
      done += file.bytes();
    }
    String importing = unknown.isEmpty() ? "" : images.importing();
    for (ReleasedFile file : unknown) {
      send(file, importing, progress, done, total);
      name(file);
      done += file.bytes();
    }
    String unpacked = imageNames().isEmpty() ? "" : images.unpack(imageNames(), progress);
    unpinned().forEach(images::pin);
    return Sizes.inWords(total) + unpacked;
  }

  private List<String> imageNames() {
    return action.files().stream().flatMap(file -> file.image().stream()).toList();
  }

  private String storing(String name) {
    return StagedPrograms.receiving("receive a binary of the release", action.version())
        .with("name", name)
        .then("cd \"$folder\" || exit")
        // Another run that still sends this program fails, and renames nothing that is half there.
        .then("rm -f \".$name.part\"*; part=.$name.part$$")
        .then(
            SteadyWrites.during(
                "cat >\"$part\" && chmod 0755 \"$part\" && mv -f \"$part\" \"$name\""))
        .text();
  }

  private void send(
      ReleasedFile file, String receiving, Progress progress, long before, long total) {
    Path path = Path.of(action.folder(), file.source()).normalize();
    try {
      if (!Sha256.of(path).toString().equals(file.sha256())) {
        throw new StepException(
            Code.COPY_FAILED,
            path + " has a different checksum than when it was fetched",
            Next.words("delete it, and run kubegraft fetch again").thenApply());
      }
      try (InputStream in =
          new Counted(
              Files.newInputStream(path),
              passed -> progress.at(file.name(), before + passed, total))) {
        Output output = host.feed(receiving, in, LIMIT);
        if (!output.ok()) {
          throw output.failure(host.name());
        }
      }
    } catch (IOException e) {
      throw new StepException(
          Code.COPY_FAILED,
          path + " can't be read: " + e.getMessage(),
          Next.here("ls -l " + Shell.word(path.toString())).thenApply(),
          e);
    }
  }

  /// Released images have the name of their registry, and their architecture in it. Registries
  /// write the version of etcd in several ways.
  private void name(ReleasedFile file) {
    String wanted = file.image().orElseThrow();
    int tag = wanted.lastIndexOf(':');
    String component = wanted.substring(wanted.lastIndexOf('/') + 1, tag);
    host.must(
        Script.of("give the image the name that the cluster knows", "graft/image/name.sh")
            .with("wanted", wanted)
            .with(
                "pattern",
                "/"
                    + component
                    + "(-[a-z0-9]+)?:v?"
                    + wanted.substring(tag + 1).replaceAll("^v|-0$", "").replace(".", "\\.")
                    + "(-0)?$"),
        TO_NAME);
  }

  @Override
  public void verify(Progress progress) {
    programs.demandAll();
    List<String> missing =
        missingImages(storedImages()).stream().flatMap(file -> file.image().stream()).toList();
    if (!missing.isEmpty()) {
      throw new StepException(
          Code.IMAGES,
          host.name() + ": images are missing: " + String.join(", ", missing),
          Next.on(host.name(), "ctr -n k8s.io images check").thenApply());
    }
  }

  /// Tells how much was read.
  private static final class Counted extends FilterInputStream {
    private final LongConsumer passed;
    private long bytes;

    Counted(InputStream in, LongConsumer passed) {
      super(in);
      this.passed = passed;
    }

    @Override
    public int read() throws IOException {
      int read = super.read();
      count(read < 0 ? 0 : 1);
      return read;
    }

    @Override
    public int read(byte[] buffer, int from, int length) throws IOException {
      int read = super.read(buffer, from, length);
      count(Math.max(0, read));
      return read;
    }

    private void count(int more) {
      bytes += more;
      passed.accept(bytes);
    }
  }
}
