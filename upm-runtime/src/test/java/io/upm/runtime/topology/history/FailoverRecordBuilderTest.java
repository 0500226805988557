package io.upm.runtime.topology.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.Phase;
import io.upm.api.FailoverRecordSpec.RecordedStep;
import io.upm.api.FailoverRecordSpec.Result;
import io.upm.spi.topology.Decision.WaitFor;
import io.upm.spi.topology.Intent;
import io.upm.spi.topology.Memory;
import io.upm.spi.topology.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class FailoverRecordBuilderTest {
  private static final Instant BEGAN = Instant.parse("2026-11-21T12:00:00Z");
  private static final Step FENCE = new Step("fence", "db-1", Map.of(), "nobody is to acknowledge");

  private final FailoverRecordBuilder chronicle = FailoverRecordBuilder.resume(begun());

  @Test
  void recordsTheDurationOfEachPhase() {
    chronicle.recordStep(FENCE, Duration.ofMillis(40), Optional.empty(), after(100));
    chronicle.recordStep(
        new Step("fence", "db-2", Map.of(), "nobody is to acknowledge"),
        Duration.ofMillis(40),
        Optional.empty(),
        after(200));
    chronicle.recordWait(new WaitFor("db-1 has all", after(9000), "nothing"), after(250));
    chronicle.recordWait(new WaitFor("db-1 has all", after(9500), "nothing"), after(500));
    var notes = Map.of("ranking", "db-1, db-2", Intent.LOSS, "nothing: db-1 has all");
    chronicle.recordMemory(remembered("", notes), "db-1 has most", after(600));
    chronicle.recordMemory(Memory.EMPTY.withSource("db-1"), "db-1 takes over", after(700));
    chronicle.complete("db-1", after(1000));

    FailoverRecordSpec spec = chronicle.spec();
    assertThat(spec.phases())
        .containsExactly(
            new Phase("fence", 200),
            new Phase("wait", 300),
            new Phase("remember", 200),
            new Phase(FailoverRecordBuilder.AWAIT_WRITABLE, 300));
    assertThat(spec.millis()).isEqualTo(1000);
    assertThat(spec.steps()).extracting(RecordedStep::kind).hasSize(5);
    assertThat(spec.to()).isEqualTo("db-1");
    assertThat(spec.result()).isEqualTo(Result.DONE);
    assertThat(spec.notes()).containsOnlyKeys("ranking");
    assertThat(spec.loss()).isEqualTo("nothing: db-1 has all");
  }

  @Test
  void whatFailsAgainAndAgainIsReportedOnce() {
    for (int time = 1; time <= 300; time++) {
      chronicle.recordStep(FENCE, Duration.ofMillis(1), Optional.of("no answer"), after(time));
    }

    assertThat(chronicle.spec().steps())
        .containsExactly(
            new RecordedStep("fence", "db-1", FENCE.reason(), 300, 300L, "no answer", 300));
    assertThat(chronicle.spec().result()).isEqualTo(Result.UNDER_WAY);
  }

  @Test
  void consecutiveWaitsKeepTheFirstFourAndTheLatestWhateverTheirWording() {
    int writes = 0;
    for (int time = 1; time <= 300; time++) {
      var wait = WaitFor.forUser("db-1 has applied %d more".formatted(301 - time), "nothing");
      writes += chronicle.recordWait(wait, after(time)) ? 1 : 0;
    }
    chronicle.recordStep(FENCE, Duration.ofMillis(1), Optional.empty(), after(301));
    chronicle.recordWait(WaitFor.forUser("db-1 is ready; a", "nothing"), after(302));
    chronicle.recordWait(WaitFor.forUser("db-1 is ready; b", "nothing"), after(303));

    assertThat(writes).isEqualTo(5);
    assertThat(chronicle.spec().steps())
        .extracting(RecordedStep::reason)
        .containsExactly(
            "db-1 has applied 300 more",
            "db-1 has applied 299 more",
            "db-1 has applied 298 more",
            "db-1 has applied 297 more",
            "db-1 has applied 1 more",
            FENCE.reason(),
            "db-1 is ready; a",
            "db-1 is ready; b");
    assertThat(chronicle.spec().phases())
        .containsExactly(new Phase("wait", 300), new Phase("fence", 1), new Phase("wait", 2));
  }

  @Test
  void attemptsAreMergedByKindNodeAndFailure() {
    var reworded = new Step("fence", "db-1", Map.of(), "other words");
    chronicle.recordStep(FENCE, Duration.ofMillis(1), Optional.of("no answer"), after(1));
    chronicle.recordStep(reworded, Duration.ofMillis(1), Optional.of("no answer"), after(2));
    chronicle.recordStep(reworded, Duration.ofMillis(1), Optional.empty(), after(3));

    assertThat(chronicle.spec().steps())
        .containsExactly(
            new RecordedStep("fence", "db-1", "other words", 2, 2L, "no answer", 2),
            new RecordedStep("fence", "db-1", "other words", 3, 1L, null, null));
  }

  @Test
  void formerNodeThatWasToTakeWritesAgainMeansThatItIsDone() {
    var notes = Map.of(Intent.SUCCESSOR, "db-0");
    chronicle.recordMemory(remembered("db-0", notes), "db-0 is to be the primary", after(10));
    chronicle.complete("db-0", after(20));

    assertThat(chronicle.spec().result()).isEqualTo(Result.DONE);
    assertThat(chronicle.spec().message()).isEqualTo("db-0 is the primary");
  }

  @Test
  void formerNodeThatTakesWritesAgainMeansThatItWasAbandoned() {
    chronicle.recordMemory(Memory.EMPTY.withSource("db-0"), "db-1 can't be reached", after(10));
    chronicle.complete("db-0", after(20));

    assertThat(chronicle.spec().result()).isEqualTo(Result.ABANDONED);
    assertThat(chronicle.spec().message())
        .isEqualTo("db-0 is the primary again: db-1 can't be reached");
    assertThat(FailoverRecordBuilder.resume(chronicle.spec()).spec().steps())
        .isEqualTo(chronicle.spec().steps());
  }

  @Test
  void onlyAnIntentAtAnEpochOfItsOwnBeginsOne() {
    Memory known = Memory.EMPTY.withSource("db-0");
    Memory next = remembered("db-1", Map.of()).withSource("db-0");

    assertThat(FailoverRecordBuilder.startsPrimaryChange(known, next)).isTrue();
    assertThat(FailoverRecordBuilder.startsPrimaryChange(next, next)).isFalse();
    assertThat(FailoverRecordBuilder.startsPrimaryChange(Memory.EMPTY, next))
        .as("nobody took writes before")
        .isFalse();
  }

  @Test
  void aPromotionWithoutAnIntentBeginsOneButAnElectionDoesNot() {
    Memory known = Memory.EMPTY.withSource("db-0");

    assertThat(
            FailoverRecordBuilder.startsPrimaryChange(known, known.withSource("db-1").withEpoch(1)))
        .isTrue();
    assertThat(FailoverRecordBuilder.startsPrimaryChange(known, known.withSource("db-1")))
        .isFalse();
    assertThat(FailoverRecordBuilder.startsPrimaryChange(known, known.withEpoch(1))).isFalse();
  }

  @Test
  void anIntentThatRaisesTheEpochAgainIsStillTheSame() {
    Memory begun = remembered("db-1", Map.of()).withSource("db-0");
    var chosen = new Intent("failover", "db-2", 5, BEGAN, after(12_000), Map.of());
    var another = new Intent("failover", "db-2", 5, after(3000), after(12_000), Map.of());

    assertThat(FailoverRecordBuilder.startsPrimaryChange(begun, begun.withIntent(chosen)))
        .isFalse();
    assertThat(FailoverRecordBuilder.startsPrimaryChange(begun, begun.withIntent(another)))
        .isTrue();
  }

  private static Memory remembered(String target, Map<String, String> notes) {
    return Memory.EMPTY.withIntent(new Intent("failover", target, 4, BEGAN, after(9000), notes));
  }

  private static Instant after(long millis) {
    return BEGAN.plusMillis(millis);
  }

  static FailoverRecordSpec begun() {
    return new FailoverRecordSpec(
        "ToyReplication",
        "db",
        4,
        "failover",
        "db-0 is away",
        "db-0",
        null,
        Result.UNDER_WAY,
        "db-0 is away",
        null,
        null,
        BEGAN.toString(),
        null,
        null,
        Map.of(),
        Map.of(),
        List.of(),
        List.of());
  }
}
