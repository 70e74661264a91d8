package io.kubegraft.graft.image;

import io.kubegraft.problem.Shell;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.CompanionFile;
import io.kubegraft.release.FolderImport.Source;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.Sha256;
import io.kubegraft.release.Version;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import io.kubegraft.remote.Script;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The programs and images that a node runs, in the shape in which their makers release them.
/// Nothing is left on the node.
public final class NodeRelease {
  private static final Duration TO_LOOK = Duration.ofMinutes(1);

  /// A slow line is no failure; a lost one ends the connection.
  private static final Duration LIMIT = Duration.ofHours(6);

  private record Program(String version, String path) {}

  private final Host host;
  private final Map<String, Program> programs = new HashMap<>();
  private String machine = "";
  private List<String> images = List.of();

  private NodeRelease(Host host) {
    this.host = host;
  }

  public static NodeRelease on(Host host) {
    NodeRelease node = new NodeRelease(host);
    host.must(Script.of("find the binaries of a release", "graft/image/node-programs.sh"), TO_LOOK)
        .lines()
        .map(line -> line.split(" ", 3))
        .forEach(words -> {
          if (words.length == 3) {
            node.programs.put(words[0], new Program(words[1], words[2]));
          } else if (words.length == 2 && words[0].equals("machine")) {
            node.machine = words[1];
          }
        });
    if (node.programs.containsKey("containerd")) {
      // One whose layers were discarded still runs, and can't be exported.
      node.images =
          node.store().images().entrySet().stream()
              .filter(image -> image.getValue().whole())
              .map(Map.Entry::getKey)
              .toList();
    }
    return node;
  }

  private ImageStore store() {
    return new ImageStore(host, "linux/" + machine);
  }

  public Optional<Architecture> architecture() {
    return Architecture.parse(machine);
  }

  /// Of its kubelet; empty if it has none, or no released one.
  public Optional<Version> version() {
    return Optional.ofNullable(programs.get("kubelet")).flatMap(it -> Version.parse(it.version()));
  }

  /// Empty unless the node has it, at that version.
  public Optional<Source> source(ReleaseFile file, Version version) {
    return file.isImage()
        ? image(file.program(), version.toString())
        : path(file.program(), version).map(this::file);
  }

  /// Empty unless the node has it, at that version.
  public Optional<Source> source(CompanionFile file) {
    String name = file.companion().toString();
    if (file.isImage()) {
      return file.tags().stream().flatMap(tag -> image(name, tag).stream()).findFirst();
    }
    // Whatever containerd a node has is saved as the usual archive.
    Optional<String> path = path(name, file.version()).filter(_ -> !file.isStatic());
    return switch (file.companion()) {
      case ETCD -> path.map(it -> archive(it, "etcd etcdctl etcdutl"));
      case CONTAINERD -> path.map(it -> archive(it, "containerd containerd-shim-runc-v2 ctr"));
      case RUNC, COREDNS -> path.map(this::file);
    };
  }

  private Optional<String> path(String program, Version version) {
    return Optional.ofNullable(programs.get(program))
        .filter(it -> Version.parse(it.version()).equals(Optional.of(version)))
        .map(Program::path);
  }

  private Optional<Source> image(String name, String tag) {
    return images.stream()
        .filter(image -> image.endsWith("/" + name + ":" + tag))
        .findFirst()
        .map(image -> sink -> made(store().exporting() + Shell.quote(image)).writeTo(sink));
  }

  private Source file(String path) {
    return sent("exec 4<%1$s 5<%1$s\n".formatted(Shell.quote(path)));
  }

  /// Its makers' archives have their programs in one folder.
  private Source archive(String program, String names) {
    return made(
        """
        folder=%s
        cd "${folder%%/*/*}/"
        folder=${folder%%/*}
        for name in %s; do set -- "$@" "${folder##*/}/$name"; done
        tar -chzf - "$@"\
        """
            .formatted(Shell.quote(program), names));
  }

  /// In a file without a name, which is gone when the connection is.
  private Source made(String printing) {
    return sent(
        """
        made=$(mktemp /var/lib/kubegraft.XXXXXX)
        exec 3>"$made" 4<"$made" 5<"$made"
        rm "$made"
        %s >&3
        """
            .formatted(printing));
  }

  /// @param opening opens it twice, as 4 and 5
  private Source sent(String opening) {
    return sink -> {
      Output output =
          host.download(
              "# send a file of the release\nset -e\n" + opening + "sha256sum <&4 >&2\ncat <&5\n",
              sink,
              LIMIT);
      return output
          .stderr()
          .lines()
          .filter(_ -> output.ok())
          .flatMap(line -> Sha256.parse(line.replaceFirst(" +-$", "")).stream())
          .findFirst()
          .orElseThrow(() -> output.failure(host.name()));
    };
  }
}
