package io.upm.plugin.kafka.backup;

import io.upm.plugin.kafka.archive.ActionPause;
import io.upm.plugin.kafka.archive.ArchivePosition;
import io.upm.plugin.kafka.archive.ArchiveWindow;
import io.upm.plugin.kafka.archive.CommittedMetadata;
import io.upm.plugin.kafka.archive.PartitionEntry;
import io.upm.plugin.kafka.archive.TopicPolicy;
import io.upm.plugin.kafka.archive.Watermark;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.LogOffsets;
import io.upm.plugin.kafka.config.ExcludedTopics;
import io.upm.plugin.kafka.log.LocalLog;
import io.upm.plugin.kafka.log.MetadataTail;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata;
import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * The state of a whole cluster at a backup's time.
 *
 * @param entries the offsets to upload of each included partition
 */
record ClusterSample(
    Instant time, MetadataTail metadata, List<TopicMetadata> topics, List<PartitionEntry> entries) {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /**
   * Reads the high watermarks before and after that time. A restore cuts the partitions between the
   * two, as it does in the archive.
   */
  static ClusterSample take(TopicPolicy policy, InstantSource clock, ActionContext context) {
    try (KafkaConnection wire = LocalNode.of(context).connect(TIMEOUT)) {
      MetadataTail metadata = CommittedMetadata.read(wire, context.instance());
      List<TopicMetadata> topics =
          metadata.metadata().view().topics().stream().filter(policy::includes).toList();
      requireLeaders(topics);
      List<TopicPartition> names =
          topics.stream()
              .flatMap(topic -> topic.partitions().stream().map(one -> topic.nameOf(one.id())))
              .toList();
      Map<TopicPartition, Long> starts = LogOffsets.START.ofAll(wire, names);
      Map<TopicPartition, Long> before = LogOffsets.HIGH_WATERMARK.ofAll(wire, names);
      Instant time = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      if (topics.stream().anyMatch(topic -> topic.name().equals(TopicMetadata.TRANSACTIONS))) {
        ActionPause.pause(ArchiveWindow.MARGIN, context);
      }
      long through = clock.millis();
      Map<TopicPartition, Long> after = LogOffsets.HIGH_WATERMARK.ofAll(wire, names);
      var entries = new ArrayList<PartitionEntry>();
      for (TopicMetadata topic : topics) {
        for (Partition partition : topic.partitions()) {
          TopicPartition name = topic.nameOf(partition.id());
          long end = Objects.requireNonNull(after.get(name));
          var position =
              new ArchivePosition(
                  partition.leaderEpoch(),
                  Objects.requireNonNull(starts.get(name)),
                  end,
                  LocalLog.UNKNOWN_EPOCH,
                  0,
                  through);
          entries.add(
              PartitionEntry.unchanged(
                  partition.id(),
                  position,
                  List.of(
                      new Watermark(
                          Objects.requireNonNull(before.get(name)), time.toEpochMilli(), 0),
                      new Watermark(end, clock.millis(), through))));
        }
      }
      return new ClusterSample(time, metadata, topics, entries);
    }
  }

  private static void requireLeaders(List<TopicMetadata> topics) {
    for (TopicMetadata topic : topics) {
      for (Partition partition : topic.partitions()) {
        if (partition.leader() < 0) {
          throw PluginException.retryable(
              "Partition %s is offline, so the backup would lack it. Bring it online, or list its topic in spec.parameters.%s."
                  .formatted(topic.nameOf(partition.id()), ExcludedTopics.PARAMETER),
              null);
        }
      }
    }
  }

  PartitionEntry metadataEntry() {
    var position =
        new ArchivePosition(
            /* leaderEpoch= */ 0,
            /* logStart= */ 0,
            metadata.end(),
            LocalLog.UNKNOWN_EPOCH,
            0,
            time.toEpochMilli());
    return new PartitionEntry(
        PartitionId.METADATA,
        position,
        metadata.end(),
        /* restarts= */ true,
        PartitionEntry.NO_GAP,
        List.of(),
        List.of());
  }

  /**
   * Groups the partitions by who uploads them: this broker if it is in sync, or else the leader.
   */
  Map<Integer, List<PartitionEntry>> byUploader(int self) {
    Map<PartitionId, Integer> uploaders =
        topics.stream()
            .flatMap(topic -> topic.partitions().stream())
            .collect(
                Collectors.toMap(
                    Partition::id,
                    one ->
                        one.inSync().contains(self) && !one.removing().contains(self)
                            ? self
                            : one.leader()));
    return entries.stream()
        .collect(
            Collectors.groupingBy(
                entry -> Objects.requireNonNull(uploaders.get(entry.id())),
                TreeMap::new,
                Collectors.toList()));
  }
}
