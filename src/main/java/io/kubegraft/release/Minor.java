package io.kubegraft.release;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A minor version of Kubernetes, such as 1.37: all its patch releases together.
public record Minor(int major, int minor) implements Comparable<Minor> {
  /// So many minor versions may a kubelet or kube-proxy be older than an API server, from 1.28 on.
  public static final int SKEW = 3;

  private static final Pattern WRITTEN = Pattern.compile("v?([1-9]\\d?)\\.(0|[1-9]\\d{0,2})");

  private static final Pattern SOMEWHERE = Pattern.compile("\\d+\\.\\d+");

  /// @param text such as `1.37` or `v1.37`
  public static Optional<Minor> parse(String text) {
    Matcher written = WRITTEN.matcher(text);
    return written.matches()
        ? Optional.of(
            new Minor(Integer.parseInt(written.group(1)), Integer.parseInt(written.group(2))))
        : Optional.empty();
  }

  /// The first one in a text, such as `v1.35.4-rc.0`, `3.6.16` or `containerd://2.2.9`.
  public static Optional<Minor> in(String text) {
    Matcher found = SOMEWHERE.matcher(text);
    return found.find() ? parse(found.group()) : Optional.empty();
  }

  /// The one that may follow it in an upgrade.
  public Minor next() {
    return new Minor(major, minor + 1);
  }

  /// By how many minor versions it is newer; negative if it is older.
  public int aheadOf(Minor other) {
    return minor - other.minor;
  }

  @Override
  public int compareTo(Minor other) {
    return Comparator.comparingInt(Minor::major)
        .thenComparingInt(Minor::minor)
        .compare(this, other);
  }

  /// Without a `v`, as Kubernetes writes it.
  @Override
  public String toString() {
    return major + "." + minor;
  }
}
