package io.kubegraft.observe.host;

import io.kubegraft.remote.Host;
import io.kubegraft.remote.Script;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/// Reads which pod each file in a host's folder of static pods describes.
public final class ManifestProbe {
  private ManifestProbe() {}

  /// @return `namespace/name` by the name of the file; those that describe no pod are left out
  public static Map<String, String> read(Host host) {
    Map<String, String> pods = new TreeMap<>();
    host.must(
            Script.of("read the manifests of static pods", "observe/host/manifests.sh"),
            Duration.ofSeconds(30))
        .lines()
        .map(line -> line.split(" ", 2))
        .filter(words -> words.length == 2)
        .forEach(
            words -> pod(decoded(words[1])).ifPresent(pod -> pods.put(decoded(words[0]), pod)));
    return pods;
  }

  private static Optional<String> pod(String text) {
    try {
      // A kubelet reads only the first document.
      var documents = new Yaml(new SafeConstructor(new LoaderOptions())).loadAll(text).iterator();
      return documents.hasNext()
              && documents.next() instanceof Map<?, ?> pod
              && "Pod".equals(pod.get("kind"))
              && pod.get("metadata") instanceof Map<?, ?> metadata
          ? Optional.of(
              Objects.toString(metadata.get("namespace"), "default") + "/" + metadata.get("name"))
          : Optional.empty();
    } catch (YAMLException e) {
      return Optional.empty();
    }
  }

  private static String decoded(String base64) {
    return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
  }
}
