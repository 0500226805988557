package io.upm.agent.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class RestartBackoffTest {
  private static final Duration SHORT = Duration.ofSeconds(3);

  @Test
  void engineThatDiesIsStartedAtOnceAndThenAfterPausesThatDouble() {
    var pauses = new ArrayList<Long>();
    RestartBackoff backoff = RestartBackoff.none(0);
    for (int death = 0; death < 9; death++) {
      backoff = backoff.afterCrash(0, SHORT);
      pauses.add(Duration.ofNanos(backoff.notBeforeNanos()).toSeconds());
    }
    assertThat(pauses).containsExactly(0L, 1L, 2L, 4L, 8L, 16L, 30L, 30L, 30L);
  }

  @Test
  void engineThatRanForAMinuteIsStartedAtOnceAgain() {
    RestartBackoff backoff = RestartBackoff.none(0);
    for (int death = 0; death < 5; death++) {
      backoff = backoff.afterCrash(0, SHORT);
    }
    assertThat(backoff.isDelaying(1)).isTrue();
    assertThat(backoff.afterCrash(0, Duration.ofMinutes(1)).isDelaying(1)).isFalse();
  }

  @Test
  void stepThatFailedIsNeverTriedAgainAtOnce() {
    RestartBackoff backoff = RestartBackoff.none(0).afterFailure(0);
    assertThat(backoff.isDelaying(RestartBackoff.INITIAL_DELAY.toNanos() - 1)).isTrue();
    assertThat(backoff.isDelaying(RestartBackoff.INITIAL_DELAY.toNanos())).isFalse();
  }

  @Test
  void changeHurriesButDoesNotForgive() {
    RestartBackoff backoff = RestartBackoff.none(0).afterFailure(0).afterFailure(0).withoutDelay(5);
    assertThat(backoff.isDelaying(5)).isFalse();
    assertThat(backoff.failures()).isEqualTo(2);
  }

  @Test
  void clockMayOverflow() {
    long late = Long.MAX_VALUE - 10;
    RestartBackoff backoff = RestartBackoff.none(late).afterFailure(late);
    assertThat(backoff.isDelaying(late + 20)).isTrue();
    assertThat(backoff.isDelaying(late + RestartBackoff.INITIAL_DELAY.toNanos())).isFalse();
  }

  @Test
  void slowStartsThatFailAreCountedAndReported() {
    Duration slow = RestartBackoff.RESET_AFTER.multipliedBy(2);
    var failedStart = new EngineState.Exit("exited with code 1", false, slow, false);
    var crash = new EngineState.Exit("exited with code 1", false, slow, true);
    RestartBackoff once = RestartBackoff.none(0).afterCrash(0, failedStart.recoveredFor());

    assertThat(once.afterCrash(0, failedStart.recoveredFor()).isDelaying(0)).isTrue();
    assertThat(failedStart.nextStartSuffix()).contains("exited with code 1 during its last start");
    assertThat(once.afterCrash(0, crash.recoveredFor()).isDelaying(0)).isFalse();
    assertThat(crash.nextStartSuffix()).isEmpty();
  }
}
