package io.kubegraft.observe.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.remote.Output;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("integration")
class HaproxyConfigTest {
  private static final Map<String, String> TWO =
      Map.of("k8s-node1", "10.0.0.1:6443", "k8s-node2", "10.0.0.2:6443");

  /// As somebody writes it for control planes: beside it a backend for something else.
  private static final String OWN =
      """
      defaults
          mode tcp
          balance roundrobin
      frontend apiserver
          bind *:8443
          default_backend api
      backend api
          option httpchk GET /healthz
          server k8s-node1 10.0.0.1:6443 check verify none cookie k8s-node1 # the first
          option tcp-check
      listen web
          bind 10.0.0.9:80
          server k8s-node1 10.0.0.1:30080 check
      """;

  /// Kubespray's for workers.
  private static final String LOCAL =
      """
      frontend kube_api_frontend
        bind 127.0.0.1:6443
        mode tcp
        option tcplog
        default_backend kube_api_backend

      backend kube_api_backend
        mode tcp
        balance leastconn
        default-server inter 15s downinter 15s rise 2 fall 2
        server k8s-node1 10.0.0.1:6443 check check-ssl verify none
        server k8s-node3 10.0.0.3:6443 check check-ssl verify none
      """;

  private static HaproxyConfig of(String text) {
    return new HaproxyConfig(Map.of(HaproxyConfig.PATH, text), Set.of("8443"));
  }

  private static String leadingToTwo(String text) {
    return Objects.requireNonNull(of(text).leadingTo(TWO, TWO).texts().get(HaproxyConfig.PATH));
  }

  @Test
  void aNewServerGetsTheOptionsOfTheOthersAndNothingElseChanges() {
    assertThat(of(OWN).leadsTo(TWO)).isFalse();

    String text = leadingToTwo(OWN);

    assertThat(text)
        .isEqualTo(
            OWN.replace(
                "# the first\n",
                "# the first\n    server k8s-node2 10.0.0.2:6443 check verify none cookie"
                    + " k8s-node2\n"));
    assertThat(of(text).leadsTo(TWO)).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a 10.0.0.1:6443 id 1 check disabled weight 0         | check
          a 10.0.0.1:6443 check addr 10.0.0.1 verifyhost a     | check addr 10.0.0.2 verifyhost k8s-node2
          a 10.0.0.1:6443 check;b 10.0.0.3:6443 check backup   | check backup
          a 10.0.0.1:6443 backup;b 10.0.0.3:6443 check;c 10.0.0.4:6443 check | check
          """)
  void aNewServerGetsNothingThatIsAnothersAlone(String servers, String options) {
    assertThat(leadingToTwo("listen api\n server " + servers.replace(";", "\n server ")))
        .endsWith("\n server k8s-node2 10.0.0.2:6443 " + options + "\n");
  }

  @Test
  void oneThatIsGoneLeavesAndItsPlaceIsTaken() {
    assertThat(leadingToTwo(LOCAL))
        .isEqualTo(LOCAL.replace("k8s-node3 10.0.0.3", "k8s-node2 10.0.0.2"));
  }

  @Test
  void serversMayBeWrittenByTheNamesOfTheirHostsAndWithoutBrackets() {
    String named = OWN.replace("10.0.0.1:6443", "k8s-node1:6443");

    assertThat(of(named).leadsTo(Map.of("k8s-node1", "10.0.0.1:6443"))).isTrue();
    assertThat(leadingToTwo(named)).contains("k8s-node2 10.0.0.2:6443");
    assertThat(of(OWN.replace("10.0.0.1:6443", "fd00::1:6443")).servers())
        .contains("[fd00::1]:6443");
  }

  @Test
  void aBackendThatLeadsToOneApiServerOnPurposeStays() {
    String pinned = "listen first\n  bind *:7001\n  server a 10.0.0.1:6443\n";

    String text = leadingToTwo(pinned + OWN);

    assertThat(text).isEqualTo(pinned + leadingToTwo(OWN));
    assertThat(of(text).leftAlone(TWO)).containsExactly("first");
    assertThat(of(text).singledOut()).containsExactly("10.0.0.1:6443");
  }

  @Test
  void whereItDealsOutIsFoundByTheFrontendOfTheApi() {
    assertThat(of(OWN).dealsOutAt(TWO)).contains("127.0.0.1:8443");
    assertThat(of(LOCAL).dealsOutAt(TWO)).contains("127.0.0.1:6443");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          127.0.0.1:6443 | 10.0.0.100:6443
          127.0.0.1:6443 | 127.0.0.1:6443 ssl crt /etc/haproxy/api.pem
          leastconn      | source
          3:6443         | 3:6443 backup
          3:6443         | 3:6443 disabled
          3:6443         | 3:6443 weight 0
          3:6443         | 3:6443 weight 200
          """)
  void notEveryHaproxyLeadsOneClientToAllServers(String usual, String other) {
    assertThat(of(LOCAL.replace(usual, other)).dealsOutAt(TWO)).isEmpty();
  }

  @Test
  void aHaproxyThatServesOthersTooIsNotTheApisAlone() {
    assertThat(of(OWN).isOnlyOfTheApi(TWO)).isFalse();
    assertThat(of(LOCAL).isOnlyOfTheApi(TWO)).isTrue();
    assertThat(of("listen web\n server a 10.0.0.1:80\n").isOfTheApi(TWO)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".if defined(MORE)\nserver b 10.0.0.2:6443\n.endif",
        "server-template cp 3 cp.example.org:6443",
        "server b \"${SECOND}:6443\"",
        "server b 10.0.0.2:6443 track checks/b",
        "use-server k8s-node1 if TRUE"
      })
  void whatIsNotUnderstoodCountsOnlyInTheBackendOfTheApi(String lines) {
    assertThat(of(LOCAL + lines).unclear(TWO)).hasSize(1);
    assertThat(of(OWN + lines.replace("6443", "80")).unclear(TWO)).isEmpty();
  }

  @TestFactory
  Stream<DynamicTest> haproxyAcceptsAnyChangedFileAndOnlyServersOfTheApiDiffer(
      @TempDir Path folder) {
    assumeTrue(Files.exists(Path.of("/usr/sbin/haproxy")), "haproxy is not on this machine");
    long first = Long.getLong("kubegraft.seed", 1);
    return LongStream.range(first, first + Long.getLong("kubegraft.seeds", 40))
        .mapToObj(
            seed -> DynamicTest.dynamicTest("seed " + seed, () -> law(new Random(seed), folder)));
  }

  private static void law(Random random, Path folder) throws IOException {
    Map<String, String> files = written(random, folder);
    assertAccepted(files);
    HaproxyConfig config = new HaproxyConfig(files, Set.of());
    Map<String, String> old = Map.of("k8s-node1", "10.0.0.1:6443", "k8s-node3", "10.0.0.3:6443");
    assertThat(config.unclear()).isEmpty();
    assertThat(config.leadingTo(old, old).texts()).isEqualTo(files);

    Map<String, String> changed = config.leadingTo(TWO, old).texts();

    assertAccepted(changed);
    String text = String.join("\n", changed.values());
    assertThat(text)
        .containsOnlyOnce("10.0.0.2:6443")
        .doesNotContain("10.0.0.3:6443")
        .containsPattern("(?s)(backend|listen)\\s+api((?!listen).)*10.0.0.2:6443");
    assertThat(otherLines(text, "10.0.0.2:6443"))
        .isEqualTo(otherLines(String.join("\n", files.values()), "10.0.0.3:6443"));
  }

  private static List<String> otherLines(String text, String server) {
    return text.lines().filter(line -> !line.contains(server) && !line.isEmpty()).toList();
  }

  /// With a warning counted as an error: such is a name that two servers have.
  private static void assertAccepted(Map<String, String> files) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(Path.of(file.getKey()), file.getValue(), StandardCharsets.ISO_8859_1);
    }
    Output said =
        new LocalHost("sh", "-s")
            .run(
                "/usr/sbin/haproxy -c -dW -f " + String.join(" -f ", files.keySet()),
                Duration.ofSeconds(60));
    assertThat(said.ok()).as("%s%n%s", said.stderr(), files).isTrue();
  }

  private static Map<String, String> written(Random random, Path folder) {
    String base = "defaults\nmode tcp\ntimeout connect 1s\ntimeout client 1s\ntimeout server 1s\n";
    String api =
        any(
                random,
                "listen api\nbind :8443\n",
                "frontend in\nbind *:8443\ndefault_backend api\nbackend api\n")
            + any(random, "", "# server old 10.0.0.9:6443\n", "default-server inter 2s\n")
            + server(random, any(random, "k8s-node1", "k8s-node2", "backup"), 1)
            + any(random, "", "balance leastconn\n")
            + server(random, "third", 3);
    String web = "listen web\nbind :80\nserver k8s-node1 10.0.0.1:30080\nserver b 10.0.0.3:30080\n";
    List<String> texts =
        List.of(List.of(base + api + web), List.of(base + web + api), List.of(base + web, api))
            .get(random.nextInt(3));
    String feed = any(random, "\n", "\n", "\r\n");
    Map<String, String> files = new LinkedHashMap<>();
    for (String text : texts) {
      StringBuilder file = new StringBuilder();
      for (String line : text.lines().toList()) {
        file.append(any(random, "", "  ", "\t"))
            .append(line.replace(" ", any(random, " ", "\t", "   ")))
            .append(any(random, "", "", " ", "#it's", " # \u00d6\u00f7\u0085 backend x"))
            .append(feed);
      }
      files.put(folder.resolve(files.size() + ".cfg").toString(), file.toString());
    }
    return files;
  }

  private static String server(Random random, String name, int number) {
    String quote = any(random, "", "", "\"", "'");
    return "server %s %s10.0.0.%d:6443%s".formatted(name, quote, number, quote)
        + any(random, "", " id " + number)
        + any(random, "", " check", " check check-ssl verify none", " agent-send \"a#b\"")
        + any(random, "", "", " backup", " disabled", " weight 0")
        + "\n";
  }

  private static String any(Random random, String... ways) {
    return ways[random.nextInt(ways.length)];
  }

  @Test
  void anotherHostListensAndConnectsFromItsOwnAddress() {
    String text =
        """
        global
          stats socket ipv4@%1$s:9999
        listen api
          bind %1$s:8443
          source %1$s
          server a 10.0.0.1:6443
        """;

    assertThat(
            new HaproxyConfig(Map.of(HaproxyConfig.PATH, text.formatted("10.0.0.1")), Set.of())
                .ofAnother(line -> line.replace("10.0.0.1", "10.0.0.4"))
                .texts())
        .containsValue(text.formatted("10.0.0.4"));
  }
}
