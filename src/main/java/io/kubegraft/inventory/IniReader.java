package io.kubegraft.inventory;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads an INI inventory, line by line, as Ansible does: hosts before any section are ungrouped,
/// sections of one name add up, `:children` may name groups that come later, `:vars` lines are
/// taken whole and host lines are split like a shell's. What differs: every error names its line,
/// and a variable given twice on one host line is an error.
final class IniReader {
  private static final Pattern SECTION =
      Pattern.compile(
          "\\[([^:\\]\\s]+)(?::(\\w+))?\\]\\s*(?:#.*)?", Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern UNCLOSED =
      Pattern.compile("\\[(\\w[\\w.-]*(?::\\w+)?)[^\\]]*", Pattern.UNICODE_CHARACTER_CLASS);
  private static final Pattern GROUP_NAME =
      Pattern.compile("([^:\\]\\s]+)\\s*(?:#.*)?", Pattern.UNICODE_CHARACTER_CLASS);

  /// `name=value`, `name = value` or, of a name with an underscore, `name: value`.
  private static final Pattern ASSIGNMENT =
      Pattern.compile("([A-Za-z_]\\w*)\\s*=.*|([A-Za-z]\\w*_\\w*)\\s*:(?!\\d).*");

  /// Behind what can't be seen, another variable.
  private static final Pattern ASSIGNED = Pattern.compile("[^ -~]+[A-Za-z_]\\w*=.*");

  /// A row of a spreadsheet: a section or nothing before empty cells, a host before a cell with a
  /// variable, or all of a host's line in one quoted cell.
  private static final Pattern CELLS =
      Pattern.compile(
          "(?:\"?\\[[^\\]\\s]+\\]\"?)?[,;]+|[^\\s=,;]+[,;]\"?\\w+=.*|\"[^\\s\"]+\\s+\\w+=.*\"[,;]*");

  private enum Kind {
    HOSTS,
    CHILDREN,
    VARS
  }

  /// A group that was mentioned before it was declared.
  private static final class Mention {
    final Origin origin;
    final String text;
    final Kind kind;
    final List<String> parents = new ArrayList<>();

    Mention(Origin origin, String text, Kind kind) {
      this.origin = origin;
      this.text = text;
      this.kind = kind;
    }
  }

  private final Path file;
  private final String text;
  private final TopologyBuilder into;
  private final Consumer<String> warnings;
  private final Map<String, Mention> mentioned = new LinkedHashMap<>();
  private String group = Topology.UNGROUPED;
  private Kind kind = Kind.HOSTS;
  private Origin here;
  private String line = "";

  private IniReader(Path file, String text, TopologyBuilder into, Consumer<String> warnings) {
    this.warnings = warnings;
    this.file = file;
    this.text = text;
    this.into = into;
    this.here = new Origin(file, 0);
  }

  static void read(Path file, String text, TopologyBuilder into, Consumer<String> warnings) {
    IniReader reader = new IniReader(file, text, into, warnings);
    try {
      reader.read();
    } catch (InventoryException e) {
      throw e.line() == reader.here.line() && CELLS.matcher(reader.line).matches()
          ? reader.wrong(
              "This file was saved by a spreadsheet, with commas or semicolons between cells, or"
                  + " quotes around a line. Ansible misreads it, too",
              "In a text editor, separate the cells of each line with spaces, and remove the added quotes.")
          : e;
    }
  }

  private void read() {
    int number = 0;
    for (String raw : PyText.lines(text)) {
      here = new Origin(file, ++number);
      line = PyText.strip(raw);
      if (line.isEmpty() || line.startsWith("#") || line.startsWith(";")) {
        continue;
      }
      Matcher section = SECTION.matcher(line);
      if (section.matches()) {
        section(section.group(1), section.group(2) == null ? "hosts" : section.group(2));
      } else if (line.startsWith("[") && line.endsWith("]")) {
        throw wrong(
            "Invalid section entry: " + line,
            "Write [group], [group:children] or [group:vars], without spaces inside.");
      } else {
        refuseUnclosed();
        switch (kind) {
          case HOSTS -> host();
          case CHILDREN -> child();
          case VARS -> variable();
        }
      }
    }
    refuseUndeclared();
  }

  /// It would be a host or a group of an odd name, and what follows would be in the wrong group.
  private void refuseUnclosed() {
    Matcher section = UNCLOSED.matcher(line);
    if (section.matches()) {
      throw wrong("Is a ] missing?", "Write [" + section.group(1) + "], if it is a section.");
    }
  }

  private InventoryException wrong(String problem, String mend) {
    return InventoryException.at(here, line, problem, mend);
  }

  /// @param what how the name is called in messages
  private void requirePlain(String what, String name) {
    ForeignBytes.refuse(here, name, line, text);
    Typography.refuseIn(name, what, here, line);
  }

  private void section(String name, String suffix) {
    requirePlain("The group's name", name);
    group = name;
    kind =
        switch (suffix) {
          case "hosts" -> Kind.HOSTS;
          case "children" -> Kind.CHILDREN;
          case "vars" -> Kind.VARS;
          default ->
              throw wrong(
                  "Section [" + name + ":" + suffix + "] has unknown type: " + suffix,
                  "A section is [" + name + "], [" + name + ":children] or [" + name + ":vars].");
        };
    if (!into.hasGroup(name)) {
      if (kind == Kind.VARS) {
        mentioned.putIfAbsent(name, new Mention(here, line, Kind.VARS));
      }
      into.addGroup(name);
    }
    Mention mention = mentioned.get(name);
    if (mention != null && kind != Kind.VARS) {
      mention.parents.forEach(parent -> into.addChild(parent, name, mention.origin));
      mentioned.remove(name);
    }
  }

  private void child() {
    refuseVariable("groups");
    Matcher name = GROUP_NAME.matcher(line);
    if (!name.matches()) {
      throw wrong(
          "Expected group name" + got(line),
          "Lines of ["
              + group
              + ":children] are group names, one each; hosts and their variables"
              + " go under ["
              + group
              + "].");
    }
    String child = name.group(1);
    requirePlain("The group's name", child);
    if (into.hasGroup(child)) {
      if (child.equals(group)) {
        throw wrong(
            "Group " + group + " can't contain itself",
            "Remove " + child + " from [" + group + ":children].");
      }
      into.addChild(group, child, here);
    } else {
      mentioned
          .computeIfAbsent(child, c -> new Mention(here, line, Kind.CHILDREN))
          .parents
          .add(group);
    }
  }

  private void variable() {
    int equals = line.indexOf('=');
    if (equals < 0) {
      Matcher colon = ASSIGNMENT.matcher(line);
      if (colon.matches()) {
        throw wrong(
            "Expected key=value, but found a colon after " + colon.group(2),
            "Write " + colon.group(2) + "=VALUE; name: value is YAML, and this file is INI.");
      }
      throw wrong(
          "Expected key=value" + got(line),
          "Lines of [%s:vars] are variables; hosts go under [%s], groups under [%s:children]."
              .formatted(group, group, group));
    }
    String name = PyText.strip(line.substring(0, equals));
    requireName(name);
    String value = PyText.strip(line.substring(equals + 1));
    ForeignBytes.refuse(here, value, line, text);
    into.setVariable(group, name, new Located(PythonLiteral.valueOf(value), here));
  }

  private void requireName(String name) {
    if (name.isEmpty()) {
      throw wrong("No variable name before =", "Write name=value.");
    }
    requirePlain("The variable's name", name);
    LoginVariable.refuseAlmost(name, here, line);
  }

  /// What stands there, where it can be shown.
  private String got(String text) {
    return SecretText.isIn(line) ? "" : ", got: " + text;
  }

  private void host() {
    refuseVariable("hosts");
    List<String> words;
    try {
      words = ShellWords.split(line);
    } catch (IllegalArgumentException e) {
      Typography.refuseIn(line, "The line", here, line);
      throw wrong(
          "Can't split the line into words: " + e.getMessage(),
          "Close the quote, or put a backslash before a literal quote.");
    }
    List<String> names = names(words.getFirst());
    Map<String, Located> vars = new LinkedHashMap<>();
    Set<String> seen = new HashSet<>();
    for (String word : words.subList(1, words.size())) {
      int equals = word.indexOf('=');
      if (equals < 0) {
        Typography.refuseIn(word, "The word", here, line);
        throw wrong(
            "Expected key=value host variable assignment" + got(word),
            IniQuotes.mend(line)
                .orElse(
                    "The host's name is followed by name=value pairs; a value with spaces needs quotes,"
                        + " and a comment starts with #."));
      }
      String name = word.substring(0, equals);
      requireName(name);
      if (!seen.add(name)) {
        throw wrong(
            "Variable " + name + " is set twice on one line",
            "Keep one of them; Ansible silently takes the last.");
      }
      String value = word.substring(equals + 1);
      ForeignBytes.refuse(here, value, line, text);
      refuseGlued(value);
      vars.put(name, new Located(PythonLiteral.valueOf(value), here));
    }
    for (String name : names) {
      vars.forEach((key, value) -> {
        warnOfOther(name, key, value);
        into.setVariable(name, key, value);
      });
    }
  }

  /// A line that was copied and half changed. Never with the value: it may be a password.
  private void warnOfOther(String host, String variable, Located value) {
    into.ofHost(host, variable)
        .filter(before -> before.origin().file().equals(file))
        .filter(before -> !before.value().equals(value.value()))
        .ifPresent(before ->
            warnings.accept(
                "%s: %s of %s differs from line %d. This one takes precedence, as in Ansible"
                    .formatted(here, variable, host, before.origin().line())));
  }

  /// A blank that is none ends no word, so the next variable would be lost in this one's value.
  private void refuseGlued(String value) {
    Typography.invisible(value)
        .filter(
            sign -> ASSIGNED.matcher(value.substring(value.indexOf(sign.codePoint()))).lookingAt())
        .ifPresent(sign -> {
          throw Typography.refusal(sign, "The line", here, line);
        });
  }

  private String section() {
    return group + (kind == Kind.CHILDREN ? ":children" : "");
  }

  /// Ansible would make a host or a group of it.
  private void refuseVariable(String listed) {
    Matcher assignment = ASSIGNMENT.matcher(line);
    if (assignment.matches()) {
      String name = assignment.group(1) == null ? assignment.group(2) : assignment.group(1);
      String owner = group.equals(Topology.UNGROUPED) ? Topology.ALL : group;
      throw wrong(
          name
              + " is a variable, and "
              + (group.equals(Topology.UNGROUPED)
                  ? "lines before the first section are hosts"
                  : "the lines of [" + section() + "] are " + listed),
          "Variables of a group go under ["
              + owner
              + ":vars], as "
              + name
              + "=VALUE; those of one host belong on that host's line.");
    }
  }

  /// The hosts a line's first word stands for, added to the group.
  private List<String> names(String word) {
    requirePlain("The host's name", word);
    HostNames hosts;
    try {
      hosts = HostNames.of(word);
    } catch (IllegalArgumentException e) {
      throw wrong("Bad host name " + word + ": " + e.getMessage(), HostNames.MEND);
    }
    into.addHosts(hosts, group, here);
    return hosts.names();
  }

  private void refuseUndeclared() {
    mentioned.forEach((name, mention) -> {
      here = mention.origin;
      line = mention.text;
      throw switch (mention.kind) {
        case CHILDREN ->
            wrong(
                "Section [%s:children] includes undefined group: %s"
                    .formatted(mention.parents.getLast(), name),
                "Declare [" + name + "] (it may be empty), or fix the name.");
        case VARS, HOSTS ->
            wrong(
                "Section [" + name + ":vars] not valid for undefined group: " + name,
                "Declare [" + name + "] or [" + name + ":children] too, or fix the name.");
      };
    });
  }
}
