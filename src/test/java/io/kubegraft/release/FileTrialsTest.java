package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Scripts answer in the words of containerd 2.2, and of the kubelet and kubeadm 1.35.
class FileTrialsTest {
  private static final String CONFIG = "/etc/containerd/config.toml";
  private static final String CONTAINERD =
      """
      [ "$1" != --version ] || exit 0
      imported=$(sed -n 's/^imports = ."\\([^"]*\\)".*/\\1/p' "$2")
      cd "${2%/*}" && all=$(cat "${2##*/}" $imported) || exit
      unknown() { echo "level=warning msg=\\"Ignoring unknown key in TOML for plugin\\" key=$1 plugin=cri" >&2; }
      case $all in *.tls]*) unknown '"registry configs harbor:5000 tls"' ;; esac
      case $all in *runtime_engine*) unknown runtime_engine ;; esac
      case $all in *default_runtime*) unknown '"containerd default_runtime"' ;; esac
      case $all in *'version = 9'*) echo 'containerd: expected version 4' >&2; exit 1 ;; esac
      echo "$all"
      """;
  private static final String KUBELET =
      """
      case $* in *--config=config.yaml*--oom-score-adj=1001*) ;; *) exit 9 ;; esac
      all=$(cat config.yaml config.d/*.conf 2>/dev/null) more=
      case $all in *typo*) printf '%s\\n' 'err="strict decoding error: unknown field \\"typo\\""' ;; esac
      case $all in *many*) echo 'err="failed to load kubelet config file, error: no int32"'; exit 1 ;; esac
      case $all in *120*) more='invalid configuration: percent 120 must be between 0 and 100, inclusive, ' ;; esac
      echo "err=\\"failed to validate kubelet configuration, error: [${more}invalid configuration: oomScoreAdj \\
      (--oom-score-adj) 1001 must be between -1000 and 1000, inclusive, kubelet is configured to not run on a host \\
      using cgroup v1. cgroup v1 support is unsupported], path: &TypeMeta{Kind:,APIVersion:,}\\""
      exit 1
      """;
  private static final String KUBEADM =
      """
      grep -qx 'kubernetesVersion: v1.35.4' kubeadm.yaml || exit 1
      ! grep -q Learner kubeadm.yaml || { echo 'error: EtcdLearnerMode is not a valid feature name.'; \\
        echo 'To see the stack trace of this error execute with --v=5 or higher'; exit 1; }
      """;

  @TempDir private Path folder;
  private final FileTrials trials = new Trials().files();

  private Release.Stored program(ReleaseFile file, String script) throws IOException {
    Path path = Files.writeString(folder.resolve(file.fileName()), "#!/bin/sh\n" + script);
    return new Release.Stored(file, path, Sha256.of(path), Files.size(path));
  }

  private FileTrials.Answer containerd(String script, Map<String, String> texts) throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("bin")).resolve("containerd"),
        "#!/bin/sh\n" + script);
    assertThat(
            new ProcessBuilder("tar", "-czf", "c.tar.gz", "bin")
                .directory(folder.toFile())
                .start()
                .waitFor())
        .isZero();
    Path archive = folder.resolve("c.tar.gz");
    return new Trials()
        .files()
        .containerd(
            new StoredCompanion(
                CompanionFile.programs(Companion.CONTAINERD, Version.parse("2.3.8").orElseThrow()),
                Architecture.AMD64,
                archive,
                Sha256.of(archive),
                Files.size(archive),
                Optional.empty(),
                false),
            new ContainerdTrial(CONFIG, texts));
  }

  private List<String> lostOf(String config) throws Exception {
    FileTrials.Answer answer = containerd(CONTAINERD, Map.of(CONFIG, config));
    assertThat(answer.unknown()).isEmpty();
    return answer.refused();
  }

  @Test
  void aSettingThatContainerdOnlyWarnsOfIsLostAlsoInAFileThatIsImported() throws Exception {
    assertThat(
            containerd(
                    CONTAINERD,
                    Map.of(
                        CONFIG,
                        "imports = [\"/opt/site/*.toml\"]\nruntime_engine = \"\"\n",
                        "/opt/site/harbor.toml",
                        "[configs.harbor.tls]\n  # ours\n  ca_file = \"/ca.pem\"\n"))
                .refused())
        .containsExactly("would ignore registry.configs.harbor:5000.tls");
  }

  @Test
  void keysAndTablesWithoutAValueAreNoLoss() throws Exception {
    assertThat(
            lostOf(
                """
                [default_runtime]
                  runtime_engine = "" # as the template has it
                  pod_annotations = []
                  [default_runtime.options]

                [configs.harbor.tls]
                  insecure_skip_verify = false
                """))
        .isEmpty();
    assertThat(lostOf("runtime_engine = \"/bin/crun\""))
        .containsExactly("would ignore runtime_engine");
  }

  @Test
  void aRuntimeThatIsGoneAndAFileThatIsRefusedAreNamed() throws Exception {
    assertThat(lostOf("runtime_type = 'io.containerd.runc.v1'"))
        .containsExactly("has no runtime_type = 'io.containerd.runc.v1'");
    assertThat(lostOf("version = 9"))
        .containsExactly("rejects " + CONFIG + ": containerd: expected version 4");
  }

  @Test
  void mirrorsBesideAFolderOfRegistriesAreNamedThoughTheDumpIsSilent() throws Exception {
    String dump = "[images.registry]\n  config_path = '%s'\n\n  [images.registry.mirrors%s]\n";

    assertThat(lostOf(dump.formatted("/certs.d", ".'docker.io'")))
        .containsExactly("does not accept registry.mirrors together with registry.config_path");
    assertThat(lostOf(dump.formatted("", ".'docker.io'"))).isEmpty();
    assertThat(lostOf(dump.formatted("/certs.d", ""))).isEmpty();
  }

  @Test
  void aContainerdThatDoesNotRunHereRefusesNothingAndIsNoYes() throws Exception {
    FileTrials.Answer answer = containerd("echo no GLIBC_2.34; exit 1", Map.of(CONFIG, ""));

    assertThat(answer.refused()).isEmpty();
    assertThat(answer.unknown()).contains("it printed: no GLIBC_2.34");
  }

  private FileTrials.Answer kubelet(String config, String dropIn) throws IOException {
    return trials.kubelet(
        program(ReleaseFile.KUBELET, KUBELET),
        List.of("--config=/var/lib/kubelet/config.yaml"),
        Map.of("config.yaml", config, "config.d/10.conf", dropIn));
  }

  @Test
  void aKubeletRefusesWhatIsWrongWithTheHostsFilesAndNothingOfThisMachine() throws IOException {
    assertThat(kubelet("", ""))
        .extracting("refused", "unknown")
        .containsExactly(List.of(), Optional.empty());
    assertThat(kubelet("", "percent: 120").refused())
        .containsExactly("invalid configuration: percent 120 must be between 0 and 100, inclusive");
    assertThat(kubelet("maxPods: many", "").refused())
        .containsExactly("failed to load kubelet config file, error: no int32");
    assertThat(kubelet("typo: 1", "").warnings()).containsExactly("does not know typo");
  }

  @Test
  void kubeadmIsShownTheConfigurationWithItsOwnVersion() throws IOException {
    Release.Stored kubeadm = program(ReleaseFile.KUBEADM, KUBEADM);
    Version version = Version.parse("v1.35.4").orElseThrow();
    String old = "kubernetesVersion: v1.31.0\n";

    assertThat(trials.kubeadm(kubeadm, version, "v1beta4", old).warnings()).isEmpty();
    assertThat(trials.kubeadm(kubeadm, version, "v1beta4", old + "EtcdLearnerMode").warnings())
        .containsExactly("reports: error: EtcdLearnerMode is not a valid feature name.");
  }
}
