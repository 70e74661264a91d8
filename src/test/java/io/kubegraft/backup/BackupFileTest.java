package io.kubegraft.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.cluster.backup.BackupContents;
import io.kubegraft.cluster.backup.BackupManifest;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Backups against gpg and tar, in both directions.
@Tag("integration")
class BackupFileTest {
  private static final String PASSWORD = "пароль with spaces";
  private static final BackupKey KEY = BackupKey.ofPassword(PASSWORD);
  private static final BackupManifest MANIFEST =
      new BackupManifest(
          1,
          "id",
          "cluster.local",
          "2026-12-01T03:00:00Z",
          "v1.35.4",
          "3.6.16",
          7,
          List.of("cp"),
          Map.of("ca", List.of("ab")));
  private static final String GPG =
      "gpg --homedir home --batch --yes -q --pinentry-mode loopback --passphrase-file password ";

  @TempDir Path folder;

  @BeforeEach
  void gpg() throws Exception {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/gpg")), "no gpg on this machine");
    Files.writeString(folder.resolve("password"), PASSWORD + "\n");
    sh(
        "mkdir -m 700 home etc; echo SECRET >etc/ca.key; ln etc/ca.key etc/same.key; tar -cf host.tar etc/ca.key etc/same.key");
  }

  @AfterEach
  void itsAgentEnds() throws Exception {
    sh("[ ! -d home ] || gpgconf --homedir home --kill gpg-agent");
  }

  private String sh(String script) throws Exception {
    Process process =
        new ProcessBuilder("bash", "-eo", "pipefail", "-c", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(said).isZero();
    return said;
  }

  private static byte[] snapshot() throws Exception {
    byte[] body = "SECRET".repeat(40_000).getBytes(UTF_8);
    return ByteBuffer.allocate(body.length + 32)
        .put(body)
        .put(MessageDigest.getInstance("SHA-256").digest(body))
        .array();
  }

  private static Consumer<OutputStream> source(byte[] bytes) {
    return sink -> {
      try {
        sink.write(bytes);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  private Path written(BackupKey key) throws Exception {
    return written(key, snapshot());
  }

  private Path written(BackupKey key, byte[] snapshot) throws Exception {
    Path file = folder.resolve("b.gpg");
    byte[] keys =
        (Base64.getEncoder().encodeToString("/registry/minions/cp".getBytes(UTF_8)) + " 2 3\n")
            .getBytes(UTF_8);
    try (BackupWriter writer = new BackupWriter(file, key, MANIFEST)) {
      writer.hostFiles("cp", Files.readAllBytes(folder.resolve("host.tar")));
      writer.snapshot(snapshot.length, source(snapshot), _ -> {});
      writer.keys(keys.length, source(keys));
      assertThat(file).doesNotExist();
      writer.finish();
    }
    return file;
  }

  private static void assertUnusable(Path file, BackupKey key, String why) {
    assertThatThrownBy(() -> BackupReader.inspect(file, key))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining(why);
  }

  @Test
  void gpgAndTarOpenItAndNobodyElseCanReadIt() throws Exception {
    Path file = written(KEY);
    assertThat(sh(GPG + "-d b.gpg | tar -x; cat hosts/cp/etc/same.key; stat -c %a b.gpg"))
        .isEqualTo("SECRET\n600\n");
    assertThat(folder.resolve("etcd.db")).hasBinaryContent(snapshot());
    assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
        .doesNotContain("SECRET", "cluster.local");
    BackupContents read = BackupReader.inspect(file, KEY);
    assertThat(read.manifest()).isEqualTo(MANIFEST);
    assertThat(read.stored().names("nodes")).containsExactly("cp");
    assertUnusable(file, BackupKey.ofPassword("other"), "the password is wrong");
  }

  @Test
  void eachRecipientOpensIt() throws Exception {
    sh(
        GPG
            + "--quick-gen-key rsa default default; "
            + GPG
            + "--quick-gen-key curve future-default default; for n in rsa curve; do "
            + GPG
            + "-a --export $n >>both.asc; "
            + GPG
            + "--export-secret-keys $n >$n.key; done");
    Path file = written(BackupKey.forRecipients(List.of(folder.resolve("both.asc"))));
    assertThat(sh(GPG + "-d b.gpg | tar -t")).contains("etcd.db");
    for (String name : List.of("rsa.key", "curve.key")) {
      assertThat(
              BackupReader.inspect(
                      file, BackupKey.ofSecretKey(folder.resolve(name), () -> PASSWORD))
                  .manifest())
          .isEqualTo(MANIFEST);
    }
    assertUnusable(file, KEY, "--key must name");
    assertThatThrownBy(() -> BackupKey.ofSecretKey(folder.resolve("curve.key"), () -> "wrong"))
        .hasMessageContaining("does not unlock");
    assertThatThrownBy(() -> BackupKey.ofSecretKey(folder.resolve("both.asc"), () -> ""))
        .hasMessageContaining("no secret key");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--quick-gen-key k ed25519 sign",
        "--faked-system-time 20200101T000000 --quick-gen-key k future-default default 1d"
      })
  void aKeyThatOnlySignsOrHasExpiredIsRefused(String making) throws Exception {
    sh(GPG + making + "; " + GPG + "--export k >k.pub");
    assertThatThrownBy(() -> BackupKey.forRecipients(List.of(folder.resolve("k.pub"))))
        .hasMessageContaining("can't encrypt");
  }

  @Test
  void noChangedByteAndNoCutGoesUnnoticed() throws Exception {
    Path file = written(KEY);
    byte[] whole = Files.readAllBytes(file);
    for (int at :
        new int[] {0, 7, 60, 700, whole.length / 2, whole.length - 600, whole.length - 1}) {
      byte[] changed = whole.clone();
      changed[at] ^= 4;
      assertUnusable(Files.write(file, changed), KEY, "corrupt");
      assertUnusable(Files.write(file, Arrays.copyOf(whole, at)), KEY, "corrupt");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tar -cP --transform s,^hosts,../up, *|outside its directory",
        "tar -cP --transform s,^hosts,/etc, *|outside its directory",
        "ln -s hosts l; tar -c *|contains a link",
        "sed -i /format/s/1/2/ manifest.json; tar -c *|use a newer kubegraft",
        "echo {} >manifest.json; tar -c *|is not a kubegraft backup",
        "rm etcd.db; tar -c *|it lacks",
        "echo x >>etcd.db; tar -c *|wrong checksum"
      })
  void whatSomebodyHasPackedIsCheckedToo(String packing, String why) throws Exception {
    assertUnusable(repacked(packing), KEY, why);
  }

  @Test
  void oneThatGpgHasEncryptedAnewOpens() throws Exception {
    assertThat(BackupReader.inspect(repacked("tar -c ."), KEY).hostFiles()).hasSize(2);
  }

  private Path repacked(String packing) throws Exception {
    Path file = written(KEY);
    sh(
        "mkdir x; "
            + GPG
            + "-d b.gpg | tar -C x -x; (cd x; "
            + packing
            + ") | "
            + GPG
            + "--s2k-count 65536 -c -o b.gpg");
    return file;
  }

  @Test
  void aBadSnapshotOrABadNameFromAHostLeavesNoFile() throws Exception {
    assertThatThrownBy(() -> written(KEY, new byte[100])).hasMessageContaining("wrong checksum");
    sh("tar -cPf host.tar --transform s,^,../../, etc/ca.key");
    assertThatThrownBy(() -> written(KEY)).hasMessageContaining("path outside");
    assertThat(sh("ls -A")).doesNotContain("b.gpg");
  }

  @Test
  void keepDeletesOnlyOlderOnesOfItsSeries() throws Exception {
    BackupFolder ours = new BackupFolder(folder, "kubegraft-a.b-1");
    String old = "-20200101T000000Z.tar.gpg";
    List<String> others =
        List.of(
            "kubegraft-a.b-2" + old,
            "kubegraft-aXb-1" + old,
            "kubegraft-a.b-1" + old + ".sha256",
            "kubegraft-a.b-before-restore" + old,
            ".kubegraft-a.b-2" + old + ".1.part");
    sh(
        "touch .kubegraft-a.b-1"
            + old
            + ".1.part kubegraft-a.b-1-20{21,22,98,99}0101T000000Z.tar.gpg "
            + String.join(" ", others));
    ours.prepare();
    assertThat(ours.keep(2, ours.file("20220101T000000Z")))
        .containsExactly(ours.file("20980101T000000Z"), ours.file("20210101T000000Z"));
    assertThat(sh("ls -A | grep kubegraft").lines()).containsAll(others).hasSize(others.size() + 2);
  }
}
