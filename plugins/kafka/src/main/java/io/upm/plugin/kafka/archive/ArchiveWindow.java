package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.log.ClusterMetadata;
import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kafka.log.TopicMetadata.Partition;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.action.BackupDescriptor;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The times that the archive can restore in all partitions.
 *
 * @param until the latest such time
 */
public record ArchiveWindow(String generation, Instant until, List<Gap> gaps) {
  /**
   * A restore needs the archive of this much more time, to learn how the transactions at its target
   * have ended. The brokers' clocks may differ by half of it.
   */
  public static final Duration MARGIN = Duration.ofSeconds(2);

  /** After this time, Kafka has removed a deleted topic's files. */
  private static final Duration DELETION_DELAY = Duration.ofSeconds(90);

  private static final int MAX_GAPS = 50;
  private static final String HEAD = "window";

  /** Returns empty before a cluster's first round. */
  public static Optional<ArchiveWindow> read(ArchiveFolder folder) {
    return read(folder, folder.head(HEAD));
  }

  private static Optional<ArchiveWindow> read(ArchiveFolder folder, Place place) {
    return folder
        .readHead(place)
        .flatMap(values ->
            StoredTime.parse(values.get(CatalogKeys.UNTIL))
                .map(until ->
                    new ArchiveWindow(
                        values.getOrDefault(CatalogKeys.GENERATION, ""),
                        until,
                        ArchiveReportCodec.parseGaps(values.getOrDefault(CatalogKeys.GAPS, "")))));
  }

  /** Returns the window of a new archive. It follows a gap if an earlier cluster had the name. */
  static ArchiveWindow first(ArchiveFolder folder, Instant backup) {
    Stream<Gap> gaps =
        read(folder, folder.set().below(CatalogKeys.LOG_HEAD)).stream()
            .flatMap(earlier ->
                Stream.concat(
                    earlier.gaps().stream(), Stream.of(new Gap(earlier.until(), backup))));
    return new ArchiveWindow(folder.generation(), backup, merge(gaps));
  }

  /** The host's copy is written first, because a flush waits for the other one. */
  void publish(ArchiveFolder folder, WantedEncoding encoding) {
    Map<String, String> values =
        Map.of(
            BackupDescriptor.BASE, folder.root().toString(),
            CatalogKeys.GENERATION, generation,
            CatalogKeys.UNTIL, until.toString(),
            CatalogKeys.GAPS, ArchiveReportCodec.formatGaps(gaps).strip());
    folder.publish(folder.set().below(CatalogKeys.LOG_HEAD), values, encoding, List.of());
    folder.publish(folder.head(HEAD), values, encoding, List.of());
  }

  /**
   * Returns the window that the brokers' rounds provide. Has no side effects.
   *
   * @param through how far a partition is archived, in milliseconds since 1970; 0 if it isn't
   * @param reported the gaps that the brokers have found
   */
  ArchiveWindow advance(
      ClusterMetadata.View metadata,
      TopicPolicy policy,
      ToLongFunction<PartitionId> through,
      List<Gap> reported,
      Instant now) {
    var all = new ArrayList<>(gaps);
    all.addAll(reported);
    long end =
        metadata.topics().stream()
            .filter(policy::includes)
            .flatMap(topic -> topic.partitions().stream().map(Partition::id))
            .mapToLong(through)
            .reduce(through.applyAsLong(PartitionId.METADATA), Math::min);
    for (ClusterMetadata.Deletion deletion : metadata.deletions()) {
      long archived =
          deletion.topic().partitions().stream()
              .map(Partition::id)
              .mapToLong(through)
              .min()
              .orElse(ArchivePosition.FINAL);
      if (archived == ArchivePosition.FINAL
          || deletion.time().isBefore(until)
          || !policy.includes(deletion.topic())) {
        continue;
      }
      if (deletion.time().plus(DELETION_DELAY).isAfter(now)) {
        end = Math.min(end, archived);
      } else {
        all.add(new Gap(until, deletion.time()));
      }
    }
    Instant reached = Instant.ofEpochMilli(end).minus(MARGIN);
    return new ArchiveWindow(
        generation, reached.isAfter(until) ? reached : until, merge(all.stream()));
  }

  /** Returns the times that can't be restored if a partition lacks what followed a time. */
  static Gap gapAfter(long through, Instant detected) {
    return new Gap(Instant.ofEpochMilli(through).minus(MARGIN), detected);
  }

  /** Joins overlapping gaps. The oldest ones are also joined if there are too many. */
  static List<Gap> merge(Stream<Gap> gaps) {
    var merged = new ArrayList<Gap>();
    for (Gap gap :
        gaps.filter(one -> one.from().isBefore(one.until()))
            .sorted(Comparator.comparing(Gap::from))
            .toList()) {
      if (merged.isEmpty() || gap.from().isAfter(merged.getLast().until())) {
        merged.add(gap);
      } else if (gap.until().isAfter(merged.getLast().until())) {
        merged.add(new Gap(merged.removeLast().from(), gap.until()));
      }
    }
    while (merged.size() > MAX_GAPS) {
      merged.addFirst(new Gap(merged.removeFirst().from(), merged.removeFirst().until()));
    }
    return List.copyOf(merged);
  }
}
