package io.kubegraft.observe.host;

import io.kubegraft.cluster.certificates.Rotation;
import io.kubegraft.cluster.certificates.Rotation.Stage;
import io.kubegraft.cluster.controlplane.ControlPlaneKeys;
import io.kubegraft.observe.call.Digests;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// An API server's EncryptionConfiguration from before a rotation, and what it is at each stage.
/// Only the keys of providers that write are changed. No message has any of its text.
///
/// Each stored value has the name of its key, and Kubespray calls the first key `key` at each run.
/// So where that is its name, the new key gets a name of its own first, and that one afterwards.
public final class EncryptionFile {

  private static final Set<String> LOCAL = Set.of("aescbc", "aesgcm", "secretbox");
  private static final String KUBESPRAYS = "key";

  private final String text;

  /// The first provider of an entry of `resources`.
  ///
  /// @param settings has its `keys`
  private record Writer(List<?> resources, String provider, Map<String, Object> settings) {
    List<Map<?, ?>> keys() {
      return StaticPod.list(settings.get("keys")).stream().<Map<?, ?>>map(StaticPod::map).toList();
    }

    String prefix(Object name) {
      return "k8s:enc:" + provider + ":v1:" + name + ":";
    }

    /// Also after a rotation that was given up half way.
    String lastName() {
      return keys().stream().anyMatch(key -> KUBESPRAYS.equals(key.get("name")))
          ? KUBESPRAYS
          : first("name");
    }

    String first(String field) {
      return String.valueOf(keys().getFirst().get(field));
    }
  }

  private EncryptionFile(String text) {
    this.text = text;
  }

  /// @throws IllegalArgumentException with the rest of a sentence that begins with its path
  public static EncryptionFile of(String text) {
    if (writers(tree(text)).isEmpty()) {
      throw new IllegalArgumentException(
          "has no key that encrypts: its first provider is identity");
    }
    if (StaticPod.list(tree(text).get("resources")).stream()
        .flatMap(entry -> StaticPod.list(StaticPod.map(entry).get("providers")).stream().skip(1))
        .anyMatch(later -> LOCAL.stream().anyMatch(StaticPod.map(later)::containsKey))) {
      throw new IllegalArgumentException(
          "has keys in a later provider, which would be kept. Finish that change first: rewrite"
              + " all encrypted objects, and remove the provider");
    }
    return new EncryptionFile(text);
  }

  private static Map<?, ?> tree(String text) {
    try {
      return StaticPod.map(new Yaml(new SafeConstructor(new LoaderOptions())).load(text));
    } catch (YAMLException _) {
      throw new IllegalArgumentException("is not a single YAML or JSON document");
    }
  }

  @SuppressWarnings("unchecked")
  private static List<Writer> writers(Map<?, ?> tree) {
    List<Writer> writers = new ArrayList<>();
    for (Object entry : StaticPod.list(tree.get("resources"))) {
      Map<?, ?> first =
          StaticPod.map(
              StaticPod.list(StaticPod.map(entry).get("providers")).stream()
                  .findFirst()
                  .orElse(null));
      if (first.get("kms") != null) {
        throw new IllegalArgumentException("has a kms provider, whose key is rotated in the KMS");
      }
      for (String provider : LOCAL) {
        if (first.get(provider) instanceof Map<?, ?> settings) {
          Writer writer =
              new Writer(
                  StaticPod.list(StaticPod.map(entry).get("resources")),
                  provider,
                  (Map<String, Object>) settings);
          if (writer.keys().isEmpty()) {
            throw new IllegalArgumentException("has a provider without keys");
          }
          if (writer.keys().stream().anyMatch(key -> !(key.get("name") instanceof String))) {
            throw new IllegalArgumentException(
                "has a key whose name reads as a number or a date: put it in quotes");
          }
          writers.add(writer);
        }
      }
    }
    return writers;
  }

  /// A digest of each way in which an API server with this file reads a value.
  ///
  /// @param text empty where it has no such file
  public static List<String> readers(String text) {
    if (text.isBlank()) {
      return List.of(ControlPlaneKeys.IDENTITY);
    }
    List<String> readers = new ArrayList<>();
    try {
      for (Object entry : StaticPod.list(tree(text).get("resources"))) {
        for (Object providers : StaticPod.list(StaticPod.map(entry).get("providers"))) {
          StaticPod.map(providers)
              .forEach((provider, settings) -> {
                // A KMS has a name, and no keys here.
                for (Object key :
                    LOCAL.contains(String.valueOf(provider))
                        ? StaticPod.list(StaticPod.map(settings).get("keys"))
                        : Collections.singletonList(settings)) {
                  readers.add(
                      provider
                          + ":"
                          + StaticPod.map(key).get("name")
                          + ":"
                          + StaticPod.map(key).get("secret"));
                }
              });
        }
      }
    } catch (IllegalArgumentException _) {
      readers.add(text);
    }
    return readers.stream()
        .map(it ->
            it.startsWith("identity:")
                ? ControlPlaneKeys.IDENTITY
                : Digests.sha256(it.getBytes(StandardCharsets.UTF_8)))
        .toList();
  }

  /// Of what it means, however it is written.
  String digest() {
    return Digests.sha256(
        writers(tree(text)).stream()
            .map(writer ->
                writer.resources()
                    + writer.keys().stream()
                        .map(key ->
                            writer.prefix(String.valueOf(key.get("name"))) + key.get("secret"))
                        .toList()
                        .toString())
            .collect(Collectors.joining())
            .getBytes(StandardCharsets.UTF_8));
  }

  boolean keepsName() {
    return writers(tree(text)).stream().anyMatch(it -> it.lastName().equals(KUBESPRAYS));
  }

  /// As the file names them: `secrets`, `*.apps`.
  public List<String> resources() {
    return writers(tree(text)).stream()
        .flatMap(writer -> writer.resources().stream())
        .map(String::valueOf)
        .toList();
  }

  /// How the values in etcd begin that an API server can't read from this stage on.
  public Set<String> unreadableAt(Stage stage, Rotation rotation) {
    boolean fresh = rotation.back() || stage == Stage.TIDY;
    return writers(tree(text)).stream()
        .flatMap(writer ->
            fresh
                ? Stream.of(writer.prefix(name(rotation)))
                : writer.keys().stream().map(key -> writer.prefix(String.valueOf(key.get("name")))))
        .collect(Collectors.toSet());
  }

  private static String name(Rotation rotation) {
    return "key-" + rotation.id();
  }

  /// Each stage is written from this text, so what somebody has added since would be lost.
  ///
  /// @throws IllegalArgumentException unless the file is as before, or as at a stage
  public void demandOwn(String live, Rotation rotation, String secret) {
    if (Stream.concat(
            Stream.of(text),
            Stream.of(Stage.TRUST, Stage.USE, Stage.DROP, Stage.RENAME, Stage.TIDY)
                .map(stage -> at(stage, rotation.toward(false), secret)))
        .map(EncryptionFile::tree)
        .noneMatch(tree(live)::equals)) {
      throw new IllegalArgumentException(
          "has changed since a rotation started. Undo that, or make the same change in its copy *%s. If the rotation's ConfigMap is gone, delete both *.kubegraft-* copies on all control planes"
              .formatted(rotation.what().from()));
    }
  }

  /// Of `KEYS`, `TRUST` and `USE`, what a file has that {@link #demandOwn} accepts.
  ///
  /// @param secret empty if there is no new key
  Set<Stage> shown(String live, Rotation rotation, String secret) {
    if (secret.isEmpty() || tree(live).equals(tree(text))) {
      return secret.isEmpty() ? Set.of() : Set.of(Stage.KEYS);
    }
    boolean writesOld = tree(live).equals(tree(at(Stage.TRUST, rotation, secret)));
    return writesOld == rotation.back()
        ? Set.of(Stage.KEYS, Stage.TRUST, Stage.USE)
        : Set.of(Stage.KEYS, Stage.TRUST);
  }

  /// @param secret the new key, in base64
  public String at(Stage stage, Rotation rotation, String secret) {
    if (rotation.back() && stage == Stage.DROP) {
      return text;
    }
    boolean keepsName = keepsName();
    Map<?, ?> tree = tree(text);
    String edited = text;
    // By a YAML anchor, two entries may have the same settings.
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Writer writer : writers(tree).stream().filter(it -> seen.add(it.settings())).toList()) {
      edited = edited.replace(writer.first("secret"), secret);
      List<Map<?, ?>> old = writer.keys();
      Map<?, ?> fresh = key(name(rotation), secret);
      Map<?, ?> renamed = key(writer.lastName(), secret);
      List<Map<?, ?>> keys = new ArrayList<>();
      switch (stage) {
        case TRUST, USE -> {
          keys.addAll(old);
          keys.add(stage == Stage.USE && !rotation.back() ? 0 : old.size(), fresh);
        }
        case DROP -> keys.addAll(keepsName ? List.of(fresh, renamed) : List.of(fresh));
        case RENAME -> keys.addAll(List.of(renamed, fresh));
        case TIDY -> keys.add(renamed);
        default -> throw new IllegalStateException(stage + " changes no encryption key");
      }
      writer.settings().put("keys", keys);
    }
    DumperOptions blocks = new DumperOptions();
    blocks.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    // Where only the secret differs in the end, comments and layout come back.
    return tree(edited).equals(tree) ? edited : new Yaml(blocks).dump(tree);
  }

  private static Map<?, ?> key(String name, String secret) {
    return new TreeMap<>(Map.of("name", name, "secret", secret));
  }
}
