package io.upm.hub.engines.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.link.FeedItem;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetHealthTest {
  private static final Instant NOW = Instant.parse("2026-11-22T14:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "Ready, true, 3, -1, HEALTHY",
    "Ready, true, 3, 5, HEALTHY",
    "Ready, true, 3, 60, WARNING",
    "Standby, true, 3, -1, HEALTHY",
    "Standby, false, 2, -1, DEGRADED",
    "Starting, false, 0, 60, CHANGING",
    "Starting, false, 0, 600, DOWN",
    "Updating, false, 2, 90, DEGRADED",
    "Updating, false, 2, 20, CHANGING",
    "Updating, false, 0, 5, DOWN",
    "Updating, true, 3, 600, CHANGING",
    "NotReady, false, 2, -1, DEGRADED",
    "Degraded, false, 0, -1, DOWN",
    "Invalid, true, 3, -1, DEGRADED",
    "Paused, false, 0, -1, DOWN",
    "Hibernated, false, 0, 600, STOPPED",
    "OfANewerRuntime, false, 1, -1, DEGRADED"
  })
  void followsTheStateAndLastingWarnings(
      String state, boolean ready, int readyUnits, int warningSeconds, SetHealth expected) {
    FeedItem.Related related =
        warningSeconds < 0
            ? FeedItem.Related.NONE
            : new FeedItem.Related(
                "", false, "a problem", NOW.minusSeconds(warningSeconds).toString());

    assertThat(
            SetHealth.of(
                new FeedItem.SetSummary(
                    "acme",
                    "1",
                    "",
                    state,
                    ready,
                    "",
                    "",
                    3,
                    readyUnits,
                    "",
                    "",
                    "",
                    "",
                    /* cloned= */ false,
                    null,
                    related),
                NOW))
        .isEqualTo(expected);
  }
}
