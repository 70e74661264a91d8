package io.kubegraft.cli;

import io.kubegraft.cli.option.Choice;
import io.kubegraft.manual.CompletionShell;
import io.kubegraft.problem.Next;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `kubegraft completion SHELL`, as kubectl has it.
@Command(
    name = "completion",
    description = "Print the script by which a shell completes kubegraft's command line.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:it was printed", "3:there is no script for such a shell"},
    footerHeading = "%nExamples:%n",
    footer = {
      "  # In this bash, until it ends",
      "  source <(kubegraft completion bash)",
      "  # For every zsh from now on",
      "  kubegraft completion zsh > /usr/local/share/zsh/site-functions/_kubegraft",
      "  # For every fish from now on",
      "  kubegraft completion fish > ~/.config/fish/completions/kubegraft.fish"
    })
final class CompletionCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "SHELL",
      converter = ShellConverter.class,
      description = "One of ${COMPLETION-CANDIDATES}.")
  private CompletionShell shell = CompletionShell.BASH;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() {
    System.out.print(shell.completion(spec.root()));
    System.out.flush();
    return ExitCode.OK;
  }

  /// `bash`, `zsh` or `fish`, in any case.
  static final class ShellConverter extends Choice<CompletionShell> {
    ShellConverter() {
      super(CompletionShell.class);
    }

    @Override
    protected RuntimeException refusal(String value, String words) {
      return new InputException(
          "there is no completion for " + value + ": " + words,
          Next.here("kubegraft completion bash"));
    }
  }
}
