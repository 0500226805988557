package io.upm.acceptance.standby;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the simulation finds the faults of 0.3.0, so that a passing run means something. */
@Tag("mutants")
class StandbyMutantTest {
  private static final int MAX_HISTORIES = 100;

  @Test
  void findsAResumedSetThatAppliesTheLogsOfADrill() throws ReflectiveOperationException {
    assertThat(firstViolation(new MutantLoader("isFenced"), StandbyEvent.RESUME))
        .startsWith(StandbyInvariants.ONLY_FROM_SOURCE);
  }

  @Test
  void findsASwitchoverThatPromotesACopy() throws ReflectiveOperationException {
    assertThat(firstViolation(new MutantLoader("isFor"), StandbyEvent.COPY_MANIFEST))
        .startsWith(StandbyInvariants.ONLY_ON_REQUEST);
  }

  private static String firstViolation(MutantLoader mutant, StandbyEvent needed)
      throws ReflectiveOperationException {
    for (long seed = 0; seed < MAX_HISTORIES; seed++) {
      Optional<?> violation =
          StandbyHistory.themeOf(seed).contains(needed) ? mutant.run(seed) : Optional.empty();
      if (violation.isPresent()) {
        assertThat(StandbyHistory.violationOf(seed)).as("seed %d with the fix", seed).isEmpty();
        System.out.printf("Seed %d finds the mutant. %s%n", seed, violation.get());
        return violation.get().toString();
      }
    }
    return "No history failed.";
  }
}
