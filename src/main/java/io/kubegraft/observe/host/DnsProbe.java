package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;

/// Sends one DNS query from a host. It uses TCP, the only protocol that SSH forwards.
public final class DnsProbe {
  /// With its length: a recursive query for the root zone's name servers.
  private static final String QUERY = "0011" + "6b6701000001000000000000" + "0000020001";

  private DnsProbe() {}

  /// Whether any response but REFUSED arrives. A resolver without internet access has no root zone,
  /// and may fail.
  public static boolean responds(Host host, String address, int port) {
    try (Host.Tunnel tunnel = host.tunnel(address, port);
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), tunnel.localPort())) {
      socket.setSoTimeout(Math.toIntExact(TimeLimits.stretched(Duration.ofSeconds(10)).toMillis()));
      socket.getOutputStream().write(HexFormat.of().parseHex(QUERY));
      return HexFormat.of()
          .formatHex(socket.getInputStream().readNBytes(6))
          .matches("....6b678..[^5]");
    } catch (IOException _) {
      return false;
    }
  }
}
