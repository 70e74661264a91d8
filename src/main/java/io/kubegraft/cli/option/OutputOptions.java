package io.kubegraft.cli.option;

import io.kubegraft.session.OutputFormat;
import io.kubegraft.view.run.Views;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Option;

/// For whom the output is.
public final class OutputOptions implements OutputFormat {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      defaultValue = "text",
      converter = FormatConverter.class,
      completionCandidates = FormatNames.class,
      description = "Output format: text or json (docs/reference/json.md).")
  private Views.Format format = Views.Format.TEXT;

  @Override
  public Views.Format format() {
    return format;
  }

  /// What a shell offers.
  static final class FormatNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("text", "json").iterator();
    }
  }

  /// `text` or `json`, in any case.
  static final class FormatConverter extends Choice<Views.Format> {
    FormatConverter() {
      super(Views.Format.class);
    }
  }
}
