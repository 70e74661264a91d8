package io.kubegraft.operation.upgrade;

import io.kubegraft.cluster.host.SettingsFiles;
import io.kubegraft.cluster.node.KubeletSetup;
import io.kubegraft.plan.upgrade.Verdicts;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Companion;
import io.kubegraft.release.ContainerdTrial;
import io.kubegraft.release.FileTrials;
import io.kubegraft.release.Release;
import io.kubegraft.release.ReleaseFile;
import io.kubegraft.release.StoredCompanion;
import io.kubegraft.release.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Shows the cluster's files to the new programs, as {@link ReleaseSurvey} shows them its flags.
final class LossSurvey {
  /// They tell hosts apart, and each would need a trial of its own.
  private static final Pattern HOSTS_OWN =
      Pattern.compile("(?m)^(address|healthzBindAddress|providerID): .*");

  private final FileTrials trials;
  private final Map<String, KubeletSetup> kubelets;
  private final Map<String, SettingsFiles> files;
  private final String shared;
  private final Set<String> unasked = new TreeSet<>();

  /// By a warning, the oldest program that gives it.
  private final Map<String, String> firstSaid = new HashMap<>();

  private final Map<String, SortedSet<String>> warnings = new TreeMap<>();
  private final Map<Version, Map<String, List<String>>> ofContainerd = new HashMap<>();

  /// @param kubelets by inventory name, as the files are
  /// @param shared the text of ConfigMap kubelet-config
  LossSurvey(
      FileTrials trials,
      Map<String, KubeletSetup> kubelets,
      Map<String, SettingsFiles> files,
      String shared) {
    this.trials = trials;
    this.kubelets = kubelets;
    this.files = files;
    this.shared = shared;
  }

  /// @param ofFlags names the versions that can be asked on this machine
  /// @param api the `apiVersion` of kubeadm's configuration
  /// @return the same, with what is said of the files
  Verdicts ask(
      Verdicts ofFlags,
      List<Release> releases,
      List<StoredCompanion> companions,
      String api,
      String configuration) {
    unasked.addAll(ofFlags.unasked());
    Map<Version, Map<String, List<String>>> refused = new HashMap<>(ofFlags.kubelets());
    for (Release release :
        releases.stream().sorted(Comparator.comparing(Release::version)).toList()) {
      Version version = release.version();
      Map<String, List<String>> flags = ofFlags.kubelets().get(version);
      if (flags != null && release.architecture() == own()) {
        refused.put(version, kubelets(release, flags));
        ofLaterHosts(release);
        heard(
            "kubeadm",
            version,
            "ConfigMap kubeadm-config",
            trials.kubeadm(release.file(ReleaseFile.KUBEADM), version, api, configuration));
      }
    }
    companions.stream()
        .filter(it -> it.file().companion() == Companion.CONTAINERD)
        .collect(Collectors.groupingBy(it -> it.file().version()))
        .forEach(this::containerd);
    return new Verdicts(
        ofFlags.damaged(), refused, ofFlags.components(), List.copyOf(unasked), ofFlags.glibc());
  }

  /// One that refuses a flag does not get as far as to its files.
  private Map<String, List<String>> kubelets(Release release, Map<String, List<String>> ofFlags) {
    Map<String, List<String>> refused = new TreeMap<>(ofFlags);
    kubelets.forEach((host, setup) -> {
      SettingsFiles has = files.get(host);
      if (has != null && refused.getOrDefault(host, List.of()).isEmpty()) {
        Map<String, String> texts = new TreeMap<>(has.kubelet());
        texts.replaceAll((_, text) -> HOSTS_OWN.matcher(text).replaceAll(""));
        FileTrials.Answer answer =
            trials.kubelet(
                release.file(ReleaseFile.KUBELET), ReleaseSurvey.arguments(setup), texts);
        refused.put(host, heard("kubelet", release.version(), host, answer));
      }
    });
    return refused;
  }

  /// No host of the upgrade gets the ConfigMap's settings, so what is wrong with them stops
  /// nothing.
  private void ofLaterHosts(Release release) {
    if (shared.isBlank() || kubelets.values().stream().noneMatch(KubeletSetup::isOfKubeadm)) {
      return;
    }
    FileTrials.Answer answer =
        trials.kubelet(release.file(ReleaseFile.KUBELET), List.of(), Map.of("config.yaml", shared));
    List<String> said = new ArrayList<>(answer.warnings());
    answer.refused().forEach(why -> said.add("would not start on a host that joins later: " + why));
    heard(
        "kubelet",
        release.version(),
        "ConfigMap kubelet-config",
        new FileTrials.Answer(List.of(), said, answer.unknown()));
  }

  private void containerd(Version version, List<StoredCompanion> archives) {
    files.forEach((host, has) -> {
      if (!mayGet(host, version) || has.containerd().config().isEmpty()) {
        return;
      }
      var trial = new ContainerdTrial(has.containerd().config().get(), has.containerd().texts());
      // Where the usual archive does not run, the static one may.
      archives.stream()
          .filter(it -> it.architecture() == own())
          .map(it -> trials.containerd(it, trial))
          .min(Comparator.comparing(answer -> answer.unknown().isPresent()))
          .ifPresentOrElse(
              answer ->
                  ofContainerd
                      .computeIfAbsent(version, _ -> new HashMap<>())
                      .put(host, heard("containerd", version, host, answer)),
              () ->
                  unasked.add(
                      "containerd " + version + " (not fetched with --arch " + own() + ")"));
    });
  }

  private boolean mayGet(String host, Version version) {
    KubeletSetup setup = kubelets.get(host);
    return setup != null
        && setup
            .containerd()
            .filter(it -> it.owner().isEmpty())
            .flatMap(it -> Version.parse(it.version()))
            .filter(runs -> runs.compareTo(version) < 0)
            .isPresent();
  }

  private List<String> heard(String program, Version version, String of, FileTrials.Answer answer) {
    answer.unknown().ifPresent(why -> unasked.add(program + " " + version + " (" + why + ")"));
    for (String warning : answer.warnings()) {
      String words =
          firstSaid.computeIfAbsent(
              program + warning, _ -> program + " " + version + " " + warning);
      warnings.computeIfAbsent(words, _ -> new TreeSet<>()).add(of);
    }
    return answer.refused();
  }

  Map<Version, Map<String, List<String>>> ofContainerd() {
    return ofContainerd;
  }

  Map<String, List<String>> warnings() {
    return warnings.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, it -> List.copyOf(it.getValue())));
  }

  private static Architecture own() {
    return System.getProperty("os.arch").equals("aarch64")
        ? Architecture.ARM64
        : Architecture.AMD64;
  }
}
