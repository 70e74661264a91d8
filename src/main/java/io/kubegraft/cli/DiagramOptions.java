package io.kubegraft.cli;

import io.kubegraft.diagram.Diagram;
import io.kubegraft.diagram.Html;
import io.kubegraft.diagram.Mermaid;
import io.kubegraft.diagram.Png;
import io.kubegraft.diagram.Svg;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Shell;
import io.kubegraft.remote.PlainWords;
import io.kubegraft.session.InputException;
import io.kubegraft.session.RefusedException;
import io.kubegraft.view.DiagramText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// In which format a picture is made, and where it goes.
final class DiagramOptions {
  /// A hidden file's name begins with a dot, and has no ending for that.
  private static final Pattern ENDING = Pattern.compile("(.*[^/])\\.([^./]+)");

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      converter = FormatConverter.class,
      description =
          "text, svg, png, html or mermaid (default: by the extension of --file, or text).")
  private @Nullable Format format;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Write the diagram to this file (default, or -: standard output).")
  private @Nullable Path file;

  /// What a picture can be.
  enum Format {
    TEXT("txt"),
    SVG("svg"),
    PNG("png"),
    HTML("html"),
    MERMAID("mmd");

    private final String ending;

    Format(String ending) {
      this.ending = ending;
    }
  }

  private Optional<Path> target() {
    return Optional.ofNullable(file).filter(path -> !path.toString().equals("-"));
  }

  /// What can't be done is said before anything is connected to.
  ///
  /// @param command that draws, to be advised with other options
  void check(String command) {
    if (format() == Format.PNG) {
      Png.obstacle()
          .ifPresent(why -> {
            throw new InputException(
                "a PNG can't be rendered here: " + why,
                Next.kubegraft(command + " -o svg").as("browsers and wikis can display it"));
          });
      if (target().isEmpty() && Terminal.isTerminal(Terminal.Stream.OUT)) {
        throw new InputException(
            "a PNG can't be shown in a terminal",
            Next.kubegraft(command + " -o png --file cluster.png"));
      }
    }
    target()
        .ifPresent(path ->
            obstacle(path)
                .ifPresent(why -> {
                  throw new InputException(
                      "--file " + path + " can't be written: " + why, Next.none());
                }));
    refuseUnknownEnding(command);
  }

  /// Nobody shall find text in a file that is called a picture.
  private void refuseUnknownEnding(String command) {
    String path = target().map(Path::toString).orElse("");
    Matcher named = ENDING.matcher(path);
    if (format != null || !named.matches() || ofName(path).isPresent()) {
      return;
    }
    throw new InputException(
        "--file %s: unknown format %s; the extension must be .txt, .svg, .png, .html or .mmd"
            .formatted(path, named.group(2)),
        Next.kubegraft(command + " --file " + Shell.word(named.group(1) + ".svg")));
  }

  private static Optional<String> obstacle(Path path) {
    if (Files.isDirectory(path)) {
      return Optional.of("it is a directory");
    }
    Path folder = path.toAbsolutePath().getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      return Optional.of("there is no directory " + folder);
    }
    return Files.isWritable(Files.exists(path) ? path : folder)
        ? Optional.empty()
        : Optional.of("permission denied");
  }

  /// @param diagrams one, or what is and what will be
  void write(Operator operator, Diagram... diagrams) {
    Optional<Path> target = target();
    if (target.isEmpty()) {
      byte[] picture = picture(operator, System.out.charset(), diagrams);
      System.out.write(picture, 0, picture.length);
      System.out.flush();
      return;
    }
    try {
      Files.write(target.get(), picture(operator, StandardCharsets.UTF_8, diagrams));
    } catch (IOException e) {
      throw new RefusedException(
          Code.OUTPUT,
          "the diagram can't be written to " + target.get() + ": " + PlainWords.of(e),
          Next.none());
    }
  }

  /// @param charset of texts for people; the other formats have one of their own
  private byte[] picture(Operator operator, Charset charset, Diagram... diagrams) {
    return switch (format()) {
      case TEXT -> {
        Look look =
            target().isEmpty()
                ? Views.look(Terminal.Stream.OUT, System.getenv(), operator)
                : Look.plain();
        yield DiagramText.render(look, diagrams).getBytes(charset);
      }
      case SVG -> Svg.render(diagrams).getBytes(StandardCharsets.UTF_8);
      case PNG -> Png.render(diagrams);
      case HTML -> Html.render(diagrams).getBytes(StandardCharsets.UTF_8);
      case MERMAID -> Mermaid.render(diagrams).getBytes(StandardCharsets.UTF_8);
    };
  }

  private Format format() {
    Format asked = format;
    if (asked != null) {
      return asked;
    }
    return target().flatMap(path -> ofName(path.toString())).orElse(Format.TEXT);
  }

  private static Optional<Format> ofName(String path) {
    String name = path.toLowerCase(Locale.ROOT);
    return Arrays.stream(Format.values())
        .filter(each -> name.endsWith("." + each.ending))
        .findFirst();
  }

  static final class FormatConverter implements ITypeConverter<Format> {
    @Override
    public Format convert(String value) {
      return Arrays.stream(Format.values())
          .filter(format -> format.name().equals(value.toUpperCase(Locale.ROOT)))
          .findFirst()
          .orElseThrow(() ->
              new TypeConversionException(
                  "is "
                      + value
                      + "; it must be text, svg, png, html or mermaid"
                      + (value.matches(".*[./].*") ? ". For a file: --file " + value : "")));
    }
  }
}
