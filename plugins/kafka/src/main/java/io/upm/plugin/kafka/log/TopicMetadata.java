package io.upm.plugin.kafka.log;

import io.upm.plugin.kafka.client.PartitionState;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A topic, as the metadata log describes it.
 *
 * @param configs the settings that it doesn't inherit from the brokers
 * @param partitions in the order of their indexes
 */
public record TopicMetadata(
    Uuid id, String name, Map<String, String> configs, List<Partition> partitions) {
  public static final String GROUP_OFFSETS = "__consumer_offsets";
  public static final String TRANSACTIONS = "__transaction_state";

  /**
   * One of its partitions.
   *
   * @param replicas including those that a reassignment removes
   * @param leader negative if it has none
   * @param epochSince when its leader epoch began, in milliseconds since 1970
   */
  public record Partition(
      PartitionId id,
      List<Integer> replicas,
      List<Integer> removing,
      List<Integer> inSync,
      int leader,
      int leaderEpoch,
      long epochSince) {
    /** The replicas after a reassignment. */
    public List<Integer> targetReplicas() {
      return replicas.stream().filter(broker -> !removing.contains(broker)).toList();
    }
  }

  public TopicPartition nameOf(PartitionId partition) {
    return new TopicPartition(name, partition.index());
  }

  public boolean isInternal() {
    return name.matches(PartitionState.INTERNAL_TOPICS);
  }

  public boolean isTiered() {
    return Boolean.parseBoolean(configs.getOrDefault("remote.storage.enable", "").strip());
  }
}
