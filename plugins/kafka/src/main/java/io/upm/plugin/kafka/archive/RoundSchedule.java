package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.archive.BrokerWatch.Glance;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.log.ClusterMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;

/**
 * Decides when a broker's next round is due. All brokers run theirs at the same times of the clock,
 * because the recovery window ends where the slowest one does. Has no side effects.
 *
 * @param last when the last round has observed the broker
 * @param seen what it has observed
 */
record RoundSchedule(Instant last, Glance seen) {
  static final Duration INTERVAL = Duration.ofSeconds(30);

  /** A partition that changes its leader during the rounds may be in none of them. */
  private static final Duration HANDOVER = Duration.ofSeconds(5);

  boolean isDue(Glance current, Instant now) {
    ClusterMetadata.View metadata = current.metadata();
    return target(metadata, now).isAfter(last)
        || now.isBefore(last)
        || hasNewLast(metadata.deletions(), seen.metadata().deletions())
        || hasNewLast(metadata.restorePoints(), seen.metadata().restorePoints())
        || (current.isFirst() && !seen.isFirst())
        || (now.isBefore(regularTime(now).plus(HANDOVER))
            && !seen.led().entrySet().containsAll(current.led().entrySet()));
  }

  /** Returns the time up to which all brokers should have archived by now. */
  static Instant target(ClusterMetadata.View metadata, Instant now) {
    return metadata.signals().stream()
        .filter(signal -> signal.kind() == Signal.Kind.FLUSH && !signal.time().isAfter(now))
        .map(Signal::time)
        .reduce(regularTime(now), BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  private static Instant regularTime(Instant now) {
    return Instant.ofEpochSecond(
        now.getEpochSecond() - now.getEpochSecond() % INTERVAL.toSeconds());
  }

  private static boolean hasNewLast(List<?> current, List<?> seen) {
    return !current.isEmpty() && (seen.isEmpty() || !current.getLast().equals(seen.getLast()));
  }
}
