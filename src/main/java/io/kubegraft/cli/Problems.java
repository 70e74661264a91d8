package io.kubegraft.cli;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kubegraft.backup.BackupException;
import io.kubegraft.cli.option.NoInventoryException;
import io.kubegraft.graft.step.StepException;
import io.kubegraft.inventory.InventoryException;
import io.kubegraft.observe.call.ApiWords;
import io.kubegraft.observe.call.ObserveException;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.problem.Problem;
import io.kubegraft.remote.RemoteException;
import io.kubegraft.run.RunFolder;
import io.kubegraft.session.DownException;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.session.InventoryCommand;
import io.kubegraft.session.RefusedException;
import io.kubegraft.session.StoppedException;
import io.kubegraft.view.ErrorText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Terminal;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// From what went wrong to what is said and how the program ends. The only place that knows both.
final class Problems implements IExecutionExceptionHandler, IParameterExceptionHandler {
  /// What stands before the host of an address. Who repeats what was typed need not think of it.
  private static final Pattern LOGIN = Pattern.compile("(https?://)(?:[^\\s/]+|[^\\s/:]*:\\S+)@");

  /// What is said of an exception, and how the program ends with it.
  private record Told(int exitCode, Problem problem) {}

  @Override
  public int handleExecutionException(Exception problem, CommandLine command, ParseResult parsed) {
    Object asked = command.getCommand();
    Told told =
        told(
            problem instanceof NoInventoryException ? Misplaced.noInventory(parsed) : problem,
            // Whatever changes a cluster asks first.
            command.getCommandSpec().findOption("--yes") != null);
    int exitCode = tell(told.exitCode(), told.problem(), operator(asked));
    if (told.problem().code() == Code.DEFECT) {
      problem.printStackTrace(System.err);
    }
    return exitCode;
  }

  private static Operator operator(Object command) {
    return command instanceof InventoryCommand operated ? operated.operator() : Operator.unknown();
  }

  /// For whoever goes on afterwards.
  static Problem of(Exception problem) {
    return told(problem, false).problem();
  }

  /// @param applying whether a run was to be kept
  private static Told told(Exception problem, boolean applying) {
    String message = String.valueOf(problem.getMessage());
    return switch (problem) {
      case InventoryException e -> new Told(ExitCode.BAD_INPUT, e.told());
      case InputException e -> new Told(ExitCode.BAD_INPUT, e.problem());
      case BackupException e ->
          new Told(e.code() == Code.INPUT ? ExitCode.BAD_INPUT : ExitCode.REFUSED, e.problem());
      case DownException e -> new Told(ExitCode.REFUSED, e.problem());
      case RunFolder.UnusableException _ when !applying ->
          new Told(
              ExitCode.REFUSED,
              new Problem(
                  Code.STATE_FOLDER,
                  message,
                  Next.words("check the permissions of that directory")));
      case RunFolder.UnusableException _ ->
          new Told(
              ExitCode.REFUSED,
              new Problem(
                  Code.STATE_FOLDER, message + ". Nothing was changed", StoppedException.ROOM));
      case StoppedException e -> new Told(e.exitCode(), e.problem());
      case RefusedException e -> new Told(ExitCode.REFUSED, e.problem());
      case ObserveException e -> new Told(ExitCode.REFUSED, e.problem());
      case RemoteException e -> new Told(ExitCode.REFUSED, e.problem());
      case StepException e -> new Told(ExitCode.FAILED, e.problem());
      case KubernetesClientException _ ->
          new Told(
              ExitCode.FAILED,
              new Problem(
                  Code.API_REFUSED,
                  "a request to the Kubernetes API failed: " + ApiWords.of(problem),
                  Next.kubegraft("status").thenApply()));
      default ->
          new Told(
              ExitCode.UNEXPECTED,
              new Problem(
                  Code.DEFECT,
                  "a bug in kubegraft: " + problem,
                  Next.words("report it with the lines below")));
    };
  }

  @Override
  public int handleParseException(ParameterException problem, String[] args) {
    if (problem.getCause() instanceof InputException known) {
      return tell(
          ExitCode.BAD_INPUT, known.problem(), operator(problem.getCommandLine().getCommand()));
    }
    String name = problem.getCommandLine().getCommandSpec().qualifiedName();
    return tell(
        ExitCode.BAD_INPUT,
        new Problem(Code.INPUT, String.valueOf(problem.getMessage()), Next.here(name + " --help")),
        Operator.unknown());
  }

  /// Output that is not complete must not be treated as complete. How a run ended counts more.
  static int ended(int exitCode) {
    return LostOutput.why()
        .map(why ->
            tell(
                exitCode == ExitCode.OK || exitCode == ExitCode.CHANGES
                    ? ExitCode.UNEXPECTED
                    : exitCode,
                new Problem(
                    Code.OUTPUT,
                    "standard output could not be written, so the output is incomplete: " + why,
                    Next.here("df -h").as("free space there, then run the command again")),
                Operator.unknown()))
        .orElse(exitCode);
  }

  private static int tell(int exitCode, Problem problem, Operator operator) {
    System.out.flush();
    System.err.print(
        LOGIN
            .matcher(
                ErrorText.render(
                    problem, Views.look(Terminal.Stream.ERR, System.getenv(), operator)))
            .replaceAll("$1USER:PASSWORD@"));
    System.err.flush();
    return exitCode;
  }
}
