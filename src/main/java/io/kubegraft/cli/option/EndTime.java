package io.kubegraft.cli.option;

import io.kubegraft.problem.Next;
import io.kubegraft.session.InputException;
import io.kubegraft.session.Stops;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The TIME of `--until`: a time of day, one with a date, or a duration.
final class EndTime {
  private static final Pattern DURATION =
      Pattern.compile("\\+?((?=\\d)(?:\\d{1,6}h)?(?:\\d{1,6}m)?(?:\\d{1,6}s)?)");
  private static final Pattern TIME =
      Pattern.compile(
          "(?:(\\d{4}-\\d\\d-\\d\\d)[T ])?(\\d\\d?)(:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?) ?([A-Z+-].*)?");

  /// A command that comes late for its window must not get one of almost a day.
  private static final Duration JUST_MISSED = Duration.ofHours(6);

  private EndTime() {}

  /// @param now in the zone of this machine
  /// @throws InputException if it is no time, or has passed
  static ZonedDateTime of(String text, ZonedDateTime now) {
    ZonedDateTime end;
    try {
      end = read(text.strip(), now).orElseThrow(() -> unknown(text));
    } catch (DateTimeException e) {
      throw unknown(text);
    }
    if (!end.isAfter(now)) {
      throw new InputException(
          "the --until time has passed: it is %s, and now it is %s"
              .formatted(Stops.shown(end), Stops.shown(now)),
          Next.words(
              "give a later one, such as --until '%s', or --until 2h"
                  .formatted(
                      Stops.shown(
                          now.plusDays(1)
                              .with(end.withZoneSameInstant(now.getZone()).toLocalTime())))));
    }
    return end;
  }

  private static Optional<ZonedDateTime> read(String text, ZonedDateTime now) {
    Matcher duration = DURATION.matcher(text);
    if (duration.matches()) {
      return Optional.of(now.plus(Duration.parse("PT" + duration.group(1))));
    }
    Matcher parts = TIME.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    ZoneId zone = Optional.ofNullable(parts.group(4)).map(ZoneId::of).orElse(now.getZone());
    LocalTime time =
        LocalTime.parse("%02d%s".formatted(Integer.parseInt(parts.group(2)), parts.group(3)));
    if (parts.group(1) != null) {
      return Optional.of(ZonedDateTime.of(LocalDate.parse(parts.group(1)), time, zone));
    }
    ZonedDateTime since = now.minus(JUST_MISSED).withZoneSameInstant(zone);
    ZonedDateTime sameDay = ZonedDateTime.of(since.toLocalDate(), time, zone);
    return Optional.of(
        sameDay.isAfter(since)
            ? sameDay
            : ZonedDateTime.of(since.toLocalDate().plusDays(1), time, zone));
  }

  private static InputException unknown(String text) {
    return new InputException(
        "--until is `" + text + "`, which is not a time",
        Next.words(
            "give a time of day (--until 06:00), a date and time (--until"
                + " 2027-01-31T06:00+01:00), or a duration (--until 1h30m)"));
  }
}
