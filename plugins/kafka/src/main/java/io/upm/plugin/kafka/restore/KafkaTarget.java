package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.log.PartitionId;
import io.upm.plugin.kit.backup.Place;
import io.upm.records.time.StoredTime;
import io.upm.records.time.TypedTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;

/**
 * What a restore or a recovery reaches.
 *
 * @param deletedTopic the topic that was deleted at that time, if the target is its deletion
 */
record KafkaTarget(Instant time, Optional<Uuid> deletedTopic) {
  private static final Pattern DELETION = Pattern.compile("([^/]+)/([-\\w]{22})");

  static KafkaTarget at(Instant time) {
    return new KafkaTarget(time.truncatedTo(ChronoUnit.MILLIS), Optional.empty());
  }

  static KafkaTarget parse(String until) {
    Matcher deletion = DELETION.matcher(until.strip());
    Optional<Instant> deleted =
        deletion.matches() ? StoredTime.parse(deletion.group(1)) : Optional.empty();
    return deleted
        .map(time -> new KafkaTarget(time, Optional.of(Uuid.fromString(deletion.group(2)))))
        .or(() -> TypedTime.parse(until.strip()).map(KafkaTarget::at))
        .orElseThrow(() -> Place.wrong("until", until, TypedTime.advice(until) + ", or latest"));
  }

  /** Returns the text that {@link #parse} reads. */
  String text() {
    return time + deletedTopic.map(id -> "/" + id).orElse("");
  }

  /** Returns the time up to which a partition is restored. A deleted one gets all its records. */
  long millisFor(PartitionId partition) {
    return deletedTopic.equals(Optional.of(partition.topic()))
        ? Long.MAX_VALUE / 2
        : time.toEpochMilli();
  }
}
