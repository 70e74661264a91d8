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
    description = "Print a shell completion script.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:the script was printed", "3:the shell is not supported"},
    footerHeading = "%nExamples:%n",
    footer = {
      "  # For the current bash session",
      "  source <(kubegraft completion bash)",
      "  # For all new zsh sessions",
      "  kubegraft completion zsh > /usr/local/share/zsh/site-functions/_kubegraft",
      "  # For all new fish sessions",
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
