package io.kubegraft.report;

import io.kubegraft.cluster.Availability.Figures;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// How long a server's clients waited at each moment of a run, from 1 ms to 10 s, each ten times as
/// long as the one before; moments with failed requests are marked.
final class Chart {
  private static final int WIDTH = 1000;
  private static final int HEIGHT = 40;
  private static final int DECADES = 4;

  private Chart() {}

  static void write(HtmlWriter html, ClientAvailability felt, Scale scale) {
    html.in(
        "svg",
        () -> {
          for (int decade = 1; decade < DECADES; decade++) {
            int y = HEIGHT - decade * HEIGHT / DECADES;
            path(html, "grid", "M0 " + y + "H" + WIDTH);
          }
          path(html, "failures", failures(felt.moments(), scale));
          path(html, "reads", line(felt.moments(), ClientAvailability.Moment::reads, scale));
          path(html, "writes", line(felt.moments(), ClientAvailability.Moment::writes, scale));
        },
        "viewBox",
        "0 0 " + WIDTH + " " + HEIGHT,
        "preserveAspectRatio",
        "none",
        "role",
        "img",
        "aria-label",
        "request latency");
    html.in(
        "div",
        () -> {
          html.put("span", "1 s", "style", "top:25%");
          html.put("span", "10 ms", "style", "top:75%");
        },
        "class",
        "waits",
        "aria-hidden",
        "true");
  }

  private static void path(HtmlWriter html, String css, String path) {
    if (!path.isEmpty()) {
      html.put("path", "", "class", css, "d", path);
    }
  }

  private static String failures(List<ClientAvailability.Moment> moments, Scale scale) {
    StringBuilder path = new StringBuilder();
    moments.stream()
        .filter(moment -> moment.failures() > 0)
        .forEach(moment ->
            path.append('M')
                .append(x(scale.place(moment.from())))
                .append(" 0H")
                .append(x(scale.place(moment.until())))
                .append('V')
                .append(HEIGHT)
                .append('H')
                .append(x(scale.place(moment.from())))
                .append('z'));
    return path.toString();
  }

  private static String line(
      List<ClientAvailability.Moment> moments,
      Function<ClientAvailability.Moment, Figures> which,
      Scale scale) {
    StringBuilder path = new StringBuilder();
    for (ClientAvailability.Moment moment : moments) {
      path.append(path.isEmpty() ? "M" + x(scale.place(moment.from())) + " " : "V")
          .append(y(which.apply(moment).longestStall().toMillis()))
          .append('H')
          .append(x(scale.place(moment.until())));
    }
    return path.toString();
  }

  private static String x(double place) {
    return number(place * WIDTH / 100);
  }

  private static String y(long millis) {
    double decades = Math.clamp(Math.log10((double) Math.max(1, millis)), 0, DECADES);
    return number(HEIGHT - decades * HEIGHT / DECADES);
  }

  private static String number(double number) {
    return String.format(Locale.ROOT, "%.1f", number).replaceFirst("\\.0$", "");
  }
}
