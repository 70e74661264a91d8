package io.kubegraft.cli.option;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.session.Browser;
import io.kubegraft.session.RunSettings;
import io.kubegraft.web.Routes;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// The options of every command that changes something, however it is confirmed.
abstract class CommonRunOptions implements RunSettings {
  @Option(
      names = "--break-lock",
      description =
          "Take over the cluster lock from another run, after showing its holder and asking.")
  private boolean breakLock;

  @Option(
      names = "--web",
      arity = "0..1",
      paramLabel = "PORT",
      fallbackValue = "0",
      converter = SshOptions.WholeNumber.class,
      preprocessor = AnyPort.class,
      description =
          "Also show the run live in a browser: read-only, on 127.0.0.1 (default: a free port).")
  private @Nullable Integer web;

  @Option(
      names = "--probe",
      paramLabel = "URL",
      converter = ProbeUrl.class,
      description =
          "Request this URL from this machine throughout the run, and report when it was down."
              + " Repeatable.")
  private List<URI> probes = List.of();

  @Option(
      names = {"-v", "--verbose"},
      description = "Add each step's duration and each server's request counts to the summary.")
  private boolean[] verbose = {};

  static final class ProbeUrl implements ITypeConverter<URI> {
    @Override
    public URI convert(String value) {
      try {
        URI url = new URI(value);
        if (url.getRawUserInfo() != null) {
          throw new TypeConversionException(
              "the URL contains credentials, which would be saved with the run");
        }
        if (url.getHost() != null
            && url.getPort() <= 65_535
            && String.valueOf(url.getScheme()).matches("https?")) {
          return url;
        }
      } catch (URISyntaxException _) {
        // Refused below, as any other text is.
      }
      throw new TypeConversionException(
          "found " + value + ", expected a URL such as https://shop.example.org/health");
    }
  }

  @Override
  public List<URI> probes() {
    return probes.stream().distinct().toList();
  }

  /// Without a port of its own the option ends there: the next word is a host or a file.
  static final class AnyPort implements IParameterPreprocessor {
    @Override
    public boolean preprocess(
        Stack<String> words, CommandSpec command, ArgSpec option, Map<String, Object> about) {
      boolean attached = !String.valueOf(about.get("separator")).isBlank();
      if (attached || words.isEmpty() || words.peek().matches("\\d+")) {
        return false;
      }
      option.setValue(0);
      return true;
    }
  }

  @Override
  public boolean verbose() {
    return verbose.length > 0;
  }

  @Override
  public boolean breakLock() {
    return breakLock;
  }

  @Override
  public Browser browser(Path root) {
    Integer port = web;
    return port == null ? Browser.notWanted() : Browser.on(port, new Routes(root));
  }
}
