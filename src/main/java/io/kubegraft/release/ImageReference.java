package io.kubegraft.release;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The full name of a container image, as containerd stores it.
///
/// @param version a tag, or a digest such as `sha256:…`
public record ImageReference(String registry, String repository, String version) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:([\\w-]+(?:\\.[\\w-]+)+(?::\\d+)?|[\\w-]+:\\d+|localhost)/)?"
              + "([a-z0-9][\\w.-]*(?:/[a-z0-9][\\w.-]*)*)(?::(\\w[\\w.-]*))?(?:@(sha256:[0-9a-f]{64}))?");

  /// Completes a short name as a container runtime does.
  public static Optional<ImageReference> parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String registry = Objects.requireNonNullElse(parts.group(1), "docker.io");
    String repository = parts.group(2);
    return Optional.of(
        new ImageReference(
            registry,
            registry.equals("docker.io") && !repository.contains("/")
                ? "library/" + repository
                : repository,
            Objects.requireNonNullElse(
                parts.group(4), Objects.requireNonNullElse(parts.group(3), "latest"))));
  }

  /// For a name that is known to be valid.
  public static ImageReference of(String text) {
    return parse(text).orElseThrow(() -> new IllegalArgumentException("not an image: " + text));
  }

  /// Its repository and version, without the registry.
  String path() {
    return repository + (version.contains(":") ? "@" : ":") + version;
  }

  @Override
  public String toString() {
    return registry + "/" + path();
  }
}
