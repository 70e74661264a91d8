package io.kubegraft.settings;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The keys of a command line: `--name`, `ETCD_NAME` for the same flag of etcd, and `--name ITEM`
/// for one feature gate or admission plugin, so that the list's other items stay.
public record Flags(List<String> words) {
  static final String GATES = "feature-gates";
  static final String ENABLED_PLUGINS = "enable-admission-plugins";
  static final String DISABLED_PLUGINS = "disable-admission-plugins";
  static final String LISTED = "listed";

  public static boolean isKey(String key) {
    return key.startsWith("--") || key.startsWith("ETCD_");
  }

  public static String name(String key) {
    return key.startsWith("ETCD_")
        ? key.substring("ETCD_".length()).toLowerCase(Locale.ROOT).replace('_', '-')
        : key.replaceAll("^--| .*", "");
  }

  static boolean sets(String word, String name) {
    return word.equals("--" + name) || word.startsWith("--" + name + "=");
  }

  public Optional<String> get(String key) {
    if (!key.contains(" ")) {
      return values(name(key)).reduce((_, last) -> last);
    }
    return items(name(key))
        .filter(item -> isItem(item, key))
        .map(item -> valueOf(item, LISTED))
        .reduce((_, last) -> last);
  }

  /// The value of the whole flag once a key has this value.
  Optional<String> flagWith(String key, Optional<String> value) {
    if (!isKey(key)) {
      throw new IllegalArgumentException(
          key + " is not a flag, and kubegraft sets no other variable of a static pod");
    }
    if (!key.contains(" ")) {
      return value;
    }
    return Stream.concat(
            items(name(key)).filter(item -> !isItem(item, key)),
            value.map(it -> key.split(" ", 2)[1] + (it.equals(LISTED) ? "" : "=" + it)).stream())
        .reduce((all, item) -> all + "," + item);
  }

  private Stream<String> values(String name) {
    return words.stream().filter(word -> sets(word, name)).map(word -> valueOf(word, "true"));
  }

  Stream<String> items(String name) {
    return values(name)
        .flatMap(value -> Stream.of(value.split(",")))
        .map(String::strip)
        .filter(item -> !item.isEmpty());
  }

  private static boolean isItem(String item, String key) {
    return key.endsWith(" " + item.replaceFirst("=.*", ""));
  }

  static String valueOf(String word, String otherwise) {
    return word.contains("=") ? word.substring(word.indexOf('=') + 1) : otherwise;
  }
}
