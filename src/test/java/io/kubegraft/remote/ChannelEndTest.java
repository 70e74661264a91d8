package io.kubegraft.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.time.Deadline;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.apache.sshd.client.channel.AbstractClientChannel;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each test holds a thread at the moment in which a busy machine stops it by chance.
@Tag("integration")
class ChannelEndTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  private final Connector connector = new Connector(new IdleLinks());
  private Echo echo;
  private Sshd sshd;
  private ClientSession session;

  @BeforeEach
  void logIn(@TempDir Path folder) throws IOException {
    echo = new Echo();
    sshd = Sshd.start(folder);
    Target target = new SshConfig(sshd.settings(), Optional.empty()).resolve(sshd.access("node1"));
    session = new Link(target, connector).session(Deadline.in(SOON));
  }

  @AfterEach
  void end() throws IOException {
    echo.close();
    connector.close();
    Optional.ofNullable(sshd).ifPresent(Sshd::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"command", "tunnel"})
  void no_packet_follows_the_close_of_its_channel(String kind) throws IOException {
    AbstractClientChannel channel = open(kind);
    var held = new CompletableFuture<Boolean>();
    var released = new CompletableFuture<Boolean>();
    // The library reads a packet after it has checked that the channel is open.
    var packet =
        new ByteArrayBuffer() {
          @Override
          public byte[] array() {
            held.complete(true);
            released.join();
            return super.array();
          }
        };
    packet.wpos(SshConstants.SSH_PACKET_HEADER_LEN);
    packet.rpos(SshConstants.SSH_PACKET_HEADER_LEN);
    packet.putByte(SshConstants.SSH_MSG_CHANNEL_DATA);
    packet.putUInt(channel.getRecipient());
    packet.putString("late");
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var sent = threads.submit(() -> channel.writePacket(packet));
      try {
        assertThat(held).succeedsWithin(SOON);
        channel.close(false);
        assertConnected();
      } finally {
        released.complete(true);
      }
      assertThat(sent).succeedsWithin(SOON);
    }

    assertThat(channel.close(false).await(SOON)).isTrue();
    assertConnected();
  }

  @ParameterizedTest
  @ValueSource(strings = {"command", "tunnel"})
  void data_for_a_channel_that_closes_ends_no_connection(String kind) throws IOException {
    AbstractClientChannel channel = open(kind);
    var arrived = new CompletableFuture<Boolean>();
    OutputStream pipe = channel.getOut();
    channel.setOut(
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            channel.close(false);
            pipe.close();
            arrived.complete(true);
            pipe.write(b);
          }
        });

    OutputStream input = channel.getInvertedIn();
    input.write('\n');
    input.flush();

    assertThat(arrived).succeedsWithin(SOON);
    assertConnected();
  }

  /// Both kinds send back what they get.
  private AbstractClientChannel open(String kind) throws IOException {
    AbstractClientChannel channel =
        kind.equals("command")
            ? ExecChannel.of(session, "cat")
            : session.createDirectTcpipChannel(
                new SshdSocketAddress(Sshd.ADDRESS, 0),
                new SshdSocketAddress(Sshd.ADDRESS, echo.port()));
    channel.open().verify(SOON);
    return channel;
  }

  private void assertConnected() throws IOException {
    assertThat(session.executeRemoteCommand("echo here", SOON)).isEqualTo("here\n");
  }
}
