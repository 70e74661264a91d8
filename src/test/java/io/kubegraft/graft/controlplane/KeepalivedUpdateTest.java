package io.kubegraft.graft.controlplane;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.cluster.controlplane.ApiFront.Unclear;
import io.kubegraft.graft.VrrpNetwork;
import io.kubegraft.graft.VrrpNetwork.Member;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.observe.front.FrontProbe;
import io.kubegraft.observe.front.KeepalivedConfig;
import io.kubegraft.plan.step.ControlPlaneAction.KeepalivedPeers;
import io.kubegraft.remote.FileMode;
import io.kubegraft.remote.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The real keepalived is the judge.
@Tag("integration")
class KeepalivedUpdateTest {
  private static final List<String> API = List.of("10.0.0.100");
  private static final String PLAIN =
      """
      vrrp_instance api {
        interface eth0
        virtual_router_id 51
        unicast_peer { 10.0.0.2 }
        virtual_ipaddress { 10.0.0.100 }
      }
      """;

  @TempDir private Path folder;
  private VrrpNetwork network;
  private Member host;

  @BeforeEach
  void aHost() {
    network = new VrrpNetwork(folder);
    host = network.host("cp1", "eth0 10.0.0.1/24");
  }

  @AfterEach
  void end() {
    if (network != null) {
      network.close();
    }
  }

  private void update(List<String> peers, List<String> gone) {
    KeepalivedUpdate update = new KeepalivedUpdate(host, new KeepalivedPeers(API, peers, gone));
    update.act((_, _, _) -> {});
    update.verify((_, _, _) -> {});
  }

  private void running(String text) {
    host.files.file(KeepalivedConfig.PATH, text);
    host.startKeepalived();
  }

  @TestFactory
  Stream<DynamicTest> inAnyLayoutOnlyThePeersOfTheApiChange() {
    long first = Long.getLong("kubegraft.seed", 1);
    return LongStream.range(first, first + Long.getLong("kubegraft.seeds", 12))
        .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> law(new Random(seed))));
  }

  private void law(Random random) {
    Map<String, String> files = new Written(random).files;
    host.sh("rm -rf /etc/keepalived/");
    files.forEach((path, text) ->
        host.write(path, text.getBytes(ISO_8859_1), new FileMode("root", "root", "644")));
    host.sh("/usr/sbin/keepalived -t -f /etc/keepalived/keepalived.conf");
    host.startKeepalived();
    String before = host.loaded();
    KeepalivedConfig read = FrontProbe.of(host).keepalived().orElseThrow();
    assertThat(read.unclear()).isEmpty();
    assertThat(read.withPeers(API, List.of("10.0.0.2"), List.of("10.0.0.9")).texts())
        .isEqualTo(files);

    update(List.of("10.0.0.2", "10.0.0.4"), List.of("10.0.0.3"));

    host.sh("/usr/sbin/keepalived -t -f /etc/keepalived/keepalived.conf");
    assertThat(host.loaded())
        .as("%s", files)
        .isNotEqualTo(before)
        .isEqualTo(
            before.replaceFirst(
                "(address 10.0.0.100\n(peer 10.0.0.2\n)?)peer 10.0.0.3\n(peer 10.0.0.2\n)?",
                "$1$3peer 10.0.0.4\n"));
    files.forEach((path, text) ->
        assertThat(apartFromThePeers(new String(host.read(path).orElseThrow(), ISO_8859_1)))
            .isEqualTo(apartFromThePeers(text)));
    for (KeepalivedConfig part : List.of(read.only(API), read.without(API))) {
      part.texts()
          .forEach((path, text) ->
              host.write(path, text.getBytes(ISO_8859_1), new FileMode("root", "root", "644")));
      host.sh("/usr/sbin/keepalived -t -f /etc/keepalived/keepalived.conf");
    }
  }

  private static String apartFromThePeers(String text) {
    return text.replaceAll("[ \t\r\n]*10\\.0\\.0\\.[34]( +[#!][^\n]*)?[ \t\r\n]*", "")
        .replaceAll("[ \t\r\n]+", "");
  }

  /// Files as people write them: an instance for the API and one for an ingress, with the same
  /// peers.
  private static final class Written {
    final Map<String, String> files = new LinkedHashMap<>();
    private final Random random;
    private final String feed;

    Written(Random random) {
      this.random = random;
      this.feed = any("\n", "\n", "\r\n");
      List<String> blocks =
          shuffled(
              block("vrrp_script check", List.of("script \"/bin/true } # {\"", "interval 5")),
              included(instance("api", 51, "10.0.0.100"), "api"),
              included(instance("ingress", 52, "10.0.0.200"), "ingress"));
      files.put(
          KeepalivedConfig.PATH,
          block("global_defs", List.of("enable_script_security", "script_user root"))
              + feed
              + String.join(feed, blocks)
              + any("", feed));
    }

    private String instance(String name, int id, String address) {
      return block(
          "vrrp_instance " + name,
          shuffled(
              "interface eth0",
              "virtual_router_id " + id,
              "priority 100",
              block("authentication", List.of("auth_type PASS", "auth_pass \"a}b#c\"")),
              block("unicast_peer", shuffled(any("10.0.0.2", "10.0.0.2 max_ttl 255"), "10.0.0.3")),
              block("virtual_ipaddress", List.of(address + any("", "/24", "/32 dev eth0")))));
    }

    private String included(String text, String name) {
      if (random.nextBoolean()) {
        return text;
      }
      files.put("/etc/keepalived/conf.d/" + name + ".conf", text + any("", feed));
      return "include " + any("", "./") + "conf.d/" + name + any(".conf", "*.conf");
    }

    private String block(String head, List<String> lines) {
      StringBuilder text = new StringBuilder(head + any(" ", "", end()) + "{" + any(" ", end()));
      for (int i = 0; i < lines.size(); i++) {
        text.append(lines.get(i)).append(i + 1 < lines.size() ? end() : any("", " ", end()));
      }
      return text + "}";
    }

    /// The last is GBK, and has the byte that ends a line in Latin-1.
    private String end() {
      return any("", "", " ", " # }", " ! unicast_peer {", " # \u00d6\u00f7\u0085 }")
          + feed
          + any("", "    ", "\t");
    }

    private String any(String... ways) {
      return ways[random.nextInt(ways.length)];
    }

    private List<String> shuffled(String... texts) {
      List<String> all = new ArrayList<>(List.of(texts));
      Collections.shuffle(all, random);
      return all;
    }
  }

  @Test
  void aFileOfWhichKeepalivedHasANewComplaintIsPutBackAndOldOnesStopNothing() {
    String text = "no_such_word\n" + PLAIN;
    running(text);

    assertThatThrownBy(() -> update(List.of("fd00::4"), List.of()))
        .isInstanceOf(StepException.class)
        .hasMessageContaining("MUST be of the same family")
        .hasMessageContaining("Rolled back to the old file.");
    assertThat(host.files.text(KeepalivedConfig.PATH)).isEqualTo(text);

    update(List.of("10.0.0.4"), List.of());
    assertThat(host.loaded()).contains("peer 10.0.0.4");
  }

  @Test
  void theProofIsWhatKeepalivedHasLoadedNotWhatTheFileSays() {
    running(PLAIN);
    host.files.file(KeepalivedConfig.PATH, PLAIN.replace("10.0.0.2", "10.0.0.4"));

    assertThat(new RunningKeepalived(host).lack(API, List.of("10.0.0.4"), List.of(), false))
        .contains("cp1: keepalived does not have the peer 10.0.0.4");
    assertThat(host.files.has("/run/keepalived.data")).as("it has the password").isFalse();
  }

  @Test
  void theLastPeerLeavesAndAnotherComesLater() {
    running(PLAIN);

    update(List.of(), List.of("10.0.0.2"));
    assertThat(host.loaded()).isEqualTo("instance api\naddress 10.0.0.100\n");

    update(List.of("10.0.0.4"), List.of());
    assertThat(host.loaded()).endsWith("peer 10.0.0.4\n");
  }

  @Test
  void aKeepalivedThatCannotWriteItsStateHasProvedNothing() {
    running(PLAIN);
    host.sh("mkdir /run/keepalived.data");

    assertThat(new RunningKeepalived(host).lack(API, List.of(), List.of(), false).orElseThrow())
        .contains("its loaded configuration is unknown");
  }

  @Test
  void peersOfVersionOneAreRefusedInThePlan() {
    running(PLAIN);
    assertThat(unclearInThePlan()).isEmpty();

    host.files.tool("keepalived", "echo 'Keepalived v1.3.5 (03/19,2017)' >&2\n");

    assertThat(unclearInThePlan())
        .extracting(Unclear::change)
        .containsExactly("upgrade to keepalived 2 or newer");
  }

  private List<Unclear> unclearInThePlan() {
    String lines = host.must(Script.of("look", "observe/host/front.sh"), Duration.ofSeconds(60));
    return FrontProbe.read(host, lines.lines().toList()).unclear();
  }

  /// The instance is in conf.d/api.conf.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          $F=conf.d/api.conf;include $F    | expand these lines | include conf.d/api.conf
          @^other include conf.d/api.conf  | expand these lines | include conf.d/api.conf
          include conf.d/*                 | end in .conf        | include conf.d/*.conf
          include conf.d/api.conf;}        | delete it           | include conf.d/api.conf
          include conf.d/{api,web}.conf    | by its full path    | include conf.d/api.conf
          include conf.d/api.conf;global_defs {  | close it with } | include conf.d/api.conf;global_defs {;}
          """)
  void aFileThatIsNotUnderstoodIsNotTouchedUntilTheAdviceIsFollowed(
      String text, String advice, String followed) {
    host.files.file("/etc/keepalived/conf.d/api.conf", PLAIN);
    running(text.replace(';', '\n') + "\n");
    String before = host.loaded();

    assertRefusedWith(advice);
    assertThat(host.files.text("/etc/keepalived/conf.d/api.conf")).isEqualTo(PLAIN);

    host.files.file(KeepalivedConfig.PATH, followed.replace(';', '\n') + "\n");

    assertGetsOnlyANewPeer(before);
  }

  @Test
  void aFileThatIsIncludedTwiceIsNotTouchedUntilEachInstanceHasItsOwn() {
    String api = PLAIN.replace("unicast_peer { 10.0.0.2 }", "include peers.conf");
    String web = api.replace("api", "web").replace("51", "52").replace(".100", ".200");
    host.files.file("/etc/keepalived/peers.conf", "unicast_peer { 10.0.0.2 }\n");
    running(web + api);
    String before = host.loaded();
    assertRefusedWith("give each place a file of its own");

    host.sh("cp /etc/keepalived/peers.conf /etc/keepalived/web.conf");
    host.files.file(KeepalivedConfig.PATH, web.replace("peers.conf", "web.conf") + api);

    assertGetsOnlyANewPeer(before);
  }

  @Test
  void aStateUnderAnotherNameIsRefusedUntilItsSettingIsTakenOut() {
    running("global_defs {\n  instance ours\n  data_use_instance\n}\n" + PLAIN);
    assertRefusedWith("remove data_use_instance, and reload keepalived");

    host.sh(
        "sed -i /data_use_instance/d /etc/keepalived/keepalived.conf; kill -HUP $(cat /run/main)");

    assertThat(unclearInThePlan()).isEmpty();
    update(List.of("10.0.0.4"), List.of());
    assertThat(host.loaded()).endsWith("peer 10.0.0.4\n");
  }

  @Test
  void aFileThatIsGivenWithFIsRefusedUntilItIsMovedWithWhatItIncludes() {
    host.files.file("/opt/vip/conf.d/api.conf", PLAIN);
    host.files.file("/opt/vip/main.conf", "include conf.d/*.conf\n");
    host.sh("mkdir /etc/keepalived/; echo /opt/vip/main.conf >/run/unit-f");
    host.startKeepalived();
    String before = host.loaded();
    assertThat(unclearInThePlan())
        .extracting(Unclear::change)
        .containsExactly(
            "move it to /etc/keepalived/keepalived.conf, with the files that it includes by"
                + " relative paths, and start keepalived without -f");

    host.sh(
        """
        mv /opt/vip/main.conf /etc/keepalived/keepalived.conf
        mv /opt/vip/conf.d /etc/keepalived/
        rm /run/unit-f
        """);
    host.startKeepalived();

    assertGetsOnlyANewPeer(before);
  }

  private void assertRefusedWith(String advice) {
    assertThat(unclearInThePlan().getFirst().change()).contains(advice);
    assertThatThrownBy(() -> update(List.of("10.0.0.4"), List.of()))
        .isInstanceOf(StepException.class);
  }

  private void assertGetsOnlyANewPeer(String before) {
    assertThat(unclearInThePlan()).isEmpty();
    update(List.of("10.0.0.4"), List.of());
    assertThat(host.loaded()).isEqualTo(before + "peer 10.0.0.4\n");
  }
}
