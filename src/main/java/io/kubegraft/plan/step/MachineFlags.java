package io.kubegraft.plan.step;

import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a kubelet is told of the machine that it runs on: its provider ID, and labels that say
/// where it stands and what it is. A new node that got its donor's would claim the donor's machine.
public final class MachineFlags {
  /// Bare, or in quotes inside a variable's own quotes.
  private static final String VALUE =
      "(?:=|[ \\t]+)(?:(\\\\?[\"'])([^\\s\"'\\\\]+)\\1|([^\\s\"'\\\\]*))";

  private static final Pattern ID_FLAG = Pattern.compile("[ \\t]*--provider-id" + VALUE);
  private static final Pattern ID_FIELD =
      Pattern.compile("(providerID[\"']?[ \\t]*:[ \\t]*)(?:\"[^\"\\n]*\"|'[^'\\n]*'|[^\\s,}#]+)");
  private static final Pattern LABELS = Pattern.compile("[ \\t]*--node-labels" + VALUE);
  private static final Pattern OF_A_MACHINE =
      Pattern.compile(
          "(?:topology|failure-domain)\\..*/.*"
              + "|(?:.*/)?(?:zone|region|datacenter|rack|instance-type|hostname)");

  private MachineFlags() {}

  /// A file's text without them.
  ///
  /// @param labels further keys to leave out: those that the new node has values of its own for
  public static String without(String text, Set<String> labels) {
    String rest = ID_FIELD.matcher(ID_FLAG.matcher(text).replaceAll("")).replaceAll("$1\"\"");
    return LABELS
        .matcher(rest)
        .replaceAll(flag -> {
          String kept =
              Stream.of(value(flag).split(","))
                  .filter(label -> !isOfAMachine(label) && !labels.contains(key(label)))
                  .collect(Collectors.joining(","));
          return kept.isEmpty()
              ? ""
              : Matcher.quoteReplacement(flag.group().replace(value(flag), kept));
        });
  }

  /// The keys of such labels in a text.
  public static Set<String> labels(String text) {
    return LABELS
        .matcher(text.replaceAll("(?m)^[ \\t]*#.*", ""))
        .results()
        .flatMap(flag -> Stream.of(value(flag).split(",")))
        .filter(MachineFlags::isOfAMachine)
        .map(MachineFlags::key)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String value(MatchResult flag) {
    return Objects.requireNonNullElse(flag.group(2), flag.group(3));
  }

  private static boolean isOfAMachine(String label) {
    return OF_A_MACHINE.matcher(key(label)).matches();
  }

  private static String key(String label) {
    return label.split("=", 2)[0];
  }
}
