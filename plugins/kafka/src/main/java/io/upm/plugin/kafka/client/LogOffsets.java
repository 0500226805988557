package io.upm.plugin.kafka.client;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** An end of a partition's log, as consumers see it. */
public enum LogOffsets {
  START(ListOffsetsRequest.EARLIEST_TIMESTAMP),
  HIGH_WATERMARK(ListOffsetsRequest.LATEST_TIMESTAMP);

  private final long timestamp;

  LogOffsets(long timestamp) {
    this.timestamp = timestamp;
  }

  /** Asks one broker, and omits the partitions that it doesn't lead in the given epochs. */
  public Map<TopicPartition, Long> ofLeader(
      KafkaConnection wire, Map<TopicPartition, Integer> leaderEpochs) {
    var topics = new HashMap<String, ListOffsetsTopic>();
    leaderEpochs.forEach((partition, epoch) ->
        topics
            .computeIfAbsent(partition.topic(), name -> new ListOffsetsTopic().setName(name))
            .partitions()
            .add(
                new ListOffsetsPartition()
                    .setPartitionIndex(partition.partition())
                    .setCurrentLeaderEpoch(epoch)
                    .setTimestamp(timestamp)));
    ListOffsetsResponseData response =
        wire.send(
            new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(List.copyOf(topics.values())),
            Errors.values());
    var offsets = new HashMap<TopicPartition, Long>();
    for (var topic : response.topics()) {
      for (var one : topic.partitions()) {
        if (one.errorCode() == Errors.NONE.code()) {
          offsets.put(new TopicPartition(topic.name(), one.partitionIndex()), one.offset());
        }
      }
    }
    return offsets;
  }

  /** Asks each partition's leader, and fails if one has none. */
  public Map<TopicPartition, Long> ofAll(
      KafkaConnection wire, Collection<TopicPartition> partitions) {
    OffsetSpec spec = this == START ? OffsetSpec.earliest() : OffsetSpec.latest();
    return KafkaResults.await(
            wire.admin()
                .listOffsets(partitions.stream().collect(Collectors.toMap(one -> one, _ -> spec)))
                .all())
        .entrySet()
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().offset()));
  }
}
