package io.upm.plugin.kafka.archive;

import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.log.ClusterMetadata;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.Uuid;

/**
 * A deleted topic or a restore point.
 *
 * @param topic {@link Uuid#ZERO_UUID} for a restore point
 * @param records the offsets that the topic had in the partitions of one broker
 */
public record JournalEntry(Instant time, String name, Uuid topic, long records) {
  /** Each round repeats its broker's journal, so only this many entries are kept. */
  public static final int MAX_ENTRIES = 2000;

  public static JournalEntry of(ClusterMetadata.Deletion deletion, long records) {
    return new JournalEntry(
        deletion.time(), deletion.topic().name(), deletion.topic().id(), records);
  }

  public static JournalEntry of(Signal restorePoint) {
    return new JournalEntry(
        restorePoint.time(), restorePoint.subject(), Uuid.ZERO_UUID, /* records= */ 0);
  }

  public boolean isRestorePoint() {
    return topic.equals(Uuid.ZERO_UUID);
  }

  /** The entries of different brokers for one event have the same key. */
  public List<Object> key() {
    return List.of(time, name, topic);
  }
}
