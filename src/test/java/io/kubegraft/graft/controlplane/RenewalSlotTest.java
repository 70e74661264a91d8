package io.kubegraft.graft.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RenewalSlotTest {
  private static String timer(String calendar) {
    return "[Timer]\nOnCalendar=" + calendar + "\n";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Mon *-*-1,2,3 03:00:00 | Mon *-*-1,2,3 03:00:00 | Mon *-*-1,2,3 03:10:00 | Mon *-*-1,2,3 03:20:00",
        "Mon *-*-1,2,3 03:10:00 | Mon *-*-1,2,3 03:00:00 | Mon *-*-1,2,3 03:20:00 | Mon *-*-1,2,3 03:10:00",
        "Sat 23:50 UTC | Sat 23:50 UTC | Sat 00:00 UTC | Sat 00:10 UTC",
        "monthly | monthly | monthly |"
      })
  void aTimerMovesToTheNextFreeSlot(
      String own, String first, String second, @Nullable String expected) {
    assertThat(RenewalSlot.inFreeSlot(timer(own), List.of(timer(first), timer(second))))
        .isEqualTo(Optional.ofNullable(expected).map(RenewalSlotTest::timer));
  }
}
