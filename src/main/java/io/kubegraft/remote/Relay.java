package io.kubegraft.remote;

import io.kubegraft.time.Clock;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// A host whose place another one can take, with all open tunnels: their local ports stay.
public final class Relay implements Host {
  private static final Duration BETWEEN = Duration.ofMillis(100);

  private final Set<Tunnel> open = ConcurrentHashMap.newKeySet();
  private volatile Host host;

  public Relay(Host host) {
    this.host = host;
  }

  /// One tunnel after the other: a client whose request is cut off finds the next server open.
  public void moveTo(Host other) throws InterruptedException {
    List<Tunnel> moving;
    synchronized (this) {
      host = other;
      moving = List.copyOf(open);
    }
    for (Tunnel tunnel : moving) {
      tunnel.moveTo(other);
      Clock.SYSTEM.sleep(BETWEEN);
    }
  }

  @Override
  public synchronized Tunnel tunnel(String address, int port) {
    Tunnel tunnel = host.tunnel(address, port);
    open.add(tunnel);
    return new Tunnel() {
      @Override
      public int localPort() {
        return tunnel.localPort();
      }

      @Override
      public Optional<RemoteException> problem() {
        return tunnel.problem();
      }

      @Override
      public void close() {
        open.remove(tunnel);
        tunnel.close();
      }
    };
  }

  @Override
  public String name() {
    return host.name();
  }

  @Override
  public Output run(String script, Duration deadline) {
    return host.run(script, deadline);
  }

  @Override
  public Optional<byte[]> read(String path) {
    return host.read(path);
  }

  @Override
  public void write(String path, byte[] content, FileMode mode) {
    host.write(path, content, mode);
  }

  @Override
  public Output feed(String script, InputStream input, Duration deadline) {
    return host.feed(script, input, deadline);
  }

  @Override
  public Output drain(String script, OutputStream sink, Duration deadline) {
    return host.drain(script, sink, deadline);
  }

  @Override
  public Output download(String script, OutputStream sink, Duration deadline) {
    return host.download(script, sink, deadline);
  }
}
