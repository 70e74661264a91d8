package io.kubegraft.release;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// For which machines programs are built.
public enum Architecture {
  AMD64,
  ARM64;

  /// @param name as Go has it, such as `amd64`
  public static Optional<Architecture> parse(String name) {
    return Arrays.stream(values()).filter(each -> each.toString().equals(name)).findFirst();
  }

  /// As Go has it.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
