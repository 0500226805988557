package io.upm.acceptance.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.simulation.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class StandbySimulationTest {
  /** A history runs several agents for minutes, so it counts as this many of a failover. */
  private static final int COST = 30;

  private static final int MIN_HISTORIES = 10;
  private static final int HISTORIES_FOR_RARE_EVENTS = 200;

  @Test
  void everyHistoryKeepsTheInvariantsAndSettles() {
    long histories =
        Math.max(
            MIN_HISTORIES,
            Long.getLong("upm.simulation.histories", HISTORIES_FOR_RARE_EVENTS * COST) / COST);
    long firstSeed = Long.getLong("upm.simulation.seed", 0);
    Outcome outcome = StandbyHistory.runAll(firstSeed, histories);

    assertThat(outcome.failure()).isEmpty();
    if (firstSeed == 0) {
      assertThat(outcome.tally())
          .containsKeys(namesOf(StandbyEvent.FAULTS))
          .containsKeys(
              "takeover PLANNED",
              "takeover FORCED",
              "takeover RESUMING",
              "takeover DETACHING",
              "reseed",
              "COPY_MANIFEST",
              "REVERT_MANIFEST");
    }
    if (histories >= HISTORIES_FOR_RARE_EVENTS) {
      assertThat(outcome.tally())
          .containsKeys(namesOf(List.of(StandbyEvent.values())))
          .containsKeys(
              "aborted switchover", "crash during a request", "two writers: the marker is late");
    }
  }

  @Test
  void aSeedAlwaysGivesTheSameHistory() {
    assertThat(StandbyHistory.of(4).run()).isEqualTo(StandbyHistory.of(4).run());
  }

  private static String[] namesOf(List<StandbyEvent> events) {
    return events.stream().map(Enum::name).toArray(String[]::new);
  }
}
