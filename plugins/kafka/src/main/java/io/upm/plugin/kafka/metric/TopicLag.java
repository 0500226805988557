package io.upm.plugin.kafka.metric;

import io.upm.plugin.kafka.metric.PartitionLag.Unknown;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A consumer group's lag in all partitions of one topic. */
record TopicLag(String group, String topic, List<PartitionLag> partitions) {
  /** Returns first those that may have the most unread records. */
  static List<TopicLag> of(List<PartitionLag> lags) {
    return lags.stream()
        .collect(Collectors.groupingBy(lag -> List.of(lag.group().id(), lag.partition().topic())))
        .entrySet()
        .stream()
        .map(one -> new TopicLag(one.getKey().getFirst(), one.getKey().getLast(), one.getValue()))
        .sorted(
            Comparator.comparingLong(TopicLag::maxUnreadRecords)
                .reversed()
                .thenComparing(TopicLag::group)
                .thenComparing(TopicLag::topic))
        .toList();
  }

  /** Whether {@link #records} is based on any committed offset. */
  boolean hasMeasuredLag() {
    return partitions.stream()
        .anyMatch(lag -> lag.committed().isPresent() && lag.records().isPresent());
  }

  long records() {
    return partitions.stream().mapToLong(lag -> lag.records().orElse(0)).sum();
  }

  Map<Unknown, List<PartitionLag>> unknownPartitions() {
    var byReason = new EnumMap<Unknown, List<PartitionLag>>(Unknown.class);
    for (PartitionLag lag : partitions) {
      lag.unknown()
          .ifPresent(why -> byReason.computeIfAbsent(why, _ -> new ArrayList<>()).add(lag));
    }
    return byReason;
  }

  /** Says what {@link #records} doesn't. */
  String state() {
    var parts = new ArrayList<String>();
    if (!partitions.getFirst().group().hasMembers()) {
      parts.add("no consumers");
    }
    var unknown = new ArrayList<String>();
    unknownPartitions().forEach((why, lags) -> unknown.add(describe(why, lags)));
    if (!unknown.isEmpty()) {
      parts.add("lag unknown: " + String.join(", ", unknown));
    }
    return parts.isEmpty() ? "active" : String.join("; ", parts);
  }

  private static String describe(Unknown why, List<PartitionLag> lags) {
    long stored = lags.stream().mapToLong(PartitionLag::storedRecords).sum();
    return "%s on %d partition%s%s"
        .formatted(
            why.text,
            lags.size(),
            lags.size() == 1 ? "" : "s",
            why == Unknown.UNAVAILABLE ? "" : " (%d records)".formatted(stored));
  }

  private long maxUnreadRecords() {
    return partitions.stream().mapToLong(lag -> lag.records().orElse(lag.storedRecords())).sum();
  }
}
