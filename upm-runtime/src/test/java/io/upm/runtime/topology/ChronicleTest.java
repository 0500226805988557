package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.Deed;
import io.upm.api.FailoverRecordSpec.Phase;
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

final class ChronicleTest {
  private static final Instant BEGAN = Instant.parse("2026-11-21T12:00:00Z");
  private static final Step FENCE = new Step("fence", "db-1", Map.of(), "nobody is to acknowledge");

  private final Chronicle chronicle = Chronicle.resume(begun());

  @Test
  void tellsHowLongWhatTook() {
    chronicle.did(FENCE, Duration.ofMillis(40), Optional.empty(), after(100));
    chronicle.did(
        new Step("fence", "db-2", Map.of(), "nobody is to acknowledge"),
        Duration.ofMillis(40),
        Optional.empty(),
        after(200));
    chronicle.awaits(new WaitFor("db-1 has all", after(9000), "nothing"), after(250));
    chronicle.awaits(new WaitFor("db-1 has all", after(9500), "nothing"), after(500));
    var notes = Map.of("ranking", "db-1, db-2", Intent.LOSS, "nothing: db-1 has all");
    chronicle.remembered(remembered("", notes), "db-1 has most", after(600));
    chronicle.remembered(Memory.EMPTY.withSource("db-1"), "db-1 takes over", after(700));
    chronicle.over("db-1", after(1000));

    FailoverRecordSpec spec = chronicle.spec();
    assertThat(spec.phases())
        .containsExactly(
            new Phase("fence", 200),
            new Phase("wait", 300),
            new Phase("remember", 200),
            new Phase(Chronicle.OPEN, 300));
    assertThat(spec.millis()).isEqualTo(1000);
    assertThat(spec.steps()).extracting(Deed::kind).hasSize(5);
    assertThat(spec.to()).isEqualTo("db-1");
    assertThat(spec.result()).isEqualTo(Result.DONE);
    assertThat(spec.notes()).containsOnlyKeys("ranking");
    assertThat(spec.loss()).isEqualTo("nothing: db-1 has all");
  }

  @Test
  void whatFailsAgainAndAgainIsToldOnce() {
    for (int time = 1; time <= 300; time++) {
      chronicle.did(FENCE, Duration.ofMillis(1), Optional.of("no answer"), after(time));
    }

    assertThat(chronicle.spec().steps())
        .containsExactly(new Deed("fence", "db-1", FENCE.reason(), 300, 300L, "no answer", 300));
    assertThat(chronicle.spec().result()).isEqualTo(Result.UNDER_WAY);
  }

  @Test
  void formerNodeThatWasToTakeWritesAgainMeansThatItIsDone() {
    var notes = Map.of(Intent.SUCCESSOR, "db-0");
    chronicle.remembered(remembered("db-0", notes), "db-0 is to be the primary", after(10));
    chronicle.over("db-0", after(20));

    assertThat(chronicle.spec().result()).isEqualTo(Result.DONE);
    assertThat(chronicle.spec().message()).isEqualTo("db-0 is the primary");
  }

  @Test
  void formerNodeThatTakesWritesAgainMeansThatItWasAbandoned() {
    chronicle.remembered(Memory.EMPTY.withSource("db-0"), "db-1 can't be reached", after(10));
    chronicle.over("db-0", after(20));

    assertThat(chronicle.spec().result()).isEqualTo(Result.ABANDONED);
    assertThat(chronicle.spec().message())
        .isEqualTo("db-0 is the primary again: db-1 can't be reached");
    assertThat(Chronicle.resume(chronicle.spec()).spec().steps())
        .isEqualTo(chronicle.spec().steps());
  }

  @Test
  void onlyAnIntentAtAnEpochOfItsOwnBeginsOne() {
    Memory known = Memory.EMPTY.withSource("db-0");
    Memory next = remembered("db-1", Map.of()).withSource("db-0");

    assertThat(Chronicle.begins(known, next)).isTrue();
    assertThat(Chronicle.begins(next, next)).isFalse();
    assertThat(Chronicle.begins(Memory.EMPTY, next)).as("nobody took writes before").isFalse();
  }

  @Test
  void anIntentThatRaisesTheEpochAgainIsStillTheSame() {
    Memory begun = remembered("db-1", Map.of()).withSource("db-0");
    var chosen = new Intent("failover", "db-2", 5, BEGAN, after(12_000), Map.of());
    var another = new Intent("failover", "db-2", 5, after(3000), after(12_000), Map.of());

    assertThat(Chronicle.begins(begun, begun.withIntent(chosen))).isFalse();
    assertThat(Chronicle.begins(begun, begun.withIntent(another))).isTrue();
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
