package io.kubegraft.settings;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// containerd's config.toml. Its only key is the directory with each registry's hosts.toml.
///
/// The TOML writer would drop comments and table headers. So one line is edited, and the parser
/// confirms that nothing else has changed.
public record ContainerdConfig(String text) implements ConfigDocument {
  public static final String KEY = "config_path";
  static final String DIRECTORY = "/etc/containerd/certs.d";
  private static final TomlMapper TOML = new TomlMapper();

  static JsonNode parse(String toml) {
    try {
      return TOML.readTree(toml);
    } catch (JsonProcessingException _) {
      throw new IllegalArgumentException("it is not valid TOML");
    }
  }

  private static String plugin(JsonNode config) {
    return config.path("version").asInt() >= 3
        ? "io.containerd.cri.v1.images"
        : "io.containerd.grpc.v1.cri";
  }

  private static ObjectNode registry(JsonNode config) {
    return config.withObject("/plugins/" + plugin(config) + "/registry");
  }

  @Override
  public Optional<String> get(String key) {
    JsonNode config = parse(text);
    // containerd 2.2.0 writes this default, but its pulls take it for the name of one directory.
    return Optional.of(registry(config).path(KEY).asText())
        .filter(it ->
            !it.isEmpty()
                && !(config.path("version").asInt() >= 3
                    && it.equals(DIRECTORY + ":/etc/docker/certs.d")));
  }

  @Override
  public Optional<String> with(String key, Optional<String> value) {
    JsonNode expected = parse(text);
    ObjectNode registry = registry(expected);
    if (expected.path("version").asInt() < 2) {
      throw new IllegalArgumentException("it needs `version = 2` or later");
    }
    if (!registry.path("mirrors").isEmpty()
        || registry.path("configs").valueStream().anyMatch(it -> it.has("tls"))) {
      throw new IllegalArgumentException(
          "it has registry.mirrors or registry.configs.*.tls, which containerd can't combine with hosts.toml files");
    }
    String line = KEY + " = " + registry.put(KEY, value.orElse("")).get(KEY);
    Stream<String> replaced =
        Pattern.compile(KEY + "\\s*=.*")
            .matcher(text)
            .results()
            .map(old -> text.substring(0, old.start()) + line + text.substring(old.end()));
    Stream<String> added =
        Stream.of(
            text.replaceFirst(
                "(?m)^[^#\\n]*\\.registry].*", "$0\n  " + Matcher.quoteReplacement(line)),
            "%s\n[plugins.\"%s\".registry]\n  %s\n".formatted(text, plugin(expected), line));
    return Optional.of(
        Stream.concat(replaced, added)
            .filter(it -> parse(it).equals(expected))
            .findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("it needs " + line + " in its registry table")));
  }
}
