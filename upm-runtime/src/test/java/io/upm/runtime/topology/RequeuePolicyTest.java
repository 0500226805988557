package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RequeuePolicyTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

  private final RequeuePolicy pace = new RequeuePolicy();

  @Test
  void isCalmOrWatchful() {
    assertThat(afterIdle(true, Optional.empty())).isEqualTo(Duration.ofSeconds(30));
    assertThat(afterIdle(false, Optional.empty())).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void aDeadlineIsNotMissed() {
    assertThat(afterIdle(false, Optional.of(NOW.plusSeconds(2)))).isEqualTo(Duration.ofSeconds(2));
    assertThat(afterIdle(false, Optional.of(NOW.plusSeconds(60)))).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void aDeadlineThatIsAlwaysOverDoesNotSpin() {
    assertThat(afterIdle(false, Optional.of(NOW))).isEqualTo(Duration.ofMillis(100));
    assertThat(afterIdle(false, Optional.of(NOW))).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    IntStream.range(0, 10).forEach(time -> afterIdle(false, Optional.of(NOW)));
    assertThat(afterIdle(false, Optional.of(NOW))).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void isBriskWhileSomethingIsUnderWay() {
    assertThat(pace.duringOperation(Optional.empty(), NOW)).hasMillis(250);
    assertThat(pace.duringOperation(Optional.of(NOW.plusSeconds(9)), NOW)).hasMillis(250);
    assertThat(pace.duringOperation(Optional.of(NOW.plusMillis(80)), NOW)).hasMillis(80);
    assertThat(pace.duringOperation(Optional.of(NOW.plusNanos(1)), NOW)).hasMillis(20);
    assertThat(pace.duringOperation(Optional.of(NOW), NOW)).hasMillis(250);
    assertThat(afterIdle(true, Optional.empty())).isEqualTo(Duration.ofSeconds(30));
  }

  @Test
  void differentStepsFollowEachOtherAtOnceUpToABound() {
    for (int index = 0; index < 64; index++) {
      assertThat(pace.afterStep(step("s" + index))).isEqualTo(Duration.ZERO);
    }
    assertThat(pace.afterStep(step("a"))).isEqualTo(Duration.ofSeconds(5));
    afterIdle(true, Optional.empty());
    assertThat(pace.afterStep(step("b"))).isEqualTo(Duration.ZERO);
  }

  @Test
  void theSameStepAgainMakesPausesDoubleUpToAMinute() {
    assertThat(pace.afterStep(step("a"))).isEqualTo(Duration.ZERO);
    assertThat(pace.afterStep(step("a"))).isEqualTo(Duration.ofMillis(500));
    assertThat(pace.afterStep(step("a"))).isEqualTo(Duration.ofSeconds(1));
    IntStream.range(0, 100).forEach(time -> pace.afterStep(step("a")));
    assertThat(pace.afterStep(step("a"))).isEqualTo(Duration.ofSeconds(60));
  }

  @Test
  void failuresMakePausesDoubleUpToAMinute() {
    assertThat(pace.afterFailure()).isEqualTo(Duration.ofMillis(500));
    assertThat(pace.afterFailure()).isEqualTo(Duration.ofSeconds(1));
    IntStream.range(0, 100).forEach(time -> pace.afterFailure());
    assertThat(pace.afterFailure()).isEqualTo(Duration.ofSeconds(60));
    afterIdle(false, Optional.empty());
    assertThat(pace.afterFailure()).isEqualTo(Duration.ofMillis(500));
  }

  @Test
  void conflictsWithoutEndDoNotSpin() {
    IntStream.range(0, 64).forEach(time -> pace.afterConflict());
    assertThat(pace.afterConflict()).isEqualTo(Duration.ofSeconds(5));
  }

  private Duration afterIdle(boolean healthy, Optional<Instant> deadline) {
    return pace.afterIdle(healthy, deadline, NOW);
  }

  private static Step step(String kind) {
    return new Step(kind, "demo-0", Map.of(), "why");
  }

  @Test
  void aFailingStepDoesNotBackOffBeyondTheDeadlineOfItsIntent() {
    var intent = Optional.of(new Intent("switchover", "b", 2, NOW, NOW.plusSeconds(20), Map.of()));
    assertThat(RequeuePolicy.withinIntent(Duration.ofSeconds(16), intent, NOW.plusSeconds(16)))
        .hasMillis(500);
    assertThat(RequeuePolicy.withinIntent(Duration.ofSeconds(16), intent, NOW.plusSeconds(21)))
        .hasSeconds(16);
  }
}
