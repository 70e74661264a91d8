package io.kubegraft.release;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Arrays;

/// What a server sends. Reading ends with an error when nothing has come for a while: Java's client
/// would wait for ever.
final class Body implements AutoCloseable {
  private final InputStream in;
  private final Duration silence;
  private final Thread guard;
  private volatile long heard = System.nanoTime();
  private volatile boolean silent;

  Body(InputStream in, Duration silence) {
    this.in = in;
    this.silence = silence;
    this.guard = Thread.startVirtualThread(this::guard);
  }

  private void guard() {
    try {
      long left = silence.toNanos();
      while (left > 0) {
        Thread.sleep(Duration.ofNanos(left));
        left = heard + silence.toNanos() - System.nanoTime();
      }
      silent = true;
      in.close();
    } catch (InterruptedException | IOException e) {
      // Closed: there is nothing left to guard.
      return;
    }
  }

  /// As [InputStream#read(byte[])].
  int read(byte[] buffer) throws IOException {
    return read(buffer, 0);
  }

  private int read(byte[] buffer, int from) throws IOException {
    heard = System.nanoTime();
    try {
      int read = in.read(buffer, from, buffer.length - from);
      heard = System.nanoTime();
      return read;
    } catch (IOException e) {
      throw silent ? new HttpTimeoutException("no data received for " + silence) : e;
    }
  }

  /// At most so many bytes from the beginning.
  byte[] start(int most) throws IOException {
    byte[] buffer = new byte[most];
    int length = 0;
    for (int read = 0; read >= 0 && length < most; length += Math.max(read, 0)) {
      read = read(buffer, length);
    }
    return Arrays.copyOf(buffer, length);
  }

  @Override
  public void close() throws IOException {
    guard.interrupt();
    in.close();
  }
}
