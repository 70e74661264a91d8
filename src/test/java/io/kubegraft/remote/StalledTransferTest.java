package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.io.TempDir;

/// Uploads and downloads through a real sshd, with a short stall limit.
@TestInstance(Lifecycle.PER_CLASS)
@Tag("integration")
class StalledTransferTest {
  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final Duration STALL = Duration.ofSeconds(2);
  private static final int LARGE = 8 << 20;

  /// Hangs until its output is closed, so that no process outlives a test.
  private static final String HANG = "while echo >&2; do sleep 0.2; done; exit 1";

  @TempDir static Path directory;
  private Sshd sshd;
  private SshFleet fleet;
  private SshHost host;

  @BeforeAll
  void start() {
    Assumptions.assumeTrue(Sshd.isRoot(), "not root: sshd could let nobody in as root");
    sshd = Sshd.start(directory);
    fleet = SshFleet.of(List.of(sshd.access("node1")), sshd.settings());
    host = (SshHost) fleet.host("node1");
  }

  @AfterAll
  void stop() {
    if (fleet != null) {
      fleet.close();
    }
    if (sshd != null) {
      sshd.close();
    }
  }

  @Test
  void anUploadFailsWhenTheHostStopsReadingAndTheConnectionStaysUsable() {
    assertThatThrownBy(() -> upload("# receive\n" + HANG, zeros(LARGE), STALL))
        .isInstanceOfSatisfying(
            RemoteException.class,
            e -> assertThat(e.kind()).isEqualTo(RemoteException.Kind.DEADLINE))
        .hasMessageContaining("`receive` was stopped: the transfer made no progress for 2 s");
    assertThat(host.must("echo next", DEADLINE)).isEqualTo("next\n");
  }

  @Test
  void anUploadFailsWhenTheHostHangsAfterTheLastByte() {
    assertThatThrownBy(() -> upload(HANG, zeros(10), Duration.ofMillis(200)))
        .hasMessageContaining("no progress for 2 s");
  }

  @Test
  void aSlowUploadSucceedsAlthoughOnePieceTakesLongerThanTheLimit() {
    String slowly = "for i in $(seq 12); do head -c 65536 >/dev/null; sleep 0.3; done; wc -c";

    assertThat(upload(slowly, zeros(LARGE), STALL).stdout().strip())
        .isEqualTo(String.valueOf(LARGE - 12 * 65536));
  }

  @Test
  void neitherASlowSourceNorWorkAfterTheLastByteIsAStall() {
    InputStream late =
        new InputStream() {
          @Override
          public int read() {
            LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
            return -1;
          }

          @Override
          public int read(byte[] bytes, int offset, int length) {
            return read();
          }
        };

    assertThat(upload("wc -c; sleep 3", new SequenceInputStream(zeros(LARGE), late), STALL).ok())
        .isTrue();
  }

  @Test
  void aDownloadFailsWhenItsDataStops() {
    assertThatThrownBy(
            () -> download("head -c 1000000 /dev/zero; " + HANG, OutputStream.nullOutputStream()))
        .hasMessageContaining("no progress for 2 s");
  }

  @Test
  void aDownloadMayTakeLongerToPrepareItsData() throws IOException {
    try (var received = new ByteArrayOutputStream()) {
      download("sleep 3; head -c 1000000 /dev/zero", received);

      assertThat(received.size()).isEqualTo(1_000_000);
    }
  }

  private static InputStream zeros(int bytes) {
    return new ByteArrayInputStream(new byte[bytes]);
  }

  private Output upload(String script, InputStream data, Duration stall) {
    return host.call(script, Optional.of(data), Optional.empty(), DEADLINE, StallTimer.of(stall));
  }

  private void download(String script, OutputStream sink) {
    host.call(script, Optional.empty(), Optional.of(sink), DEADLINE, StallTimer.of(STALL));
  }
}
