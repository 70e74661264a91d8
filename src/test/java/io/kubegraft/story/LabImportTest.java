package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.inventory.InventoryReader;
import io.kubegraft.layout.ArtifactList;
import io.kubegraft.layout.Blueprint;
import io.kubegraft.release.Architecture;
import io.kubegraft.release.Artifact;
import io.kubegraft.release.ArtifactDirectory;
import io.kubegraft.release.Fetch;
import io.kubegraft.release.ImageReference;
import io.kubegraft.release.Patience;
import io.kubegraft.release.ReleaseServer;
import io.kubegraft.release.ReleaseSite;
import io.kubegraft.release.Trouble;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `lab/lab import`, on archives that kubegraft's own download wrote.
class LabImportTest {
  private static final List<String> FILES =
      LocalProgram.read(Path.of("lab/addons/files")).lines().toList();

  @TempDir Path fetched;
  @TempDir Path releases;

  @Test
  void theLabListsTheVersionsThatItsInventoryFetches() {
    ArtifactList needed =
        new ArtifactList(
            Blueprint.of(
                InventoryReader.read(List.of(Path.of("lab/addons/inventory.ini")), List.of()),
                Blueprint.DEFAULT_VERSION,
                Optional.empty()));
    String manifest = needed.manifests().getFirst().place();
    List<String> names = new ArrayList<>(List.of(manifest));
    for (String image : List.of("cni", "kube-controllers", "node")) {
      names.add("quay.io/calico/" + image + ":" + manifest.replaceAll(".*calico-|\\.yaml", ""));
    }
    needed.images(Architecture.AMD64, List.of(), List.of()).values().stream()
        .filter(image -> !image.contains("/pause:"))
        .forEach(names::add);

    assertThat(FILES.stream().map(line -> line.split(" ")[1])).containsExactlyElementsOf(names);
  }

  @Test
  @Tag("integration")
  void aFetchedImageIsCopiedAndItsOriginHasItsDigest() {
    Artifact image = fetchKubeVip(machine());

    assertThat(runImport("kube-vip").mustBeOk())
        .matches("kubegraft fetch; kube-vip:v[0-9.]+@[0-9a-f]{12}\n");
    assertThat(releases.resolve(image.place()))
        .hasSameBinaryContentAs(fetched.resolve(image.place()));

    LocalProgram.write(fetched.resolve("ORIGIN"), "compiled\tby hand\nmore\n");
    assertThat(runImport("kube-vip").mustBeOk()).startsWith("compiledby hand; kube-vip:");
  }

  @ParameterizedTest
  @Tag("integration")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rm $f                                                              | 2 | missing
          rm $f.sha256                                                       | 1 | incomplete
          echo >>$f                                                          | 1 | does not match its checksum
          echo text >$f; sum                                                 | 1 | not an OCI archive of
          sed -i s,kube-vip:v,kube-vop:v, $f; sum                            | 1 | not an OCI archive of
          sed -i s,architecture,architectura, $f; sum                        | 1 | not a single image for linux/
          mkdir x; tar -C x -xf $f; tar -C x -cf $f index.json blobs; sum    | 1 | Say where it came from
          """)
  void aMissingOrWrongImageIsNamedAndNothingIsCopied(String damage, int exit, String problem) {
    Artifact image = fetchKubeVip(machine());
    LocalProgram.run(
            List.of(
                "sh",
                "-ec",
                "cd \"$0\"; f=$1; sum() { sha256sum $f >$f.sha256; }; " + damage,
                fetched.toString(),
                image.place()))
        .mustBeOk();

    LocalProgram.Ended refused = runImport("kube-vip");

    assertThat(refused.err()).contains(image.place(), problem, "fetch -i lab/addons/inventory.ini");
    assertThat(refused.exit()).isEqualTo(exit);
    assertThat(releases).isEmptyDirectory();
  }

  @Test
  @Tag("integration")
  void everyMissingFileIsNamedAtOnce() {
    fetchKubeVip(machine());

    assertThat(runImport().err().lines().filter(line -> line.endsWith(": missing")))
        .hasSize(FILES.size() - 1);
  }

  private LocalProgram.Ended runImport(String... addons) {
    return LocalProgram.run(
        List.of(
            Kubegraft.words(
                List.of("lab/lab", "import", fetched.toString(), releases.toString()), addons)));
  }

  private static Architecture machine() {
    return System.getProperty("os.arch").equals("aarch64")
        ? Architecture.ARM64
        : Architecture.AMD64;
  }

  private Artifact fetchKubeVip(Architecture architecture) {
    ImageReference name =
        ImageReference.of(
            FILES.stream()
                .filter(line -> line.startsWith("kube-vip "))
                .findFirst()
                .orElseThrow()
                .split(" ")[1]);
    String config = "{\"architecture\": \"%s\"}".formatted(architecture);
    String digest = "sha256:" + ReleaseServer.sha256(config.getBytes(StandardCharsets.UTF_8));
    String repository = "/v2/" + name.repository();
    try (ReleaseServer server = new ReleaseServer();
        ReleaseSite site = ReleaseSite.at(server.url(), Map.of(), Patience.USUAL).orElseThrow()) {
      server.text(repository + "/blobs/" + digest, config);
      server.text(
          repository + "/manifests/" + name.version(),
          "{\"schemaVersion\": 2, \"config\": {\"size\": %d, \"digest\": \"%s\"}, \"layers\": []}"
              .formatted(config.length(), digest));
      Artifact image = new Artifact.Image(server.url(), name, architecture);
      new ArtifactDirectory(fetched).fetch(image, site, new Quiet());
      return image;
    }
  }

  private static final class Quiet implements Fetch.Watcher {
    @Override
    public void arrived(Path file, long here, long size) {}

    @Override
    public void fetched(Path file, long size) {}

    @Override
    public void brokeOff(Path file, Trouble why) {}
  }
}
