package io.kubegraft.cli.certificates;

import io.kubegraft.cli.login.SshOptions;
import io.kubegraft.cli.option.Choice;
import io.kubegraft.cli.option.CommandLineText;
import io.kubegraft.cli.option.SourceOptions;
import io.kubegraft.operation.certificates.CertificateHosts;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.CommandWords;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.OutputFormat;
import io.kubegraft.view.cluster.CertificateList;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/// `kubegraft certs`: every certificate, where it is, and when it ends.
@Command(
    name = "certs",
    description = {
      "List, renew and rotate certificates.",
      "Without a subcommand, lists the certificates of all hosts and when they expire."
          + " Reads over SSH, so it works while the API is down."
    },
    mixinStandardHelpOptions = true,
    subcommands = {CertsRenewCommand.class, CertsRotateCommand.class},
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:none has expired",
      "2:--expiring: some need renewal within that time",
      "3:invalid inventory or command line; no host was contacted",
      "4:some have expired, a host or a file can't be read, or a clock is wrong"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  # All of them",
      "  kubegraft certs -i inventory.ini",
      "  # For monitoring: only what expires within 30 days, and an exit code",
      "  kubegraft certs -i inventory.ini --expiring 30d",
      "  # Renew them, even if they have expired",
      "  kubegraft certs renew -i inventory.ini"
    })
public final class CertsCommand implements Callable<Integer>, InventoryCommand {
  enum Format {
    TEXT,
    JSON,
    PROMETHEUS
  }

  @Mixin private SourceOptions sources = new SourceOptions();
  @Mixin private SshOptions ssh = new SshOptions();

  @Option(
      names = "--expiring",
      paramLabel = "TIME",
      converter = Lifetime.class,
      description = "Exit with 2 if a certificate needs renewal within this time, such as 30d.")
  private Optional<Long> within = Optional.empty();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json|prometheus",
      converter = FormatConverter.class,
      completionCandidates = FormatNames.class,
      description = "Output format: text, json (docs/reference/json.md), or prometheus metrics.")
  private Format format = Format.TEXT;

  @Override
  public Operator operator() {
    return sources.operator(ssh, Optional.empty());
  }

  @Override
  public Integer call() {
    try (CertificateHosts hosts = CertificateHosts.of(sources.read(), ssh)) {
      CertificateList list = new CertificateList(hosts.survey(), within);
      OutputFormat.print(
          switch (format) {
            case TEXT -> list.text(Views.look(Terminal.Stream.OUT, System.getenv(), operator()));
            case JSON -> list.json();
            case PROMETHEUS -> list.prometheus();
          });
      if (list.isBad()) {
        return ExitCode.REFUSED;
      }
      return list.isExpiring() ? ExitCode.CHANGES : ExitCode.OK;
    }
  }

  /// `certs --expiring 30d renew` must not renew everything.
  static void refuseOptionsBefore(CommandSpec spec) {
    var parent = spec.parent().commandLine().getParseResult();
    if (!parent.matchedOptions().isEmpty()) {
      List<String> words = CommandLineText.words(spec.commandLine().getParseResult(), _ -> true);
      words.addAll(CommandLineText.options(parent, _ -> true));
      throw new InputException(
          "options must come after `" + spec.name() + "`",
          Next.here(
              "kubegraft "
                  + words.stream().map(CommandWords::shown).collect(Collectors.joining(" "))));
    }
  }

  static final class FormatNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("text", "json", "prometheus").iterator();
    }
  }

  static final class FormatConverter extends Choice<Format> {
    FormatConverter() {
      super(Format.class);
    }
  }
}
