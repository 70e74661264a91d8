package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.problem.Next;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.junit.jupiter.api.Test;

class PortForwardTest {
  private static final Target TARGET =
      new Target(
          "node1",
          "127.0.0.1",
          22,
          "root",
          new Keys(List.of(), List.of(), List.of(), false, Optional.empty()),
          Optional.empty(),
          List.of("publickey"),
          false,
          new Target.Via.Direct(),
          new HostCheck(
              "node1",
              KnownName.of("node1", 22),
              HostKeyChecking.OFF,
              List.of(),
              Optional.empty(),
              false,
              Optional.empty(),
              List.of()),
          Duration.ofSeconds(1),
          Duration.ofSeconds(1),
          1,
          Duration.ofSeconds(1));

  /// As where too many files are open.
  private static final class Failing extends ServerSocket {
    private final AtomicInteger failures = new AtomicInteger();

    Failing() throws IOException {
      super(0, 5, InetAddress.getLoopbackAddress());
    }

    @Override
    public Socket accept() throws IOException {
      if (failures.incrementAndGet() <= 2) {
        throw new IOException("Too many open files");
      }
      return super.accept();
    }
  }

  @Test
  void aConnectionThatIsNotAcceptedDoesNotEndTheTunnel() throws Exception {
    var asked = new CountDownLatch(1);
    try (var server = new Failing();
        PortForward forward =
            PortForward.open(
                TARGET,
                _ -> {
                  asked.countDown();
                  throw TARGET.problem(RemoteException.Kind.LOST, "no session", Next.none());
                },
                new SshdSocketAddress("127.0.0.1", 1),
                false,
                server);
        var _ = new Socket(InetAddress.getLoopbackAddress(), forward.localPort())) {
      assertThat(asked.await(30, TimeUnit.SECONDS)).isTrue();
    }
  }
}
