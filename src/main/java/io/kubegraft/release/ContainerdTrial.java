package io.kubegraft.release;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// What a new containerd would lose of a host's configuration. It is asked by `config dump`, which
/// only warns of a key that it does not know.
///
/// Kubespray and `containerd config default` write many such keys with empty values, which say
/// nothing. So a containerd that warns is asked once more without them.
///
/// @param config the path of the main file
/// @param texts of it and of all that it imports, by path
public record ContainerdTrial(String config, Map<String, String> texts) {
  private static final Pattern UNKNOWN =
      Pattern.compile("Ignoring unknown key.*? key=(?:\"((?:[^\"\\\\]|\\\\.)*)\"|(\\S+))");
  private static final Pattern GONE =
      Pattern.compile(
          "runtime_type = .io\\.containerd\\.(runtime\\.v1\\.linux|runc\\.v1)['\"]|snapshotter = .aufs['\"]");

  /// `config dump` takes it, and containerd starts, but serves no kubelet.
  private static final Pattern MIRRORS_AND_FOLDER =
      Pattern.compile("registry]\\s+config_path = '[^'](?s:.*)registry\\.mirrors\\.");

  private static final Pattern IMPORTS =
      Pattern.compile("(?m)^\\s*imports\\s*=\\s*\\[(?:#.*+|[^]#]++)*+]");
  private static final Pattern EMPTY_VALUE =
      Pattern.compile("(?m)^\\h*[\\w-]+\\h*=\\h*(\"\"|''|false|0|\\[])\\h*(#.*)?$");
  private static final Pattern EMPTY_TABLE =
      Pattern.compile("(?m)^\\h*\\[[^\\[\\n].*](?=(?:\\s++|#.*+)*+(\\[|\\z))");

  /// Runs `containerd --config CONFIG config dump` in a folder that has these files.
  public interface Dump<E extends Exception> {
    /// @param files texts by relative path; `config` is one of them
    Said of(String config, Map<String, String> files) throws E;
  }

  /// @return each loss in words
  public <E extends Exception> List<String> losses(Dump<E> dump) throws E {
    Said whole = dump.of(relative(config), files(text -> text));
    if (!whole.ok()) {
      return List.of("rejects " + config + ": " + whole.lastLine());
    }
    List<String> losses = new ArrayList<>();
    if (UNKNOWN.matcher(whole.text()).find()) {
      Said thin = dump.of(relative(config), files(ContainerdTrial::withoutEmptyValues));
      UNKNOWN
          .matcher((thin.ok() ? thin : whole).text())
          .results()
          .map(key -> key.group(key.group(1) == null ? 2 : 1).replace(' ', '.'))
          .forEach(key -> losses.add("would ignore " + key));
    }
    GONE.matcher(whole.text()).results().forEach(it -> losses.add("has no " + it.group()));
    if (MIRRORS_AND_FOLDER.matcher(whole.text()).find()) {
      losses.add("does not accept registry.mirrors together with registry.config_path");
    }
    return losses.stream().distinct().toList();
  }

  private static String withoutEmptyValues(String text) {
    return EMPTY_TABLE.matcher(EMPTY_VALUE.matcher(text).replaceAll("")).replaceAll("");
  }

  /// An import from the root is led to the copy of that file.
  private Map<String, String> files(UnaryOperator<String> change) {
    Map<String, String> files = new TreeMap<>();
    texts.forEach((path, text) -> {
      String root = "./" + "../".repeat(Path.of(relative(path)).getNameCount() - 1);
      files.put(
          relative(path),
          IMPORTS
              .matcher(change.apply(text))
              .replaceFirst(list ->
                  Matcher.quoteReplacement(list.group().replaceAll("([\"'])/", "$1" + root))));
    });
    return files;
  }

  private static String relative(String path) {
    return Path.of("/", path).normalize().toString().substring(1);
  }
}
