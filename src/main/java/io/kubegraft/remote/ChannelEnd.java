package io.kubegraft.remote;

import java.io.EOFException;
import java.io.IOException;
import org.apache.sshd.common.Closeable;
import org.apache.sshd.common.future.CloseFuture;
import org.apache.sshd.common.future.DefaultCloseFuture;
import org.apache.sshd.common.io.AbstractIoWriteFuture;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.util.closeable.Builder;

/// Closes a channel without harm to the other channels of its connection.
///
/// The library checks that a channel is open, and then acts without a lock. So a packet can leave
/// after the channel's CLOSE: sshd hangs up, or gives it to the next channel with that number. And
/// data can arrive at a stream that was just closed: then the library hangs up.
///
/// Close channels with `close(false)`: `close(true)` waits for no sender, and tells sshd nothing.
final class ChannelEnd {
  interface Sending {
    IoWriteFuture run() throws IOException;
  }

  interface Receiving {
    void run() throws IOException;
  }

  private final CloseFuture allSent = new DefaultCloseFuture("all sent", new Object());
  private int senders;
  private volatile boolean closing;

  IoWriteFuture send(Sending packet) throws IOException {
    synchronized (this) {
      if (closing) {
        return AbstractIoWriteFuture.fulfilled("late", new EOFException("the channel is closed"));
      }
      senders++;
    }
    try {
      return packet.run();
    } finally {
      synchronized (this) {
        senders--;
        if (closing && senders == 0) {
          Background.run(allSent::setClosed);
        }
      }
    }
  }

  void receive(Receiving data) throws IOException {
    try {
      data.run();
    } catch (IOException e) {
      if (!closing) {
        throw e;
      }
    }
  }

  /// No thread waits for the senders: they may wait for a key exchange, which needs that thread.
  Closeable afterLastPacket(Builder steps, Closeable close) {
    return steps.run("last packet", this::stop).when(allSent).close(close).build();
  }

  private void stop() {
    synchronized (this) {
      closing = true;
      if (senders > 0) {
        return;
      }
    }
    allSent.setClosed();
  }
}
