package io.kubegraft.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// YAML documents as editable trees.
final class YamlTree {
  private static final ObjectMapper JSON = new ObjectMapper();

  private YamlTree() {}

  static ObjectNode object() {
    return JSON.createObjectNode();
  }

  /// An empty object for a document that has no mapping.
  ///
  /// @throws IllegalArgumentException if it is not YAML; the message quotes none of it
  static ObjectNode parse(String document) {
    try {
      Object read = new Yaml(new SafeConstructor(new LoaderOptions())).load(document);
      return read instanceof Map<?, ?> ? JSON.valueToTree(read) : object();
    } catch (YAMLException _) {
      throw new IllegalArgumentException("it is not valid YAML");
    }
  }

  static List<String> documents(String text) {
    return Stream.of(text.split("(?m)^---[ \\t]*(#.*)?$\\R?")).filter(it -> !it.isBlank()).toList();
  }

  static String join(Stream<String> documents) {
    return documents
        .map(it -> it.endsWith("\n") ? it : it + "\n")
        .collect(Collectors.joining("---\n"));
  }

  static String print(JsonNode tree) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setSplitLines(false);
    return new Yaml(options).dump(JSON.convertValue(tree, Object.class));
  }

  static ArrayNode array(Collection<String> items) {
    return JSON.valueToTree(items);
  }

  /// Sets values by dotted keys. Dictionaries are merged.
  static ObjectNode with(ObjectNode root, Map<String, JsonNode> keys) {
    keys.forEach((key, value) -> {
      ObjectNode parent = root;
      String[] names = key.split("\\.", -1);
      for (int i = 0; i < names.length - 1; i++) {
        parent = parent.withObjectProperty(names[i]);
      }
      merge(parent, object().set(names[names.length - 1], value));
    });
    return root;
  }

  static ObjectNode merge(ObjectNode into, JsonNode from) {
    from.forEachEntry((name, value) -> {
      if (value.isObject() && into.get(name) instanceof ObjectNode there) {
        merge(there, value);
      } else {
        into.set(name, value);
      }
    });
    return into;
  }
}
