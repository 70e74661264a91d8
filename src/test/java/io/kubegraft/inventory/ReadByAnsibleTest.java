package io.kubegraft.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.problem.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Inventories that nobody can read without Ansible, and the real one to ask.
@Tag("integration")
final class ReadByAnsibleTest {
  private static final String PATH = System.getenv().getOrDefault("PATH", "");
  private static final String GROUPS =
      "[kube_control_plane]\nm1\n[etcd]\nm1\n[kube_node]\nw1\n[lb]\nlb1\n";

  @TempDir private Path folder = Path.of("");

  @BeforeEach
  void ansibleIsThere() {
    assumeTrue(
        OwnAnsible.on(PATH, List.of(), AnsibleConfig.none()).isThere(),
        "no ansible and ansible-inventory on PATH (Debian: apt-get install ansible-core)");
  }

  private Path put(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(file, text);
  }

  private Path script(String name, String json) throws IOException {
    Path file = put(name, "#!/bin/sh\ncat <<'END'\n" + json + "\nEND\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static Inventory read(Path source, String... vaultOptions) {
    return InventoryReader.read(
            List.of(source),
            List.of(),
            OwnAnsible.on(PATH, List.of(vaultOptions), AnsibleConfig.none()))
        .withKubesprayGroups();
  }

  /// A vault's password in a file, and what `ansible-vault` makes of a text with it.
  private Path password() throws IOException {
    return put("../" + folder.getFileName() + ".pw", "open sesame\n");
  }

  private void encrypt(Path file) throws IOException {
    run(
        "ansible-vault",
        "encrypt",
        "--vault-password-file",
        password().toString(),
        file.toString());
  }

  private String encrypted(String name, String text) throws IOException {
    return run(
                "ansible-vault",
                "encrypt_string",
                "--vault-password-file",
                password().toString(),
                "--name",
                name,
                text)
            .strip()
        + "\n";
  }

  private static String run(String... words) throws IOException {
    Process process =
        new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (var out = process.getInputStream()) {
      String text = new String(out.readAllBytes(), java.nio.charset.StandardCharsets.UTF_8);
      assertThat(process.waitFor()).as(String.join(" ", words)).isZero();
      return text;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void aScriptIsRunByAnsibleAndGroupVarsBesideItCount() throws IOException {
    Path source =
        script(
            "hosts",
            """
            {"kube_control_plane": {"hosts": ["m1"]}, "etcd": {"children": ["kube_control_plane"]},
             "kube_node": {"hosts": ["w1"], "vars": {"role": "worker"}},
             "_meta": {"hostvars": {"m1": {"ip": "192.0.2.11"}, "w1": {"ansible_port": 2222}}}}
            """);
    put("group_vars/all.yml", "ansible_user: all\nbin_dir: /opt/bin\n");

    Inventory inventory = read(source);

    assertThat(inventory.hostsOf("etcd")).containsExactly("m1");
    assertThat(inventory.string("m1", "ip")).hasValue("192.0.2.11");
    assertThat(inventory.string("m1", "ansible_user")).hasValue("all");
    assertThat(inventory.string("w1", "role")).hasValue("worker");
    assertThat(inventory.integer("w1", "ansible_port")).hasValue(2222);
    assertThat(inventory.notes())
        .singleElement()
        .asString()
        .startsWith("read by ansible-inventory: " + source);
    assertThat(ClusterSpec.of(inventory).wishes()).containsKey("bin_dir");
  }

  @Test
  void aScriptInAFolderIsReadWithoutWhatKubesprayLeavesThere() throws IOException {
    script("hosts", "{\"kube_control_plane\": {\"hosts\": [\"m1\"]}}");
    put("credentials/kubeadm_certificate_key.creds", "c0ffee\n");
    put("vault_pass", "c0ffee\n");
    put("artifacts/admin.conf", "apiVersion: v1\n");

    assertThat(read(folder).hosts()).containsExactly("m1");
  }

  @Test
  void aScriptThatFailsIsRefusedWithWhatAnsibleSays() throws IOException {
    Path source = script("hosts", "no json");

    assertThatThrownBy(() -> read(source))
        .isInstanceOf(InventoryException.class)
        .hasMessageContainingAll(source + ":1: Is an inventory script", "ansible-inventory failed");
  }

  private static Consumer<Throwable> told(String... parts) {
    return refusal ->
        assertThat(((InventoryException) refusal).told().inWords(Operator.unknown()))
            .contains(parts);
  }

  @Test
  void aFileOfAVaultIsReadWithItsPassword() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    encrypt(put("group_vars/all/secret.yml", "ansible_user: admin\nansible_password: hunter2\n"));

    Inventory inventory = read(source, "--vault-password-file", password().toString());

    assertThat(inventory.string("w1", "ansible_user")).hasValue("admin");
    assertThat(inventory.string("w1", "ansible_password")).hasValue("hunter2");
    assertThat(inventory.notes().toString()).contains("read by ansible-inventory");
  }

  @Test
  void withoutItsPasswordTheNextCommandNamesTheOption() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    encrypt(put("group_vars/all/secret.yml", "ansible_user: admin\n"));

    assertThatThrownBy(() -> read(source))
        .isInstanceOf(InventoryException.class)
        .satisfies(told("secret.yml:1: Is encrypted", "--ask-vault-pass"));
  }

  @Test
  void aValueOfAVaultIsResolvedWhereItIsNeeded() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put(
        "group_vars/all.yml",
        encrypted("the_pw", "hunter{{2}}") + "ansible_become_password: \"{{ the_pw }}\"\n");

    Inventory inventory = read(source, "--vault-password-file", password().toString());

    assertThat(inventory.string("m1", "ansible_become_password")).hasValue("hunter{{2}}");
    assertThat(inventory.notes()).containsExactly("resolved by ansible: ansible_become_password");
    assertThatThrownBy(() -> read(source))
        .isInstanceOf(InventoryException.class)
        .satisfies(told("all.yml:", "is encrypted", "--ask-vault-pass"));
  }

  @Test
  void jinjaThatIsAProgramIsResolvedHostByHost() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("group_vars/all.yml", "ip: \"192.0.2.{{ inventory_hostname[1:] | int + 10 }}\"\n");

    Inventory inventory = read(source);

    assertThat(inventory.string("m1", "ip")).hasValue("192.0.2.11");
    assertThat(inventory.string("w1", "ip")).hasValue("192.0.2.11");
    assertThat(inventory.notes()).containsExactly("resolved by ansible: ip");
  }

  @Test
  void whatAnsibleCannotTellEitherIsRefusedAtItsPlace() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    Path vars = put("group_vars/all.yml", "ip: \"{{ ansible_eth1.ipv4.address | upper }}\"\n");

    assertThatThrownBy(() -> read(source))
        .isInstanceOf(InventoryException.class)
        .hasMessageContainingAll(vars + ":1: ip of m1", "Ansible can't resolve it either");
  }

  @Test
  void whatARoleMaySetIsNotAskedOfAnsible() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("group_vars/all.yml", "bin_dir: \"{{ (my_dir | default('/x')) ~ '/bin' }}\"\n");

    assertThatThrownBy(() -> ClusterSpec.of(read(source)))
        .isInstanceOf(InventoryException.class)
        .hasMessageContaining("more than a reference");
  }

  @Test
  void whatNoHostWithARoleNeedsIsNoReasonToAsk() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("host_vars/lb1.yml", "$ANSIBLE_VAULT;1.1;AES256\n3132\n");
    put("group_vars/all.yml", "motd: \"{{ lookup('file', '/none') }}\"\n");

    Inventory inventory = read(source);

    assertThat(inventory.notes()).isEmpty();
    assertThat(inventory.hostsOf("kube_node")).containsExactly("w1");
  }

  private static Inventory read(Path source, List<String> extraVars, String... vaultOptions) {
    return InventoryReader.read(
            List.of(source),
            extraVars,
            OwnAnsible.on(PATH, List.of(vaultOptions), AnsibleConfig.none()))
        .withKubesprayGroups();
  }

  @Test
  void withGroupsOfOnesOwnABystandersVaultStopsNothingAndAWorkersValueIsResolved()
      throws IOException {
    encrypt(put("group_vars/databases.yml", "secret: x\n"));
    put("host_vars/w1.yml", "ansible_user: \"{{ 'ADMIN' | lower }}\"\n");

    for (String planes : List.of("masters", "kube_control_plane")) {
      Path source = put("hosts", "[" + planes + "]\nm1\n[workers]\nw1\n[databases]\ndb1\n");

      assertThat(read(source).string("w1", "ansible_user")).hasValue("admin");
    }
  }

  @Test
  void aFileOfExtraVariablesMayBeAVault() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    Path extra = put("extra.yml", "ansible_user: ops\nansible_become_password: hunter2\n");
    encrypt(extra);
    List<String> given = List.of("@" + extra);

    Inventory inventory = read(source, given, "--vault-password-file", password().toString());

    assertThat(inventory.string("m1", "ansible_become_password")).hasValue("hunter2");
    assertThat(inventory.origin("m1", "ansible_user")).hasValue(new Origin(extra, 1));
    assertThatThrownBy(() -> read(source, given))
        .isInstanceOf(InventoryException.class)
        .satisfies(told("extra.yml:1: Is encrypted", "no vault password", "--ask-vault-pass"));
  }

  @Test
  void whoGaveAPasswordThatDoesNotFitIsNotAskedToGiveOne() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    Path extra = put("extra.yml", "ansible_user: ops\n");
    encrypt(extra);

    for (Path given : List.of(put("wrong", "no\n"), folder.resolve("missing"))) {
      assertThatThrownBy(
              () -> read(source, List.of("@" + extra), "--vault-password-file", given.toString()))
          .isInstanceOf(InventoryException.class)
          .satisfies(told("Check the vault password", given.toString()));
    }
  }

  @Test
  void soMayOneValueInItAndWhatRefersToIt() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("group_vars/all.yml", "ansible_become_password: \"{{ vault_sudo }}\"\n");
    Path extra =
        put("extra.yml", encrypted("vault_sudo", "hunter2") + encrypted("ansible_user", "ops"));
    List<String> given = List.of("@" + extra);

    Inventory inventory = read(source, given, "--vault-password-file", password().toString());

    assertThat(inventory.string("m1", "ansible_become_password")).hasValue("hunter2");
    assertThat(inventory.string("w1", "ansible_user")).hasValue("ops");
  }

  @Test
  void ansibleKnowsWhatWasTypedToo() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("group_vars/all.yml", "net: 192.0.2\nip: \"{{ net ~ '.' ~ last }}\"\n");

    Inventory inventory = read(source, List.of("net=198.51.100 other='a \"b\"'", "{last: 7}"));

    assertThat(inventory.string("m1", "ip")).hasValue("198.51.100.7");
  }

  /// A search path with Ansible's programs, each of which runs a line of shell before it begins.
  private String after(String line) throws IOException {
    for (String program : List.of("ansible", "ansible-inventory")) {
      Files.setPosixFilePermissions(
          put(
              "bin/" + program,
              "#!/bin/sh\nPATH='" + PATH + "'\n" + line + "\nexec " + program + " \"$@\"\n"),
          PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    return folder.resolve("bin").toString();
  }

  @Test
  void noSecretIsOnACommandLineNorLeftInAFile() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("group_vars/all.yml", "ansible_become_password: \"{{ secret | upper }}\"\n");
    OwnAnsible ansible =
        OwnAnsible.on(
            after("echo \"$@\" >>'" + folder + "/seen'"), List.of(), AnsibleConfig.none());

    Inventory inventory = InventoryReader.read(List.of(source), List.of("secret=hunter2"), ansible);

    assertThat(inventory.string("m1", "ansible_become_password")).hasValue("HUNTER2");
    String seen = Files.readString(folder.resolve("seen"));
    assertThat(seen).contains("-e @").doesNotContain("hunter2");
    Path file = Path.of(seen.replaceAll("(?s).*-e @(\\S+).*", "$1"));
    assertThat(file).doesNotExist();
  }

  @Test
  void settingsOfAnsiblesOutputChangeNothing() throws IOException {
    Path source = put("hosts.ini", GROUPS + "[all:vars]\nansible_user=ops\n");
    put("group_vars/all.yml", "ip: \"{{ '192.0.2.1' | upper }}\"\n");
    Path log = folder.resolve("ansible.log");
    put(
        "ansible.cfg",
        """
        [defaults]
        callback_result_format = yaml
        callback_format_pretty = False
        stdout_callback = oneline
        verbosity = 1
        no_log = True
        log_path = %s
        force_color = True
        [inventory]
        export = True
        """
            .formatted(log));
    Path script = script("dynamic", "{\"kube_node\": {\"hosts\": [\"w1\"]}}");
    String path = after("export ANSIBLE_CONFIG='" + folder.resolve("ansible.cfg") + "'");
    OwnAnsible ansible = OwnAnsible.on(path, List.of(), AnsibleConfig.none());

    Inventory inventory = InventoryReader.read(List.of(source, script), List.of(), ansible);

    assertThat(inventory.string("m1", "ip")).hasValue("192.0.2.1");
    assertThat(inventory.string("w1", "ansible_user")).hasValue("ops");
    assertThat(log).doesNotExist();
  }

  /// A variable plugin of a collection, as that of SOPS is, in Ansible's place for it.
  private String withPlugin(String name, String python) throws IOException {
    String place = "ansible_collections/example/secrets/plugins/vars/";
    put(
        place + name + ".py",
        """
        from ansible.plugins.vars import BaseVarsPlugin
        DOCUMENTATION = 'name: %s'
        class VarsModule(BaseVarsPlugin):
            def get_vars(self, loader, path, entities, cache=True):
                %s
        """
            .formatted(name, python));
    return after(
        "export ANSIBLE_COLLECTIONS_PATH='"
            + folder
            + "' ANSIBLE_VARS_ENABLED=host_group_vars,example.secrets."
            + name);
  }

  private AnsibleConfig enabling(String plugin) {
    return AnsibleConfig.read(
        java.util.Map.of("ANSIBLE_VARS_ENABLED", "host_group_vars,example.secrets." + plugin),
        folder,
        folder);
  }

  private static final String ENCRYPTED = "ENC[AES256_GCM,data:bm8=,iv:AA==,tag:AA==,type:str]";

  @Test
  void whatAVariablePluginDecryptsOrAddsCounts() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    put("group_vars/all/secret.sops.yml", "ansible_become_password: " + ENCRYPTED + "\n");
    String path =
        withPlugin("sops", "return {'ansible_become_password': 'hunter2', 'ansible_user': 'ops'}");

    Inventory inventory =
        InventoryReader.read(
            List.of(source),
            List.of("ansible_port=2222"),
            OwnAnsible.on(path, List.of(), enabling("sops")));

    assertThat(inventory.string("m1", "ansible_become_password")).hasValue("hunter2");
    assertThat(inventory.string("w1", "ansible_user")).hasValue("ops");
    assertThat(inventory.integer("w1", "ansible_port")).hasValue(2222);
  }

  @Test
  void aPluginThatFailsStopsOnlyWhereSomethingEncryptedIsNeeded() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    Path secret =
        put("group_vars/all/secret.sops.yml", "ansible_become_password: " + ENCRYPTED + "\n");
    OwnAnsible ansible =
        OwnAnsible.on(withPlugin("sops", "raise Exception('no key')"), List.of(), enabling("sops"));

    Inventory inventory = InventoryReader.read(List.of(source), List.of(), ansible);

    assertThat(inventory.notes().toString()).contains("nothing was decrypted");
    assertThatThrownBy(() -> inventory.string("m1", "ansible_become_password"))
        .isInstanceOf(InventoryException.class)
        .satisfies(
            told(
                secret + ":1: ansible_become_password of m1 is encrypted with SOPS",
                "-e ansible_become_password=…",
                "-e @FILE"));
    assertThat(
            InventoryReader.read(
                    List.of(source), List.of("ansible_become_password=hunter2"), ansible)
                .string("m1", "ansible_become_password"))
        .hasValue("hunter2");
  }

  @Test
  void aPluginThatMaySetAnythingMustAnswer() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    AnsibleConfig config = enabling("db");
    OwnAnsible failing =
        OwnAnsible.on(withPlugin("db", "raise Exception('down')"), List.of(), config);
    OwnAnsible missing = OwnAnsible.on("/nonexistent", List.of(), config);

    for (OwnAnsible ansible : List.of(failing, missing)) {
      assertThatThrownBy(() -> InventoryReader.read(List.of(source), List.of(), ansible))
          .isInstanceOf(InventoryException.class)
          .satisfies(
              told("names example.secrets.db", "export ANSIBLE_VARS_ENABLED=host_group_vars"));
    }
  }

  @Test
  void anEncryptedTextThatNobodyDecryptsIsRefusedByItsPlace() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    for (String text :
        List.of(
            ENCRYPTED,
            "$ANSIBLE_VAULT;1.1;AES256",
            "-----BEGIN AGE ENCRYPTED FILE-----",
            "-----BEGIN PGP MESSAGE-----")) {
      for (String name : List.of("ansible_password", "ansible_user", "ansible_host")) {
        Path secret = put("group_vars/all/secret.yml", name + ": '" + text + "'\n");
        assertThatThrownBy(() -> read(source).string("m1", name))
            .isInstanceOf(InventoryException.class)
            .satisfies(told(secret + ":1: " + name + " of m1 is encrypted", "-e " + name + "=…"));
      }
    }
  }

  @Test
  void aSourceThatAnsibleCannotReadIsNamedWhereAnsibleIsNeeded() throws IOException {
    Path source = folder.resolve("hosts.ini");
    Files.write(source, ("\uFEFF" + GROUPS).getBytes(java.nio.charset.StandardCharsets.UTF_16LE));
    put("group_vars/all.yml", "ip: \"{{ '192.0.2.1' | upper }}\"\n");

    assertThatThrownBy(() -> read(source))
        .isInstanceOf(InventoryException.class)
        .satisfies(told("it can't read " + source, "iconv -f UTF-16"));
  }

  @Test
  void theInventoryItselfMayBeAVault() throws IOException {
    Path source = put("hosts.ini", GROUPS);
    encrypt(source);

    assertThat(read(source, "--vault-password-file", password().toString()).hostsOf("kube_node"))
        .containsExactly("w1");
  }
}
