package io.kubegraft.cli.option;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// One of a few words, in any case. Anything else is answered with all of them.
public abstract class Choice<E extends Enum<E>> implements ITypeConverter<E> {
  private final E[] all;

  protected Choice(Class<E> type) {
    this.all = type.getEnumConstants();
  }

  @Override
  public final E convert(String value) {
    return Arrays.stream(all)
        .filter(each -> word(each).equalsIgnoreCase(value))
        .findFirst()
        .orElseThrow(() -> refusal(value, words()));
  }

  /// @param words all that there are
  protected RuntimeException refusal(String value, String words) {
    return new TypeConversionException("found " + value + ", expected " + words);
  }

  private String word(E one) {
    return one.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private String words() {
    List<String> words = Arrays.stream(all).map(this::word).toList();
    return String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
  }
}
