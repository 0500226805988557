package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FaultFiguresTest {
  private final FaultFigures figures = new FaultFigures();

  @Test
  void eachFaultHasItsQuantilesOfTheRoundsThatCameToAnEnd() {
    for (int round = 1; round <= 20; round++) {
      figures.add(outcome(round, Duration.ofMillis(100L * round), List.of()));
    }
    figures.add(StagedFault.POD_KILLED, 21, new AssertionError("no rows\nand much that there was"));

    assertThat(figures.markdown())
        .contains("| POD_KILLED | 21 | 1.00 s | 1.90 s | 2.00 s | 0 | 0 | 1 | notice 0.05 s |")
        .contains("* POD_KILLED, round 21: java.lang.AssertionError: no rows\n")
        .doesNotContain("SERVER_KILLED");
  }

  @Test
  void aRoundWithSomethingWrongCountsAsFailedAndHasItsFigures() {
    figures.add(outcome(1, Duration.ofSeconds(3), List.of("expected: rows")));

    assertThat(figures.markdown())
        .contains("| POD_KILLED | 1 | 3.00 s | 3.00 s | 3.00 s | 0 | 0 | 1 |")
        .contains("* POD_KILLED, round 1: expected: rows\n");
  }

  private static FaultOutcome outcome(int round, Duration gap, List<String> complaints) {
    return new FaultOutcome(
        StagedFault.POD_KILLED, round, gap, 0, 0, Map.of("notice", 50L), List.of(), complaints);
  }
}
