package io.upm.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class SimulationTest {
  private static final Duration TROUBLED = Duration.ofSeconds(30);

  /** A safe strategy, which only ever lights the left lamp. */
  private static Decision careful(
      Lamps.Spec spec, Map<String, Reading<Boolean>> seen, Memory memory) {
    return left(seen).value().filter(lit -> !lit).isPresent()
        ? light("left")
        : new Decision.Nothing();
  }

  /** An unsafe strategy, which assumes that an unreachable lamp is off. */
  private static Decision rash(Lamps.Spec spec, Map<String, Reading<Boolean>> seen, Memory memory) {
    boolean dark = seen.values().stream().noneMatch(reading -> reading.value().orElse(false));
    return dark ? light(left(seen).known() ? "left" : "right") : new Decision.Nothing();
  }

  private static Reading<Boolean> left(Map<String, Reading<Boolean>> seen) {
    return Objects.requireNonNull(seen.get("left"));
  }

  private static Decision light(String node) {
    return new Decision.Perform(new Step("light", node, Map.of(), "none burns"));
  }

  private static Simulation<Lamps.Spec, Boolean, Map<String, Reading<Boolean>>> of(
      Decider<Lamps.Spec, Map<String, Reading<Boolean>>> decider) {
    return new Simulation<>(Lamps::new, decider, TROUBLED);
  }

  @Test
  void passesWhatKeepsTheRules() {
    Outcome outcome = of(SimulationTest::careful).run(1, 300);

    assertThat(outcome.failure()).isEmpty();
    assertThat(outcome.tally()).containsEntry("histories", 300L).containsKey("light");
  }

  @Test
  void reportsTheFirstSeedThatFailsWithTheFaultsThatAreNeeded() {
    Failure failure = of(SimulationTest::rash).run(1, 300).failure().orElseThrow();

    assertThat(failure.rule()).isEqualTo("both burn");
    assertThat(failure.faults()).hasSize(1);
    assertThat(failure.trace()).last().asString().contains("both burn");
    assertThat(of(SimulationTest::rash).run(1, failure.seed() - 1).failure()).isEmpty();
    assertThat(of(SimulationTest::rash).replay(failure.seed())).contains(failure);
  }

  @Test
  void noticesThatNothingIsDone() {
    assertThat(of((spec, seen, memory) -> new Decision.Nothing()).run(1, 1).failure())
        .hasValueSatisfying(
            failure -> assertThat(failure.rule()).contains("no write was acknowledged"));
  }
}
