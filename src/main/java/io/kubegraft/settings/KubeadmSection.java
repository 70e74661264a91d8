package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// One component in kubeadm's ClusterConfiguration, by the same keys as its [PodManifest].
record KubeadmSection(YamlEditor yaml, Subject subject) implements ConfigDocument {
  private static final String SANS = "apiServer/certSANs";

  private String arguments() {
    return subject.kubeadmSection() + "/extraArgs";
  }

  private String volumes() {
    return subject.kubeadmSection() + "/extraVolumes";
  }

  private Flags flags() {
    JsonNode given = yaml.get(arguments());
    List<String> words = new ArrayList<>();
    if (given.isArray()) {
      given.forEach(
          item -> words.add("--" + item.path("name").asText() + "=" + item.path("value").asText()));
    } else {
      given.forEachEntry((name, value) -> words.add("--" + name + "=" + value.asText()));
    }
    // An extra argument replaces kubeadm's default, so a first plugin must not drop this one.
    if (words.stream().noneMatch(word -> Flags.sets(word, Flags.ENABLED_PLUGINS))) {
      words.add("--" + Flags.ENABLED_PLUGINS + "=NodeRestriction");
    }
    return new Flags(words);
  }

  private Optional<String> san(String name) {
    return yaml.item(SANS, item -> item.asText().equals(name));
  }

  @Override
  public Optional<String> get(String key) {
    if (subject == Subject.SANS) {
      return san(key).map(_ -> Flags.LISTED);
    }
    return key.startsWith(Volume.KEY)
        ? yaml.item(volumes(), "mountPath", key.substring(Volume.KEY.length()))
            .map(item -> Volume.of(yaml.get(item)).toString())
        : flags().get(key);
  }

  @Override
  public Optional<String> with(String key, Optional<String> value) {
    if (subject == Subject.SANS) {
      yaml.putItem(SANS, san(key), value.map(_ -> TextNode.valueOf(key)));
    } else if (key.startsWith(Volume.KEY)) {
      String path = key.substring(Volume.KEY.length());
      yaml.putItem(
          volumes(),
          yaml.item(volumes(), "mountPath", path),
          value.map(Volume::parse).map(it -> it.mountedAt(path).put("hostPath", it.hostPath())));
    } else {
      String name = Flags.name(key);
      putFlag(
          name,
          flags()
              .flagWith(key, value)
              .or(() -> Optional.of("").filter(_ -> name.equals(Flags.ENABLED_PLUGINS))));
    }
    return Optional.of(yaml.text());
  }

  private void putFlag(String name, Optional<String> value) {
    if (yaml.get("apiVersion").asText().matches(".*/v1beta[123]")) {
      String path = arguments() + "/" + name;
      value.ifPresentOrElse(it -> yaml.set(path, TextNode.valueOf(it)), () -> yaml.remove(path));
    } else {
      yaml.putItem(
          arguments(),
          yaml.item(arguments(), "name", name),
          value.map(it -> Values.JSON.createObjectNode().put("name", name).put("value", it)));
    }
  }
}
