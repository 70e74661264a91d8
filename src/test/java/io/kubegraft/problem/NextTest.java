package io.kubegraft.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What is told to be done next runs as it is shown, on the host that it is meant for.
class NextTest {
  private static final Operator OPERATOR =
      new Operator(
          Map.of(
              "k8s-node1",
              Operator.Login.PLAIN,
              "k8s-node6",
              new Operator.Login(
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of("operator"),
                  Optional.of(2222),
                  true,
                  Optional.empty(),
                  List.of())),
          Optional.of("k8s-node1"),
          "-i hosts.ini",
          Optional.empty());

  @TempDir private Path folder;

  @Test
  void aCommandOnAHostNamesTheHost() {
    assertThat(Next.on("k8s-node1", "df -h /var").inWords(OPERATOR))
        .isEqualTo("ssh k8s-node1 'df -h /var'");
    assertThat(Next.on("k8s-node9", "df -h /var").inWords(Operator.unknown()))
        .isEqualTo("ssh k8s-node9 'df -h /var'");
  }

  @Test
  void aCommandForALocalHostNeedsNoSsh() {
    Operator local =
        new Operator(
            Map.of("n1", Operator.Login.local(true)), Optional.empty(), "", Optional.empty());

    assertThat(Next.on("n1", "df -h").inWords(local)).isEqualTo("sudo df -h");
    assertThat(Next.on("n1", "cd /; df -h").inWords(local)).isEqualTo("sudo sh -c 'cd /; df -h'");
  }

  @Test
  void whereTheInventorySaysSudoTheCommandIsRunByIt() {
    assertThat(Next.on("k8s-node6", "df -h /var").inWords(OPERATOR))
        .isEqualTo("ssh -p 2222 operator@k8s-node6 'sudo df -h /var'");
  }

  @Test
  void theCommandGoesThroughTheJumpHostWithTheKeyAndTheAddressOfTheInventory() {
    Operator behind =
        new Operator(
            Map.of(
                "k8s-node6",
                new Operator.Login(
                    Optional.of("10.0.0.6"),
                    Optional.of("~/.ssh/nodes"),
                    Optional.empty(),
                    Optional.empty(),
                    false,
                    Optional.of("jump@192.0.2.1:2022"),
                    List.of())),
            Optional.empty(),
            "",
            Optional.empty());

    assertThat(Next.on("k8s-node6", "df -h").inWords(behind))
        .isEqualTo("ssh -J jump@192.0.2.1:2022 -i ~/.ssh/nodes 10.0.0.6 'df -h'   # on k8s-node6");
  }

  @Test
  void kubectlRunsWhereAnAdministratorsKubeconfigLies() {
    assertThat(Next.kubectl("get nodes -o wide").inWords(OPERATOR))
        .isEqualTo(
            "ssh k8s-node1 'kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -o wide'");
    assertThat(Next.kubectl("get nodes").inWords(Operator.unknown()))
        .isEqualTo("kubectl get nodes");
  }

  @Test
  void etcdctlBringsItsCertificatesAndItsApi() {
    assertThat(Next.etcdctl("k8s-node6", "member list").inWords(OPERATOR))
        .isEqualTo(
            "ssh -p 2222 operator@k8s-node6 'sudo sh -c \"PATH=\\$PATH:/usr/local/bin; export"
                + " ETCDCTL_API=3 \\$(grep ^ETCDCTL_ /etc/etcd.env | xargs); no_proxy=* NO_PROXY=*"
                + " etcdctl member list\"'");
  }

  @Test
  void kubegraftIsCalledWithTheInventoryThatItWasGiven() {
    assertThat(Next.apply().inWords(OPERATOR))
        .isEqualTo("kubegraft apply -i hosts.ini   # resumes from the current state");
  }

  @Test
  void theLimitThatItWasGivenHoldsForThePlanToComeAndForNothingThatKnowsNone() {
    Operator limited = limited("kube_node:&new");

    assertThat(Next.plan().inWords(limited))
        .isEqualTo("kubegraft plan --limit 'kube_node:&new' -i hosts.ini");
    assertThat(Next.kubegraft("plan --donor HOST").inWords(limited))
        .isEqualTo("kubegraft plan --donor HOST --limit 'kube_node:&new' -i hosts.ini");
    assertThat(Next.kubegraft("check k8s-node6").inWords(limited))
        .isEqualTo("kubegraft check k8s-node6 -i hosts.ini");
    assertThat(Next.kubegraft("status").inWords(limited))
        .isEqualTo("kubegraft status -i hosts.ini");
  }

  @Test
  void aPlanForAllHostsDropsTheLimit() {
    assertThat(Next.planWithoutLimit().inWords(limited("k8s-node6")))
        .isEqualTo("kubegraft plan -i hosts.ini");
  }

  @Test
  void whoeverIsToBeLeftOutIsTakenFromWhatItWasAskedForAndFromNothingElse() {
    assertThat(Next.without("k8s-node6").inWords(OPERATOR))
        .isEqualTo("kubegraft apply --limit 'all:!k8s-node6' -i hosts.ini");
    assertThat(Next.without("k8s-node6").inWords(limited("kube_node:&new")))
        .isEqualTo("kubegraft apply --limit 'kube_node:&new:!k8s-node6' -i hosts.ini");
    assertThat(Next.without("k8s-node6").inWords(limited("k8s-node6,k8s-node7")))
        .isEqualTo("kubegraft apply --limit 'k8s-node6,k8s-node7,!k8s-node6' -i hosts.ini");
  }

  private static Operator limited(String pattern) {
    return new Operator(
        OPERATOR.hosts(), OPERATOR.controlPlane(), OPERATOR.options(), Optional.of(pattern));
  }

  @Test
  void severalAreToldInOrderAndEachOnce() {
    Next look = Next.on("k8s-node1", "df -h");

    assertThat(look.then(Next.words("make room")).then(look).thenApply().inWords(OPERATOR))
        .isEqualTo(
            """
            ssh k8s-node1 'df -h'
            make room
            kubegraft apply -i hosts.ini   # resumes from the current state\
            """);
    assertThat(Next.all(List.of(look, look).stream())).isEqualTo(look);
  }

  /// A shell here, sshd's shell there, and sudo's there, each read the line once.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "printf '%s\\n' a b",
        "echo \"it's $((1 + 1))\"; echo `echo c`",
        "x=1; for f in a b; do [ ! -e $f ] || mv $f $f.$(date +%F); done; echo $x",
        "printf '%s|' \"a  b\" 'c\"d' \\$HOME",
        "sed -i \"s/^A=.*/A=b/\" file && cat file",
        "set -a; . ./env; sh -c 'echo $FROM_ENV'"
      })
  void whatIsShownSaysOnTheHostWhatItSaysHere(String command) throws Exception {
    Files.writeString(folder.resolve("env"), "FROM_ENV='v w'\n");
    program(
        "ssh",
        """
        #!/bin/sh
        while [ $# -gt 1 ]; do shift; done
        exec sh -c "$1"
        """);
    program("sudo", "#!/bin/sh\nexec \"$@\"\n");

    Files.writeString(folder.resolve("file"), "A=a\n");
    String plain = run(command);
    Files.writeString(folder.resolve("file"), "A=a\n");
    String direct = run(Next.on("k8s-node1", command).inWords(OPERATOR));
    Files.writeString(folder.resolve("file"), "A=a\n");
    String bySudo = run(Next.on("k8s-node6", command).inWords(OPERATOR));

    assertThat(plain).isNotEmpty();
    assertThat(direct).isEqualTo(plain);
    assertThat(bySudo).isEqualTo(plain);
  }

  @ParameterizedTest
  @CsvSource({
    "crictl ps -a, true",
    "cd /; ctr -n k8s.io images ls, true",
    "kubelet --version, true",
    "df -h && containerd config dump, true",
    "journalctl -u kubelet -n 30, false",
    "ls -l /usr/local/bin/etcdctl /etc, false"
  })
  void sudoSearchesUsrLocalBinOnlyForBinariesThatAreThere(String command, boolean searched) {
    assertThat(Next.on("k8s-node6", command).inWords(OPERATOR).contains("PATH="))
        .isEqualTo(searched);
    assertThat(Next.on("k8s-node1", command).inWords(OPERATOR)).doesNotContain("PATH=");
  }

  @Test
  void kubectlIsFoundAlthoughSecurePathLacksItsDirectory() throws Exception {
    program("ssh", "#!/bin/sh\nfor line; do :; done\nexec sh -c \"$line\"\n");
    program("sudo", "#!/bin/sh\nPATH=" + folder + ":/usr/bin:/bin exec \"$@\"\n");
    program("kubectl", "#!/bin/sh\necho \"$PATH $*\"\n");
    Operator local =
        new Operator(
            Map.of("k8s-node6", Operator.Login.local(true)),
            Optional.empty(),
            "",
            Optional.empty());

    for (Operator operator : List.of(OPERATOR, local)) {
      assertThat(run(Next.on("k8s-node6", "kubectl get 'a b'").inWords(operator)))
          .isEqualTo(folder + ":/usr/bin:/bin:/usr/local/bin get a b\n");
    }
  }

  private void program(String name, String text) throws IOException {
    Path program = Files.writeString(folder.resolve(name), text);
    assertThat(program.toFile().setExecutable(true)).isTrue();
  }

  private String run(String line) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", line).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().merge("PATH", folder.toString(), (path, ours) -> ours + ":" + path);
    Process process = builder.start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(20, TimeUnit.SECONDS)).isTrue();
    assertThat(OptionalInt.of(process.exitValue())).as(said).hasValue(0);
    return said;
  }

  @Test
  void aCommentStaysOnItsLineAndAHostIsOneWord() {
    assertThat(Next.on("a b", "true").as("one\ntwo").inWords(Operator.unknown()))
        .isEqualTo("ssh 'a b' 'true'   # one two");
  }

  @Test
  void whoOnlyStagesIsNeverAdvisedToLetAHostJoin() {
    Operator staging = Operator.unknown().changingBy("apply --stage");
    assertThat(
            List.of(
                Next.apply(),
                Next.plan(),
                Next.applyWith("--yes"),
                Next.without("n6"),
                Next.only("n6", "--yes")))
        .allSatisfy(next -> assertThat(next.inWords(staging)).containsOnlyOnce(" --stage"));
    assertThat(Next.kubegraft("status").inWords(staging)).isEqualTo("kubegraft status");
  }
}
