package io.kubegraft.remote;

import io.kubegraft.time.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.session.ClientSession;

/// A command on a channel of an SSH session.
record SshCommand(ChannelExec channel) implements RunningCommand {
  static SshCommand start(ClientSession session, String line, Listener listener, Deadline deadline)
      throws IOException {
    ChannelExec channel = ExecChannel.of(session, line);
    channel.setErr(listener.stderr());
    listener.stdout().ifPresent(channel::setOut);
    channel.addCloseFutureListener(_ -> listener.closed().run());
    try {
      channel.open().verify(deadline.millis());
    } catch (IOException e) {
      // sshd may still open it, and has room for only a few.
      channel.close(false);
      throw e;
    }
    return new SshCommand(channel);
  }

  @Override
  public OutputStream stdin() {
    return channel.getInvertedIn();
  }

  @Override
  public InputStream stdout() {
    return channel.getInvertedOut();
  }

  @Override
  public Optional<Integer> exitStatus() {
    return Optional.ofNullable(channel.getExitStatus())
        .or(() -> Optional.ofNullable(channel.getExitSignal()).map(it -> 128 + Signals.number(it)));
  }

  @Override
  public boolean isRunning() {
    return channel.isOpen() && channel.getExitStatus() == null;
  }

  @Override
  public void stop(Duration grace) throws IOException {
    channel.close(false).await(grace);
  }
}
