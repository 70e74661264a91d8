package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What is typed wrongly is refused with exit code 3 before anything is connected to. Every host of
/// the inventory leads to a door that counts who knocks.
@Timeout(60)
class RefusedInputTest {
  private static final String HOSTS =
      """
      [all]
      k8s-node1
      k8s-node4

      [kube_control_plane]
      k8s-node1

      [etcd]
      k8s-node1

      [kube_node]
      k8s-node4

      [calico_rr]
      """;

  private static final String EXAMPLE = " -i inventory.ini";

  @TempDir private Path folder;
  private CountingPort door = new CountingPort();

  @BeforeEach
  void anInventory() throws IOException {
    put("hosts.ini", HOSTS);
    Files.createDirectory(folder.resolve("group_vars"));
    put(
        "group_vars/all.yml",
        "ansible_host: 127.0.0.1\nansible_port: " + door.port() + "\nansible_user: root\n");
  }

  @AfterEach
  void shutTheDoor() {
    door.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "apply", "status"})
  void theSameInventoryWithoutAMistakeIsConnectedTo(String command) {
    Cli ran = run(command, "-T", "1");

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.complaint())
        .contains("kubegraft can't log in to any control plane", "k8s-node1");
    assertThat(door.knocks()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "status", "check"})
  void aBystanderThatCannotBeLoggedInToStopsNothing(String command) throws IOException {
    put(
        "hosts.ini",
        """
        [desk]
        localhost ansible_connection=local
        [windows]
        dc1 ansible_connection=winrm ansible_become_method=runas
        [masters]
        Master_1
        """);

    Cli ran = run(command, "-T", "1");

    assertThat(ran.exit()).as(ran.err()).isIn(ExitCode.REFUSED, ExitCode.FAILED);
    assertThat(door.knocks()).isPositive();
  }

  @Test
  void aPauseThatNobodyCouldAnswerIsRefusedBeforeAnythingIsConnectedTo() {
    Cli ran = run("upgrade", "--to", "1.37", "--pause", "--yes", "-o", "json");

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.complaint()).contains("--pause prompts", "kubegraft upgrade --to 1.37 -i ");
    assertThat(door.knocks()).isZero();
  }

  @Test
  void aWindowThatHasClosedIsRefusedBeforeAnythingIsConnectedTo() {
    Cli ran = run("upgrade", "--to", "1.37", "--until", "2020-01-01T06:00", "--yes");

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(door.knocks()).isZero();
  }

  static Stream<Arguments> inventories() {
    return Stream.of(
        Arguments.of("group_vars/k8s_cluster.yml", "a: 1\na: 2\n", "k8s_cluster.yml:2"),
        Arguments.of("hosts.ini", "[masters]\nm ansible_connection=winrm\n", "of m is winrm"),
        // What is put where, and what must be said.
        Arguments.of("hosts.ini", "[kube_node\nk8s-node4\n", "hosts.ini:1: Is a ] missing?"),
        Arguments.of("hosts.ini", HOSTS + "[a:children]\nb\n[b:children]\na\n", "hosts.ini:18"),
        Arguments.of("hosts.ini", HOSTS + "[kube_node]\nk8s-node[9:7]\n", "hosts.ini:16"),
        Arguments.of("hosts.ini", "[kube_node]\nk8s-node4\n", "kube_control_plane"),
        Arguments.of("group_vars/k8s_cluster.yml", "a: 1\nb: [\n", "k8s_cluster.yml:"),
        Arguments.of(
            "group_vars/k8s_cluster.yml",
            "---\nansible_password: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  3132\n",
            "k8s_cluster.yml:2"),
        Arguments.of(
            "group_vars/k8s_cluster.yml",
            "---\n\nansible_user: \"{{ lookup('env', 'USER') | default('root') }}\"\n",
            "k8s_cluster.yml:3"),
        Arguments.of("group_vars/k8s_cluster.yml", "ansible_port: many\n", "k8s_cluster.yml:1"),
        Arguments.of(
            "group_vars/etcd.yml", "ansible_connection: winrm\n", "etcd.yml:1: ansible_connection"),
        Arguments.of(
            "group_vars/etcd.yml",
            "ansible_become_method: su\n",
            "ansible_become_method of k8s-node1"),
        Arguments.of(
            "group_vars/etcd.yml",
            "ansible_become_user: admin\n",
            "ansible_become_user of k8s-node1"),
        Arguments.of(
            "group_vars/etcd.yml",
            "ansible_ssh_executable: /x/wrap\n",
            "ansible_ssh_executable of"),
        Arguments.of(
            "group_vars/k8s_cluster.yml",
            "ansible_ssh_common_args: \"-o 'User=x\"\n",
            "a quote is not closed"));
  }

  @ParameterizedTest
  @MethodSource("inventories")
  void anInventoryThatCannotBeUsedIsRefusedAtItsPlace(String file, String text, String said)
      throws IOException {
    put(file, text);

    for (String command : List.of("plan", "apply", "status")) {
      refused(run(command), said);
    }
  }

  static Stream<Arguments> words() {
    return Stream.of(
        Arguments.of("--frobnicate", "Unknown option: '--frobnicate'"),
        Arguments.of("--limt=x", "there is no option --limt. Did you mean --limit?"),
        Arguments.of("-o yaml", "found yaml, expected text"),
        Arguments.of("-f 0", "--forks is 0; it must be 1 or more"),
        Arguments.of("--forks -3", "--forks is -3; it must be 1 or more"),
        Arguments.of("-f many", "found many, expected a whole number"),
        Arguments.of("-T 0", "--timeout is 0; it must be 1 or more"),
        Arguments.of("-i nowhere.ini", "nowhere.ini"),
        Arguments.of("-e @nowhere.yml", "nowhere.yml"));
  }

  @ParameterizedTest
  @MethodSource("words")
  void aCommandLineThatMakesNoSenseIsRefusedWithWhatIsWrong(String words, String said) {
    for (String command : List.of("plan", "apply", "status")) {
      refused(run(command, words.split(" ")), said);
    }
  }

  @Test
  void aFileOfVariablesIsReadAsVariables() throws IOException {
    put("more.yml", "some_variable: a b\nansible_port: many\n");

    refused(run("plan", "-e", "@" + folder.resolve("more.yml")), "ansible_port");
  }

  @Test
  void aHostIsNamedByALimit() {
    refused(run("plan", "k8s-node6"), "--limit is missing before k8s-node6");
    refused(run("plan", "-e", "a=1", "b=2"), "Unmatched argument");
    refused(run("pln"), "there is no command pln. Did you mean plan?");
    refused(run("status", "k8s-node6"), "Unmatched argument");
    refused(run("apply", "k8s-node6"), "--limit k8s-node6");
  }

  @Test
  void onlyAPlanIsForAPullRequest() {
    refused(run("plan", "-o", "html"), "found html, expected text, json or markdown");
    refused(run("apply", "-o", "markdown"), "found markdown, expected text or json");
  }

  static Stream<Arguments> limits() {
    return Stream.of(
        Arguments.of("k8s-node7", "--limit k8s-node7 matches no host of the inventory"),
        Arguments.of("all:!k8s-nod4", "--limit all:!k8s-nod4: !k8s-nod4 matches no host or group"),
        Arguments.of("k8s-node4,k8s-nod1", "k8s-nod1 matches no host or group"),
        Arguments.of("kube_node:&ectd", "&ectd matches no host or group"),
        Arguments.of("a:b:k8s-node4", "a and b match no host or group"),
        Arguments.of("x*:all", "x* matches no host or group"),
        Arguments.of("calico_rr", "--limit calico_rr matches no host of the inventory"),
        Arguments.of("all:!all", "--limit all:!all matches no host of the inventory"),
        Arguments.of("~[", "~ without a name"),
        Arguments.of("~(", "~( is not a regular expression"));
  }

  @ParameterizedTest
  @MethodSource("limits")
  void aSlipOfTheFingerInALimitIsNamedAndNeverAnotherChoice(String limit, String said) {
    for (String command : List.of("plan", "apply")) {
      refused(run(command, "--limit", limit), said);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"all:!calico_rr", "k8s_cluster", "kube_node", "k8s-node?", "all"})
  void aLimitThatNamesWhatIsThereIsNoMistake(String limit) {
    Cli ran = run("plan", "-T", "1", "--limit", limit);

    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.REFUSED);
    assertThat(door.knocks()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {"k8s-nod4", "all:!k8s-nod4", "k8s-node4,k8s-nod1"})
  void aSlipOfTheFingerInAHostToCheckIsNamed(String pattern) {
    refused(run("check", pattern), "k8s-nod");
    refused(run("check", "k8s-node4", pattern), "k8s-nod");
    refused(run("check", "-f", "0"), "--forks is 0");
  }

  @Test
  void nothingIsRemovedWhereNoHostIsNamed() {
    refused(run("remove"), "HOST");
    refused(run("remove", "k8s-node4", "--drain-timeout", "0"), "--drain-timeout is 0");
    refused(run("remove", "k8s-node4", "--drain-timeout", "soon"), "found soon, expected a whole");
  }

  @Test
  void aHostTakesThePlaceOfAnotherOnlyIfItIsInAGroupOfTheInventory() {
    refused(run("replace", "k8s-node4", "k8s-node9"), "k8s-node9 is not in the inventory");
    refused(run("replace", "k8s-node4"), "NEW");
  }

  @ParameterizedTest
  @ValueSource(strings = {"apply", "remove k8s-node4"})
  void aPortForTheBrowserThatIsInUseIsNamedBeforeAnythingIsDone(String command) {
    String taken = Integer.toString(door.port());
    String[] words = command.split(" ");
    String[] more = Arrays.copyOfRange(words, 1, words.length + 1);
    more[words.length - 1] = "--web=" + taken;

    refused(run(words[0], more), "port " + taken + " of 127.0.0.1 can't be used");
    refused(run(words[0], "--web=soon", "k8s-node4"), "found soon, expected a whole number");
    refused(run("serve", "--port", "70000"), "there is no port 70000");
  }

  @Test
  void nothingIsMendedWhereNoHostIsNamed() {
    refused(run("check", "--fix"), "--fix changes hosts: name them");
  }

  @Test
  void withoutHostsAndInventoryThereIsNothingToCheck() {
    refused(Cli.run("check"), "no host and no inventory was given");
  }

  @ParameterizedTest
  @ValueSource(strings = {"plan", "apply", "status"})
  void withoutAnInventoryNothingIsDone(String command) {
    refused(Cli.run(command), "No inventory was given");
  }

  static Stream<Arguments> whole() {
    return Stream.of(
        // What is typed, and the command that is advised.
        Arguments.of("plan good.ini", "plan -i good.ini"),
        Arguments.of("plan -o json some/folder", "plan -o json -i some/folder"),
        Arguments.of("plan -i a.ini b.ini", "plan -i a.ini -i b.ini"),
        Arguments.of("plan pom.xml -e a_password=x", "plan -i pom.xml -e …"),
        Arguments.of("plan pom.xml -ea_password=x", "plan -i pom.xml -e…"),
        Arguments.of("status good.ini", "status -i good.ini"),
        Arguments.of("recover good.yml --plan", "recover -i good.yml --plan"),
        Arguments.of("diagram good.ini", "diagram -i good.ini"),
        Arguments.of("serve good.ini", "serve -i good.ini"),
        Arguments.of("remove n1 good.ini --plan", "remove n1 -i good.ini --plan"),
        Arguments.of("remove good.ini", "remove -i good.ini HOST"),
        Arguments.of("replace n1 n2 good.ini", "replace n1 n2 -i good.ini"),
        Arguments.of("check good.ini", "check -i good.ini"),
        Arguments.of("trust good.ini n1", "trust -i good.ini n1"),
        Arguments.of("plan k8s-node6", "plan --limit k8s-node6" + EXAMPLE),
        Arguments.of("-i good.ini plan", "plan -i good.ini"),
        Arguments.of("-i good.ini", "plan -i good.ini"),
        Arguments.of("-i good.ini apply --yes", "apply --yes -i good.ini"),
        Arguments.of("plan", "plan" + EXAMPLE),
        Arguments.of("plan --files", "plan --files" + EXAMPLE),
        Arguments.of("apply", "apply" + EXAMPLE),
        Arguments.of("status", "status" + EXAMPLE),
        Arguments.of("diagram", "diagram" + EXAMPLE),
        Arguments.of("recover --plan", "recover --plan" + EXAMPLE),
        Arguments.of("remove n1 --plan", "remove n1 --plan" + EXAMPLE),
        Arguments.of("replace n1 n2", "replace n1 n2" + EXAMPLE),
        Arguments.of("apply --check -i good.ini", "plan -i good.ini"),
        Arguments.of("apply --check --limit n1", "plan -i inventory.ini --limit 'n1'"),
        Arguments.of("remove n1 --check -i good.ini", "remove n1 --plan -i good.ini"),
        Arguments.of("plan --diff -i good.ini", "plan --files -i good.ini"));
  }

  @ParameterizedTest
  @MethodSource("whole")
  void whereAnOptionIsMissingOrMisplacedTheWholeCommandIsAdvised(String typed, String advised) {
    refused(Cli.run(typed.split(" ")), "Next: kubegraft " + advised + " More: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--check", "-C", "--diff", "-t", "--tags", "--start-at-task"})
  void anOptionThatOnlyAnsibleHasIsAnsweredWithWhatToDoInstead(String option) {
    refused(run("apply", option, "x"), "kubegraft has no " + option);
  }

  @Test
  void aMistypedWordOfAFewIsAnsweredWithTheOneThatWasMeant() {
    refused(Cli.run("explain", "KG-JION"), "Did you mean KG-JOIN?");
    refused(Cli.run("explain", "jion"), "Did you mean KG-JOIN?");
    refused(Cli.run("runs", "shwo"), "there is no command shwo. Did you mean show?");
  }

  @Test
  void aShellWithoutCompletionIsAnsweredWithThoseThatHaveIt() {
    refused(
        Cli.run("completion", "tcsh"), "there is no completion for tcsh: bash, zsh or fish Next:");
    assertThat(Cli.run("completion", "BASH").exit()).isZero();
  }

  @Test
  void aCommandThatThereIsNotIsNamed() {
    refused(Cli.run("aply", "-i", "x"), "aply");
  }

  @Test
  void withoutATerminalNoPasswordIsAskedFor() {
    refused(run("status", "-k"), "KUBEGRAFT_SSH_PASSWORD");
    refused(run("status", "-K"), "KUBEGRAFT_BECOME_PASSWORD");
  }

  @Test
  void aCodeThatThereIsNotIsRefusedWithWhereAllAre() {
    refused(Cli.run("explain", "KG-NOTHING"), "there is no code KG-NOTHING");
    assertThat(Cli.run("explain", "etcd-leftover").out()).startsWith("KG-ETCD-LEFTOVER: ");
  }

  @Test
  void whatIsAdvisedNamesTheInventoryAsItWasGivenAndShowsNoVariable() {
    Cli ran =
        run(
            "plan",
            "-T",
            "1",
            "-e",
            "some_variable=hunter2",
            "--limit",
            "k8s-node4",
            "-u",
            "operator",
            "-b");

    assertThat(ran.exit()).isEqualTo(ExitCode.REFUSED);
    assertThat(ran.err())
        .contains("kubegraft status -i " + folder.resolve("hosts.ini") + " -e … -u operator -b")
        .doesNotContain("hunter2");
  }

  @Test
  void whatIsOddButReadableIsToldAndGoneOverOnStandardError() throws IOException {
    put("hosts.ini", HOSTS + "[k8s-node4]\nk8s-node1\n");

    Cli ran = run("status", "-T", "1", "-o", "json");

    assertThat(ran.complaint())
        .startsWith("Warning: k8s-node4 is the name of a group and of a host");
    assertThat(ran.out()).startsWith("{");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "check", "plan"})
  void howToLogInMayStandInTheGroupThatKubesprayMakesItself(String command) throws IOException {
    Files.delete(folder.resolve("group_vars/all.yml"));
    put(
        "group_vars/k8s_cluster.yml",
        "ansible_host: 127.0.0.1\nansible_port: " + door.port() + "\nansible_user: root\n");

    run(command, "-T", "1");

    assertThat(door.knocks()).isPositive();
  }

  private void refused(Cli ran, String said) {
    assertThat(ran.exit()).as(ran.err()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(ran.complaint()).startsWith("Error: ").contains(said);
    assertThat(ran.err().lines().filter(line -> !line.isBlank()).count())
        .as("what is wrong, and what to do about it: " + ran.err())
        .isGreaterThan(1);
    assertThat(ran.err()).doesNotContain("\tat ", "Exception");
    assertThat(ran.out()).isEmpty();
    assertThat(door.knocks()).isZero();
  }

  private Cli run(String command, String... more) {
    List<String> args =
        new ArrayList<>(List.of(command, "-i", folder.resolve("hosts.ini").toString()));
    args.addAll(Arrays.asList(more));
    return Cli.run(args.toArray(String[]::new));
  }

  private void put(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }
}
