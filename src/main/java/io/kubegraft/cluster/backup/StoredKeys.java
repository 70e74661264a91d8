package io.kubegraft.cluster.backup;

import io.kubegraft.cluster.value.Reported;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The keys of etcd at one revision, without their values.
public record StoredKeys(SortedMap<String, Revisions> all) {
  /// Custom resources have their group before their name, and Services two kinds below theirs.
  private static final Pattern KIND =
      Pattern.compile("/[^/]+/(?:([^/]*\\.[^/]*|services)/)?([^/]+)/");

  public record Revisions(long created, long changed) {}

  /// @param lines each with a key in base64, and its two revisions
  /// @throws IllegalArgumentException for any other line
  public static StoredKeys parse(Stream<String> lines) {
    SortedMap<String, Revisions> all = new TreeMap<>();
    lines
        .map(line -> line.split(" "))
        .forEach(words -> {
          if (words.length != 3) {
            throw new IllegalArgumentException("a line is not a key with two revisions");
          }
          all.put(
              new String(Base64.getDecoder().decode(words[0]), StandardCharsets.UTF_8),
              new Revisions(Long.parseLong(words[1]), Long.parseLong(words[2])));
        });
    return new StoredKeys(all);
  }

  /// What all keys of its kind begin with; empty for a key that is no object.
  public static Optional<String> prefix(String key) {
    Matcher kind = KIND.matcher(key);
    return kind.lookingAt() ? Optional.of(kind.group()) : Optional.empty();
  }

  /// As kubectl calls it.
  public static String kind(String key) {
    Matcher kind = KIND.matcher(key);
    if (!kind.lookingAt()) {
      return "other keys";
    }
    String name = kind.group(2) + (kind.group(1) == null ? "" : "." + kind.group(1));
    return switch (name) {
      case "minions" -> "nodes";
      case "specs.services" -> "services";
      case "endpoints.services" -> "endpoints";
      case "controllers" -> "replicationcontrollers";
      default -> Reported.word(name);
    };
  }

  /// `NAMESPACE/NAME`, or `NAME`.
  public static String name(String key) {
    return Reported.line(key.substring(prefix(key).orElse("").length()));
  }

  /// The revision that created a key. An object that was deleted and created again has another one.
  public Optional<Long> created(String key) {
    return Optional.ofNullable(all.get(key)).map(Revisions::created);
  }

  public List<String> of(String kind) {
    return all.keySet().stream().filter(key -> kind(key).equals(kind)).toList();
  }

  public List<String> names(String kind) {
    return of(kind).stream().map(StoredKeys::name).toList();
  }

  public SortedMap<String, Long> counts() {
    return all.keySet().stream()
        .collect(Collectors.groupingBy(StoredKeys::kind, TreeMap::new, Collectors.counting()));
  }

  /// Whether it has no more than API servers and kubelets write into an empty etcd.
  public boolean isOfANewCluster() {
    return !names("configmaps").contains("kube-system/kubeadm-config")
        && of("secrets").isEmpty()
        && of("deployments").isEmpty();
  }
}
