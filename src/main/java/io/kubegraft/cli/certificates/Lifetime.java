package io.kubegraft.cli.certificates;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// A time in the life of a certificate, such as `30d`, in seconds.
final class Lifetime implements ITypeConverter<Long> {
  private static final Pattern WRITTEN = Pattern.compile("(\\d{1,9})([hdwy])");
  private static final Map<String, Long> HOURS =
      Map.of("h", 1L, "d", 24L, "w", 7 * 24L, "y", 365 * 24L);
  private static final long MOST_HOURS = 100 * 365 * 24L;

  @Override
  public Long convert(String text) {
    Matcher written = WRITTEN.matcher(text);
    long hours =
        written.matches()
            ? Long.parseLong(written.group(1)) * HOURS.getOrDefault(written.group(2), 0L)
            : -1;
    if (hours < 0 || hours > MOST_HOURS) {
      throw new TypeConversionException(
          "found " + text + ", expected a time such as 12h, 30d, 8w or 1y, of at most 100y");
    }
    return hours * 3600;
  }
}
