package io.upm.plugin.kafka.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.records.catalog.ArchiveReport.Gap;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class ArchiveWindowTest {
  private static final TopicMetadata ORDERS = topic("orders", 1);
  private static final TopicMetadata SCRATCH = topic("scratch", 2);
  private static final TopicPolicy POLICY =
      new TopicPolicy(new ExcludedTopics("scratch"), Map.of());

  private final ArchiveWindow window = new ArchiveWindow("cluster", at(100), List.of());
  private final Map<PartitionId, Long> through =
      new HashMap<>(Map.of(PartitionId.METADATA, at(160).toEpochMilli()));

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }

  private static TopicMetadata topic(String name, long number) {
    var id = new Uuid(number, number);
    return new TopicMetadata(
        id,
        name,
        Map.of(),
        List.of(
            new TopicMetadata.Partition(
                new PartitionId(id, 0), List.of(0), List.of(), List.of(0), 0, 0, 0)));
  }

  private ArchiveWindow advance(
      List<TopicMetadata> topics, List<ClusterMetadata.Deletion> deletions, Instant now) {
    return window.advance(
        new ClusterMetadata.View(topics, Set.of(), deletions, List.of()),
        POLICY,
        id -> through.getOrDefault(id, 0L),
        List.of(),
        now);
  }

  @Test
  void itEndsWithTheSlowestPartitionThatIsNotExcluded() {
    assertThat(advance(List.of(ORDERS, SCRATCH), List.of(), at(160)).until()).isEqualTo(at(100));

    through.put(ORDERS.partitions().getFirst().id(), at(130).toEpochMilli());
    assertThat(advance(List.of(ORDERS, SCRATCH), List.of(), at(160)).until()).isEqualTo(at(128));
  }

  @Test
  void aDeletedTopicsMissingTailHoldsItBackAndThenBecomesAGap() {
    var deletions = List.of(new ClusterMetadata.Deletion(ORDERS, at(110)));

    assertThat(advance(List.of(), deletions, at(160))).isEqualTo(window);
    assertThat(advance(List.of(), deletions, at(210)))
        .isEqualTo(new ArchiveWindow("cluster", at(158), List.of(new Gap(at(100), at(110)))));

    through.put(ORDERS.partitions().getFirst().id(), ArchivePosition.FINAL);
    assertThat(advance(List.of(), deletions, at(160)))
        .isEqualTo(new ArchiveWindow("cluster", at(158), List.of()));
  }

  @Test
  void noGapIsForgottenIfThereAreTooMany() {
    List<Gap> all =
        LongStream.range(0, 500)
            .mapToObj(number -> new Gap(at(10 * number), at(10 * number + 2)))
            .toList();

    List<Gap> merged = ArchiveWindow.merge(all.stream());

    assertThat(merged).hasSize(50).endsWith(all.getLast());
    assertThat(all)
        .allMatch(gap -> merged.stream().anyMatch(one -> one.covers(gap.from().plusSeconds(1))));
  }
}
