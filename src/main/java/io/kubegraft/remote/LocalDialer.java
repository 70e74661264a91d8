package io.kubegraft.remote;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/// Connects from this machine, for a host with `ansible_connection=local`.
record LocalDialer(Target target) implements Dialer {
  @Override
  public Connection connect(SshdSocketAddress to) throws IOException {
    var socket = new Socket(Proxy.NO_PROXY);
    try {
      socket.setTcpNoDelay(true);
      socket.connect(
          new InetSocketAddress(to.getHostName(), to.getPort()), (int) TIMEOUT.toMillis());
    } catch (IOException e) {
      socket.close();
      throw target.problem(
          RemoteException.Kind.NO_WAY_ON,
          "can't connect from there to " + to + ": " + PlainWords.of(e),
          target.byHand("ss -ltn").as("must list the port"),
          e);
    }
    OutputStream stream = socket.getOutputStream();
    var output =
        new FilterOutputStream(stream) {
          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            stream.write(bytes, offset, length);
          }

          @Override
          public void close() throws IOException {
            socket.shutdownOutput();
          }
        };
    return new Connection(
        socket.getInputStream(), output, () -> true, () -> Background.run(socket::close));
  }
}
