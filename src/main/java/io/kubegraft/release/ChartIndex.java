package io.kubegraft.release;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// The index.yaml of a Helm repository.
final class ChartIndex {
  private static final int LARGEST = 16 << 20;

  private ChartIndex() {}

  record Entry(URI address, Optional<Sha256> sha256) {}

  /// @throws TroubleException if the repository does not list the chart
  static Entry find(ReleaseSite site, Artifact.Chart chart) {
    URI index = site.under("index.yaml");
    JsonNode entry =
        site.read(index, Map.of(), LARGEST, ChartIndex::parse)
            .path(chart.name())
            .valueStream()
            .filter(it -> withoutV(it.path("version").asText()).equals(withoutV(chart.version())))
            .findFirst()
            .orElseThrow(() ->
                new TroubleException(
                    new Trouble.Nonsense(
                        index, "no chart %s %s".formatted(chart.name(), chart.version()))));
    String url = entry.at("/urls/0").asText();
    return new Entry(
        Web.onward(index, url)
            .orElseThrow(() -> new TroubleException(new Trouble.Astray(index, url))),
        Sha256.parse(entry.path("digest").asText()));
  }

  private static String withoutV(String version) {
    return version.replaceFirst("^v", "");
  }

  private static Optional<JsonNode> parse(byte[] text) {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(LARGEST);
    try {
      Object index =
          new Yaml(new SafeConstructor(options)).load(new String(text, StandardCharsets.UTF_8));
      return Optional.of(new ObjectMapper().<JsonNode>valueToTree(index).path("entries"))
          .filter(JsonNode::isObject);
    } catch (YAMLException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
