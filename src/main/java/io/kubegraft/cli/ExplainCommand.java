package io.kubegraft.cli;

import io.kubegraft.inventory.ClosestWord;
import io.kubegraft.problem.Code;
import io.kubegraft.problem.Next;
import io.kubegraft.problem.Operator;
import io.kubegraft.session.ExitCode;
import io.kubegraft.session.InputException;
import io.kubegraft.view.CodeText;
import io.kubegraft.view.run.Views;
import io.kubegraft.view.text.Look;
import io.kubegraft.view.text.Terminal;
import java.util.Iterator;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `kubegraft explain CODE`: more about a problem than there was room for.
@Command(
    name = "explain",
    description = "Explain a problem code, or list all codes.",
    mixinStandardHelpOptions = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:the code was explained", "3:there is no such code"},
    footerHeading = "%nExamples:%n",
    footer = {
      "  # What a code means, and what to do",
      "  kubegraft explain KG-ETCD-LEFTOVER",
      "  # All codes",
      "  kubegraft explain"
    })
final class ExplainCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "CODE",
      description = "For example KG-ETCD-LEFTOVER.",
      completionCandidates = Codes.class)
  private @Nullable String code;

  @Override
  public Integer call() {
    Look look = Views.look(Terminal.Stream.OUT, System.getenv(), Operator.unknown());
    String asked = code;
    System.out.print(asked == null ? CodeText.all(look) : CodeText.one(known(asked), look));
    System.out.flush();
    return ExitCode.OK;
  }

  private static Code known(String asked) {
    return Code.of(asked).orElseThrow(() -> unknown(asked));
  }

  private static InputException unknown(String asked) {
    String problem = "there is no code " + asked;
    Next all = Next.here("kubegraft explain").as("lists all");
    return ClosestWord.to(
            bare(asked.strip().toUpperCase(Locale.ROOT)),
            Stream.of(Code.values()).map(code -> bare(code.id())).toList())
        .map(near ->
            new InputException(
                problem + ". Did you mean KG-" + near + "?",
                Next.here("kubegraft explain KG-" + near).then(all)))
        .orElseGet(() -> new InputException(problem, all));
  }

  /// Without what all codes begin with, which would make any two look alike.
  private static String bare(String code) {
    return code.replaceFirst("^KG-", "");
  }

  /// What a shell completes.
  static final class Codes implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Stream.of(Code.values()).map(Code::id).iterator();
    }
  }
}
