package io.kubegraft.remote;

import io.kubegraft.time.Deadline;
import java.io.IOException;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/// Connects through TCP forwarding or, once sshd has prohibited that, through a command.
final class SshDialer implements Dialer {
  private final Dialer forwarding;
  private final Dialer command;
  private volatile boolean prohibited;

  SshDialer(Link link) {
    forwarding = new ForwardingDialer(link.target(), () -> link.session(Deadline.in(TIMEOUT)));
    command = new CommandDialer(link);
  }

  @Override
  public Connection connect(SshdSocketAddress to) throws IOException {
    if (!prohibited) {
      try {
        return forwarding.connect(to);
      } catch (RemoteException e) {
        if (!ForwardingDialer.isProhibited(e)) {
          throw e;
        }
        prohibited = true;
      }
    }
    return command.connect(to);
  }
}
