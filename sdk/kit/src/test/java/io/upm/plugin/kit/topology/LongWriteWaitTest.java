package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LongWriteWaitTest {
  @ParameterizedTest
  @CsvSource({
    "29, 5, WaitFor",
    "30, 5, start",
    "3599, 3602, WaitFor",
    "3600, 3603, start",
    "7200, 5, Remember"
  })
  void onlyAWriteFromBeforeTheRequestGetsTheLongWait(int waited, int age, String expected) {
    Memory memory = Memory.EMPTY.with(LongWriteWait.SINCE, Instant.EPOCH.toString());

    Optional<Decision> decision =
        LongWriteWait.decide(
            memory,
            Instant.ofEpochSecond(waited),
            Duration.ofSeconds(age),
            Decision.WaitFor.forUser("it has ended", "wait"));

    assertThat(decision.map(one -> one.getClass().getSimpleName()).orElse("start"))
        .isEqualTo(expected);
  }
}
