package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class UnresponsiveNodesTest {
  private Instant now = Instant.parse("2026-12-18T12:00:00Z");
  private final UnresponsiveNodes silence = new UnresponsiveNodes(() -> now);

  @Test
  void nodeIsNotWaitedForOnlyForAWhileAfterItFellSilent() {
    silence.update(Set.of("far"));
    assertThat(silence.recent()).containsExactly("far");

    now = now.plus(UnresponsiveNodes.SHORT_TIMEOUT_PERIOD);
    silence.update(Set.of("far"));
    assertThat(silence.recent()).isEmpty();
  }

  @Test
  void aSlowNodeIsWaitedForOnceItsAgentWouldHaveNoticedAFailure() {
    Set<String> all = Set.of("slow", "frozen", "fast");
    silence.update(Set.of("slow", "frozen"));
    assertThat(silence.notAwaited(all, _ -> true)).containsOnly("slow", "frozen");

    now = now.plus(UnresponsiveNodes.AGENT_DETECTION_TIME);
    assertThat(silence.notAwaited(all, "slow"::equals)).containsOnly("frozen");
  }

  @Test
  void slowNodesAreWaitedForIfNoneAnswers() {
    Set<String> all = Set.of("slow", "frozen");
    silence.update(all);

    assertThat(silence.notAwaited(all, "slow"::equals)).containsOnly("frozen");
  }

  @Test
  void nodeThatAnswersInBetweenStartsOver() {
    silence.update(Set.of("near"));
    silence.update(Set.of());
    assertThat(silence.recent()).isEmpty();

    now = now.plus(UnresponsiveNodes.SHORT_TIMEOUT_PERIOD);
    silence.update(Set.of("near"));
    assertThat(silence.recent()).containsExactly("near");
  }
}
