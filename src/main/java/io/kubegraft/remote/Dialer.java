package io.kubegraft.remote;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.apache.sshd.common.util.net.SshdSocketAddress;

/// Makes TCP connections from one host, for a {@link PortForward}.
@FunctionalInterface
interface Dialer {
  Duration TIMEOUT = Duration.ofSeconds(30);

  /// @throws RemoteException of kind NO_WAY_ON if the host tried to connect, and failed
  Connection connect(SshdSocketAddress to) throws IOException;

  /// @param output closing it tells the peer that nothing more follows
  /// @param open whether the peer may still be reading after `input` has ended
  record Connection(InputStream input, OutputStream output, BooleanSupplier open, Runnable close) {}
}
