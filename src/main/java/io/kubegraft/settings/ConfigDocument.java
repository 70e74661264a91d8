package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A parsed file, as keys and values. Its methods throw `IllegalArgumentException` for content that
/// they can't handle safely.
interface ConfigDocument {
  Optional<String> get(String key);

  /// Returns the new text, or empty to delete the file. The document must not be used afterwards.
  Optional<String> with(String key, Optional<String> value);

  /// The whole text is the value.
  record Whole(Optional<String> text) implements ConfigDocument {
    @Override
    public Optional<String> get(String key) {
      return text;
    }

    @Override
    public Optional<String> with(String key, Optional<String> value) {
      return value;
    }
  }

  /// Keys are YAML paths, and values are JSON.
  record Fields(YamlEditor yaml) implements ConfigDocument {
    @Override
    public Optional<String> get(String key) {
      return Optional.of(yaml.get(key)).filter(it -> !it.isMissingNode()).map(JsonNode::toString);
    }

    @Override
    public Optional<String> with(String key, Optional<String> value) {
      value.ifPresentOrElse(it -> yaml.set(key, Values.parse(it)), () -> yaml.remove(key));
      return Optional.of(yaml.text());
    }
  }

  /// Lines of `KEY=VALUE`, of which the last counts.
  record Lines(String text) implements ConfigDocument {
    @Override
    public Optional<String> get(String key) {
      return line(key)
          .results()
          .reduce((_, last) -> last)
          .map(it ->
              it.group(1).strip().replaceFirst("^([\"'])(.*)\\1$", "$2").replaceAll("\\s+", " "));
    }

    @Override
    public Optional<String> with(String key, Optional<String> value) {
      String line = value.map(it -> name(key) + "=" + it + "\n").orElse("");
      return Optional.of(
          line(key).find()
              ? line(key).replaceAll(Matcher.quoteReplacement(line))
              : text + (text.isEmpty() || text.endsWith("\n") ? "" : "\n") + line);
    }

    private Matcher line(String key) {
      return Pattern.compile("(?m)^[ \\t]*-?" + Pattern.quote(name(key)) + "[ \\t]*=(.*)\\R?")
          .matcher(text);
    }

    private static String name(String key) {
      return key.replace(ConfigFiles.AT_BOOT, "");
    }
  }

  /// One document of a YAML stream.
  record Embedded(String before, ConfigDocument document, String after) implements ConfigDocument {
    static ConfigDocument of(
        String text, String kind, Function<YamlEditor, ConfigDocument> format) {
      String own =
          find(text, kind).orElseThrow(() -> new IllegalArgumentException("it has no " + kind));
      int start = text.indexOf(own);
      return new Embedded(
          text.substring(0, start),
          format.apply(new YamlEditor(own)),
          text.substring(start + own.length()));
    }

    static Optional<String> find(String text, String kind) {
      return Stream.of(text.split("(?m)^---.*\\R"))
          .filter(Pattern.compile("(?m)^kind: *[\"']?" + kind).asPredicate())
          .findFirst();
    }

    @Override
    public Optional<String> get(String key) {
      return document.get(key);
    }

    @Override
    public Optional<String> with(String key, Optional<String> value) {
      return document.with(key, value).map(text -> before + text + after);
    }
  }
}
