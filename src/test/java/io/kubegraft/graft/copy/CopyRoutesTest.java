package io.kubegraft.graft.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kubegraft.graft.ShellHost;
import io.kubegraft.observe.host.UnableHost;
import io.kubegraft.remote.Host;
import io.kubegraft.remote.Output;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Real processes, openssl and the loopback between them.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CopyRoutesTest {
  private final Host donor = new ShellHost("k8s-node4");
  private final Host newcomer = new ShellHost("k8s-node6");
  private final List<Long> counted = new ArrayList<>();
  @TempDir private Path folder;

  @Test
  void anArchiveGoesStraightWhereTheHostsReachEachOther() throws Exception {
    CopyRoutes routes = new CopyRoutes(Map.of("k8s-node6", "127.0.0.1"));
    Path source = make(30_000_000);

    copy(routes);

    assertThat(routes.detour(donor, newcomer)).isEmpty();
    assertThat(Files.mismatch(source, folder.resolve("to/source"))).isEqualTo(-1);
    assertThat(counted.getLast()).isGreaterThan(30_000_000);
  }

  @Test
  void itGoesThroughThisMachineWhereTheyDoNot() throws Exception {
    // Nobody has this address.
    CopyRoutes routes =
        new CopyRoutes(
            Map.of("k8s-node6", "127.0.0.1.invalid"), CopyLimit.HALF, Duration.ofSeconds(1));
    Path source = make(3_000_000);

    copy(routes);

    assertThat(routes.detour(donor, newcomer)).contains("the receiver could not listen");
    assertThat(Files.mismatch(source, folder.resolve("to/source"))).isEqualTo(-1);
  }

  @Test
  void aCommandThatFailsIsReportedHoweverItWasTried() throws Exception {
    CopyRoutes routes = new CopyRoutes(Map.of("k8s-node6", "127.0.0.1"));
    Files.createDirectories(folder.resolve("to"));

    assertThatThrownBy(() -> copy(routes))
        .hasMessageContaining("k8s-node4")
        .hasMessageContaining("exited with status 2");
  }

  @Test
  void whoHasItServesTheNextAndTheDonorIsThereWhenThatOneIsGone() throws Exception {
    Map<String, String> two = Map.of("k8s-node6", "127.0.0.1", "k8s-node7", "127.0.0.1");
    CopyRoutes routes = new CopyRoutes(two);
    make(3_000_000);
    AtomicInteger fromDonor = new AtomicInteger();
    AtomicInteger fromNewcomer = new AtomicInteger();
    Host counting = sending("k8s-node4", fromDonor, true);

    routes.copy("programs", counting, send(), newcomer, receive(), counted::add);
    routes.has("programs", sending("k8s-node7", fromNewcomer, true));
    routes.copy("programs", counting, send(), newcomer, receive(), counted::add);
    assertThat(List.of(fromDonor.get(), fromNewcomer.get())).containsExactly(1, 1);

    routes = new CopyRoutes(two);
    routes.copy("programs", counting, send(), newcomer, receive(), counted::add);
    routes.has("programs", sending("k8s-node7", fromNewcomer, false));
    routes.copy("programs", counting, send(), newcomer, receive(), counted::add);
    assertThat(List.of(fromDonor.get(), fromNewcomer.get())).containsExactly(3, 2);
  }

  @Test
  void whoHardlyReadsHoldsNobodyUp() throws Exception {
    CopyRoutes routes = new CopyRoutes(Map.of("k8s-node6", "127.0.0.1", "k8s-node7", "127.0.0.1"));
    Path source = make(3_000_000);
    Path go = folder.resolve("go");
    String slowly =
        "touch " + folder + "/begun-0; until [ -e " + go + " ]; do sleep 0.1; done; cat >/dev/null";
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      threads.execute(() ->
          routes.copy("programs", donor, send(), new ShellHost("k8s-node7"), slowly, counted::add));
      await().until(() -> begun() == 1);
      try {
        routes.copy("programs", donor, send(), newcomer, receive(), _ -> {});
      } finally {
        Files.createFile(go);
      }
    }

    assertThat(Files.mismatch(source, folder.resolve("to/source"))).isEqualTo(-1);
  }

  @Test
  void whoseSshdAllowsFewSessionsServesNobody() throws Exception {
    CopyRoutes routes = new CopyRoutes(Map.of("k8s-node6", "127.0.0.1", "k8s-node7", "127.0.0.1"));
    make(1_000_000);
    routes.copy("programs", donor, send(), newcomer, receive(), counted::add);
    AtomicInteger fromNewcomer = new AtomicInteger();
    sessions = "2";

    routes.has("programs", sending("k8s-node7", fromNewcomer, true));
    routes.copy("programs", donor, send(), newcomer, receive(), counted::add);

    assertThat(fromNewcomer).hasValue(0);
  }

  private String sessions = "";

  private Host sending(String name, AtomicInteger times, boolean alive) {
    return new UnableHost() {
      @Override
      public Output run(String script, Duration deadline) {
        assertThat(script).contains("sshd -T");
        return new Output(script, 0, sessions, "");
      }

      @Override
      public String name() {
        return name;
      }

      @Override
      public Output drain(String script, OutputStream sink, Duration deadline) {
        times.incrementAndGet();
        return new ShellHost(name).drain(alive ? script : "exit 1", sink, deadline);
      }
    };
  }

  @Test
  void itGoesOutNoFasterThanAllowed() throws Exception {
    make(10_000_000);
    CopyRoutes routes =
        new CopyRoutes(
            Map.of("k8s-node6", "127.0.0.1"),
            CopyLimit.parse("4M").orElseThrow(),
            Duration.ofSeconds(6));

    Duration took = routes.copy(donor, send(), newcomer, receive(), counted::add);

    assertThat(routes.detour(donor, newcomer)).isEmpty();
    assertThat(took).isGreaterThan(Duration.ofMillis(2300));
  }

  /// etcd's own programs: all of etcd waits for them.
  @Test
  void whatOneHostAloneGetsWaitsForNoNodesFiles() throws Exception {
    CopyRoutes routes = new CopyRoutes(Map.of());
    Path source = make(1000);
    Path go = folder.resolve("go");
    String held = "touch " + folder + "/begun-$$; until [ -e " + go + " ]; do sleep 0.1; done";
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 5; i++) {
        threads.execute(
            () -> routes.copy("programs", donor, held, newcomer, "cat >/dev/null", _ -> {}));
      }
      await().until(() -> begun() >= 2);
      try {
        copy(routes);
      } finally {
        Files.createFile(go);
      }
    }

    assertThat(Files.mismatch(source, folder.resolve("to/source"))).isEqualTo(-1);
  }

  private long begun() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().startsWith("begun-")).count();
    }
  }

  private void copy(CopyRoutes routes) {
    routes.copy(donor, send(), newcomer, receive(), counted::add);
  }

  private String send() {
    return "# send\nexec tar -C " + folder + " -cf - source";
  }

  private String receive() {
    return "# receive\ntar -C " + folder + "/to -xf - && cat >/dev/null";
  }

  private Path make(int bytes) throws IOException {
    Files.createDirectories(folder.resolve("to"));
    byte[] content = new byte[bytes];
    new java.util.Random(7).nextBytes(content);
    return Files.write(folder.resolve("source"), content);
  }
}
