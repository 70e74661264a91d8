package io.kubegraft.release;

import java.util.Arrays;
import java.util.Optional;

/// A setting with which a program would not start.
///
/// @param flag without its dashes
/// @param item the value, feature gate or admission plugin; empty where it is the flag as a whole
/// @param words why, for people

public record RefusedSetting(String flag, Optional<String> item, String words) {
  /// @param value of that flag; may be a list with commas
  public boolean isIn(String otherFlag, String value) {
    return flag.equals(otherFlag)
        && item.map(it ->
                it.equals(value)
                    || Arrays.stream(value.split(","))
                        .map(String::strip)
                        .anyMatch(it::equalsIgnoreCase))
            .orElse(true);
  }
}
