package io.kubegraft.graft.step;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An annotation that makes a manifest another one to the kubelet, and changes nothing of what
/// runs.
final class RestartMark {
  private static final String LINE = "kubegraft.io/restart: \"1\"\n";
  private static final String ANY_LINE = "kubegraft\\.io/restart: \"(\\d{1,9})\"\n";
  private static final Pattern OWN_BLOCK =
      Pattern.compile("(?m)^( +)annotations: # of kubegraft\n\\1  " + ANY_LINE + "(?!\\1 )");
  private static final Pattern MARK = Pattern.compile("(?m)^ +" + ANY_LINE);
  private static final Pattern METADATA =
      Pattern.compile("(?m)^metadata: *\n( +)(?=\\w).*\n(?:[ #].*\n|\n)*");

  private RestartMark() {}

  /// With the annotation if it lacks it, else without; empty if it is not written in blocks.
  static Optional<String> toggled(String manifest) {
    if (MARK.matcher(manifest).find()) {
      return Optional.of(
          MARK.matcher(OWN_BLOCK.matcher(manifest).replaceFirst("")).replaceFirst(""));
    }
    Matcher metadata = METADATA.matcher(manifest);
    if (!metadata.find()) {
      return Optional.empty();
    }
    String indent = metadata.group(1);
    Matcher annotations =
        Pattern.compile("(?m)^" + indent + "annotations: *(?:#.*)?\n(" + indent + " +)(?=[\\w\"'])")
            .matcher(metadata.group());
    if (annotations.find()) {
      return inserted(
          manifest, metadata.start() + annotations.start(1), annotations.group(1) + LINE);
    }
    return metadata.group().contains("annotations")
        ? Optional.empty()
        : inserted(
            manifest,
            metadata.start(1),
            indent + "annotations: # of kubegraft\n" + indent + "  " + LINE);
  }

  /// Of a manifest that has the annotation: with the next number in it.
  static Optional<String> next(String manifest) {
    return MARK.matcher(manifest)
        .results()
        .findFirst()
        .map(mark ->
            manifest.substring(0, mark.start(1))
                + (Integer.parseInt(mark.group(1)) + 1)
                + manifest.substring(mark.end(1)));
  }

  private static Optional<String> inserted(String text, int at, String lines) {
    return Optional.of(text.substring(0, at) + lines + text.substring(at));
  }
}
