package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.certificates.Rotated;
import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

class EncryptionFileTest {

  private static final Rotation ROTATION = Rotation.begun(Rotated.ENCRYPTION_KEY, "1");

  private static final String KUBESPRAYS =
      """
      # ours
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources: ["secrets"]
          providers:
          - secretbox:
              keys:
              - name: key
                secret: T0xE
          - identity: {}
      """;

  private static String read(String text) {
    return new Yaml().load(text).toString();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TRUST  | {name=key, secret=T0xE}, {name=key-1, secret=TkVX}
          USE    | {name=key-1, secret=TkVX}, {name=key, secret=T0xE}
          DROP   | {name=key-1, secret=TkVX}, {name=key, secret=TkVX}
          RENAME | {name=key, secret=TkVX}, {name=key-1, secret=TkVX}
          TIDY   | {name=key, secret=TkVX}
          """)
  void onlyTheKeysChange(Stage stage, String keys) {
    assertThat(read(EncryptionFile.of(KUBESPRAYS).at(stage, ROTATION, "TkVX")))
        .isEqualTo(read(KUBESPRAYS).replace("{name=key, secret=T0xE}", keys));
  }

  @Test
  void whatSomebodyHasAddedMeanwhileIsNotWrittenOver() {
    EncryptionFile file = EncryptionFile.of(KUBESPRAYS);
    String used = file.at(Stage.USE, ROTATION, "TkVX");

    file.demandOwn(used, ROTATION.toward(true), "TkVX");
    assertThat(file.shown(used, ROTATION, "TkVX")).contains(Stage.USE);
    assertThat(file.shown(used, ROTATION.toward(true), "TkVX"))
        .containsOnly(Stage.KEYS, Stage.TRUST);
    assertThat(file.shown(KUBESPRAYS, ROTATION, "TkVX")).containsOnly(Stage.KEYS);
    assertThatThrownBy(() ->
            file.demandOwn(
                used.replace("- secrets", "- secrets\n  - configmaps"), ROTATION, "TkVX"))
        .hasMessageContaining("has changed");
    assertThatThrownBy(
            () -> file.demandOwn(used, Rotation.begun(Rotated.ENCRYPTION_KEY, "2"), "TkVX"))
        .hasMessageContaining("has changed");
    assertThat(EncryptionFile.of(used).keepsName()).as("if it is begun anew from there").isTrue();
  }

  @Test
  void inTheEndItIsWrittenAsItWas() {
    String text = KUBESPRAYS.replace("\n", "\r\n");

    assertThat(EncryptionFile.of(text).at(Stage.TIDY, ROTATION, "TkVX"))
        .isEqualTo(text.replace("T0xE", "TkVX"));
    assertThat(EncryptionFile.of(text).at(Stage.DROP, ROTATION.toward(true), "TkVX"))
        .isEqualTo(text);
  }

  @Test
  void eachEntryThatEncryptsGetsTheNewKeyAndEachOfItsOldKeysMustBeUnused() {
    EncryptionFile file =
        EncryptionFile.of(
            """
            {"resources": [
              {"resources": ["events"], "providers": [{"identity": {}}]},
              {"resources": ["secrets"], "providers": [{"aescbc": {"keys": [{"name": "b", "secret": "Qg=="}, {"name": "a", "secret": "QQ=="}]}}]},
              {"resources": ["*.apps"], "providers": [{"aesgcm": {"keys": [{"name": "c", "secret": "Qw=="}]}}]}]}
            """);

    assertThat(file.resources()).containsExactly("secrets", "*.apps");
    assertThat(file.unreadableAt(Stage.DROP, ROTATION))
        .containsOnly("k8s:enc:aescbc:v1:a:", "k8s:enc:aescbc:v1:b:", "k8s:enc:aesgcm:v1:c:");
    assertThat(read(file.at(Stage.DROP, ROTATION, "TkVX")))
        .contains(
            "aescbc={keys=[{name=key-1, secret=TkVX}]}",
            "aesgcm={keys=[{name=key-1, secret=TkVX}]}",
            "[{identity={}}]");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          resources: [{providers: [{kms: {name: T0xE}}]}]                   | rotated in the KMS
          resources: [{providers: [{identity: {}}, {aescbc: {keys: []}}]}]  | first provider is identity
          resources: [{providers: [{aescbc: {secret: T0xE}}]}]              | without keys
          resources: [{providers: [{aescbc: {keys: [{name: 2024-01-15}]}}]}] | in quotes
          resources: [{providers: [{aesgcm: {keys: [{name: a}]}}, {aescbc: {}}]}] | later provider
          resources: [{providers: [{aesgcm: {keys: [{name: a}]}}]}, {providers: [{identity: {}}, {aesgcm: {}}]}] | later provider
          resources: [{secret: T0xE                                         | not a single YAML
          """)
  void whatCannotBeRotatedIsSaidWithoutAKey(String text, String why) {
    assertThatThrownBy(() -> EncryptionFile.of(text))
        .hasMessageContaining(why)
        .hasMessageNotContaining("T0xE")
        .hasNoCause();
  }
}
