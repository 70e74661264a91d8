package io.kubegraft.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An API server is asked out of its image. A script answers in the words of 1.34.
class TrialsTest {
  private static final String SERVER =
      """
      #!/bin/sh
      echo ran >>FOLDER/ran
      case "$*" in
        *--cloud-provider*) echo 'Error: unknown flag: --cloud-provider'; exit 1 ;;
        *KMSv2*) echo '"command failed" err="unrecognized feature gate: KMSv2"'; exit 1 ;;
        *Needed=false*) echo 'err="Other is enabled, but depends on features that are disabled: [Needed]"'; exit 1 ;;
        *Odd*) exit 1 ;;
        --help) echo '--enable-admission-plugins strings  list of admission plugins: AlwaysDeny, NodeRestriction.' ;;
        *--version) echo Kubernetes v1.34.3 ;;
      esac
      """;

  @TempDir private Path folder;
  private final Trials trials = new Trials();

  private Release.Stored image(String packing) throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("usr/local/bin")).resolve("kube-apiserver"),
        SERVER.replace("FOLDER", folder.toString()));
    String script =
        "echo {} >index.json && tar -cf base index.json && "
            + packing
            + " && tar -cf image.tar index.json base layer";
    assertThat(new ProcessBuilder("sh", "-c", script).directory(folder.toFile()).start().waitFor())
        .isZero();
    Path file = folder.resolve("image.tar");
    return new Release.Stored(ReleaseFile.KUBE_APISERVER, file, Sha256.of(file), Files.size(file));
  }

  private Trials.Answer ask(Release.Stored image, String... arguments) {
    return trials
        .ask(Map.of("server", new Trials.Question(image, List.of(arguments))))
        .values()
        .iterator()
        .next();
  }

  @ParameterizedTest
  @ValueSource(strings = {"tar -cf layer usr", "tar -czf layer ./usr"})
  void flagsGatesAndAdmissionPluginsThatAreGoneAreNamed(String packing) throws Exception {
    Trials.Answer answer =
        ask(
            image(packing),
            "--cloud-provider=external",
            "--feature-gates=NodeSwap=true,KMSv2=true",
            "--enable-admission-plugins=NodeRestriction,PersistentVolumeLabel");

    assertThat(answer.unknown()).isEmpty();
    assertThat(answer.refused())
        .extracting(RefusedSetting::words)
        .containsExactly(
            "unknown flag: --cloud-provider",
            "unrecognized feature gate: KMSv2",
            "unknown admission plugin: PersistentVolumeLabel");
  }

  @Test
  void nothingIsRunWhoseChecksumIsWrong() throws Exception {
    Release.Stored image = image("tar -cf layer usr");
    Files.write(image.path(), new byte[512], StandardOpenOption.APPEND);

    assertThat(ask(image).unknown()).contains("its checksum is wrong");
    assertThat(trials.damaged(List.of(image))).containsExactly(image);
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  @Test
  void anImageWithoutItsProgramIsNoYes() throws Exception {
    assertThat(ask(image("cp base layer")).unknown().orElseThrow())
        .endsWith("has no /usr/local/bin/kube-apiserver");
  }

  @Test
  void theSameIsAskedOnce() throws Exception {
    Release.Stored image = image("tar -cf layer usr");

    ask(image, "--v=2");
    ask(image, "--v=2");

    assertThat(Files.readAllLines(folder.resolve("ran"))).hasSize(1);
  }

  @Test
  void aGateThatOthersNeedIsNamedAlsoWhereALaterQuestionGetsNoAnswer() throws Exception {
    assertThat(
            ask(
                    image("tar -cf layer usr"),
                    "--feature-gates=Needed=false",
                    "--feature-gates=Odd=true")
                .refused())
        .extracting(RefusedSetting::words)
        .containsExactly("Other is enabled, but depends on features that are disabled: [Needed]");
  }
}
