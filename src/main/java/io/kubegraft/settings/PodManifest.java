package io.kubegraft.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.kubegraft.layout.AuditLog;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The [Flags] and [Volume]s of a static pod.
public final class PodManifest implements ConfigDocument {
  private static final String VOLUMES = "spec/volumes";
  private final YamlEditor yaml;
  private final String container;
  private final String mounts;

  PodManifest(String text, Subject subject) {
    yaml = new YamlEditor(text);
    container =
        yaml.item("spec/containers", "name", subject.title())
            .orElseThrow(
                () -> new IllegalArgumentException("it has no container " + subject.title()));
    mounts = container + "/volumeMounts";
  }

  public Flags flags() {
    return new Flags(
        Stream.of("/command", "/args")
            .flatMap(list -> yaml.get(container + list).valueStream())
            .map(JsonNode::asText)
            .toList());
  }

  /// Where the host has a file that the container sees at this path; empty if it is not mounted.
  public Optional<String> hostPath(String path) {
    return yaml.get(mounts)
        .valueStream()
        .map(mount -> mount.path("mountPath").asText())
        .filter(mount -> (path + "/").startsWith(trimmed(mount) + "/"))
        .max(Comparator.comparingInt(String::length))
        .flatMap(mount ->
            volume(mount)
                .map(it -> trimmed(it.hostPath()) + path.substring(trimmed(mount).length())));
  }

  boolean isWritable(String path) {
    return AuditLog.isWritable(path, yaml.get(mounts).valueStream().toList());
  }

  private static String trimmed(String path) {
    return path.replaceFirst("/$", "");
  }

  /// The `httpGet` of its liveness probe; a missing node if it has none.
  public JsonNode probe() {
    return yaml.get(container + "/livenessProbe/httpGet");
  }

  private Optional<Volume> volume(String path) {
    return yaml.item(mounts, "mountPath", path)
        .map(yaml::get)
        .flatMap(mount ->
            yaml.item(VOLUMES, "name", mount.path("name").asText())
                .map(volume ->
                    new Volume(
                        mount.path("name").asText(),
                        yaml.get(volume + "/hostPath/path").asText(),
                        mount.path("readOnly").asBoolean())));
  }

  @Override
  public Optional<String> get(String key) {
    return key.startsWith(Volume.KEY)
        ? volume(key.substring(Volume.KEY.length())).map(Volume::toString)
        : flags().get(key);
  }

  @Override
  public Optional<String> with(String key, Optional<String> value) {
    if (key.startsWith(Volume.KEY)) {
      mount(key.substring(Volume.KEY.length()), value.map(Volume::parse));
    } else {
      if (!flags().words().stream().skip(1).allMatch(word -> word.startsWith("-"))) {
        throw new IllegalArgumentException("not every argument has the form --name=value");
      }
      String name = Flags.name(key);
      Predicate<JsonNode> sets = word -> Flags.sets(word.asText(), name);
      yaml.putItem(
          container + "/command",
          yaml.item(container + "/args", sets).or(() -> yaml.item(container + "/command", sets)),
          flags().flagWith(key, value).map(it -> TextNode.valueOf("--" + name + "=" + it)));
      value
          .filter(it -> name.equals("bind-address") && !it.matches("0\\.0\\.0\\.0|::"))
          .ifPresent(this::probeAt);
    }
    return Optional.of(yaml.text());
  }

  /// As kubeadm does for a server that listens on one address.
  private void probeAt(String address) {
    Stream.of("liveness", "readiness", "startup")
        .map(kind -> container + "/" + kind + "Probe/httpGet")
        .filter(path -> yaml.get(path).isObject())
        .forEach(path -> yaml.set(path + "/host", TextNode.valueOf(address)));
  }

  private void mount(String path, Optional<Volume> wanted) {
    volume(path).flatMap(old -> yaml.item(VOLUMES, "name", old.name())).ifPresent(yaml::remove);
    yaml.putItem(
        mounts, yaml.item(mounts, "mountPath", path), wanted.map(it -> it.mountedAt(path)));
    wanted.ifPresent(volume -> {
      if (yaml.item(VOLUMES, "name", volume.name()).isPresent()) {
        throw new IllegalArgumentException("it already has another volume named " + volume.name());
      }
      ObjectNode item = Values.JSON.createObjectNode();
      item.putObject("hostPath").put("path", volume.hostPath());
      yaml.set(VOLUMES + "/-", item.put("name", volume.name()));
    });
  }
}
