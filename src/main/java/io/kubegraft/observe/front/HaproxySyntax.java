package io.kubegraft.observe.front;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// haproxy's files as sections of lines of words, by the rules of its `parse_line`: quotes and the
/// backslash hold a word together, and `#` outside them begins a comment. A section does not go on
/// in the next file.
final class HaproxySyntax {
  private static final Set<String> SECTIONS =
      Set.of(
          ("global defaults frontend backend listen userlist peers resolvers mailers cache program"
                  + " http-errors ring log-forward log-profile fcgi-app crt-store acme traces"
                  + " healthcheck")
              .split(" "));

  private HaproxySyntax() {}

  /// @param words without their quotes
  /// @param spans of each word, as it is written
  /// @param conditional whether it is between `.if` and `.endif`
  record Line(List<String> words, List<Span> spans, boolean conditional) {
    /// Empty where it has none at that place.
    String word(int place) {
      return place < words.size() ? words.get(place) : "";
    }

    /// Without its indent and its comment.
    Span span() {
      return spans.getFirst().part(spans.getFirst().start(), spans.getLast().end());
    }
  }

  record Section(Line head, List<Line> lines) {
    String kind() {
      return head.word(0);
    }

    String name() {
      return head.word(1);
    }

    Stream<Line> named(String... keywords) {
      return lines.stream().filter(line -> List.of(keywords).contains(line.word(0)));
    }
  }

  /// @param texts by path, in the order in which haproxy reads them
  static List<Section> sections(Map<String, String> texts) {
    List<Section> sections = new ArrayList<>();
    texts.forEach((path, text) -> {
      List<Line> lines = new ArrayList<>();
      int conditions = 0;
      for (int at = 0; at < text.length(); ) {
        Span span = new Span(path, text, at, at).lines();
        at = span.end();
        Line line = line(span, conditions > 0);
        if (line.word(0).equals(".if")) {
          conditions++;
        } else if (line.word(0).equals(".endif")) {
          conditions--;
        } else if (SECTIONS.contains(line.word(0))) {
          lines = new ArrayList<>();
          sections.add(new Section(line, lines));
        } else if (!line.words().isEmpty()) {
          lines.add(line);
        }
      }
    });
    return sections;
  }

  private static Line line(Span line, boolean conditional) {
    String text = line.file();
    List<String> words = new ArrayList<>();
    List<Span> spans = new ArrayList<>();
    int at = line.start();
    while (at < line.end() && text.charAt(at) != '#') {
      if (text.charAt(at) <= ' ') {
        at++;
        continue;
      }
      int start = at;
      StringBuilder word = new StringBuilder();
      for (char quote = 0; at < line.end(); at++) {
        char c = text.charAt(at);
        if (c == '\n' || (quote == 0 && (c <= ' ' || c == '#'))) {
          break;
        } else if (c == '\\'
            && quote != '\''
            && at + 1 < line.end()
            && " \\#'\"".indexOf(text.charAt(at + 1)) >= 0) {
          word.append(text.charAt(++at));
        } else if (quote == 0 ? c == '"' || c == '\'' : c == quote) {
          quote = quote == 0 ? c : 0;
        } else {
          word.append(c);
        }
      }
      words.add(word.toString());
      spans.add(line.part(start, at));
    }
    return new Line(words, spans, conditional);
  }
}
