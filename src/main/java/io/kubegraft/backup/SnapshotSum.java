package io.kubegraft.backup;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/// Takes a snapshot of etcd as it passes. Its last 32 bytes are the SHA-256 of all before them.
final class SnapshotSum extends OutputStream {
  private static final int TRAILER = 32;

  private final MessageDigest digest;
  private final ByteArrayOutputStream trailer = new ByteArrayOutputStream();
  private long left;

  SnapshotSum(long bytes) {
    left = Math.max(0, bytes - TRAILER);
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void write(int one) {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    int body = (int) Math.min(left, length);
    digest.update(bytes, offset, body);
    trailer.write(bytes, offset + body, length - body);
    left -= body;
  }

  boolean isRight() {
    return Arrays.equals(digest.digest(), trailer.toByteArray());
  }
}
