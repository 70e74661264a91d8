package io.kubegraft.remote;

import java.io.IOException;
import java.util.Map;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.Closeable;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.session.ConnectionService;
import org.apache.sshd.common.util.buffer.Buffer;

/// The channel of a command, with a {@link ChannelEnd}.
final class ExecChannel extends ChannelExec {
  private final ChannelEnd end = new ChannelEnd();

  private ExecChannel(String command) {
    super(command, null, Map.of());
  }

  static ExecChannel of(ClientSession session, String command) throws IOException {
    var channel = new ExecChannel(command);
    session.getService(ConnectionService.class).registerChannel(channel);
    return channel;
  }

  @Override
  public IoWriteFuture writePacket(Buffer packet) throws IOException {
    return end.send(() -> super.writePacket(packet));
  }

  @Override
  protected IoWriteFuture sendEof() throws IOException {
    return end.send(super::sendEof);
  }

  @Override
  protected void doWriteData(byte[] data, int offset, long length) throws IOException {
    end.receive(() -> super.doWriteData(data, offset, length));
  }

  @Override
  protected Closeable getInnerCloseable() {
    return end.afterLastPacket(builder(), super.getInnerCloseable());
  }
}
