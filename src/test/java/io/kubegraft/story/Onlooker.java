package io.kubegraft.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.kubegraft.web.Chromium;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A browser in the lab's network that looks on while `apply --web` runs.
final class Onlooker {
  private static final Pattern ADDRESS =
      Pattern.compile("http://127\\.0\\.0\\.1:\\d+/runs/\\S+(?=\\s)");

  private Onlooker() {}

  /// Opens the address that a run has printed, and stays until the page says that it is final.
  ///
  /// @return the states in which a host was seen, one after the other
  static List<String> sees(LocalProgram.Running run, String host) {
    Lab.until(
        "the address of the page",
        Duration.ofMinutes(2),
        () -> ADDRESS.matcher(run.said()).find() || !run.process().isAlive());
    Matcher address = ADDRESS.matcher(run.said());
    assertThat(address.find()).as(run.said()).isTrue();
    try (Chromium browser =
        new Chromium(List.of("lab/lab", "in", "--"), Files.createTempDirectory("onlooker"))) {
      browser.open(address.group());
      List<String> seen = states(browser::see, host);
      assertThat(browser.complaints()).isEmpty();
      browser.picture(Path.of("target/stories/onlooker.png"));
      return seen;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// @param page what an expression in JavaScript is there
  static List<String> states(UnaryOperator<String> page, String host) {
    List<String> seen = new ArrayList<>();
    Lab.until(
        "the end of the run",
        Duration.ofMinutes(5),
        () -> {
          // Asked first: the page's last update may come between the two questions.
          boolean isFinal = page.apply("document.getElementById('live')?.className").equals("note");
          String state =
              page.apply(
                  "document.querySelector('figure:last-of-type [data-host=%s]')?.className.baseVal"
                      .formatted(host));
          if (seen.isEmpty() || !seen.getLast().equals(state)) {
            seen.add(state);
          }
          return isFinal;
        });
    return seen;
  }
}
