package io.kubegraft.report;

import io.kubegraft.run.RunFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.ZoneId;

/// The page of a run: one file that needs no network, no script and no other file. It is made from
/// the run's folder alone, so a run that was cut off has one, too.
public final class Report {
  private Report() {}

  /// Makes the page anew, beside what it is made from.
  ///
  /// @return where it is
  /// @throws RunFolder.UnusableException if it can't be written
  public static Path write(Path folder) {
    String page = render(RunReader.read(folder), ZoneId.systemDefault());
    Path report = folder.resolve(RunFolder.REPORT);
    try {
      // A browser that opens it at this moment gets the old page or the new one, never half of one.
      Path half = folder.resolve(RunFolder.REPORT + ".part");
      try {
        return Files.move(Files.writeString(half, page), report, StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(half);
      }
    } catch (IOException e) {
      throw RunFolder.unusable(report + " can't be written", e);
    }
  }

  static String render(KeptRun run, ZoneId zone) {
    return Frame.still(title(run), main(run, zone));
  }

  /// What a window's bar shows.
  public static String title(KeptRun run) {
    return run.title() + " (" + run.ending().word() + ")";
  }

  /// What is on the page, without its frame.
  public static String main(KeptRun run, ZoneId zone) {
    HtmlWriter html = new HtmlWriter();
    body(html, run, zone);
    return html.toString();
  }

  private static void body(HtmlWriter html, KeptRun run, ZoneId zone) {
    Steps steps = new Steps(run);
    Troubles troubles = new Troubles(html, run, steps);
    new Summary(html, run).write(zone);
    troubles.write();
    Pictures.write(html, run);
    if (!run.steps().isEmpty()) {
      new Timeline(html, run, steps).write();
      new Planned(html, run, steps).write();
    }
    new Proven(html, run).write();
    troubles.explain();
    html.put(
        "footer",
        "Generated from the files in "
            + run.folder()
            + ": plan.json, events.jsonl (everything that happened), proof.json, log.txt.",
        "class",
        "note");
  }
}
