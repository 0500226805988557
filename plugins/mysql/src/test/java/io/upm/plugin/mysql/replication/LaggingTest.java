package io.upm.plugin.mysql.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.topology.Lagging;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;

class LaggingTest {
  private static final int MOST = 30;
  private Memory memory = Memory.EMPTY;

  /** Evaluates and records one observation, and returns the replicas that are excluded for lag. */
  private Set<String> out(Map<String, Long> lags) {
    Lagging lagging = Lagging.of(MOST, lags, memory);
    lagging.note(memory).ifPresent(note -> memory = ((Remember) note).memory());
    assertThat(lagging.note(memory)).as("is noted once").isEmpty();
    return lagging.names();
  }

  @Test
  void comesBackOnlyOnceItIsHalfAsFarBehind() {
    assertThat(out(Map.of("b", 30L, "c", 0L))).isEmpty();
    assertThat(out(Map.of("b", 31L, "c", 0L))).containsExactly("b");
    assertThat(out(Map.of("b", 29L, "c", 0L))).containsExactly("b");
    assertThat(out(Map.of("b", 16L, "c", 0L))).containsExactly("b");
    assertThat(out(Map.of("b", 15L, "c", 0L))).isEmpty();
    assertThat(out(Map.of("b", 29L, "c", 0L))).isEmpty();
    assertThat(memory).isEqualTo(Memory.EMPTY);
  }

  @Test
  void theLastOneStaysUntilAnotherIsMuchBetter() {
    assertThat(out(Map.of("b", 90L, "c", 80L))).containsExactly("b");
    assertThat(out(Map.of("b", 70L, "c", 80L))).as("no swap for a little").containsExactly("b");
    assertThat(out(Map.of("b", 39L, "c", 80L))).containsExactly("c");
    assertThat(out(Map.of("c", 80L))).as("b is gone").isEmpty();
  }

  @Test
  void saysWhatItMeansForReaders() {
    Lagging lagging = Lagging.of(MOST, Map.of("b", 90L, "c", 80L), memory);

    assertThat(lagging.problem("b", OptionalLong.of(90)))
        .isEqualTo(
            "it was more than 30 seconds behind, and serves no reads until its lag is at most 15 seconds");
    assertThat(lagging.problem("c", OptionalLong.of(80)))
        .isEqualTo(
            "it is more than 30 seconds behind, but serves reads because no other server has less lag");
    assertThat(lagging.problem("d", OptionalLong.of(30))).isEmpty();
    assertThat(lagging.problem("e", OptionalLong.empty())).isEmpty();
  }

  @Property
  void somebodyServesAndWhoeverIsCloseDoes(
      @ForAll("lags") Map<String, Long> before, @ForAll("lags") Map<String, Long> now) {
    memory = Memory.EMPTY;
    out(before);
    Set<String> out = out(now);

    assertThat(now.keySet()).containsAll(out);
    assertThat(out.size()).isLessThan(Math.max(1, now.size()));
    assertThat(out).allMatch(name -> now.getOrDefault(name, 0L) > MOST / 2);
    if (now.values().stream().anyMatch(lag -> lag <= MOST / 2)) {
      now.forEach((name, lag) -> assertThat(lag <= MOST || out.contains(name)).isTrue());
    }
  }

  @Provide
  Arbitrary<Map<String, Long>> lags() {
    return Arbitraries.maps(Arbitraries.of("b", "c", "d", "e"), Arbitraries.longs().between(0, 99));
  }
}
