package io.upm.plugin.kafka.metric;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the partitions whose consumer makes no progress, by comparing successive observations.
 *
 * <p>A partition is stuck when its committed offset hasn't changed during five minutes in which a
 * member had it and records were waiting. Time without a member doesn't count, so a stopped group
 * is never stuck. Without a committed offset, only new records count as waiting, because the
 * consumer may have started at the end.
 */
final class StuckConsumers {
  static final Duration STUCK_AFTER = Duration.ofMinutes(5);

  /** Some clients never commit past the transaction markers at the end of a partition. */
  static final long MIN_WAITING_RECORDS = 100;

  /** Nothing is known about a longer gap between two observations. */
  private static final Duration MAX_COUNTED_GAP = Duration.ofMinutes(1);

  /** Kafka's console consumer commits nothing unless it is given a group. */
  private static final String CONSOLE_GROUPS = "console-consumer-";

  private static final int MAX_LISTED = 3;
  private static final int MAX_NAME_LENGTH = 100;

  private record Key(String group, TopicPartition partition) {}

  /**
   * @param firstEnd the end of the log when this committed offset, or the lack of one, was first
   *     seen
   */
  private record Watch(Optional<Long> committed, long firstEnd, Duration stalled) {}

  private Map<Key, Watch> watches = Map.of();
  private Instant lastObserved = Instant.MAX;

  synchronized void observe(List<PartitionLag> lags, Instant now) {
    Duration gap = lastObserved.isBefore(now) ? Duration.between(lastObserved, now) : Duration.ZERO;
    Duration counted = gap.compareTo(MAX_COUNTED_GAP) < 0 ? gap : MAX_COUNTED_GAP;
    var next = new HashMap<Key, Watch>();
    for (PartitionLag lag : lags) {
      watchOf(lag)
          .map(watch -> advance(watch, lag, counted))
          .or(() -> lag.log().map(log -> new Watch(lag.committed(), log.end(), Duration.ZERO)))
          .ifPresent(watch -> next.put(keyOf(lag), watch));
    }
    watches = next;
    lastObserved = now;
  }

  synchronized boolean isStuck(PartitionLag lag) {
    return lag.isAssigned()
        && !lag.group().id().startsWith(CONSOLE_GROUPS)
        && watchOf(lag).filter(watch -> watch.stalled().compareTo(STUCK_AFTER) >= 0).isPresent();
  }

  /** Names the stuck groups and topics, without numbers that keep changing. */
  Optional<String> describe(List<PartitionLag> lags) {
    List<String> stuck =
        lags.stream()
            .filter(this::isStuck)
            .map(lag ->
                "group %s on topic %s"
                    .formatted(printable(lag.group().id()), lag.partition().topic()))
            .distinct()
            .sorted()
            .toList();
    String listed = stuck.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
    return stuck.isEmpty()
        ? Optional.empty()
        : Optional.of(stuck.size() > MAX_LISTED ? listed + " and others" : listed);
  }

  private static Watch advance(Watch watch, PartitionLag lag, Duration elapsed) {
    if (!lag.isAssigned() || lag.log().isEmpty()) {
      return watch;
    }
    long end = lag.log().get().end();
    // Before the log reaches an offset beyond its end, a consumer can only skip records.
    boolean waiting =
        end - watch.committed().orElse(watch.firstEnd()) >= MIN_WAITING_RECORDS
            || watch.committed().filter(offset -> offset > end).isPresent();
    return new Watch(
        watch.committed(),
        watch.firstEnd(),
        waiting ? watch.stalled().plus(elapsed) : Duration.ZERO);
  }

  private Optional<Watch> watchOf(PartitionLag lag) {
    return Optional.ofNullable(watches.get(keyOf(lag)))
        .filter(watch -> watch.committed().equals(lag.committed()));
  }

  private static Key keyOf(PartitionLag lag) {
    return new Key(lag.group().id(), lag.partition());
  }

  /** Clients choose their group's name, and must not be able to put a command into status. */
  private static String printable(String group) {
    return group
        .substring(0, Math.min(group.length(), MAX_NAME_LENGTH))
        .replaceAll("[^A-Za-z0-9._@-]", "?");
  }
}
