package io.kubegraft.remote;

import java.io.IOException;
import org.apache.sshd.client.channel.ChannelDirectTcpip;
import org.apache.sshd.common.Closeable;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/// A forwarded connection whose reader learns that the peer has finished sending, even while we
/// still send.
final class DirectChannel extends ChannelDirectTcpip {
  private final ChannelEnd end = new ChannelEnd();

  DirectChannel(SshdSocketAddress local, SshdSocketAddress remote) {
    super(local, remote);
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

  @Override
  public void handleEof() throws IOException {
    super.handleEof();
    if (out != null) {
      out.close();
    }
  }
}
