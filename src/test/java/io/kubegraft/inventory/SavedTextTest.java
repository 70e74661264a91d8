package io.kubegraft.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Files as the editors, shells and spreadsheets of other systems save them.
final class SavedTextTest {
  private static final String INI =
      """
      [kube_control_plane]
      # первый сервер
      m1 ansible_host=192.0.2.11 # стойка 1
      [etcd:children]
      kube_control_plane
      [kube_node]
      w1 ansible_host=192.0.2.21
      """;

  private static final String YAML =
      """
      # первый сервер
      all:
        children:
          kube_control_plane: {hosts: {m1: {ansible_host: 192.0.2.11}}} # стойка 1
          etcd: {hosts: {m1: }}
          kube_node: {hosts: {w1: {ansible_host: 192.0.2.21}}}
      """;

  @TempDir private Path folder = Path.of("");

  private Path save(String name, String text, String charset) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.write(file, text.getBytes(Charset.forName(charset)));
  }

  private static Inventory read(Path source) {
    return InventoryReader.read(List.of(source), List.of());
  }

  private static void assertReadLikeTheCleanFile(Inventory inventory) {
    assertThat(inventory.hosts()).containsExactlyInAnyOrder("m1", "w1");
    assertThat(inventory.hostsOf("etcd")).containsExactly("m1");
    assertThat(inventory.string("m1", "ansible_host")).hasValue("192.0.2.11");
  }

  private static void run(String command) throws IOException {
    Process process = new ProcessBuilder("sh", "-c", command).inheritIO().start();
    try {
      assertThat(process.waitFor()).as(command).isZero();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String command(String text) {
    return text.substring(text.indexOf("iconv"));
  }

  /// What a mark is in front of, the mark itself is part of here.
  private static String marked(String text, boolean mark) {
    return mark ? "\uFEFF" + text : text;
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, true",
    "UTF-16LE, true",
    "UTF-16BE, true",
    "UTF-16LE, false",
    "UTF-16BE, false",
    "UTF-32LE, true",
    "UTF-32BE, true",
    "UTF-32LE, false",
    "UTF-32BE, false"
  })
  void aTextInAnotherUnicodeIsReadAndTheNotesCommandMakesUtf8OfIt(String charset, boolean mark)
      throws IOException {
    for (Map.Entry<String, String> clean : Map.of("a b.ini", INI, "h.yml", YAML).entrySet()) {
      String name = clean.getKey();
      Path file = save(name, marked(clean.getValue(), mark), charset);
      Inventory inventory = read(file);

      assertReadLikeTheCleanFile(inventory);
      if (charset.equals("UTF-8") && name.endsWith(".yml")) {
        assertThat(inventory.notes()).as("Ansible passes over this mark").isEmpty();
        continue;
      }
      assertThat(inventory.notes())
          .singleElement()
          .asString()
          .startsWith(file + ": is saved as UTF-")
          .contains("Ansible itself can't read it");
      run(command(inventory.notes().getFirst()));
      assertThat(Files.readString(file)).isEqualTo(clean.getValue());
      assertThat(read(file).notes()).isEmpty();
    }
  }

  @Tag("integration")
  @Test
  void whatTheCommandMakesIsReadByAnsible(@TempDir Path empty) throws IOException {
    try (Ansible ansible = Ansible.startOrSkip(empty)) {
      for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-32BE")) {
        Path file = save("h.ini", "\uFEFF" + INI, charset);
        assertThat(ansible.list(List.of(file), List.of()).out()).doesNotContain("192.0.2.11");
        run(command(read(file).notes().getFirst()));
        assertThat(ansible.list(List.of(file), List.of()).out()).contains("192.0.2.11");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1251, WINDOWS-1251, добавил новую ноду",
    "KOI8-R, KOI8-R, добавил новую ноду",
    "IBM866, CP866, добавил новую ноду",
    "windows-1252, WINDOWS-1252, für den Köln-Schrank – später",
    "windows-1250, WINDOWS-1250, węzeł zapasowy: łódź",
    "GB18030, GB18030, 新的工作节点",
    "Shift_JIS, SHIFT_JIS, 新しいノードを追加"
  })
  void commentsMayBeInAnyCodePage(String charset, String iconv, String comment) throws IOException {
    Path ini = save("h.ini", INI.replaceAll("# .*", "# " + comment), charset);
    Path yaml = save("h.yml", YAML.replaceAll("# .*", "# " + comment), charset);

    for (Path file : List.of(ini, yaml)) {
      Inventory inventory = read(file);
      assertReadLikeTheCleanFile(inventory);
      assertThat(inventory.notes()).singleElement().asString().contains("probably " + iconv);
      run(command(inventory.notes().getFirst()));
      assertThat(Files.readString(file)).contains(comment);
    }
  }

  @Test
  void aNameInAnotherCodePageIsRefusedWithItsLineAndTheLikelyOne() throws IOException {
    for (String line :
        List.of("сервер", "m1 rack=стойка", "[стойка]", "[all:vars]\nrack=стойка # 1")) {
      Path file = save("h.ini", "# первый\n" + line + "\n", "windows-1251");
      int last = 1 + (int) line.lines().count();
      InventoryException refusal = catchThrowableOfType(InventoryException.class, () -> read(file));
      assertThat(refusal)
          .hasMessageStartingWith(
              file + ":" + last + ": Is not UTF-8 here, but probably WINDOWS-1251")
          .hasMessageContaining(line.lines().toList().getLast());
      run(command(refusal.mend()));
      assertThat(read(file).notes()).isEmpty();
    }
  }

  @Test
  void aValueOfYamlInAnotherCodePageIsRefusedToo() throws IOException {
    Path file = save("h.yml", "all:\n  hosts:\n    m1: {rack: 'стойка'}\n", "windows-1251");
    assertThatThrownBy(() -> read(file)).hasMessageContainingAll(":3: ", "WINDOWS-1251", "стойка");
  }

  @Test
  void bytesThatFitNoCodePageAreRefusedInANameAndPassedOverInAComment() throws IOException {
    byte[] strange = {(byte) 0xD7, (byte) 0x81, (byte) 0xF7, (byte) 0x8D, (byte) 0xFF, (byte) 0xF7};
    String bytes = new String(strange, StandardCharsets.ISO_8859_1);
    Path comment = save("c.ini", INI.replaceAll("# .*", "# " + bytes), "ISO-8859-1");
    Path name = save("n.ini", "a" + bytes + "\n", "ISO-8859-1");

    assertReadLikeTheCleanFile(read(comment));
    assertThat(read(comment).notes()).singleElement().asString().contains("are not UTF-8");
    assertThatThrownBy(() -> read(name)).hasMessageContaining("fits no other encoding");
  }

  @Test
  void variablesBesideAnInventoryAreReadInAnyUnicodeToo() throws IOException {
    Path source = save("h.ini", INI, "UTF-8");
    Path vars = save("group_vars/all.yml", "\uFEFFansible_user: ops\n", "UTF-16LE");

    Inventory inventory = read(source);

    assertThat(inventory.string("m1", "ansible_user")).hasValue("ops");
    assertThat(inventory.notes()).singleElement().asString().startsWith(vars + ": is saved as");
  }

  @Test
  void soIsAFileOfExtraVariables() throws IOException {
    Path source = save("h.ini", INI, "UTF-8");
    Path vars = save("extra.yml", "ansible_user: ops\n", "UTF-16BE");

    Inventory inventory = InventoryReader.read(List.of(source), List.of("@" + vars));

    assertThat(inventory.string("m1", "ansible_user")).hasValue("ops");
    assertThat(inventory.notes()).singleElement().asString().startsWith(vars + ": is saved as");
  }

  @Test
  void soIsAnsibleCfg() throws IOException {
    Path file = save("ansible.cfg", "\uFEFF[defaults]\r\nremote_user = ops\r\n", "UTF-16LE");

    AnsibleConfig config = AnsibleConfig.read(Map.of(), folder, folder);

    assertThat(config.value(AnsibleConfig.Setting.REMOTE_USER)).hasValue("ops");
    assertThat(config.notes().toString()).contains(file + ": is saved as UTF-16");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-8"})
  void aFileWhoseEndHasAnotherEncodingIsRefusedWhereThatBegins(String first) throws IOException {
    Path file = save("h.ini", marked(INI, first.startsWith("UTF-16")), first);
    String second = first.equals("UTF-8") ? "UTF-16LE" : "UTF-8";
    byte[] added = "w2 ansible_host=192.0.2.22\n".getBytes(Charset.forName(second));
    Files.write(file, added, java.nio.file.StandardOpenOption.APPEND);

    assertThatThrownBy(() -> read(file))
        .hasMessageStartingWith(file + ":8: The file's encoding changes");
  }

  @Test
  void aVaultWithAMarkIsNoVaultToAnsible() throws IOException {
    Path source = save("h.ini", INI, "UTF-8");
    save("group_vars/all.yml", "\uFEFF$ANSIBLE_VAULT;1.1;AES256\n3132\n", "UTF-8");

    assertThatThrownBy(() -> read(source).vars("m1"))
        .isInstanceOf(InventoryException.class)
        .hasMessageContaining("saved as UTF-8 with a byte order mark, which Ansible can't read");
  }

  @Test
  void aFileThatGitCryptHasLockedIsCalledThat() throws IOException {
    Path source = save("h.ini", INI, "UTF-8");
    save("group_vars/all.yml", "\0GITCRYPT\0secret", "UTF-8");

    assertThatThrownBy(() -> read(source).vars("m1")).hasMessageContaining("git-crypt");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[all],,\r\nm1,ip=192.0.2.11,\r\n",
        "[all];;\r\nm1;ip=192.0.2.11;\r\n",
        "[all]\t\r\n\"m1 ansible_host=192.0.2.11 ip=192.0.2.11\"\t\r\n"
      })
  void whatASpreadsheetHasSavedIsRefusedWithThatCause(String text) throws IOException {
    Path file = save("hosts.ini", text, "UTF-8");

    assertThatThrownBy(() -> read(file)).hasMessageContaining("This file was saved");
  }
}
