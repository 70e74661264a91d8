package io.kubegraft.release;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A released version of Kubernetes or a companion, such as v1.37.2. Alphas, betas and candidates
/// are none.
public record Version(Minor minor, int patch) implements Comparable<Version> {
  private static final Pattern WRITTEN = Pattern.compile("(v?[\\d.]+)\\.(0|[1-9]\\d{0,3})");

  /// @param text such as `1.37.2` or `v1.37.2`
  public static Optional<Version> parse(String text) {
    Matcher written = WRITTEN.matcher(text);
    return written.matches()
        ? Minor.parse(written.group(1))
            .map(minor -> new Version(minor, Integer.parseInt(written.group(2))))
        : Optional.empty();
  }

  @Override
  public int compareTo(Version other) {
    return Comparator.comparing(Version::minor)
        .thenComparingInt(Version::patch)
        .compare(this, other);
  }

  /// Without a `v`.
  public String numbers() {
    return minor + "." + patch;
  }

  /// With a `v`, as Kubernetes writes it.
  @Override
  public String toString() {
    return "v" + numbers();
  }
}
