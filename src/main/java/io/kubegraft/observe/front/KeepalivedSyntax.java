package io.kubegraft.observe.front;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// keepalived's files as a tree, by the rules of its lib/parser.c: `#` and `!` begin a comment, a
/// brace ends a statement as a line feed does, neither counts in double quotes, and `include` puts
/// other files in its place.
final class KeepalivedSyntax {
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|[^\\s\"]+");
  private static final Pattern INCLUDE = Pattern.compile("(?s)include[rmwba]?[ \\t]+(.+)");

  /// Conditions, definitions and loops.
  private static final Pattern COMPUTED = Pattern.compile("@|~|\\$\\w+[ \\t]*=");

  /// A statement, and the block that follows it.
  static final class Node {
    final Span span;
    final List<String> words;
    final List<Node> children = new ArrayList<>();

    /// The closing brace, if it has a block.
    Optional<Span> close = Optional.empty();

    private Node(Span span) {
      this.span = span;
      this.words =
          WORD.matcher(span.text())
              .results()
              .map(word -> word.group(1) == null ? word.group() : word.group(1))
              .toList();
    }

    /// Empty where it has none at that place.
    String word(int place) {
      return place < words.size() ? words.get(place) : "";
    }

    Stream<Node> named(String... keywords) {
      return children.stream().filter(child -> List.of(keywords).contains(child.word(0)));
    }

    /// What its blocks of these names list.
    Stream<Node> listed(String... keywords) {
      return named(keywords).flatMap(block -> block.children.stream());
    }

    /// All below it, at any depth.
    Stream<Node> below() {
      return children.stream().flatMap(child -> Stream.concat(Stream.of(child), child.below()));
    }
  }

  /// What is not understood.
  ///
  /// @param within the blocks that it is in, the innermost first
  record Doubt(Span span, String why, String change, List<Node> within) {
    /// Whether it is a condition or a definition that neither makes a block nor gives an address.
    boolean staysInItsLine() {
      return span.text().matches("[@$][^{}~\\\\]*")
          && !span.text().matches(".*(include|vrrp_|virtual_ipaddress|unicast_peer).*")
          && within.stream().noneMatch(it -> it.word(0).matches("virtual_ipaddress.*|group"));
    }
  }

  final Node root = new Node(new Span("", "", 0, 0));

  /// By path, in the order in which keepalived reads them.
  final Map<String, String> texts = new LinkedHashMap<>();

  /// The files of each pattern that is included.
  final Map<String, List<String>> includes = new LinkedHashMap<>();

  final List<Doubt> doubts = new ArrayList<>();

  private final Function<String, Map<String, String>> matching;
  private final Deque<Node> open = new ArrayDeque<>(List.of(root));

  /// @param matching the files of an absolute pattern, their texts by path
  KeepalivedSyntax(String path, String text, Function<String, Map<String, String>> matching) {
    this.matching = matching;
    file(path, text);
  }

  private void file(String path, String text) {
    texts.put(path, text);
    int depth = open.size();
    for (int at = 0; at < text.length(); ) {
      Span line = new Span(path, text, at, at).lines();
      line(line, depth);
      at = line.end();
    }
    while (open.size() > depth) {
      doubt(open.pop().span, "its block is not closed in this file", "close it with }");
    }
  }

  private void line(Span line, int depth) {
    String text = line.file();
    List<Integer> braces = new ArrayList<>();
    boolean quoted = false;
    int end = line.start();
    for (; end < line.end(); end++) {
      char c = text.charAt(end);
      if (c == '\\' && end + 1 < line.end()) {
        end++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && (c == '#' || c == '!')) {
        break;
      } else if (!quoted && (c == '{' || c == '}')) {
        braces.add(end);
      }
    }
    int from = line.start();
    for (int brace : braces) {
      if (takesTheRest(trimmed(line.part(from, end)))) {
        return;
      }
      statement(trimmed(line.part(from, brace)));
      brace(line.part(brace, brace + 1), depth);
      from = brace + 1;
    }
    Span rest = trimmed(line.part(from, end));
    if (!takesTheRest(rest)) {
      statement(rest);
    }
  }

  private static Span trimmed(Span span) {
    int start = span.start();
    int end = span.end();
    while (start < end && span.file().charAt(start) <= ' ') {
      start++;
    }
    while (end > start && span.file().charAt(end - 1) <= ' ') {
      end--;
    }
    return span.part(start, end);
  }

  /// What keepalived deals with before it looks for braces.
  private boolean takesTheRest(Span rest) {
    if (COMPUTED.matcher(rest.text()).lookingAt()) {
      doubt(
          rest,
          "conditions (@), definitions ($NAME=) and loops (~) are not evaluated",
          "expand these lines for this host");
      return true;
    }
    Matcher include = INCLUDE.matcher(rest.text());
    if (include.matches()) {
      include(rest, include.group(1));
    }
    return include.matches();
  }

  private void include(Span line, String pattern) {
    if (!pattern.matches("[ -~&&[^{}$\\\\]]+") || pattern.contains("../")) {
      doubt(
          line,
          "only plain paths with *, ? and [] are followed",
          "name each file by its full path");
      return;
    }
    String folder = line.path().substring(0, line.path().lastIndexOf('/') + 1);
    String absolute =
        (pattern.startsWith("/") ? pattern : folder + pattern).replaceAll("/(\\.?/)+", "/");
    Map<String, String> files = matching.apply(absolute);
    includes.put(absolute, List.copyOf(files.keySet()));
    files.forEach((path, text) -> {
      if (texts.containsKey(path)) {
        doubt(line, path + " is included a second time", "give each place a file of its own");
      } else {
        file(path, text);
      }
    });
  }

  private void statement(Span span) {
    if (span.start() < span.end()) {
      open.element().children.add(new Node(span));
    }
  }

  private void brace(Span brace, int depth) {
    List<Node> before = open.element().children;
    if (brace.text().equals("}")) {
      if (open.size() > depth) {
        open.pop().close = Optional.of(brace);
      } else {
        doubt(brace, "this } closes no block of this file", "delete it");
      }
    } else if (before.isEmpty()
        || before.getLast().close.isPresent()
        || !before.getLast().span.path().equals(brace.path())) {
      doubt(brace, "this { follows no keyword", "delete it");
    } else {
      open.push(before.getLast());
    }
  }

  private void doubt(Span span, String why, String change) {
    doubts.add(new Doubt(span, why, change, List.copyOf(open)));
  }
}
