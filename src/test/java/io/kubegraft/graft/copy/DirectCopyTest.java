package io.kubegraft.graft.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kubegraft.graft.ShellHost;
import io.kubegraft.observe.host.LocalHost;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Two real processes with openssl between them, and somebody else on the same network.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DirectCopyTest {
  private static final String SECRET = "a line that nobody else may read\n";
  private static final Pattern PORT = Pattern.compile("(?m)^port=(\\d+)$");

  /// Tests that run beside this one use the same port for a while.
  private static final Duration OTHERS = Duration.ofSeconds(60);

  private final Host donor = new ShellHost("k8s-node4");
  private final Host newcomer = new ShellHost("k8s-node6");
  @TempDir private Path folder;
  private String address = "127.0.0.1";

  @BeforeEach
  void anArchive() throws IOException {
    Files.createDirectories(folder.resolve("to"));
    Files.writeString(folder.resolve("source"), SECRET.repeat(300_000));
  }

  @Test
  void nobodyOnTheWayCanReadIt() throws Exception {
    try (Relay relay = new Relay((_, _) -> true)) {
      copy(through(relay), newcomer);

      assertThat(Files.mismatch(folder.resolve("source"), folder.resolve("to/source")))
          .isEqualTo(-1);
      String seen = new String(relay.seen(), StandardCharsets.ISO_8859_1);
      assertThat(seen.length()).isGreaterThan(SECRET.length() * 300_000);
      assertThat(seen).doesNotContain("nobody else may read", "PRIVATE KEY", "ustar");
    }
  }

  @Test
  void aByteThatIsChangedOnTheWayEndsIt() throws Exception {
    Relay.Hand change =
        (piece, before) -> {
          if (before > 2_000_000) {
            piece[piece.length / 2] ^= 1;
          }
          return true;
        };
    try (Relay relay = new Relay(change)) {
      assertThatThrownBy(() -> copy(through(relay), newcomer)).isInstanceOf(DirectCopy.NoWay.class);
    }
  }

  @Test
  void aConnectionThatIsCutIsNoEndOfTheData() throws Exception {
    try (Relay relay = new Relay((_, before) -> before < 2_000_000)) {
      // Whatever takes the end of its input for the end of the archive is content.
      assertThatThrownBy(() -> copy(through(relay), newcomer, "cat >/dev/null"))
          .isInstanceOf(DirectCopy.NoWay.class);
    }
  }

  @Test
  void whoeverElseConnectsFirstSendsNothingAndTheRightOneComesNext() throws Exception {
    // The receiver releases its port after each stranger. On 127.0.0.1, a test in another JVM
    // could take the port in that gap.
    address = "127.0.66.1";
    AtomicInteger strangers = new AtomicInteger();
    Host busy =
        reporting(port -> {
          for (String said : List.of("", "GET / HTTP/1.0\r\n\r\n")) {
            List<String> used = listeners(port);
            try (Socket stranger = new Socket(InetAddress.ofLiteral(address), port)) {
              stranger.getOutputStream().write(said.getBytes(StandardCharsets.US_ASCII));
            }
            strangers.incrementAndGet();
            awaitNextListener(port, used);
          }
          List<String> used = listeners(port);
          openssl(port);
          strangers.incrementAndGet();
          awaitNextListener(port, used);
        });

    copy(donor, busy);

    assertThat(strangers).hasValue(3);
    assertThat(Files.mismatch(folder.resolve("source"), folder.resolve("to/source"))).isEqualTo(-1);
  }

  @Test
  void nothingOfItIsLeftHoweverItEnds() throws Exception {
    List<Integer> ports = new ArrayList<>();
    Host watched = reporting(ports::add);

    copy(donor, watched);
    assertThatThrownBy(() -> copy(new ShellHost("k8s-node4"), watched, "exit 3"))
        .isInstanceOf(DirectCopy.NoWay.class);

    assertThat(ports).hasSize(2);
    for (int port : ports) {
      await().atMost(OTHERS).until(() -> listeners(port).isEmpty());
    }
    await()
        .atMost(OTHERS)
        .untilAsserted(() -> assertThat(processesWith(":" + ports.getFirst())).isEmpty());
    await()
        .atMost(OTHERS)
        .untilAsserted(() -> {
          try (Stream<Path> left = Files.list(Path.of("/run"))) {
            assertThat(left.map(path -> path.getFileName().toString()))
                .noneMatch(name -> name.matches("kubegraft\\.\\w{6}"));
          }
        });
  }

  /// A node's files and etcd's programs.
  @Test
  void twoCopiesToOneHostThatFindTheSamePortFreeBothArrive() throws Exception {
    Host slowly =
        new Changed(newcomer, script -> "mkfifo() { command mkfifo \"$@\"; sleep 1; }\n" + script);
    List<Callable<Void>> copies =
        Stream.of("a", "b", "c")
            .<Callable<Void>>map(name ->
                () -> {
                  copy(donor, slowly, "cat >" + folder + "/to/" + name);
                  return null;
                })
            .toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> copy : threads.invokeAll(copies)) {
        copy.get();
      }
    }
  }

  @Test
  void aThousandCopiesGetDistinctFallbackPortsInTheNodePortRange() {
    // The second round wraps around the end of the range, unless the first one did.
    for (int round = 0; round < 2; round++) {
      assertThat(
              Stream.generate(DirectCopy::nextFallbackPorts)
                  .limit(1000)
                  .flatMap(pair -> Stream.of(pair.split(" ")))
                  .map(Integer::valueOf))
          .hasSize(2000)
          .doesNotHaveDuplicates()
          .allMatch(port -> port >= 30_000 && port <= 32_767);
    }
  }

  /// Whose dd tells blocks and no bytes.
  @Tag("integration")
  @ParameterizedTest
  @ValueSource(strings = {"", "half", "30000000"})
  void hostsWithBusyboxSendAndReceive(String limit) throws Exception {
    assumeTrue(LocalHost.has("busybox"), "no busybox on this machine");
    String programs =
        Stream.of("cat", "dd", "grep", "ls", "mkfifo", "mktemp", "rm", "sed", "sleep")
            .map(name -> name + "() { busybox " + name + " \"$@\"; }\n")
            .collect(Collectors.joining());
    UnaryOperator<String> busybox = script -> programs + script;

    copy(
        new Changed(donor, busybox),
        limit,
        new Changed(newcomer, busybox),
        "tar -C " + folder + "/to -xf - && cat >/dev/null");

    assertThat(Files.mismatch(folder.resolve("source"), folder.resolve("to/source"))).isEqualTo(-1);
  }

  private void copy(Host from, Host to) throws DirectCopy.NoWay {
    copy(from, to, "tar -C " + folder + "/to -xf - && cat >/dev/null");
  }

  private void copy(Host from, Host to, String receiving) throws DirectCopy.NoWay {
    copy(from, "", to, receiving);
  }

  private void copy(Host from, String limit, Host to, String receiving) throws DirectCopy.NoWay {
    DirectCopy.between(
        from,
        limit,
        "tar -C " + folder + " -cf - source",
        to,
        address,
        receiving,
        Duration.ofSeconds(20),
        _ -> {},
        () -> {});
  }

  /// The donor, whose way leads past somebody else.
  private Host through(Relay relay) {
    UnaryOperator<String> past =
        script -> {
          Matcher port = PORT.matcher(script);
          assertThat(port.find()).isTrue();
          return port.replaceFirst("port=" + relay.before(Integer.parseInt(port.group(1))));
        };
    return new Changed(donor, past);
  }

  private record Changed(Host host, UnaryOperator<String> change) implements UnableHost {
    @Override
    public String name() {
      return host.name();
    }

    @Override
    public Output drain(String script, OutputStream sink, Duration deadline) {
      return host.drain(change.apply(script), sink, deadline);
    }
  }

  private interface OnPort {
    void at(int port) throws Exception;
  }

  /// The newcomer; something is done as soon as it listens, before anybody knows.
  private Host reporting(OnPort then) {
    return new UnableHost() {
      @Override
      public String name() {
        return newcomer.name();
      }

      @Override
      public Output drain(String script, OutputStream sink, Duration deadline) {
        return newcomer.drain(
            script,
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                write(new byte[] {(byte) b}, 0, 1);
              }

              @Override
              public void write(byte[] bytes, int offset, int length) throws IOException {
                String said = new String(bytes, offset, length, StandardCharsets.US_ASCII);
                if (said.startsWith("port ")) {
                  try {
                    then.at(Integer.parseInt(said.substring(5).strip()));
                  } catch (Exception e) {
                    throw new IOException(e);
                  }
                }
                sink.write(bytes, offset, length);
              }
            },
            deadline);
      }
    };
  }

  /// Somebody with a certificate of their own.
  private void openssl(int port) throws IOException, InterruptedException {
    OneTimeKeys own = OneTimeKeys.make();
    Path pem = folder.resolve("stranger.pem");
    Files.writeString(pem, own.certificate() + "\n" + own.key() + "\n");
    new ProcessBuilder(
            "sh",
            "-c",
            "(echo intruder; sleep 0.5) | timeout 2 openssl s_client -quiet -connect "
                + address
                + ":"
                + port
                + " -cert "
                + pem
                + " -key "
                + pem)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
  }

  /// A server that has accepted its one connection listens until it exits, and then resets whoever
  /// has connected since.
  private void awaitNextListener(int port, List<String> used) {
    await().until(() -> !used.containsAll(listeners(port)));
  }

  /// The inodes of the sockets that listen on this port of the receiver's address.
  private List<String> listeners(int port) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(InetAddress.ofLiteral(address).getAddress());
    String local = "%08X:%04X".formatted(bytes.order(ByteOrder.nativeOrder()).getInt(), port);
    try (Stream<String> lines = Files.lines(Path.of("/proc/net/tcp"))) {
      return lines
          .map(line -> line.strip().split(" +"))
          .filter(columns -> columns[1].equals(local) && columns[3].equals("0A"))
          .map(columns -> columns[9])
          .toList();
    }
  }

  private static List<String> processesWith(String words) {
    return ProcessHandle.allProcesses()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains("openssl s_") && line.contains(words + " "))
        .toList();
  }
}
