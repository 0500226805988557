package io.upm.plugin.kafka.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.client.PartitionState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReassignmentPlanTest {
  @ParameterizedTest
  @CsvSource({"3, 6, 3", "3, 4, 1", "6, 3, 3", "5, 4, 1", "3, 9, 3"})
  void anyBeginningOfAPlanLeadsToEvenBrokersWithCopiesInAllRacks(int from, int to, int racks) {
    var random = new Random(from * 31L + to);
    var partitions = new ArrayList<PartitionState>();
    for (int topic = 0; topic < 12; topic++) {
      for (int index = random.nextInt(12); index >= 0; index--) {
        int first = random.nextInt(from);
        partitions.add(
            partition(
                "topic" + topic, index, List.of(first, (first + 1) % from, (first + 2) % from)));
      }
    }

    int rounds = 0;
    for (var plan = plan(partitions, to, racks);
        !plan.isEmpty();
        plan = plan(partitions, to, racks)) {
      assertThat(++rounds).isLessThan(500);
      plan.stream()
          .limit(1 + random.nextInt(7))
          .forEach(move ->
              partitions.set(
                  partitions.indexOf(move.partition()),
                  partition(move.partition().topic(), move.partition().index(), move.to())));
    }

    assertThat(partitions)
        .allMatch(one ->
            Set.copyOf(one.replicas()).size() == 3
                && one.replicas().stream().map(id -> id % racks).distinct().count() == racks);
    assertThat(spread(partitions.stream().flatMap(one -> one.replicas().stream()), to))
        .as("copies")
        .isLessThanOrEqualTo(2);
    assertThat(spread(partitions.stream().map(one -> one.replicas().getFirst()), to))
        .as("leaders")
        .isLessThanOrEqualTo(2);
  }

  @Test
  void withoutAResizeOnlyMissingCopiesAreAdded() {
    List<PartitionState> partitions =
        List.of(
            partition("by-hand", 0, List.of(0)),
            partition("by-hand", 1, List.of(0)),
            partition("__debezium-heartbeat.shop", 0, List.of(0)),
            partition("__consumer_offsets", 0, List.of(0)));

    assertThat(new ReassignmentPlan(partitions, racks(4, 1)).moves((_, _) -> 1, false))
        .extracting(ReassignmentPlan.Move::to)
        .containsExactly(List.of(0, 1, 2));
  }

  private static long spread(Stream<Integer> ids, int brokers) {
    Map<Integer, Long> counts = ids.collect(Collectors.groupingBy(id -> id, Collectors.counting()));
    assertThat(counts.keySet()).isEqualTo(racks(brokers, 1).keySet());
    return Collections.max(counts.values()) - Collections.min(counts.values());
  }

  private static List<ReassignmentPlan.Move> plan(
      List<PartitionState> partitions, int brokers, int racks) {
    return new ReassignmentPlan(List.copyOf(partitions), racks(brokers, racks))
        .moves((_, _) -> 1, true);
  }

  private static SortedMap<Integer, String> racks(int brokers, int racks) {
    return new TreeMap<>(
        IntStream.range(0, brokers)
            .boxed()
            .collect(Collectors.toMap(id -> id, id -> "rack" + id % racks)));
  }

  private static PartitionState partition(String topic, int index, List<Integer> replicas) {
    return new PartitionState(
        topic, index, replicas.getFirst(), replicas, replicas, List.of(), List.of());
  }
}
