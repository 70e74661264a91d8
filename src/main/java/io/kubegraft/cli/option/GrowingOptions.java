package io.kubegraft.cli.option;

import io.kubegraft.graft.copy.CopyLimit;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// How a run is begun that brings hosts, too.
public final class GrowingOptions extends RunOptions {
  @Option(
      names = "--copy-limit",
      paramLabel = "RATE",
      converter = Rate.class,
      description =
          "Limit how fast a live host sends files to new ones, in bytes per second, such as 50M"
              + " (default: half its link speed).")
  private CopyLimit copyLimit = CopyLimit.HALF;

  @Override
  public CopyLimit copyLimit() {
    return copyLimit;
  }

  static final class Rate implements ITypeConverter<CopyLimit> {
    @Override
    public CopyLimit convert(String value) {
      return CopyLimit.parse(value)
          .orElseThrow(() ->
              new TypeConversionException(
                  "found " + value + ", expected bytes per second, 10k or more, such as 50M"));
    }
  }
}
