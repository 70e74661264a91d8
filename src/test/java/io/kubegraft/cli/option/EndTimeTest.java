package io.kubegraft.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubegraft.session.InputException;
import io.kubegraft.session.Stops;
import java.time.Instant;
import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EndTimeTest {
  /// The evening before the clocks are put forward.
  private static final ZonedDateTime NOW =
      ZonedDateTime.parse("2027-03-27T22:00+01:00[Europe/Berlin]");

  @ParameterizedTest
  @CsvSource({
    "23:30, 2027-03-27T22:30:00Z",
    "6:00, 2027-03-28T04:00:00Z",
    "06:00:30, 2027-03-28T04:00:30Z",
    "15:00, 2027-03-28T13:00:00Z",
    "06:00Z, 2027-03-28T06:00:00Z",
    "06:00 UTC, 2027-03-28T06:00:00Z",
    "18:00 America/New_York, 2027-03-27T22:00:00Z",
    "2027-03-29 06:00, 2027-03-29T04:00:00Z",
    "2027-03-29T06:00:00-05:00, 2027-03-29T11:00:00Z",
    "2027-03-29T06:00:00.5Z, 2027-03-29T06:00:00.5Z",
    "2027-03-29 06:00:00 +0100, 2027-03-29T05:00:00Z",
    "8h, 2027-03-28T05:00:00Z",
    "+1h30m, 2027-03-27T22:30:00Z",
    "90s, 2027-03-27T21:01:30Z"
  })
  void aTimeIsTheNextOfItsKindOnThisMachinesClockUnlessItNamesAZone(String text, Instant meant) {
    ZonedDateTime end = EndTime.of(text, NOW);

    assertThat(end.toInstant()).isEqualTo(meant);
    assertThat(EndTime.of(Stops.shown(end), NOW).toEpochSecond())
        .as("typed as it is shown")
        .isEqualTo(meant.getEpochSecond());
  }

  @ParameterizedTest
  @ValueSource(strings = {"21:59", "22:00", "17:00", "2027-03-26T23:00", "0m"})
  void aWindowThatHasJustClosedIsNotTakenForTomorrows(String text) {
    assertThatThrownBy(() -> EndTime.of(text, NOW))
        .isInstanceOf(InputException.class)
        .hasMessageContaining("has passed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "6", "6am", "6:00 PM", "25:00", "2027-02-30T06:00", "2027-03-29", "-1h", "1d"})
  void whatCouldMeanSeveralTimesOrNoneIsRefused(String text) {
    assertThatThrownBy(() -> EndTime.of(text, NOW))
        .isInstanceOf(InputException.class)
        .hasMessageContaining("which is not a time");
  }
}
