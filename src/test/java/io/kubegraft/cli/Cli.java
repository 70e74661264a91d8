package io.kubegraft.cli;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/// The program in this process, with what it printed.
record Cli(int exit, String out, String err) {
  static Cli run(String... args) {
    return run(Main.commandLineFor(args), args);
  }

  static Cli run(CommandLine command, String... args) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    ByteArrayOutputStream complained = new ByteArrayOutputStream();
    try {
      System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(complained, true, StandardCharsets.UTF_8));
      int exit = command.execute(args);
      return new Cli(
          exit,
          printed.toString(StandardCharsets.UTF_8),
          complained.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  /// What it complained of, whatever the width it was broken to.
  String complaint() {
    return err.replaceAll("\\s+", " ").strip();
  }
}
