package io.kubegraft.graft.step;

import io.kubegraft.cluster.value.Reported;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The line of a log that says why a process failed.
///
/// @param line without its timestamp, so that the same failure always has the same line
public record LogCause(String line, Severity severity) {
  private static final int LONGEST = 500;

  private static final Pattern FATAL =
      Pattern.compile(
          "^(panic: |fatal error: |F\\d{4} |Error: |containerd: |flag provided but not defined)"
              + "|\"command failed\"|level=(fatal|panic)|\"level\":\"(fatal|panic)\""
              + "|\\[(FATAL|PANIC|emerg)]");
  private static final Pattern ERROR =
      Pattern.compile("^E\\d{4} |level=error|\"level\":\"error\"|\\[(ERROR|ALERT)]|dial tcp");

  /// Lines that can't be a cause: routine messages, and the parts of a stack trace.
  private static final Pattern NOISE =
      Pattern.compile(
          "^(\\s|$|[IW]\\d{4} |goroutine \\d|created by |\\S+\\(.*\\)$)"
              + "|level=info|\"level\":\"info\"|Unhandled Error$|configuration may be incomplete");

  /// The headers of klog, logrus, Calico and nginx, and the variable fields of etcd's JSON.
  private static final Pattern VARIABLE =
      Pattern.compile(
          "^[EF]\\d{4} [^]]*] |^time=\"[^\"]*\" |^\\d{4}[-/]\\d\\d[-/]\\d\\d[ T][\\d:.]+Z? "
              + "|\"ts\":\"[^\"]*\",|,\"stacktrace\":\".*\"");

  /// Errors that depend only on a process's flags and configuration files. Anything else might
  /// depend on another component, so a new entry needs the same certainty.
  private static final Pattern CONFIGURATION =
      Pattern.compile(
          "unknown (shorthand )?flag|flag provided but not defined|unrecognized feature gate"
              + "|cannot set feature gate|invalid argument \".*\" for \".*\" flag"
              + "|failed to validate kubelet (configuration|flags)|error failed to decode"
              + "|plugin \".*\" is unknown|is not a valid mode|running with swap on is not supported"
              + "|failed to (load|unmarshal) TOML");

  /// A file that is missing now may be written later.
  private static final Pattern MISSING_FILE = Pattern.compile("no such file or directory");

  public enum Severity {
    FATAL,
    ERROR,
    /// The log has no error, and this is its last line.
    OTHER
  }

  /// The last fatal line, or else the last error, or else the last line.
  public static Optional<LogCause> of(List<String> log) {
    LogCause best = null;
    for (String line : log) {
      if (NOISE.matcher(line).find()) {
        continue;
      }
      Severity severity = severity(line);
      if (best == null || severity.compareTo(best.severity()) <= 0) {
        best = new LogCause(quote(line), severity);
      }
    }
    return Optional.ofNullable(best);
  }

  private static Severity severity(String line) {
    if (FATAL.matcher(line).find()) {
      return Severity.FATAL;
    }
    return ERROR.matcher(line).find() ? Severity.ERROR : Severity.OTHER;
  }

  /// A log line as messages show it.
  static String quote(String line) {
    String text = Reported.line(VARIABLE.matcher(line).replaceAll("").replaceAll("\\\\+\"", "\""));
    return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
  }

  /// Whether the process fails in the same way until its configuration changes.
  boolean isConfigurationError() {
    return severity == Severity.FATAL
        && CONFIGURATION.matcher(line).find()
        && !MISSING_FILE.matcher(line).find();
  }
}
