package io.kubegraft.release;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/// Shows copies of a cluster's files to new programs, in a temporary folder of this machine, and
/// remembers the answers. None of them gets as far as to start.
public final class FileTrials {
  /// A kubelet lists all that is wrong with its configuration, and ends: this one always is. The
  /// others would stop one that took it.
  public static final List<String> STOPS_A_KUBELET =
      List.of(
          "--oom-score-adj=1001",
          "--cert-dir=/dev/null/kubegraft",
          "--root-dir=/dev/null/kubegraft",
          "--kubeconfig=/dev/null/kubegraft");

  private static final Pattern INVALID =
      Pattern.compile("failed to validate kubelet configuration, error: \\[?(.*?)]?, path: ");

  /// The stop, and what is said of this machine's control groups.
  private static final Pattern NOT_THE_HOSTS =
      Pattern.compile(
          "invalid configuration: oomScoreAdj \\(--oom-score-adj\\) 1001 [^,]*, inclusive"
              + "|kubelet is configured to not run on a host using cgroup v1[^,]*"
              + "|invalid configuration: singleProcessOOMKill [^,]*cgroup v1");

  private static final Pattern UNREADABLE =
      Pattern.compile(
          "(failed to (load kubelet config file|merge kubelet configs|set feature gates)"
              + "|initialize logging|unrecognized feature gate|cannot set feature gate)([^\"\\\\\\n]++|\\\\.)*+");
  private static final Pattern UNKNOWN_FIELD = Pattern.compile("unknown field \\\\*\"([^\"\\\\]+)");

  /// Without these kubeadm would look for this machine's address and runtime.
  private static final String OF_NO_HOST =
      """
      kind: InitConfiguration
      localAPIEndpoint: {advertiseAddress: 192.0.2.1}
      nodeRegistration: {name: kubegraft, criSocket: 'unix:///dev/null'}
      ---
      """;

  private final Trials trials;
  private final Map<List<Object>, Answer> answers = new HashMap<>();

  /// @param refused why it would not start, or not do what the old one does
  /// @param warnings what it would go on without
  /// @param unknown why it could not be asked
  public record Answer(List<String> refused, List<String> warnings, Optional<String> unknown) {
    private Answer(List<String> refused, List<String> warnings) {
      this(refused, warnings, Optional.empty());
    }
  }

  private interface Trial {
    Answer in(Path folder) throws IOException;
  }

  FileTrials(Trials trials) {
    this.trials = trials;
  }

  /// @param arguments of the old one, all of which the new one knows
  /// @param files `config.yaml`, and drop-ins below `config.d/`
  public Answer kubelet(Release.Stored kubelet, List<String> arguments, Map<String, String> files) {
    List<String> all = new ArrayList<>(ProgramTrial.written(arguments));
    all.removeIf(it -> it.matches("--config(-dir)?=.*"));
    if (files.containsKey("config.yaml")) {
      all.add("--config=config.yaml");
    }
    if (files.keySet().stream().anyMatch(name -> name.startsWith("config.d/"))) {
      all.add("--config-dir=config.d");
    }
    all.addAll(STOPS_A_KUBELET);
    return ask(
        List.of(kubelet, all, files),
        trials.isWhole(kubelet),
        folder -> ofKubelet(Said.by(kubelet.path(), all, filled(folder, files))));
  }

  /// Interprets the output of a kubelet that was started with [#STOPS_A_KUBELET].
  public static Answer ofKubelet(Said said) throws IOException {
    Matcher invalid = INVALID.matcher(said.text());
    Matcher unreadable = UNREADABLE.matcher(said.text());
    String why;
    if (invalid.find()) {
      why = NOT_THE_HOSTS.matcher(invalid.group(1)).replaceAll("");
    } else if (unreadable.find()) {
      why = unreadable.group();
    } else {
      throw said.notUnderstood();
    }
    why = why.replaceAll("^[, ]+|[, ]+$|, (?=,)|\\\\", "");
    return new Answer(why.isEmpty() ? List.of() : List.of(why), unknownFields(said));
  }

  private static List<String> unknownFields(Said said) {
    return UNKNOWN_FIELD
        .matcher(said.text())
        .results()
        .map(field -> "does not know " + field.group(1))
        .distinct()
        .toList();
  }

  /// `kubeadm upgrade` checks less than `config validate` does, so all that this says is a warning.
  ///
  /// @param configuration a ClusterConfiguration
  /// @param api its `apiVersion`
  public Answer kubeadm(Release.Stored kubeadm, Version version, String api, String configuration) {
    String text =
        "apiVersion: %s\n%s%s"
            .formatted(
                api,
                OF_NO_HOST,
                configuration.replaceFirst(
                    "(?m)^kubernetesVersion:.*", "kubernetesVersion: " + version));
    List<String> arguments = List.of("config", "validate", "--config=kubeadm.yaml");
    return ask(
        List.of(kubeadm, text),
        trials.isWhole(kubeadm),
        folder ->
            ofKubeadm(
                Said.by(kubeadm.path(), arguments, filled(folder, Map.of("kubeadm.yaml", text)))));
  }

  private static Answer ofKubeadm(Said said) {
    // An older kubeadm on the way has converted the configuration by then.
    if (said.ok() || said.text().contains("old API spec")) {
      return new Answer(List.of(), List.of());
    }
    List<String> unknown = unknownFields(said);
    String error =
        new Said(false, said.text().replaceAll("To see the stack trace.*", "")).lastLine();
    return new Answer(List.of(), unknown.isEmpty() ? List.of("reports: " + error) : unknown);
  }

  public Answer containerd(StoredCompanion archive, ContainerdTrial trial) {
    return ask(
        List.of(archive, trial),
        trials.isWhole(archive),
        folder -> {
          Path program = extracted(archive.path(), folder.resolve("containerd"));
          Said runs = Said.by(program, List.of("--version"), folder);
          if (!runs.ok()) {
            throw runs.notUnderstood();
          }
          return new Answer(
              trial.losses((config, files) ->
                  Said.by(
                      program,
                      List.of("--config", config, "config", "dump"),
                      filled(folder.resolve("files"), files))),
              List.of());
        });
  }

  private static Path extracted(Path archive, Path to) throws IOException {
    try (var tar =
        new TarArchiveInputStream(
            new GZIPInputStream(new BufferedInputStream(Files.newInputStream(archive))))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (entry.getName().matches("(\\./)?bin/containerd")) {
          Files.copy(tar, to);
          return to;
        }
      }
    }
    throw new IOException(archive + " has no bin/containerd");
  }

  private static Path filled(Path folder, Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = folder.resolve(file.getKey()).normalize();
      if (!path.startsWith(folder)) {
        throw new IOException(file.getKey() + " is not a file name");
      }
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue());
    }
    return folder;
  }

  private Answer ask(List<Object> question, boolean whole, Trial trial) {
    return answers.computeIfAbsent(
        question,
        _ -> {
          try {
            if (!whole) {
              throw new IOException("its checksum is wrong");
            }
            return inTemporaryFolder(trial);
          } catch (IOException e) {
            return new Answer(List.of(), List.of(), Optional.of(String.valueOf(e.getMessage())));
          }
        });
  }

  private static Answer inTemporaryFolder(Trial trial) throws IOException {
    Path folder = Files.createTempDirectory("kubegraft-trial").toRealPath();
    try {
      return trial.in(folder);
    } finally {
      try (Stream<Path> all = Files.walk(folder)) {
        for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }
}
