package io.upm.plugin.kafka.log;

import org.apache.kafka.common.Uuid;

/** A partition, by its topic's id. A recreated topic has another id. */
public record PartitionId(Uuid topic, int index) {
  /** The only partition of the metadata log. */
  public static final PartitionId METADATA = new PartitionId(Uuid.METADATA_TOPIC_ID, 0);

  @Override
  public String toString() {
    return topic + "-" + index;
  }
}
