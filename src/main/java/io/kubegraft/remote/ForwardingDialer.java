package io.kubegraft.remote;

import java.io.IOException;
import java.util.function.Supplier;
import org.apache.sshd.client.channel.ChannelDirectTcpip;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.exception.SshChannelOpenException;
import org.apache.sshd.common.util.net.SshdSocketAddress;
import org.jspecify.annotations.Nullable;

/// Connects through sshd's TCP forwarding, as `ssh -L` does.
///
/// @param session asked for each connection, so that a new one serves when the old one is lost
record ForwardingDialer(Target target, Supplier<ClientSession> session) implements Dialer {
  @Override
  public Connection connect(SshdSocketAddress to) throws IOException {
    ChannelDirectTcpip channel =
        session.get().createDirectTcpipChannel(new SshdSocketAddress("127.0.0.1", 0), to);
    try {
      channel.open().verify(TIMEOUT.toMillis());
    } catch (IOException e) {
      channel.close(false);
      throw refused(to, e);
    }
    return new Connection(
        channel.getInvertedOut(),
        channel.getInvertedIn(),
        channel::isOpen,
        () -> channel.close(false));
  }

  /// Only the server's own word that it tried says that there is no way on; whatever else goes
  /// wrong, the connection to the server or its rules are at fault.
  private RemoteException refused(SshdSocketAddress to, Exception e) {
    return target.problem(
        hasReason(e, SshConstants.SSH_OPEN_CONNECT_FAILED)
            ? RemoteException.Kind.NO_WAY_ON
            : RemoteException.Kind.LOST,
        "can't connect from there to " + to + ": " + PlainWords.of(e),
        isProhibited(e)
            ? target.byHand("sshd -T").as("must show allowtcpforwarding yes")
            : target.byHand("ss -ltn").as("must list the port"),
        e);
  }

  static boolean isProhibited(Exception e) {
    return hasReason(e, SshConstants.SSH_OPEN_ADMINISTRATIVELY_PROHIBITED);
  }

  private static boolean hasReason(@Nullable Throwable e, int reason) {
    return e != null
        && ((e instanceof SshChannelOpenException answer && answer.getReasonCode() == reason)
            || hasReason(e.getCause(), reason));
  }
}
