package io.kubegraft.view.run;

import io.kubegraft.view.text.Columns;
import java.io.PrintStream;
import java.util.List;

/// Keeps a block of lines at the lower end of what has been printed.
///
/// The cursor rests on the row below the block, so whatever kills the program, the shell's prompt
/// comes on a row of its own. Each change is one write: up to the block's first row, everything
/// anew, the rest of the screen erased. Never all of the screen at once: tmux keeps a copy of that
/// above it. Where the terminal has become narrower since, the block's old lines are taken to have
/// been broken into more rows, as terminals do that keep what they show.
final class LivePainter {
  private static final String HIDE_CURSOR = "\033[?25l";
  private static final String SHOW_CURSOR = "\033[?25h";
  private static final String ERASE_LINE = "\033[K";
  private static final String ERASE_BELOW = "\033[J";

  private final PrintStream out;
  private List<String> drawn = List.of();
  private boolean hidden;
  private boolean restored;

  LivePainter(PrintStream out) {
    this.out = out;
  }

  /// @param permanent printed above the block, for good
  /// @param width of the terminal now
  synchronized void paint(List<String> permanent, List<String> block, int width) {
    if (permanent.isEmpty() && block.equals(drawn)) {
      return;
    }
    StringBuilder text = new StringBuilder();
    if (!hidden && !restored) {
      text.append(HIDE_CURSOR);
      hidden = true;
    }
    int rows = drawn.stream().mapToInt(line -> rows(line, width)).sum();
    if (rows > 0) {
      text.append("\r\033[").append(rows).append('A');
    }
    permanent.forEach(line -> text.append(line).append(rest(line, width)).append('\n'));
    block.forEach(line -> text.append(line).append(ERASE_LINE).append('\n'));
    if (permanent.isEmpty() && block.isEmpty()) {
      text.append(ERASE_LINE).append('\n').append(ERASE_BELOW).append("\033[1A");
    } else {
      text.append(ERASE_BELOW);
    }
    out.print(text);
    out.flush();
    drawn = List.copyOf(block);
  }

  /// The cursor is back until something is painted again.
  synchronized void lend() {
    if (hidden && !restored) {
      out.print(SHOW_CURSOR);
      out.flush();
    }
    hidden = false;
  }

  /// The cursor is back, and stays.
  synchronized void restore() {
    lend();
    restored = true;
  }

  /// Erases what is left of a row. In a row that is full the cursor is still on the last letter.
  private static String rest(String line, int width) {
    int used = Columns.width(line);
    return used > 0 && used % width == 0 ? "" : ERASE_LINE;
  }

  private static int rows(String line, int width) {
    return Math.max(1, Math.ceilDiv(Columns.width(line), width));
  }
}
