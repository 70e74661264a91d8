package io.kubegraft.remote;

import io.kubegraft.problem.Shell;
import io.kubegraft.time.TimeLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A script for a host: files of shell from the program's resources, and values for them.
///
/// Its text is its title, prelude.sh, the values as variables, and then its parts in their order. A
/// line `. ./other.sh` in a file stands for that file, which is taken in once. Values are quoted
/// here, so they stay text whatever they hold.
public final class Script {
  private static final String ROOT = "/io/kubegraft/";
  private static final Pattern INCLUDE = Pattern.compile("\\. (\\.\\.?/\\S+\\.sh)");
  private static final Map<String, String> FILES = new ConcurrentHashMap<>();

  private final String title;
  private final StringBuilder values = new StringBuilder();
  private final StringBuilder parts = new StringBuilder();
  private final Set<String> included = new HashSet<>();

  private Script(String title) {
    this.title = title;
  }

  /// @param title what it does, in a few words: messages call it so
  /// @param files paths below io/kubegraft
  public static Script of(String title, String... files) {
    Script script = new Script(title);
    Stream.of(files).forEach(script::file);
    return script;
  }

  public Script with(String variable, String value) {
    values.append(variable).append('=').append(Shell.quote(value)).append('\n');
    return this;
  }

  public Script with(String variable, long value) {
    values.append(variable).append('=').append(value).append('\n');
    return this;
  }

  /// A variable that the script's commands inherit.
  public Script export(String variable, String value) {
    values.append("export ");
    return with(variable, value);
  }

  /// In seconds, stretched by {@link TimeLimits}.
  public Script with(String variable, Duration limit) {
    return with(variable, Math.max(1, TimeLimits.stretched(limit).toSeconds()));
  }

  /// A list, as `"$@"`.
  public Script arguments(List<String> words) {
    values.append("set -- ").append(Shell.words(words)).append('\n');
    return this;
  }

  /// Adds a few lines, such as calls of the files' functions. They get values by variables, too.
  public Script then(String lines) {
    parts.append(lines).append(lines.endsWith("\n") ? "" : "\n");
    return this;
  }

  public Script file(String path) {
    if (included.add(path)) {
      for (String line : read(path).lines().toList()) {
        Matcher include = INCLUDE.matcher(line);
        if (include.matches()) {
          file(URI.create(path).resolve(include.group(1)).toString());
        } else {
          then(line);
        }
      }
    }
    return this;
  }

  public String text() {
    return "# %s\ntimeout_factor=%s\n%s%s%s"
        .formatted(title, TimeLimits.factor(), read("remote/prelude.sh"), values, parts);
  }

  private static String read(String path) {
    return FILES.computeIfAbsent(
        path,
        _ -> {
          try (InputStream in = Script.class.getResourceAsStream(ROOT + path)) {
            if (in == null) {
              throw new IllegalStateException(path + " is not on the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
          } catch (IOException e) {
            throw new UncheckedIOException(path + " can't be read from the class path", e);
          }
        });
  }
}
