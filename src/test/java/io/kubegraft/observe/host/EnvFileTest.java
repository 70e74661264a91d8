package io.kubegraft.observe.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.kubegraft.graft.RootedHost;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// /etc/etcd.env is read as systemd.exec(5) describes EnvironmentFile=, and never run.
class EnvFileTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final String JSON = "{\"maxsize\": 100, \"compress\": false}";
  private static final String MEMBER =
      """
      ETCD_ADVERTISE_CLIENT_URLS=https://10.0.0.1:2379
      ETCD_TRUSTED_CA_FILE="/ca.pem"
      ETCD_CERT_FILE=/member.pem
      ETCD_KEY_FILE=/member-key.pem
      ETCDCTL_CERT='/admin.pem'
      """;

  private RootedHost host;

  @BeforeEach
  void aMember(@TempDir Path root) {
    host = new RootedHost("cp-1", root);
    host.tool("systemctl", "exit 0\n");
    host.tool("etcdctl", "echo \"$ETCDCTL_API $ETCDCTL_CERT $*\"\n");
  }

  static Stream<Arguments> assignments() {
    return Stream.of(
        arguments("ETCD_X=" + JSON + "\n", JSON),
        arguments(
            "ETCD_X=a; echo b $(echo c) `echo d` $HOME * # e\n",
            "a; echo b $(echo c) `echo d` $HOME * # e"),
        arguments(" \tETCD_X = a  b \t\r\n", "a  b"),
        arguments("ETCD_X=it's\nETCD_Y=b\n", "it's"),
        arguments("ETCD_X=' a \\n\"b\" '\n", " a \\n\"b\" "),
        arguments("ETCD_X=\"a \\\"b\\\" \\$c \\\\ \\n\" \n", "a \"b\" $c \\ \\n"),
        arguments("ETCD_X=\"a\" 'b'c\n", "abc"),
        arguments("ETCD_X=a\\,b\\\\c\\ \n", "a,b\\c "),
        arguments("ETCD_X=a,\\\nb\n", "a,b"),
        arguments("ETCD_X=\"a,\\\nb\"\n", "a,b"),
        arguments("ETCD_X='a\nETCD_X=b'\n", "a ETCD_X=b"),
        arguments("ETCD_X=a\nETCD_X=b", "b"),
        arguments("ETCD_X=a\\", "a"),
        arguments("ETCD_X=a\nETCD_X=\n", ""),
        arguments("ETCD_X=a\n#ETCD_X='b\n ;ETCD_X='c\nexit 3\nexport ETCD_X=d\nETCD_X-=e\n", "a"));
  }

  @ParameterizedTest
  @MethodSource("assignments")
  void aValueIsExportedAsSystemdPassesIt(String lines, String value) {
    host.file("/etc/etcd.env", MEMBER + lines);
    String script = Script.of("print it", "graft/etcd/own.sh").then("printenv ETCD_X").text();

    assertThat(host.must(script, LIMIT)).isEqualTo(value + "\n");
    assertThat(host.must("bash -c " + Shell.quote(script), LIMIT)).isEqualTo(value + "\n");
  }

  @Test
  void theFileDoesNotOverwriteVariablesOfTheScript() {
    host.file("/etc/etcd.env", MEMBER + "PATH=/nowhere\nd=/\nGOMAXPROCS=2\n");
    Script script =
        Script.of("print them", "graft/etcd/own.sh")
            .with("d", "data")
            .then("echo $d; printenv GOMAXPROCS ETCDCTL_CACERT ETCDCTL_ENDPOINTS");

    assertThat(host.must(script, LIMIT).lines())
        .containsExactly("data", "2", "/ca.pem", "https://10.0.0.1:2379");
  }

  @Test
  void theFlagsOfAStackedMemberAreExportedAsText() {
    host.file(
        "/etc/kubernetes/manifests/etcd.yaml", "    - --data-dir=/data\n    - \"--x=a $(b); c\"\n");
    Script script =
        Script.of("print them", "observe/host/etcd-kind.sh")
            .then("etcd_client; printenv ETCD_DATA_DIR ETCD_X");

    assertThat(host.must(script, LIMIT).lines()).containsExactly("/data", "a $(b); c");
  }

  @Test
  void advisedCommandsDoNotRunTheFile() {
    host.file("/etc/etcd.env", MEMBER + "ETCD_X=a; echo ran\n");
    host.tool("ssh", "sh -c \"$2\"\n");

    assertThat(host.must(Next.etcdctl("cp-1", "member list").inWords(Operator.unknown()), LIMIT))
        .isEqualTo("3 /admin.pem member list\n");
    assertThat(
            host.must(
                Next.exportEtcdVariables("/etc/etcd.env") + "; echo $ETCD_TRUSTED_CA_FILE", LIMIT))
        .isEqualTo("/ca.pem\n");
  }
}
