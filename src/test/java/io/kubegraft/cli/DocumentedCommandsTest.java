package io.kubegraft.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kubegraft.cli.login.SshArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/// Every kubegraft command in the manual parses, with the current option names.
class DocumentedCommandsTest {

  /// A line of a code block, or inline code, up to a comment, pipe or redirection.
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?m)(?:^ *(?:\\$ |sudo |ExecStart=/usr/bin/)?(?:\\./)?|`(?:\\./)?)kubegraft ([^`#>|\n]+)");

  static Stream<Arguments> commands() throws IOException {
    List<Arguments> commands = new ArrayList<>();
    for (Path page : VocabularyTest.userPages()) {
      String[] parts = Files.readString(page).split("```");
      for (int i = 0; i < parts.length; i++) {
        // Outside a code block, a line that starts with the name is a sentence.
        String text = i % 2 == 1 ? parts[i] : parts[i].replaceAll("(?m)^ *kubegraft ", "");
        COMMAND
            .matcher(text)
            .results()
            .map(found -> found.group(1).strip())
            .filter(command -> !command.matches("(demo|COMMAND)\\b.*"))
            .forEach(command -> commands.add(Arguments.of(page, command)));
      }
    }
    assertThat(commands).hasSizeGreaterThan(100);
    return commands.stream();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @MethodSource("commands")
  void parses(Path page, String command) {
    List<String> words = SshArguments.split(command);

    Throwable failure =
        catchThrowable(() -> Main.commandLine().parseArgs(words.toArray(String[]::new)));

    // Inline code may name a command without its arguments.
    assertThat(failure)
        .as("%s", page)
        .matches(it -> it == null || it instanceof CommandLine.MissingParameterException, "parses");
    assertThat(words).allMatch(word -> RenamedOptions.current(word).equals(word));
  }
}
