package io.kubegraft.observe.front;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What keepalived itself makes of changed files is in KeepalivedUpdateTest.
class KeepalivedConfigTest {
  private static final List<String> API = List.of("10.0.0.100");
  private static final String UNICAST =
      """
      vrrp_instance VI_1 {
          interface eth0
          unicast_peer { ! the others
              10.0.0.2
              10.0.0.9 # a load balancer of its own
          }
          virtual_ipaddress {
              10.0.0.100/24 dev eth0
          }
      }
      """;

  private static KeepalivedConfig of(String text) {
    return new KeepalivedConfig(
        KeepalivedConfig.PATH, text, _ -> Map.of("/etc/keepalived/conf.d/api", UNICAST));
  }

  private static String text(KeepalivedConfig config) {
    return Objects.requireNonNull(config.texts().get(KeepalivedConfig.PATH));
  }

  @Test
  void peersComeAndGoAndOthersStay() {
    assertThat(
            text(of(UNICAST).withPeers(API, List.of("10.0.0.3", "10.0.0.4"), List.of("10.0.0.2"))))
        .isEqualTo(
            UNICAST
                .replace("        10.0.0.2\n", "")
                .replace("its own\n", "its own\n        10.0.0.3\n        10.0.0.4\n"));
  }

  @Test
  void withoutAListOfPeersNothingChanges() {
    String multicast = UNICAST.replaceAll("(?s)    unicast_peer.*?}\n", "");

    assertThat(text(of(multicast).withPeers(API, List.of("10.0.0.3"), List.of())))
        .isEqualTo(multicast);
  }

  @Test
  void anInstanceThatWouldStopWithoutAPeerKeepsItsLast() {
    String text = UNICAST.replace("interface eth0", "interface eth0\nunicast_fault_no_peer");

    assertThat(text(of(text).withPeers(API, List.of(), List.of("10.0.0.2", "10.0.0.9"))))
        .contains("10.0.0.2")
        .doesNotContain("10.0.0.9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          @cp1 priority 101                  | keepalived.conf:2 | conditions
          $VIP=10.0.0.100                    | keepalived.conf:2 | definitions
          ~SEQ(i, 1, 3) 10.0.0.$i            | keepalived.conf:2 | loops
          include conf.d/{a,b}.conf          | keepalived.conf:2 | plain paths
          global_defs {                      | keepalived.conf:2 | not closed
          }                                  | keepalived.conf:2 | closes no block
          include conf.d/*                   | conf.d/api:1      | the backup copy
          include a.conf;include b.conf      | keepalived.conf:3 | a second time
          """)
  void whatIsNotUnderstoodIsNamedWithItsLine(String lines, String where, String why) {
    assertThat(of("! first\n" + lines.replace(';', '\n') + "\n").unclear(API))
        .singleElement()
        .satisfies(it -> assertThat(it.where()).endsWith(where))
        .extracting(Unclear::why)
        .asString()
        .contains(why);
  }

  /// `API` and `WEB` stand for the address of an instance, and its end.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          vrrp_instance w {;@a priority 9;WEB                                | nothing
          $P=9;vrrp_instance w {;priority $P;WEB;# was 10.0.0.100            | nothing
          ~SEQ(i, 1, 3) track_file f${i} {;vrrp_instance w {;WEB             | nothing
          vrrp_instance w {;@a priority 9;WEB;vrrp_instance a {;API          | nothing
          vrrp_instance a {;@a priority 9;API                                | may stop
          $V=10.0.0.100;vrrp_instance a {;virtual_ipaddress {;$V;};}         | may stop
          global_defs { state_dump_file /run/x };vrrp_instance a {;API       | may stop
          vrrp_instance a {;@a unicast_peer;API                              | all
          @a vrrp_instance w {;WEB;vrrp_instance a {;API                     | all
          vrrp_instance w {;virtual_ipaddress {;@a 10.0.0.100;};WEB          | all
          ~SEQ(i, 99, 101) 10.0.0.${i};vrrp_instance w {;WEB                 | all
          @a include api.conf;vrrp_instance w {;WEB                          | all
          """)
  void aDoubtIsAboutTheApiOnlyWhereItMayReachItsAddress(String lines, String stopped) {
    List<Unclear> unclear =
        of(lines
                .replace("API", "virtual_ipaddress { 10.0.0.100 };}")
                .replace("WEB", "virtual_ipaddress { 10.0.0.200 };}")
                .replace(';', '\n'))
            .unclear(API);

    assertThat(
            unclear.isEmpty()
                ? "nothing"
                : unclear.stream().allMatch(Unclear::mayStop) ? "may stop" : "all")
        .isEqualTo(stopped);
  }
}
