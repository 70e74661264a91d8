package io.kubegraft.observe.front;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A piece of a file. Texts have one character for each byte, so that whatever is not changed comes
/// back as it was, in any encoding.
///
/// @param file the whole text
record Span(String path, String file, int start, int end) {
  /// What shall stand in the place of a span.
  record Edit(Span span, String text) {}

  String text() {
    return file.substring(start, end);
  }

  /// `FILE:LINE`
  String where() {
    return path + ":" + (1 + file.substring(0, start).chars().filter(c -> c == '\n').count());
  }

  Span part(int from, int to) {
    return new Span(path, file, from, to);
  }

  /// With its line feed.
  Span lines() {
    int next = file.indexOf('\n', end);
    return part(file.lastIndexOf('\n', start - 1) + 1, next < 0 ? file.length() : next + 1);
  }

  /// What is before it in its line.
  String before() {
    return file.substring(lines().start, start);
  }

  String lineEnd() {
    return file.contains("\r\n") ? "\r\n" : "\n";
  }

  Edit becomes(String text) {
    return new Edit(this, text);
  }

  /// @param texts by path
  static Map<String, String> edited(Map<String, String> texts, List<Edit> edits) {
    Map<String, String> result = new LinkedHashMap<>(texts);
    edits.stream()
        .sorted(
            Comparator.comparingInt((Edit edit) -> edit.span.start)
                .thenComparingInt(edit -> edit.span.end)
                .reversed())
        .forEach(edit ->
            result.computeIfPresent(
                edit.span.path,
                (_, text) ->
                    text.substring(0, edit.span.start)
                        + edit.text
                        + text.substring(edit.span.end)));
    return result;
  }

  /// Files may hold passwords.
  @Override
  public String toString() {
    return where();
  }
}
