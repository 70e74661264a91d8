package io.kubegraft.graft.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LogCauseTest {
  static List<Arguments> logs() {
    return List.of(
        arguments(
            DiagnosisTest.PANIC,
            "panic: failed to merge global and in-flight KubeletConfiguration while setting"
                + " defaults, error: unrecognized feature gate: Nope"),
        arguments(
            """
            W0104 10:00:19.1 1 logging.go:55] grpc: addrConn.createTransport failed: dial tcp
            F0104 10:00:20.1 1 instance.go:232] Error creating leases: context deadline exceeded
            E0104 10:00:20.2 1 controller.go:95] "Unable to sync caches"
            """,
            "Error creating leases: context deadline exceeded"),
        arguments(
            """
            time="2027-01-04T00:59:56Z" level=error msg="Failure unmarshaling TOML" row=2
            containerd: failed to unmarshal TOML at row 2 column 9: toml: expected character ]
            """,
            "containerd: failed to unmarshal TOML at row 2 column 9: toml: expected character ]"),
        arguments(
            """
            2027-01-04 10:00:00.123 [INFO][9] startup/startup.go 437: Early log level set to info
            2027-01-04 10:00:00.456 [ERROR][9] startup/startup.go 171: failed to query the pools
            2027-01-04 10:00:00.457 [WARNING][9] startup/utils.go 48: Terminating
            Calico node failed to start
            """,
            "[ERROR][9] startup/startup.go 171: failed to query the pools"),
        arguments(
            """
            {"level":"fatal","ts":"2027-01-04T10:00:00Z","msg":"no peer","stacktrace":"main.main"}
            """,
            "{\"level\":\"fatal\",\"msg\":\"no peer\"}"),
        arguments(
            """
            [INFO] plugin/kubernetes: failed to list *v1.Service: dial tcp 10.233.0.1:443: timeout
            [ERROR] plugin/kubernetes: Unhandled Error
            [INFO] plugin/ready: Plugins not ready: "kubernetes"
            """,
            "[INFO] plugin/kubernetes: failed to list *v1.Service: dial tcp 10.233.0.1:443: timeout"),
        arguments(
            "exec /usr/bin/calico-node: exec format error\u001b\n",
            "exec /usr/bin/calico-node: exec format error"));
  }

  @ParameterizedTest
  @MethodSource("logs")
  void theCauseIsTheMostSevereLine(String log, String cause) {
    assertThat(LogCause.of(log.lines().toList()).map(LogCause::line)).contains(cause);
  }

  @Test
  void routineMessagesAreNoCause() {
    assertThat(LogCause.of(List.of("I0104 10:00:00.1 1 server.go:1] \"Starting\"", ""))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | Error: unknown flag: --nope
          true  | Error: invalid argument "maybe" for "--leader-elect" flag: strconv.ParseBool
          true  | flag provided but not defined: -nope
          true  | "command failed" err="unrecognized feature gate: Nope"
          true  | "command failed" err="failed to load kubelet config file, error failed to decode: json"
          true  | "command failed" err="failed to run Kubelet: running with swap on is not supported"
          true  | containerd: failed to unmarshal TOML at row 2 column 9
          false | containerd: failed to load TOML: open /etc/containerd/a.toml: no such file or directory
          false | "command failed" err="failed to load kubelet config file: no such file or directory"
          false | "command failed" err="failed to run Kubelet: invalid configuration: no server found"
          false | "command failed" err="failed to listen on 0.0.0.0:6443: bind: address already in use"
          false | "command failed" err="validate CRI v1 runtime API: connect: connection refused"
          false | F0104 10:00:20.1 1 instance.go:232] Error creating leases: context deadline exceeded
          false | E0104 10:00:20.1 1 controllermanager.go:340] "leaderelection lost"
          false | E0104 10:00:20.1 1 exec.go:1] "Plugin failed" err="unknown flag: --x"
          """)
  void onlyAFatalErrorOfFlagsOrFilesIsAConfigurationError(boolean expected, String line) {
    assertThat(LogCause.of(List.of(line)).orElseThrow().isConfigurationError()).isEqualTo(expected);
  }
}
