package io.kubegraft.remote;

import java.io.EOFException;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;

/// The user's ssh-agent, over its Unix socket. An agent may wait for its user, who has to touch a
/// key or to confirm its use, so nothing here is called on the library's I/O threads.
final class AgentClient implements AutoCloseable {
  private static final int LARGEST = 1 << 20;

  // The protocol's numbers.
  private static final byte REQUEST_IDENTITIES = 11;
  private static final byte IDENTITIES_ANSWER = 12;
  private static final byte SIGN_REQUEST = 13;
  private static final byte SIGN_RESPONSE = 14;

  private final SocketChannel channel;

  AgentClient(Path socket) throws IOException {
    channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
  }

  /// A key, or a certificate, that the agent has.
  ///
  /// @param name its comment
  record Held(PublicHalf key, String name) {}

  List<Held> keys() throws IOException {
    Buffer answer = ask(new ByteArrayBuffer(new byte[] {REQUEST_IDENTITIES}), IDENTITIES_ANSWER);
    int count = answer.getInt();
    List<Held> keys = new ArrayList<>();
    for (int i = 0; i < count && answer.available() > 0; i++) {
      keys.add(new Held(new PublicHalf(answer.getBytes()), answer.getString()));
    }
    return keys;
  }

  /// The signature with its kind before it, as it goes over the wire.
  ///
  /// @param flags which hash an RSA key signs with
  byte[] sign(PublicHalf key, byte[] data, int flags) throws IOException {
    var question = new ByteArrayBuffer();
    question.putByte(SIGN_REQUEST);
    question.putBytes(key.blob());
    question.putBytes(data);
    question.putInt(flags);
    return ask(question, SIGN_RESPONSE).getBytes();
  }

  private synchronized Buffer ask(Buffer question, byte expected) throws IOException {
    var out = ByteBuffer.allocate(Integer.BYTES + question.available());
    out.putInt(question.available()).put(question.getCompactData()).flip();
    while (out.hasRemaining()) {
      channel.write(out);
    }
    int length = fill(ByteBuffer.allocate(Integer.BYTES)).getInt();
    if (length <= 0 || length > LARGEST) {
      throw new IOException("it is not an ssh-agent");
    }
    var answer = new ByteArrayBuffer(fill(ByteBuffer.allocate(length)).array());
    if (answer.getByte() != expected) {
      throw new IOException("it refused");
    }
    return answer;
  }

  private ByteBuffer fill(ByteBuffer buffer) throws IOException {
    while (buffer.hasRemaining()) {
      if (channel.read(buffer) < 0) {
        throw new EOFException("it closed the connection");
      }
    }
    return buffer.flip();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
