package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;

/// Edits one YAML document by paths of keys and indexes. Everything else keeps its order, quoting
/// and comments, because the document is never converted to values and back.
public final class YamlEditor {
  private final MappingNode root;

  /// @throws IllegalArgumentException unless it is a mapping; the message quotes none of it
  public YamlEditor(String text) {
    root =
        compose(text, true)
            .or(() -> compose(text, false))
            .orElseThrow(() -> new IllegalArgumentException("it is not a YAML mapping"));
  }

  /// The parser rejects comments in a few legal places.
  private static Optional<MappingNode> compose(String text, boolean comments) {
    try {
      return yaml(comments).compose(new StringReader(text)) instanceof MappingNode mapping
          ? Optional.of(mapping)
          : Optional.empty();
    } catch (YAMLException | ClassCastException _) {
      return Optional.empty();
    }
  }

  public String text() {
    StringWriter text = new StringWriter();
    yaml(true).serialize(root, text);
    return text.toString();
  }

  /// A missing node if there is none. Of duplicate keys the last counts, as in Kubernetes.
  ///
  /// @param path such as `spec/containers/0`; empty for the whole document
  public JsonNode get(String path) {
    return find(path).map(YamlEditor::value).orElse(JsonNodeFactory.instance.missingNode());
  }

  /// Creates missing parents. The index `-` appends to a list.
  public void set(String path, JsonNode value) {
    String parent = parent(path);
    String key = path.substring(path.lastIndexOf('/') + 1);
    Optional<Node> found = find(parent).filter(node -> !(node instanceof ScalarNode));
    if (found.isEmpty()) {
      set(
          parent,
          key.equals("-")
              ? JsonNodeFactory.instance.arrayNode().add(value)
              : JsonNodeFactory.instance.objectNode().set(key, value));
    } else if (found.get() instanceof MappingNode mapping) {
      int index = indexOf(mapping, key);
      if (index < 0) {
        mapping.setFlowStyle(DumperOptions.FlowStyle.BLOCK);
        mapping.getValue().add(new NodeTuple(node(TextNode.valueOf(key)), node(value)));
      } else {
        NodeTuple old = mapping.getValue().get(index);
        mapping
            .getValue()
            .set(index, new NodeTuple(old.getKeyNode(), replacing(old.getValueNode(), value)));
      }
    } else if (found.get() instanceof SequenceNode list) {
      if (key.equals("-")) {
        list.getValue().add(node(value));
      } else {
        int index = Integer.parseInt(key);
        list.getValue().set(index, replacing(list.getValue().get(index), value));
      }
    }
  }

  /// Also removes parents that become empty: `evictionHard: {}` would disable the defaults.
  void remove(String path) {
    if (path.isEmpty() || find(path).isEmpty()) {
      return;
    }
    String key = path.substring(path.lastIndexOf('/') + 1);
    Node parent = find(parent(path)).orElseThrow();
    if (parent instanceof MappingNode mapping) {
      mapping.getValue().remove(indexOf(mapping, key));
    } else if (parent instanceof SequenceNode list) {
      list.getValue().remove(Integer.parseInt(key));
    }
    if (value(parent).isEmpty()) {
      remove(parent(path));
    }
  }

  /// The path of the last matching item of a list.
  Optional<String> item(String list, Predicate<JsonNode> matches) {
    JsonNode items = get(list);
    return IntStream.range(0, items.size())
        .filter(i -> matches.test(items.path(i)))
        .mapToObj(i -> list + "/" + i)
        .reduce((_, last) -> last);
  }

  Optional<String> item(String list, String field, String value) {
    return item(list, item -> item.path(field).asText().equals(value));
  }

  /// Replaces or removes an item, or appends one.
  void putItem(String list, Optional<String> item, Optional<? extends JsonNode> value) {
    value.ifPresentOrElse(
        it -> set(item.orElse(list + "/-"), it), () -> item.ifPresent(this::remove));
  }

  private static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  private Optional<Node> find(String path) {
    Node node = root;
    for (String key : path.isEmpty() ? new String[0] : path.split("/")) {
      if (node instanceof MappingNode mapping && indexOf(mapping, key) >= 0) {
        node = mapping.getValue().get(indexOf(mapping, key)).getValueNode();
      } else if (node instanceof SequenceNode list
          && key.matches("\\d{1,6}")
          && Integer.parseInt(key) < list.getValue().size()) {
        node = list.getValue().get(Integer.parseInt(key));
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(node);
  }

  private static int indexOf(MappingNode mapping, String key) {
    return mapping.getValue().stream().map(YamlEditor::key).toList().lastIndexOf(key);
  }

  private static String key(NodeTuple entry) {
    return entry.getKeyNode() instanceof ScalarNode name ? name.getValue() : "";
  }

  private static JsonNode value(Node node) {
    JsonNodeFactory json = JsonNodeFactory.instance;
    if (node instanceof MappingNode mapping) {
      ObjectNode object = json.objectNode();
      mapping.getValue().forEach(entry -> object.set(key(entry), value(entry.getValueNode())));
      return object;
    }
    if (node instanceof SequenceNode list) {
      return json.arrayNode().addAll(list.getValue().stream().map(YamlEditor::value).toList());
    }
    String text = ((ScalarNode) node).getValue();
    if (node.getTag().equals(Tag.BOOL)) {
      return json.booleanNode(text.matches("(?i)true|yes|on"));
    }
    if (!node.getTag().equals(Tag.STR) && text.matches("-?(0|[1-9]\\d*)(\\.\\d+)?")) {
      return Values.parse(text);
    }
    return node.getTag().equals(Tag.NULL) ? json.missingNode() : json.textNode(text);
  }

  private static Node replacing(Node old, JsonNode value) {
    Node node = node(value);
    if (old instanceof ScalarNode && node instanceof ScalarNode) {
      node.setBlockComments(old.getBlockComments());
      node.setInLineComments(old.getInLineComments());
    }
    return node;
  }

  private static Node node(JsonNode value) {
    return yaml(false).represent(Values.JSON.convertValue(value, Object.class));
  }

  private static Yaml yaml(boolean comments) {
    LoaderOptions reading = new LoaderOptions().setProcessComments(comments);
    DumperOptions writing = new DumperOptions();
    writing.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    writing.setProcessComments(comments);
    writing.setWidth(4096);
    writing.setSplitLines(false);
    return new Yaml(new SafeConstructor(reading), new Representer(writing), writing, reading);
  }
}
