package io.upm.plugin.kafka.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.metric.PartitionLag.OffsetRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class StuckConsumersTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final long NO_COMMIT = -1;

  private final StuckConsumers stuck = new StuckConsumers();
  private Instant now = Instant.EPOCH;

  @Test
  void aMemberThatLeavesRecordsUnreadIsStuckAfterFiveMinutes() {
    assertThat(afterMinutes(5, _ -> reading("shop", 7, 500))).isEmpty();
    assertThat(afterMinutes(1, _ -> reading("shop", 7, 500)))
        .contains("group shop on topic orders");
    assertThat(afterMinutes(1, _ -> reading("shop", 8, 500))).isEmpty();
  }

  @Test
  void aMemberWithoutACommitIsStuckOnlyIfRecordsArrive() {
    assertThat(afterMinutes(60, _ -> reading("shop", NO_COMMIT, 3000))).isEmpty();
    assertThat(afterMinutes(6, minute -> reading("shop", NO_COMMIT, 3100 + minute))).isPresent();
  }

  @Test
  void aMemberWithAnOffsetBeyondTheEndIsStuck() {
    assertThat(afterMinutes(6, _ -> reading("shop", 900, 500))).isPresent();
  }

  @Test
  void slowIdleAndConsoleConsumersAreNotStuck() {
    assertThat(afterMinutes(60, minute -> reading("slow", minute / 4, 1_000_000))).isEmpty();
    assertThat(afterMinutes(60, _ -> reading("before-a-marker", 499, 500))).isEmpty();
    assertThat(afterMinutes(60, minute -> reading("console-consumer-7", NO_COMMIT, minute * 1000L)))
        .isEmpty();
  }

  @Test
  void onlyTheTimeWithAMemberCounts() {
    var stopped = new ConsumerGroup("shop", false, Set.of(), Map.of(ORDERS, 7L));
    var waiting = new PartitionLag(stopped, ORDERS, Optional.of(new OffsetRange(0, 500)));

    assertThat(afterMinutes(600, _ -> waiting)).isEmpty();
    assertThat(afterMinutes(3, _ -> reading("shop", 7, 500))).isEmpty();
    assertThat(afterMinutes(3, _ -> waiting)).isEmpty();
    assertThat(afterMinutes(3, _ -> reading("shop", 7, 500))).isPresent();
    assertThat(afterMinutes(1, _ -> waiting)).isEmpty();
  }

  @Test
  void aGroupsNameCannotAddACommand() {
    assertThat(afterMinutes(6, _ -> reading("x\nupm stop y", 7, 500)))
        .contains("group x?upm?stop?y on topic orders");
  }

  private Optional<String> afterMinutes(int minutes, IntFunction<PartitionLag> lagAt) {
    List<PartitionLag> lags = List.of();
    for (int minute = 0; minute < minutes; minute++) {
      now = now.plusSeconds(60);
      lags = List.of(lagAt.apply(minute));
      stuck.observe(lags, now);
    }
    return stuck.describe(lags);
  }

  private static PartitionLag reading(String group, long committed, long end) {
    Map<TopicPartition, Long> offsets =
        committed == NO_COMMIT ? Map.of() : Map.of(ORDERS, committed);
    return new PartitionLag(
        new ConsumerGroup(group, true, Set.of(ORDERS), offsets),
        ORDERS,
        Optional.of(new OffsetRange(0, end)));
  }
}
